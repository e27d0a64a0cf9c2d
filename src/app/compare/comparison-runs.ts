/**
 * Manages the runs that are shown side by side with the main run.
 *
 * All runs have the same scenario, but each has its own mode and service settings. A change to the
 * main run's interventions, seed or shared settings is copied to the other runs. The runs share one
 * playhead, which waits for the slowest run.
 */
import { isSameRun } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import type { OpenWorkerChannel } from '../../worker/client/channel.ts';
import type { UntimedIntervention, Lookahead } from '../../worker/shared/messages.ts';
import type { App } from '../state/app.ts';
import { MAX_COMPARED_RUNS } from '../../formats/link/others.ts';
import { syncInterventions, syncComparedRun, hasSameScenario } from './sync-run.ts';
import { ComparisonRun } from './comparison-run.ts';
import { isPerRunPanel } from '../state/panels.ts';
import type { PlaybackLimits } from '../run/session-ports.ts';
import type { Actions, State, RunWithSavedSettings } from '../state/state.ts';
import { isAwaitingReply } from '../run/focus.ts';
import { switchRunMode, applySettingChanges } from '../run/tuning.ts';
import { inOpening } from '../player/guided.ts';
import type { RunSession } from '../run/session.ts';

/** What `ComparisonRuns` needs from the rest of the app. */
export interface ComparisonRunsPorts {
  readonly mainApp: App;
  readonly openChannel: OpenWorkerChannel;
  /** The main run's session. */
  readonly session: RunSession;
  readonly isRunnable: (run: Run) => boolean;
}

/**
 * The state fields that change continually during playback. A change to only these fields is not
 * copied to the compared runs at once. Each compared run copies it later, along with its own
 * results, so that the run renders once instead of twice.
 */
const PLAYBACK_FIELDS = new Set<keyof State>([
  'playhead',
  'playedUntil',
  'summary',
  'speed',
  'timelineResults',
]);

const keysOf = (state: State) => Object.keys(state) as (keyof State)[];

const earliest = (a: Micros | null, b: Micros | null): Micros | null =>
  a !== null && b !== null ? Math.min(a, b) : (a ?? b);

/**
 * Merges two runs' lookaheads (summaries of their upcoming activity), so that the automatic
 * playback speed suits the busier run.
 */
const combineLookaheads = (a: Lookahead, b: Lookahead): Lookahead => ({
  until: Math.min(a.until, b.until),
  userOperationOpen: a.userOperationOpen || b.userOperationOpen,
  userMessageInFlight: a.userMessageInFlight || b.userMessageInFlight,
  nextMoment: earliest(a.nextMoment, b.nextMoment),
  nextUserMoment: earliest(a.nextUserMoment, b.nextUserMoment),
});

export class ComparisonRuns {
  private readonly ports: ComparisonRunsPorts;
  private compared: readonly ComparisonRun[] = [];
  /**
   * The queue of runs that still have to show their results, one run per animation frame. A null
   * entry reserves a frame for the main run. Rendering all runs in one frame would block the main
   * thread for too long.
   */
  private turns: (ComparisonRun | null)[] = [];

  constructor(ports: ComparisonRunsPorts) {
    this.ports = ports;
    ports.mainApp.store.subscribe((now, before) => {
      if (this.compared.length > 0) this.onMainStateChange(now, before);
    });
  }

  get apps(): readonly App[] {
    return this.compared;
  }

  /** Sets the compared runs. Ignores runs whose scenario differs from the main run's. */
  show(runs: readonly RunWithSavedSettings[]): void {
    const { mainApp } = this.ports;
    const mainState = mainApp.store.getState();
    const { engineRevision } = mainState.run;
    const wanted = (!inOpening(mainState) ? runs : [])
      .filter(({ run }) => hasSameScenario(run, mainState.run))
      .slice(0, MAX_COMPARED_RUNS)
      .map(({ run, savedTunableSettings }) => ({
        run: { ...run, engineRevision },
        savedTunableSettings,
      }));
    const before = this.compared;
    for (const compared of before.slice(wanted.length)) compared.stop();
    this.turns = [];
    this.compared = wanted.map((wantedRun, i) => {
      const existing = before[i];
      if (existing && !isSameRun(existing.run, wantedRun.run)) existing.show(wantedRun);
      return existing ?? this.open(wantedRun);
    });
    this.publishRuns();
  }

