/** What a phone's button does by itself: pay, announce, like; or look, for who only looks. */
import { CHANGES, lookedAt } from '../../store/run/looked.ts';
import type { KeptName, OwnName } from '../../store/run/looked.ts';
import type { App } from '../../store/state/app.ts';
import type { Screen } from './screen.ts';

/** Where one is all that makes sense, nobody is asked to choose. */
const AMOUNTS: Readonly<Partial<Record<KeptName | OwnName, readonly number[]>>> = {
  rupees: [50, 100, 200, 300, 400, 500],
  // Up to beyond a terminal's floor limit.
  bill: [20, 50, 100, 150, 200, 300, 400, 600],
  minutes: [2, 4, 6, 9, 11, 15],
  platform: [1, 2, 3, 4, 5, 6],
  board: [1, 2, 5, 9, 10, 20],
  seats: [1, 2, 4, 6],
};
const ONE = [1];
/** Rivals' first amounts differ, else both sides would show the same. */
const FIRST = [4, 3];

type Seen = Pick<App, 'store' | 'frame'>;

export const amountsFor = ({ store }: Pick<App, 'store'>): readonly number[] => {
  const { own, kept } = lookedAt(store.getState().scenario);
  return AMOUNTS[own ?? kept] ?? AMOUNTS[kept] ?? ONE;
};

export const onlyLooks = ({ store }: Pick<App, 'store'>, client: string): boolean =>
  CHANGES[lookedAt(store.getState().scenario).kept] === null ||
  store.getState().scenario.clients.find(({ id }) => id === client)?.onlyReads === true;

/**
 * Beside other systems never more than the phone's copy holds, unless somebody chose so: rules are compared by
 * what they answer, and "not enough money" is the same answer under each.
 */
export function offered(
  { store, frame }: Seen,
  screen: Screen,
  client: string,
  index: number,
): number {
  const { lanes, scenario } = store.getState();
  const { kept, own } = lookedAt(scenario);
  const all = amountsFor({ store });
  // What was chosen for another thing is no amount of this one.
  const chosen = all.find((each) => each === screen.amounts[client]);
  const wanted = chosen ?? all[FIRST[index] ?? 1] ?? 1;
  if (lanes.length === 0 || chosen !== undefined || kept !== 'rupees' || own) return wanted;
  const owner = scenario.clients.find(({ id }) => id === client);
  const slots = Object.entries(scenario.services).flatMap(([id, { hosts }]) =>
    hosts.map((host) => id === owner?.service && host === owner.host),
  );
  const held = frame()?.replicas[slots.indexOf(true)]?.value ?? 0;
  // Together more than there is, and not the same: else both sides would show one number.
  return held > 0 ? Math.min(wanted, Math.ceil(held / (index + 1))) : wanted;
}

/** Presses it. */
export function press(
  app: Seen & Pick<App, 'actions'>,
  screen: Screen,
  client: string,
  index: number,
): void {
  if (onlyLooks(app, client)) app.actions.check(client);
  else app.actions.pay(client, offered(app, screen, client, index));
}
