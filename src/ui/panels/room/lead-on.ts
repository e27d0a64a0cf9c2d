/**
 * On and back by one press, wherever the page stands: through the opening, through what happened in free
 * play, and where nothing more happens by itself, to the next thing to show: said first, done at the next press.
 */
import { createStore } from 'zustand/vanilla';
import { wasCut } from '../../../store/run/broken.ts';
import { isTuned, isVoted, ruleNow } from '../../../store/run/main-service.ts';
import type { Micros } from '../../../engine/index.ts';
import type { State } from '../../../store/state/state.ts';
import type { DailyPrice } from '../../../words/load-room.ts';
import type { ShellContext } from '../../base/context.ts';
import type { Screen } from '../../base/screen.ts';
import { show, thingsToShow } from './next-thing.ts';
import type { Thing } from './next-thing.ts';
import { hurry } from '../systems/show.ts';

type Led = Pick<ShellContext, 'app' | 'screen'>;

interface Lead {
  /** The system on screen. The key handler outlives the context in which it was made. */
  readonly system?: ShellContext['system'];
  /** The next thing is said, and waits for a press. */
  readonly offered: boolean;
  /** What was shown, and at how many acts: what came to nothing is not offered again. */
  readonly shown: readonly string[];
  /** How long a payment took under the rule before, with nothing cut; null: nobody compared. */
  readonly took: { readonly voted: boolean; readonly micros: Micros } | null;
}

const AT_FIRST: Lead = { offered: false, shown: [], took: null };

/** There is one room. */
export const lead = createStore<Lead>(() => AT_FIRST);

const nameOf = (thing: Thing, { run }: State): string =>
  thing.kind === 'try'
    ? `try ${thing.id}`
    : `${thing.kind} ${'client' in thing ? thing.client : ''} ${run.interventions.length}`;

export function nextThing({ app }: Led, screen: Screen, { shown, system }: Lead): Thing {
  const things = thingsToShow({ app, system }, screen);
  const state = app.store.getState();
  return things.find((thing) => !shown.includes(nameOf(thing, state))) ?? things.at(-1)!;
}

/** The same payment under both rules, if both are known and nothing was ever cut. */
export function priceOf(state: State, { took }: Lead): DailyPrice | null {
  const now = state.slice.meters.latency.write.p50;
  const voted = isVoted(ruleNow(state));
  // The sentence compares CP with AP.
  if (isTuned(ruleNow(state))) return null;
  // The same number is still that of the run before.
  if (took === null || now === null || took.voted === voted || took.micros === now) return null;
  return voted
    ? { right: now, quick: took.micros, wasCut: false }
    : { right: took.micros, quick: now, wasCut: false };
}

/** What takes the price of a rule: payments, and no cut in the whole run. */
const tookSoFar = (state: State): Micros | null =>
  wasCut(state) ? null : state.slice.meters.latency.write.p50;

function showNext(led: Led): void {
  const { app, screen } = led;
  const state = app.store.getState();
  const thing = nextThing(led, screen.getState(), lead.getState());
  const micros = thing.kind === 'rule' ? tookSoFar(state) : null;
  lead.setState(({ shown }) => ({
    offered: false,
    // Another system has things of its own.
    shown: thing.kind === 'system' ? [] : [...shown, nameOf(thing, state)],
    took: micros === null ? null : { voted: isVoted(ruleNow(state)), micros },
  }));
  show({ ...led, system: lead.getState().system }, thing);
}

/** Customers ask for ever: their next answer is no news. */
const isEndless = ({ scenario }: State): boolean =>
  scenario.clients.some(({ workload }) => workload !== undefined);

export function goOn(led: Led): void {
  const { store, actions } = led.app;
  const state = store.getState();
  const isSaid = lead.getState().offered && led.screen.getState().told !== null;
  if (state.beat !== null) {
    if (state.asked !== 'doors') actions.proceed();
    // One press too many leaves the story's last picture to the hall: it only says where the next one leads.
    else if (isSaid) showNext(led);
    else lead.setState({ offered: true });
    return;
  }
  if (state.moment !== null) {
    actions.leaveMoment();
    return;
  }
  // What is being shown is seen to its end.
  if (hurry(led.app)) return;
  // Nothing is done that was not said: over a slow line its words may still be on their way.
  if (isSaid) {
    showNext(led);
    return;
  }
  lead.setState({ took: null });
  // Time stands at each step, so that what is told of it can be read.
  actions.play(false);
  if (isEndless(state)) lead.setState({ offered: true });
  else actions.travel({ kind: 'step', by: 'told', direction: 1 });
}

export function goBack({ app: { store, actions } }: Led): void {
  lead.setState({ offered: false, took: null });
  if (store.getState().beat !== null) {
    actions.undo();
    return;
  }
  actions.play(false);
  actions.travel({ kind: 'step', by: 'told', direction: -1 });
}

/** Follows the run while it is shown to a room; returns the undo. */
export function watchRun({ app: { store, actions }, screen }: Led): () => void {
  lead.setState(AT_FIRST);
  return store.subscribe((now, before) => {
    const stepped = now.travels?.stepped;
    if (stepped && stepped !== before.travels?.stepped) {
      const isEnd = stepped.at === null && stepped.direction > 0;
      lead.setState({ offered: isEnd });
      // It would be said behind the panel.
      if (isEnd && now.panel !== null) actions.openPanel(null);
    }
    if (now.playing && !before.playing) lead.setState({ offered: false });
    // Taken back, or begun anew: all may be shown again. What is being shown may begin earlier in the run.
    const isShown = screen.getState().showing?.over === false;
    if (now.run.interventions.length < before.run.interventions.length && !isShown)
      lead.setState({ shown: [] });
  });
}