  limits(): Partial<PlaybackLimits> {
    return {
      isComparedRunBehind: this.compared.some((compared) => compared.isBehind),
      mergeLookahead: (own) =>
        this.compared.reduce(
          (all, { lookahead }) => (lookahead ? combineLookaheads(all, lookahead) : all),
          own,
        ),
    };
  }

  /**
   * Advances the compared runs. Call once per animation frame, after the main run has moved the
   * playhead.
   */
  tick(elapsedMs: number, slowdown: number): void {
    for (const compared of this.compared) compared.tick(elapsedMs, slowdown);
    this.turns.shift()?.showResults();
  }

  /**
   * Lists the runs in which `client` is waiting for a reply. The result holds 1-based positions
   * separated by spaces, such as "1 3", and the main run is 1.
   */
  runsAwaitingReply(client: string): string {
    if (this.compared.length === 0) return '';
    const isOpen = ({ store }: App): boolean =>
      store
        .getState()
        .summary.phones.some((phone) => phone.client === client && isAwaitingReply(phone));
    const apps = [
      this.ports.mainApp,
      ...this.compared.map((compared) => (compared.failed ? null : compared)),
    ];
    return apps.flatMap((app, index) => (app && isOpen(app) ? [index + 1] : [])).join(' ');
  }

  get isWaiting(): boolean {
    return this.compared.some((compared) => compared.isWaiting);
  }

  get isIntervening(): boolean {
    return this.compared.some((compared) => compared.isIntervening);
  }

  /**
   * Call when an intervention had no effect on the main run. Tries it on each compared run in turn.
   * If it affects one, it is added to all runs. If it affects none, `otherwise` is called.
   *
   * Returns false, and tries nothing, if the intervention is a client request (`invoke`) or there
   * are no compared runs.
   */
  tryIntervention(intervention: UntimedIntervention | null, otherwise: () => void): boolean {
    if (this.compared.length === 0 || intervention?.kind === 'invoke') return false;
    this.interveneInRun(0, intervention, otherwise);
    return true;
  }

  close(): void {
    for (const compared of this.compared) compared.stop();
    this.compared = [];
    this.turns = [];
  }

  private interveneInRun(
    index: number,
    intervention: UntimedIntervention | null,
    otherwise: () => void,
  ): void {
    const compared = this.compared[index];
    if (!compared) return otherwise();
    const askNext = (): void => this.interveneInRun(index + 1, intervention, otherwise);
    if (compared.failed) return askNext();
    const before = compared.run.interventions;
    compared.intervene(intervention, (checkpoint) => {
      if (!checkpoint) return askNext();
      const { run } = this.ports.mainApp.store.getState();
      const { playhead } = checkpoint;
      this.publishRuns();
      this.ports.session.adoptInterventions(
        syncInterventions(run.interventions, before, checkpoint.run.interventions),
        playhead,
      );
    });
  }

  private open(beginning: RunWithSavedSettings): ComparisonRun {
    const { mainApp, openChannel, session } = this.ports;
    const playhead = (): Micros => session.playhead;
    return new ComparisonRun(
      { mainApp, openChannel, playhead, actionsOf: (compared) => this.actionsOf(compared) },
      beginning,
    );
  }

  private publishRuns(): void {
    this.ports.mainApp.store.setState({
      comparedRuns: this.compared.map((compared) => compared.run),
    });
  }

