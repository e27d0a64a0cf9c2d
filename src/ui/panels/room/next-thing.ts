/**
 * What a lecturer may show next, where nothing more happens by itself: pay, compare the rules, cut, pay on
 * both sides, compare again, repair, and at last the story that the page begins with. After that the systems,
 * each with all that there is to try, and then the story again.
 */
import { anyBroken } from '../../../store/run/broken.ts';
import type { Mode } from '../../../engine/index.ts';
import { BUILT_IN_SYSTEMS } from '../../../engine/internal.ts';
import { ASKED_FOR, MODES, ruleNow } from '../../../store/run/main-service.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import type { State } from '../../../store/state/state.ts';
import type { RoomMessages } from '../../../words/load-room.ts';
import { cutName, personName } from '../../../words/names.ts';
import type { Texts } from '../../base/load-system.ts';
import { offered, onlyLooks } from '../../base/offered.ts';
import { shownPhones } from '../../base/screen.ts';
import type { ShellContext } from '../../base/context.ts';
import type { Screen } from '../../base/screen.ts';
import { show as showTry } from '../systems/show.ts';
import { titleOf } from '../systems/use-said.ts';

export type Thing =
  | { readonly kind: 'pay'; readonly client: string; readonly amount: number }
  | { readonly kind: 'look'; readonly client: string }
  | { readonly kind: 'rule'; readonly mode: Mode }
  | { readonly kind: 'cut'; readonly cut: State['scenario']['cuts'][number] }
  | { readonly kind: 'repair' }
  /** Of the system on screen, by its id. */
  | { readonly kind: 'try'; readonly id: string }
  | { readonly kind: 'system'; readonly name: string }
  | { readonly kind: 'story' };

/** Leaves enough in a wallet for what is paid once the network is cut. */
const FIRST_AMOUNT = 100;

const systemOf = ({ scenario }: State) =>
  BUILT_IN_SYSTEMS.findIndex((system) => system.scenario.name === scenario.name);

/** The system after the one on screen; after the last the story begins again. */
function afterThis(state: State): Thing {
  const next = BUILT_IN_SYSTEMS[state.beat === null ? systemOf(state) + 1 : 0];
  return next ? { kind: 'system', name: next.scenario.name } : { kind: 'story' };
}

/** In their order, the story last: what has been shown already is not among them. */
export function thingsToShow(
  { app, system }: Pick<ShellContext, 'app' | 'system'>,
  screen: Screen,
): readonly Thing[] {
  const state = app.store.getState();
  const { slice, scenario, run, lanes, lock } = state;
  const story: Thing = { kind: 'story' };
  if (lock !== 'none') return [story];
  if (state.beat !== null) return [afterThis(state)];
  if (system)
    return [
      ...(system.record.tries ?? []).map(({ id }): Thing => ({ kind: 'try', id })),
      afterThis(state),
    ];
  const isCut = slice.groups.length > 1;
  const wasCut = run.interventions.some(({ kind }) => kind === 'cut');
  const since = isCut ? (slice.cutSince ?? 0) : 0;
  const asked = slice.operations.filter(({ byHand, invokedAt }) => byHand && invokedAt >= since);
  const payments = asked.filter(({ op }) => op.f !== 'read');
  const pays = shownPhones(screen, slice.phones).flatMap(({ client }, i): readonly Thing[] => {
    const looks = onlyLooks(app, client);
    const done = (looks ? asked : payments).some(
      (one) => scenario.clients[one.client]?.id === client,
    );
    if (done) return [];
    if (looks) return [{ kind: 'look', client }];
    const isMoney = lookedAt(scenario).kept === 'rupees';
    const amount = isCut || !isMoney ? offered(app, screen, client, i) : FIRST_AMOUNT;
    return [{ kind: 'pay', client, amount }];
  });
  const broken: readonly Thing[] = anyBroken(slice) ? [{ kind: 'repair' }] : [];
  // Side by side both rules are on screen.
  const mode = MODES.find((each) => (ruleNow(state) === ASKED_FOR) !== (each === ASKED_FOR));
  const rule: readonly Thing[] = lanes.length > 0 || !mode ? [] : [{ kind: 'rule', mode }];
  if (isCut) return [...pays, ...rule, ...broken, story];
  if (wasCut) return [...broken, story];
  const first = payments.length === 0 ? pays.slice(0, 1) : rule;
  const cuts = scenario.cuts
    .filter(({ oneWay }) => !oneWay)
    .slice(0, 1)
    .map((cut): Thing => ({ kind: 'cut', cut }));
  return [...first, ...broken, ...cuts, story];
}

/** Said before it is done. */
export function thingText(
  { words, system }: Pick<ShellContext, 'words' | 'system'>,
  { next }: RoomMessages,
  texts: Texts,
  thing: Thing,
): string {
  switch (thing.kind) {
    case 'pay':
      return next.pay({ who: personName(words, thing.client), amount: thing.amount });
    case 'look':
      return next.look({ who: personName(words, thing.client) });
    case 'rule':
      return next.rule({ rule: words.rules[thing.mode].term });
    case 'cut':
      return next.cut({ cut: cutName(words, thing.cut.id) });
    case 'try':
      return next.try({ title: titleOf(system?.text, thing.id) });
    case 'system': {
      const { name = thing.name, about = '' } = texts[thing.name]!;
      return next.system({ name, about });
    }
    case 'repair':
    case 'story':
      return next[thing.kind];
  }
}

/** The page's own actions do it, as a hand would; then time goes on, so that all see what comes of it. */
export function show(led: Pick<ShellContext, 'app' | 'screen' | 'system'>, thing: Thing): void {
  const { actions } = led.app;
  switch (thing.kind) {
    case 'pay':
      actions.pay(thing.client, thing.amount);
      return;
    case 'look':
      actions.check(thing.client);
      return;
    case 'rule':
      actions.setMode(thing.mode);
      return;
    case 'cut':
      actions.cut(thing.cut.fibres, thing.cut.where);
      actions.play(true);
      return;
    case 'repair':
      actions.repairAll();
      actions.play(true);
      return;
    case 'try': {
      const wanted = led.system?.record.tries?.find(({ id }) => id === thing.id);
      if (wanted) showTry(led, wanted);
      return;
    }
    case 'system':
      actions.openStage(thing.name);
      return;
    case 'story':
      actions.startOpening();
  }
}
