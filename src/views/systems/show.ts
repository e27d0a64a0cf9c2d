/** Plays a scripted demo on a fresh run, acting as a user would. Undo or opening another run ends the demo. */
import { isSameRunPart, otherRun } from '../../engine/internal.ts';
import type { Action, Try } from '../../engine/internal.ts';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import type { ShellContext } from '../../kit/context.ts';
import { transfersOf } from '../../kit/offered.ts';
import { whenLoaded } from '../../kit/when-loaded.ts';
import { captionStep } from './captions.ts';
import { asOneStep } from './one-step.ts';

type Led = Pick<ShellContext, 'app' | 'screen'>;

interface Showing {
  readonly leave: () => void;
  /** Skips to the demo's next step. Null once the demo has ended. */
  readonly hurry: (() => void) | null;
}

const showing = new WeakMap<App, Showing>();
/** Simulated time from a scripted demo's last step until it pauses and shows its closing text. */
const STAYS = 5_000_000;

/** Skips to the playing demo's next step or its end. Returns false if none is playing. */
export function hurry(app: App): boolean {
  const now = showing.get(app)?.hurry;
  now?.();
  return now != null;
}

export const show = (led: Led, one: Try): void => whenLoaded(led.app, () => play(led, one));

function play({ app, screen }: Led, one: Try): void {
  const { store, actions } = app;
  showing.get(app)?.leave();
  // Close any open panel, because it would cover the dashboard.
  actions.openPanel(null);
  const { id, from, steps, view, host = null } = one;
  const keepOne = asOneStep(app, actionsOf(steps));
  closeComparison(app, steps);
  const until = from + (steps.at(-1)?.after ?? 0) + STAYS;
  const { slice } = store.getState();
  let [captioned, done] = [-1, 0];
  let [isThere, isSkipping] = [false, false];
  const tell = (over: boolean): void =>
    screen.setState({ showing: { id, say: steps[captioned]?.say ?? null, over } });
  screen.setState({ look: host, cards: actorsOf(one) });
  tell(false);
  const isAnew = beginAnew(app, until);
  keepOne();
  actions.look(from);
  if (view) actions.lookAt(view);
  const begun = store.getState().run.scenario;
  const goOn = (): void => {
    const { playhead } = store.getState();
    const due = steps.slice(done).filter(({ after }) => playhead >= from + after);
    done += due.length;
    for (const action of actionsOf(due)) perform({ app, screen }, action);
    if (due.at(-1)?.pause && screen.getState().room) actions.play(false);
  };
  const begin = (): void => {
    isThere = true;
    // The demo made this seek, not the user, so do not offer to jump back to the previous position.
    store.setState({ cameFrom: null });
    goOn();
    actions.play(true);
  };
  const skip = (): void => {
    isSkipping = false;
    if (showing.get(app) !== playing) return;
    const next = steps[done];
    actions.look(next ? from + next.after : until);
    if (next && !(next.pause && screen.getState().room)) actions.play(true);
  };
  const hear = (now: State, before: State): void => {
    const isLeft =
      now.playhead < from ||
      !isSameRunPart(now.run.scenario, begun) ||
      (now.canRedo && !before.canRedo) ||
      now.openingStep !== null;
    if (isLeft) {
      stop(false);
      return;
    }
    if (!isThere) {
      // Start the demo only once the worker has reported the new run's state. Until then the previous run is on screen.
      const isHere = now.slice.time === from && !(isAnew && now.slice === slice);
      if (isHere && now.replaying === null) begin();
      return;
    }
    dismissUndoNotice(app, now, before);
    if (now.run !== before.run) keepOne();
    if (now.playhead !== before.playhead) goOn();
    const due = captionStep(steps.slice(0, done), captioned, now);
    if (due !== captioned) {
      captioned = due;
      tell(false);
    }
    if (done === steps.length && now.slice.time >= until) stop(true);
  };
  const unsubscribe = store.subscribe(hear);
  const stop = (isOver: boolean): void => {
    unsubscribe();
    if (!showing.delete(app)) return;
    screen.setState({ look: null });
    if (steps.some(({ action }) => action?.kind === 'speed')) actions.setSpeed('auto');
    if (!isOver) {
      screen.setState({ showing: null });
      return;
    }
    actions.play(false);
    tell(true);
    forgetLater({ app, screen });
  };
  const playing: Showing = {
    leave: () => stop(false),
    hurry() {
      if (!isThere || isSkipping) return;
      isSkipping = true;
      // Skip ahead only after the queued actions have run, or they would take effect at the later time.
      actions.afterActions(skip);
    },
  };
  showing.set(app, playing);
  hear(store.getState(), store.getState());
}