  private onMainStateChange(now: State, before: State): void {
    if (inOpening(now) || !hasSameScenario(now.run, before.run)) {
      this.show([]);
      return;
    }
    if (now.run !== before.run) this.follow(before.run, now.run);
    const isClockOnly = keysOf(now).every(
      (key) => now[key] === before[key] || PLAYBACK_FIELDS.has(key),
    );
    for (const compared of this.compared) {
      // If the main run has just opened a panel, close this run's panel. Only one panel may be open
      // at a time across all runs.
      if (now.panel !== null && now.panel !== before.panel)
        compared.store.setState({ panel: null });
      if (!now.playing) compared.showResults();
      else if (!isClockOnly) compared.publish();
    }
    if (now.playing && this.turns.length === 0) this.turns = [null, ...this.compared];
  }

  private follow(before: Run, now: Run): void {
    let changed = false;
    for (const compared of this.compared) {
      const { run, savedTunableSettings } = compared.store.getState();
      const next = syncComparedRun(run, before, now);
      if (isSameRun(next, run)) continue;
      compared.show({ run: next, savedTunableSettings });
      changed = true;
    }
    if (changed) this.publishRuns();
  }

  /**
   * Builds a compared run's actions. Changes of mode, settings and panel affect only that run. All
   * other actions go to the main run.
   */
  private actionsOf(compared: ComparisonRun): Actions {
    const { actions } = this.ports.mainApp;
    const change = (next: RunWithSavedSettings): void => {
      if (!this.ports.isRunnable(next.run)) {
        this.ports.mainApp.store.setState({ notice: { key: 'cannotTune', parameters: {} } });
        return;
      }
      compared.show(next);
      this.publishRuns();
    };
    const open = (panel: State['panel'], listedOperationIds: readonly number[] = []): void => {
      actions.openPanel(isPerRunPanel(panel) ? null : panel, listedOperationIds);
      const own = isPerRunPanel(panel) ? panel : null;
      compared.store.setState({ panel: own, listedOperationIds, requestFilter: null });
    };
    return {
      ...actions,
      // Unlike `changeSettings` below, `setMode` does not check whether the share link is
      // read-only. The recipient of such a link may still choose which modes to compare.
      setMode: (mode) => {
        const { run, savedTunableSettings, scenario } = compared.store.getState();
        change(switchRunMode(run, mode, savedTunableSettings, scenario.shown));
      },
      changeSettings: (changes, mode) => {
        const { lock } = this.ports.mainApp.store.getState();
        if (lock === 'none') {
          const state = compared.store.getState();
          change(applySettingChanges(state, changes, mode, state.scenario.shown));
        } else this.ports.mainApp.store.setState({ notice: { key: 'locked', parameters: {} } });
      },
      openPanel: open,
      openRequests: (requestFilter) => {
        actions.openPanel(null);
        compared.store.setState({ panel: 'operations', requestFilter });
      },
      requestTimeline: (request) =>
        request.kind === 'readings'
          ? compared.wantedReadings.change(request)
          : actions.requestTimeline(request),
      reportPanelLoadFailure: () => {
        compared.store.setState({ panel: null });
        actions.reportPanelLoadFailure();
      },
      inspect: (inspectedHost) => {
        compared.store.setState({ inspectedHost });
        open('inspector');
      },
      /** Abandons a slow seek by removing this run from the comparison. */
      cancelLoad: () => {
        const others = this.compared.filter((other) => other !== compared);
        actions.compare(others.map(({ store }) => store.getState()));
      },
      leaveViolationMoment: () => {
        const { violationMoment } = compared.store.getState();
        const { playheadBeforeRewind } = this.ports.mainApp.store.getState();
        compared.store.setState({ violationMoment: null });
        if (playheadBeforeRewind !== null) actions.seekAndPause(playheadBeforeRewind);
        if (violationMoment?.resumesPlayback === true) actions.play(true);
      },
    };
  }
}
