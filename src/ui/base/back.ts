/**
 * The browser's Back closes what is open, the last first, before it leads to the run shown before, and Forward
 * opens a panel again. Each has an entry in the history above that of the run (store/page/visit.ts). Entries
 * are only counted: one goes with whatever is closed by hand, also from below another.
 */
type Place = 'room' | 'beside' | 'panel' | 'term';

interface Entry {
  readonly above?: number;
  readonly visit?: number;
  /** How many of the steps open here outlast a visit: side by side and room view. */
  readonly lasting?: number;
  /** How many of those were open before this visit began, and so have no entry in it. */
  readonly inherited?: number;
  /** The panel that it opened. */
  readonly panel?: string;
}

interface Open {
  /** Of panels that led to each other those that are left stay. */
  readonly close: (left: number) => void;
  /** Panels that led to each other are a step each. */
  readonly panels: readonly (string | undefined)[];
  readonly reopen?: (panel: string) => void;
}

const entry = (): Entry => (history.state as Entry | null) ?? {};

/** How many entries lie between this one and that of its run. */
export const above = (): number => entry().above ?? 0;

/** How many steps are open at this entry. */
const counted = (): number => above() + (entry().inherited ?? 0);

/** What closes each, in the order in which they were opened. */
const open = new Map<Place, Open>();
const steps = (): Open['panels'] => [...open.values()].flatMap(({ panels }) => panels);
/** How a panel opens, once one has been. */
let reopen: Open['reopen'];
/** The browser is on its way back from entries of what was closed by hand: from this one. */
let leaving: string | null = null;
const here = (): string => `${entry().visit} ${above()}`;
let visit: number | undefined;

function settle(): void {
  if (leaving !== null) return;
  ({ visit } = entry());
  const all = steps();
  const lastingOf = (count: number): number => all.slice(0, count).filter((one) => !one).length;
  const left = Math.min(above(), counted() - all.length);
  if (left > 0) {
    leaving = here();
    history.go(-left);
    return;
  }
  const inherited = Math.min(entry().inherited ?? 0, lastingOf(all.length));
  if (inherited < (entry().inherited ?? 0))
    history.replaceState({ ...history.state, inherited, lasting: inherited }, '');
  while (counted() < all.length) {
    const step = { above: above() + 1, panel: all[counted()], lasting: lastingOf(counted() + 1) };
    history.pushState({ ...history.state, ...step }, '');
  }
}

function hearBack(): void {
  // An earlier listener of this very event has closed something, and the browser is yet to move.
  if (leaving === here()) return;
  const isOurs = leaving !== null;
  leaving = null;
  // Another visit brings its own comparison, and is shown to the same room.
  const isSameVisit = entry().visit === visit;
  let gone = isOurs ? 0 : steps().length - counted();
  const { panel } = entry();
  // Its step is there already, and is counted once it has opened.
  if (!isOurs && isSameVisit && gone < 0 && panel !== undefined && reopen) {
    reopen(panel);
    return;
  }
  // The address says what another visit shows; panels of the one that was left are closed already.
  if (!isSameVisit && !isOurs) {
    open.delete('panel');
    gone = 0;
  }
  for (const [place, each] of [...open].toReversed()) {
    if (gone <= 0) break;
    if (each.panels.length === 0) continue;
    const left = Math.max(0, each.panels.length - gone);
    gone -= each.panels.length - left;
    if (left > 0) open.set(place, { ...each, panels: each.panels.slice(0, left) });
    else open.delete(place);
    each.close(left);
  }
  settle();
}

export function enter(place: Place, how: Partial<Open> & Pick<Open, 'close'>): void {
  addEventListener('popstate', hearBack);
  open.set(place, { panels: [undefined], ...how });
  reopen = how.reopen ?? reopen;
  settle();
}

/** It was closed by whatever closes it, Back or a hand. */
export function leave(place: Place): void {
  open.delete(place);
  settle();
}
