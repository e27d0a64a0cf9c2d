/**
 * "Show me": the page's own actions do what a try says, as a hand would, each at its moment; time goes on, so
 * that all see what comes of it. It begins with a run that nobody has touched. The panel makes room meanwhile,
 * and comes back with the outcome. Whoever takes something back, or leaves, has seen enough.
 */
import type { Deed, Try } from '../../../engine/index.ts';
import type { App } from '../../../store/state/app.ts';
import type { State } from '../../../store/state/state.ts';
import type { ShellContext } from '../../base/context.ts';
import { makeRoom } from './make-room.ts';
import { asOneStep } from './one-step.ts';
import { turnsNow } from './turns.ts';

type Led = Pick<ShellContext, 'app' | 'screen'>;

interface Showing {
  readonly leave: () => void;
  /** Null: it is over. */
  readonly hurry: (() => void) | null;
}

/** One at a time on a page. */
const showing = new WeakMap<App, Showing>();
/** After the last act the map still points at what comes of it. */
const STAYS = 5_000_000;

/** On to the next thing that is done, or to what came of it all; false: nothing is being shown. */
export function hurry(app: App): boolean {
  const now = showing.get(app)?.hurry;
  now?.();
  return now != null;
}

export function show({ app, screen }: Led, one: Try): void {
  const { store, actions } = app;
  showing.get(app)?.leave();
  const room = makeRoom(app);
  const { id, from, steps, look } = one;
  const keepOne = asOneStep(
    app,
    steps.map(({ deed }) => deed),
  );
  const until = from + steps.at(-1)!.after + STAYS;
  const { slice } = store.getState();
  let turn = 0;
  let left = steps;
  let isThere = false;
  const tell = (over: boolean): void => screen.setState({ showing: { id, turn, over } });
  screen.setState({ look, cards: actorsOf(one) });
  tell(false);
  const isAnew = beginAnew(app);
  keepOne();
  actions.look(from);
  actions.lookAt(one.sight);
  const begun = store.getState().run.scenario;
  const goOn = (): void => {
    const { playhead } = store.getState();
    const due = left.filter(({ after }) => playhead >= from + after);
    left = left.slice(due.length);
    carryOut(
      app,
      due.map(({ deed }) => deed),
    );
    if (due.at(-1)?.holds && screen.getState().room) actions.play(false);
  };
  const begin = (): void => {
    isThere = true;
    // Nobody looks back: it is played from there.
    store.setState({ cameFrom: null });
    goOn();
    actions.play(true);
  };
  const goTo = (time: number): void => {
    actions.look(time);
    if (!steps.some(({ after, holds }) => holds && from + after === time)) actions.play(true);
  };
  const hear = (now: State, before: State): void => {
    const isLeft =
      now.playhead < from ||
      now.run.scenario !== begun ||
      (now.canRedo && !before.canRedo) ||
      now.beat !== null;
    if (isLeft) {
      stop(false);
      return;
    }
    if (!isThere) {
      // Until then the frame on screen is of the run before.
      const isHere = now.slice.time === from && !(isAnew && now.slice === slice);
      if (isHere && now.replaying === null) begin();
      return;
    }
    if (now.run !== before.run) keepOne();
    if (now.playhead !== before.playhead) {
      room.rest();
      goOn();
    }
    if (turnsNow(one, { done: steps.length - left.length, turn }, now)) {
      turn += 1;
      tell(false);
    }
    if (left.length === 0 && now.slice.time >= until) stop(true);
  };
  const unsubscribe = store.subscribe(hear);
  const stop = (isOver: boolean): void => {
    unsubscribe();
    if (!showing.delete(app)) return;
    screen.setState({ look: null });
    if (steps.some(({ deed }) => deed.kind === 'speed')) actions.setSpeed('auto');
    if (!isOver) {
      screen.setState({ showing: null });
      return;
    }
    tell(true);
    forgetLater({ app, screen });
    room.giveBack();
  };
  showing.set(app, {
    leave: () => stop(false),
    hurry: () => isThere && goTo(left[0] ? from + left[0].after : until),
  });
  hear(store.getState(), store.getState());
}

/** What came of it is told until somebody does something else. */
function forgetLater({ app, screen }: Led): void {
  const { run } = app.store.getState();
  const leave = (): void => {
    unsubscribe();
    showing.delete(app);
    screen.setState({ showing: null });
  };
  const unsubscribe = app.store.subscribe((now) => {
    if (now.run !== run) leave();
  });
  showing.set(app, { leave, hurry: null });
}

/** Whatever was cut, asked or chosen before: undo leads back to it. Whether another run had to come. */
function beginAnew({ store, actions }: App): boolean {
  const { run, scenario, lock } = store.getState();
  const isTouched =
    run.scenario !== scenario.name ||
    run.mode !== undefined ||
    run.settings.length + run.interventions.length > 0;
  // Whoever only watches is told so at the first act.
  if (!isTouched || lock !== 'none') return false;
  actions.openStage(scenario.name);
  return true;
}

/** Whose phones are to be seen. */
function actorsOf({ steps }: Try): readonly [string, string] {
  const clients = steps.flatMap(({ deed }) => (deed.kind === 'invoke' ? [deed.client] : []));
  const [first = '', second = ''] = new Set(clients);
  return [first, second];
}

/** One after the other, at this moment. */
function carryOut({ actions }: App, deeds: readonly Deed[]): void {
  for (const deed of deeds) {
    if (deed.kind === 'rule') actions.setMode(deed.mode);
    else if (deed.kind === 'strategy') actions.tune([{ path: 'strategy', value: deed.name }]);
    else if (deed.kind === 'repair') actions.repairAll();
    else if (deed.kind === 'speed') actions.setSpeed(deed.factor);
    else if (deed.kind !== 'watch') actions.hand(deed);
  }
}
