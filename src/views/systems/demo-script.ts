/** Compiles a system's demo to a script, which acts on a fresh run as a user would. */
import type { Script, Step } from '../../app/player/script.ts';
import { isSameRunPart } from '../../engine/internal.ts';
import type { Action, Try } from '../../engine/internal.ts';
import { anyBroken } from '../../app/run/fault-status.ts';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import type { ShellContext } from '../../kit/context.ts';
import { transfersOf } from '../../kit/offered.ts';
import { whenLoaded } from '../../kit/when-loaded.ts';
import { asOneStep } from './one-step.ts';
import { isScriptOver } from '../../app/player/guided.ts';

type DemoShell = Pick<ShellContext, 'app' | 'screen'>;

/** Simulated time from a demo's last action to its ending. */
const AFTERMATH = 5_000_000;

const endOf = ({ from, steps }: Try): number => from + (steps.at(-1)?.after ?? 0) + AFTERMATH;

export function playDemo(shell: DemoShell, demo: Try): void {
  const { app, screen } = shell;
  whenLoaded(app, () => {
    app.player.stop();
    // An open panel would cover the dashboard.
    app.actions.openPanel(null);
    const mergeUndo = asOneStep(app, actionsOf(demo.steps));
    closeComparison(app, demo.steps);
    screen.setState({ highlightedHost: demo.host ?? null, shownClients: actorsOf(demo) });
    restartIfChanged(app, endOf(demo));
    mergeUndo();
    app.player.play(demoScript(shell, demo, mergeUndo));
    if (demo.view) app.actions.setFocus(demo.view);
  });
}

function demoScript(shell: DemoShell, demo: Try, mergeUndo: () => void): Script {
  const { store, actions, player } = shell.app;
  const { id, from, steps } = demo;
  const { scenario } = store.getState().run;
  const timeOf = (index: number): number =>
    steps[index] ? from + steps[index].after : endOf(demo);
  const restoreScreen = (): void => {
    shell.screen.setState({ highlightedHost: null });
    if (steps.some(({ action }) => action?.kind === 'speed')) actions.setSpeed('auto');
  };
  const compiled = steps.map(({ action, say, pause }, index): Step => ({
    id: String(index),
    actions: action ? [action] : [],
    until: { at: timeOf(index + 1) },
    ...(say !== undefined && { caption: say }),
    captionWhen: (state) => hasHadEffect(steps.slice(0, index + 1), state),
    onEnter() {
      if (action) offerAgain(shell, action);
      if (pause && shell.screen.getState().isPresenterView) actions.play(false);
    },
  }));
  return {
    kind: 'demo',
    id,
    input: 'free',
    steps: [
      { id: 'load', start: { at: from }, until: { at: from } },
      { id: 'lead-in', until: { at: timeOf(0) }, onEnter: () => actions.play(true) },
      ...compiled,
      {
        id: 'ending',
        prompt: 'exit',
        onEnter() {
          actions.play(false);
          restoreScreen();
        },
      },
    ],
    onStateChange(now, before) {
      const isAbandoned = isScriptOver(now)
        ? now.run !== before.run || (now.playing && !before.playing)
        : now.playhead < from ||
          !isSameRunPart(now.run.scenario, scenario) ||
          (now.canRedo && !before.canRedo);
      if (isAbandoned) return player.stop();
      // An Undo notice would repeat the caption, and cover part of the map.
      if (now.notice !== before.notice && now.notice?.action === 'undo') actions.dismissNotice();
      if (now.run !== before.run) mergeUndo();
    },
    onExit: restoreScreen,
  };
}

/** True once the last of `steps` has taken effect: its fault or repair is applied, or its request is done. */
function hasHadEffect(steps: Try['steps'], { summary, scenario }: State): boolean {
  const last = steps.at(-1)!.action;
  if (last?.kind === 'repair') return !anyBroken(summary);
  if (last?.kind === 'cut' || last?.kind === 'block') return anyBroken(summary);
  if (last?.kind !== 'invoke') return true;
  const asked = steps.filter(
    ({ action }) => action?.kind === 'invoke' && action.client === last.client,
  );
  const answered = summary.operations.filter(
    ({ byHand, client, outcome }) =>
      byHand && outcome !== null && scenario.clients[client]?.id === last.client,
  );
  return answered.length >= asked.length;
}

/** Restarts the scenario, undoably, if the user has changed the run or played it past `until`. */
function restartIfChanged({ store, actions }: App, until: number): void {
  const { run, lock, playedUntil } = store.getState();
  // Playing past `until` counts as a change: the demo would otherwise start with a "viewing the past" notice.
  const isTouched =
    playedUntil >= until ||
    run.mode !== undefined ||
    run.settings.length + run.interventions.length > 0;
  // An unchanged run needs no restart, and a read-only run must not be restarted.
  if (isTouched && lock === 'none') actions.openScenario(run.scenario);
}

const actionsOf = (steps: Try['steps']): Action[] => steps.flatMap(({ action }) => action ?? []);

/** Picks the two clients to show during a demo: the first two that send a request. */
function actorsOf({ steps }: Try): readonly [string, string] {
  const clients = actionsOf(steps).flatMap((one) => (one.kind === 'invoke' ? [one.client] : []));
  const [first = '', second = ''] = new Set(clients);
  return [first, second];
}

/** Sets a client's Pay button to the amount and payee of a demo's payment, so that the user can repeat it. */
function offerAgain({ app, screen }: DemoShell, action: Action): void {
  if (action.kind !== 'invoke' || action.act.kind !== 'change') return;
  const { client } = action;
  const { change } = action.act;
  const now = screen.getState();
  if (change.kind !== 'act') {
    screen.setState({ amountByClient: { ...now.amountByClient, [client]: change.amount } });
    return;
  }
  const index = transfersOf(app.store.getState().scenario, now, client).findIndex(
    ({ to, amount }) => to === change.fields['to'] && amount === change.fields['amount'],
  );
  if (index >= 0)
    screen.setState({ transferIndexByClient: { ...now.transferIndexByClient, [client]: index } });
}

/** Closes the side-by-side view, unless the demo is about to use it. */
function closeComparison({ store, actions }: App, steps: Try['steps']): void {
  const compares = actionsOf(steps).some(({ kind }) => kind === 'compare');
  if (!compares && store.getState().comparedRuns.length > 0) actions.compare([]);
}