/** Dismisses Undo notices during a demo: they repeat its caption and would cover part of the map. */
function dismissUndoNotice({ actions }: App, { notice }: State, before: State): void {
  if (notice !== before.notice && notice?.action === 'undo') actions.dismissNotice();
}

/** Clears the demo's closing text once the run changes or resumes playing. */
function forgetLater({ app, screen }: Led): void {
  const { run } = app.store.getState();
  const leave = (): void => {
    unsubscribe();
    showing.delete(app);
    screen.setState({ showing: null });
  };
  const unsubscribe = app.store.subscribe((now) => {
    if (now.run !== run || now.playing) leave();
  });
  showing.set(app, { leave, hurry: null });
}

/**
 * Restarts the scenario if the user has changed the run or played it past `until`. Returns true if it did. The restart
 * can be undone.
 */
function beginAnew({ store, actions }: App, until: number): boolean {
  const { run, lock, frontier } = store.getState();
  // Playing past `until` counts as a change: the demo would otherwise start with a "viewing the past" notice.
  const isTouched =
    frontier >= until ||
    run.mode !== undefined ||
    run.settings.length + run.interventions.length > 0;
  // An unchanged run needs no restart, and a read-only run must not be restarted.
  if (!isTouched || lock !== 'none') return false;
  actions.openStage(run.scenario);
  return true;
}

const actionsOf = (steps: Try['steps']): Action[] => steps.flatMap(({ action }) => action ?? []);

/** Picks the two clients to show during a demo: the first two that send a request. */
function actorsOf({ steps }: Try): readonly [string, string] {
  const clients = actionsOf(steps).flatMap((one) => (one.kind === 'invoke' ? [one.client] : []));
  const [first = '', second = ''] = new Set(clients);
  return [first, second];
}

/** Sets a client's Pay button to the amount and payee of a demo's payment, so that the user can repeat it. */
function offerAgain({ app, screen }: Led, action: Action): void {
  if (action.kind !== 'invoke' || action.act.kind !== 'change') return;
  const { client } = action;
  const { change } = action.act;
  const now = screen.getState();
  if (change.kind !== 'act') {
    screen.setState({ amounts: { ...now.amounts, [client]: change.amount } });
    return;
  }
  const index = transfersOf(app.store.getState().scenario, now, client).findIndex(
    ({ to, amount }) => to === change.fields['to'] && amount === change.fields['amount'],
  );
  if (index >= 0) screen.setState({ transfers: { ...now.transfers, [client]: index } });
}

/** Closes the side-by-side view, unless the demo is about to use it. */
function closeComparison({ store, actions }: App, steps: Try['steps']): void {
  const compares = actionsOf(steps).some(({ kind }) => kind === 'compare');
  if (!compares && store.getState().comparedRuns.length > 0) actions.compare([]);
}

/**
 * Opens a side-by-side comparison of the current run with a copy that uses the settings preset `strategy`. Pending user
 * actions are applied first, so both runs have them.
 */
function compareWith({ store, actions }: App, strategy: string): void {
  actions.afterActions(() => {
    const state = store.getState();
    actions.compare([{ run: otherRun({ strategy }, state), parked: [] }]);
  });
}

function perform(led: Led, action: Action): void {
  const { actions } = led.app;
  offerAgain(led, action);
  if (action.kind === 'mode') actions.setMode(action.mode);
  else if (action.kind === 'strategy') actions.tune([{ path: 'strategy', value: action.name }]);
  else if (action.kind === 'settings') actions.tune(action.settings);
  else if (action.kind === 'compare') compareWith(led.app, action.strategy);
  else if (action.kind === 'repair') actions.repairAll();
  else if (action.kind === 'speed') actions.setSpeed(action.factor);
  else actions.intervene(action);
}
