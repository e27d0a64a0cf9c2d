/**
 * Simulates one run inside the worker, produces its frames, and records the user's interventions.
 * It has no messaging and no clock of its own, so it also runs in Node.
 *
 * There are two simulations. The look-ahead simulation runs a few seconds ahead of the playhead. It
 * saves keyframes (clones of itself) and notes upcoming events. The displayed simulation is at the
 * playhead. To show an earlier time, it is replaced by a clone of a keyframe, and simulated forward
 * from there.
 *
 * This works because the simulation is deterministic: both simulations and all keyframes are states
 * of the same run. So whenever the interventions change, every keyframe after the first difference
 * must be dropped, and the look-ahead simulation must restart from a state before that difference.
 */
import {
  ProtocolError,
  isSameExceptInterventions,
  lastTimeInterventionsMatch,
  advanceSimulation,
  remainingRepairs,
  repairsForActiveFaults,
  lastTimeSimulationsMatch,
} from '../../engine/internal.ts';
import type {
  CloneOptions,
  Intervention,
  Micros,
  Run,
  Scenario,
  Simulation,
} from '../../engine/internal.ts';
import { LOOKAHEAD_TIME } from '../shared/messages.ts';
import { branchRestoredByUndo, branchesWithCurrentRun } from '../shared/branches.ts';
import { encodeFrame } from '../shared/frame.ts';
import type { RunEngine } from './engine.ts';
import { FrameAttachments } from './frame-attachments.ts';
import { UpcomingEvents } from './horizon.ts';
import { displayedDataOf, withFocus } from '../../engine/summary/focus.ts';
import { recordInterventions } from './record-interventions.ts';
import type { FollowUpInterventions, RunOnScreen } from './record-interventions.ts';
import type {
  InterventionResult,
  Refusal,
  SimulationCost,
  FrameReply,
  PlayStyle,
  UntimedIntervention,
  RunCheckpoint,
} from '../shared/messages.ts';
import { captureFrame } from './picture.ts';
import { SummaryThrottle } from './summary-throttle.ts';
import type { Branch } from '../../engine/summary/types.ts';
import { lastUndoGroup } from '../../engine/summary/undo-group.ts';
import { RunSimulations } from './run-simulations.ts';

export interface RunHostPorts extends Omit<RunEngine, 'measureMetrics'> {
  /**
   * Returns the wall time in milliseconds. It is used only for time budgets and throttling, and
   * never affects the simulation.
   */
  readonly wallMs: () => number;
}

/**
 * The step size for simulating ahead. It is shorter than any network hop, so that every message is
 * observed in flight.
 */
export const SIMULATION_STEP: Micros = 5_000;
/** The worker simulates this far past the playhead at full priority, in case playback speeds up. */
const URGENT_LOOKAHEAD: Micros = 1_000_000;
/**
 * The fraction of its time that the worker spends simulating once it is `URGENT_LOOKAHEAD` past the
 * playhead. It idles for the rest, leaving the CPU to rendering and side-by-side runs.
 */
const BACKGROUND_SHARE = 0.25;

export class RunHost {
  private readonly ports: RunHostPorts;
  private run: Run;
  branches: readonly Branch[];
  private undone: RunCheckpoint['undone'];
  private playedUntil: Micros;
  /** The playhead time at which the current branch was first shown. */
  private branchShownAt: Micros;
  private playhead: Micros;
  private readonly simulations: RunSimulations;
  /**
   * The last simulated time before the user's protocol code throws, or Infinity if the look-ahead
   * simulation has found no such error.
   */
  private lastSafeTime: Micros = Infinity;
  private readonly horizon = new UpcomingEvents();
  private readonly attachments: FrameAttachments;
  /** The service and key that the user chose to view, or null to use the scenario's default. */
  private focus: Scenario['shown'] | null = null;

  /**
   * Starts simulating the checkpoint's run. If the run cannot be simulated, throws the error from
   * `createSimulation`.
   */
  constructor(checkpoint: RunCheckpoint, ports: RunHostPorts) {
    this.ports = ports;
    this.attachments = new FrameAttachments(ports.summarize);
    this.run = checkpoint.run;
    this.branches = checkpoint.branches;
    this.undone = checkpoint.undone;
    this.playedUntil = checkpoint.playedUntil;
    this.branchShownAt = checkpoint.playhead;
    this.playhead = checkpoint.playhead;
    this.simulations = new RunSimulations(
      ports.createSimulation({ ...checkpoint.run, interventions: [] }),
      (simulation, target) => this.advance(simulation, target),
    );
    this.restartHorizon();
  }

  get scenario(): Scenario {
    return this.simulations.displayed.scenario;
  }

  get checkpoint(): RunCheckpoint {
    const { run, playhead, playedUntil, branches, undone } = this;
    return { run, playhead, playedUntil, branches, undone };
  }

  /** The look-ahead simulation. Read or clone it, but never run it. */
  get lookaheadSimulation(): Simulation {
    return this.simulations.ahead;
  }

  /** The simulation of the latest frame. Read or clone it, but never run it. */
  get displayed(): Simulation {
    return this.simulations.displayed;
  }

  get simulationCost(): SimulationCost {
    const { events, operations, now } = this.simulations.ahead;
    return {
      replayMs: this.simulations.keyframes.costOf(events),
      operationCount: operations.length,
      simulatedUntil: now,
    };
  }

  get focusedScenario(): Scenario {
    return withFocus(this.scenario, this.focus);
  }

  /** Returns a separate simulation at `time`, without affecting the displayed simulation. */
  simulationAt(time: Micros, options?: CloneOptions): Simulation {
    return this.simulations.cloneAt(time, options);
  }

  advance(simulation: Simulation, target: Micros): void {
    advanceSimulation(simulation, this.run.interventions, target);
  }

  get keyframeTimes(): readonly Micros[] {
    return this.simulations.keyframes.times;
  }

  /** Simulates ahead of playback for up to about `budgetMs`. Returns true if urgent work remains. */
  simulateAhead(budgetMs: number): boolean {
    const { wallMs } = this.ports;
    // Simulating is urgent up to `soon`: `URGENT_LOOKAHEAD` past the playhead, or the furthest time
    // played if that is later.
    const soon = Math.max(this.playhead + URGENT_LOOKAHEAD, this.playedUntil);
    const limit = this.playhead < this.lastSafeTime ? this.lastSafeTime : Infinity;
    const target = Math.min(limit, Math.max(this.playhead + LOOKAHEAD_TIME, soon));
    const begun = wallMs();
    let ms = begun;
    while (this.simulations.ahead.now < target) {
      const hurried = this.simulations.ahead.now < soon;
      if (ms - begun >= (hurried ? budgetMs : budgetMs * BACKGROUND_SHARE)) return hurried;
      try {
        ms = this.advanceOneStride(target, ms);
      } catch (error) {
        this.postpone(error);
        return true;
      }
    }
    return false;
  }

  /** Moves the playhead to `time` and simulates towards it. Returns the time reached. */
  simulateTowards(time: Micros, budgetMs: number): Micros {
    this.playhead = Math.max(0, Math.floor(time));
    if (this.simulations.ahead.now < this.playhead) this.simulateAhead(budgetMs);
    return this.simulations.ahead.now;
  }

  /** Returns the frame at `time`, or at the latest simulated time if that is earlier. `spare` is a buffer to reuse. */
  frame(time: Micros, budgetMs: number, spare?: Float64Array, slowdown = 1): FrameReply {
    const until = this.simulateTowards(time, budgetMs);
    this.playhead = Math.min(this.playhead, until);
    this.displayAt(this.playhead);
    this.playedUntil = Math.max(this.playedUntil, this.playhead);
    const { attachments, displayed, focusedScenario } = this;
    return {
      packedFrame: encodeFrame(captureFrame(displayed, focusedScenario), spare),
      ...attachments.take(displayed, focusedScenario, this.ports.wallMs, slowdown),
      lookahead: {
        ...this.horizon.lookahead(displayed, this.simulations.ahead.now),
        ...this.ports.pacingOf(displayed, this.simulations.ahead),
      },
    };
  }

  setFocus(focus: Scenario['shown'] | null): void {
    this.focus = focus;
    this.attachments.summary.invalidate();
    this.attachments.inspector.invalidate();
  }

  /** Sets whether frames include the event log. */
  subscribeEventLog(open: boolean): void {
    this.attachments.eventLog.setOpen(open);
  }

  /** Sets whether frames include the replicas' internal state. */
  subscribeInspector(open: boolean): void {
    this.attachments.inspector.setOpen(open);
  }

  resendAll(): void {
    this.attachments.summary.invalidate();
    this.attachments.eventLog.invalidate();
    this.attachments.inspector.invalidate();
  }

  intervene(time: Micros, ...requested: readonly UntimedIntervention[]): InterventionResult {
    return this.record(time, requested);
  }

  /** Repairs all faults that are active in the simulation at `time`. */
  repairAll(time: Micros, play?: PlayStyle): InterventionResult {
    this.displayAt(Math.floor(time));
    return this.record(
      time,
      repairsForActiveFaults(this.simulations.displayed),
      play,
      remainingRepairs,
    );
  }

  /**
   * Applies interventions just after `time`, as one undo step. If `time` is in the past, first
   * saves the current run as a branch.
   */
  record(
    time: Micros,
    requested: readonly UntimedIntervention[],
    play?: PlayStyle,
    followUp?: FollowUpInterventions,
  ): InterventionResult {
    const now = Math.floor(time);
    this.displayAt(now);
    const onScreen: RunOnScreen = {
      displayed: this.simulations.displayed,
      listed: this.run.interventions,
      service: displayedDataOf(this.focusedScenario).service,
      latestSimulationAt: (until) => this.simulations.latestAt(until),
    };
    const recorded = recordInterventions(onScreen, now, requested, play, followUp);
    if ('refusal' in recorded) return this.refused(recorded.refusal);
    const { changed, alikeUntil } = recorded;
    this.fork(now);
    this.run = { ...this.run, interventions: changed.run.interventions };
    this.undone = [];
    changed.runUntil(now + 1);
    this.simulations.keyframes.dropAfter(alikeUntil);
    this.continueFrom(changed, now + 1);
    return { refusal: null, checkpoint: this.checkpoint };
  }

  /**
   * Undoes the last intervention, keeping the playhead at `time`. If that intervention created a branch, returns to the
   * previous branch.
   */
  undo(time: Micros): InterventionResult {
    const group = lastUndoGroup(this.run.interventions);
    const [first] = group;
    if (!first) return this.refused({ kind: 'changes-nothing' });
    const ended = branchRestoredByUndo(group, this.checkpoint);
    this.leaveBranch(Math.floor(time));
    this.undone = [...this.undone, group];
    const requested = ended?.run.interventions ?? this.run.interventions.slice(0, -group.length);
    return this.replaceInterventions(requested, time, ended?.shownUntil);
  }

  /** Reapplies the last undone intervention at its original time. */
  redo(time: Micros): InterventionResult {
    const group = this.undone.at(-1) ?? [];
    const [first] = group;
    if (!first) return this.refused({ kind: 'changes-nothing' });
    const forkTime = first.at - 1;
    // Redo would discard whatever was played since the undo, so save that as a branch.
    if (this.playedUntil > this.branchShownAt) this.leaveBranch(forkTime);
    this.undone = this.undone.slice(0, -1);
    const earlier = this.run.interventions.filter(({ at }) => at <= forkTime);
    return this.replaceInterventions([...earlier, ...group], time);
  }

  /** Replaces the run's interventions, reusing the simulation up to the first difference. */
  adoptInterventions(time: Micros, interventions: readonly Intervention[]): InterventionResult {
    const now = Math.floor(time);
    const alikeUntil = Math.min(
      now,
      lastTimeSimulationsMatch(this.run.interventions, interventions),
    );
    this.fork(
      now,
      Math.min(now, lastTimeInterventionsMatch(this.run.interventions, interventions)),
    );
    this.run = { ...this.run, interventions: [...interventions] };
    this.undone = [];
    this.simulations.keyframes.dropAfter(alikeUntil);
    this.continueFrom(this.simulations.latestAt(alikeUntil).clone(), now);
    return { refusal: null, checkpoint: this.checkpoint };
  }

  /** True if `run` differs from the current run only in its interventions. */
  canReuseFor(run: Run): boolean {
    return isSameExceptInterventions(this.run, run);
  }

  /** Switches to `checkpoint`, reusing what was simulated up to the first intervention that differs. */
  switchToCheckpoint(checkpoint: RunCheckpoint): void {
    const alikeUntil = lastTimeSimulationsMatch(
      this.run.interventions,
      checkpoint.run.interventions,
    );
    this.run = checkpoint.run;
    this.simulations.keyframes.dropAfter(alikeUntil);
    if (this.simulations.ahead.now > alikeUntil)
      this.continueFrom(this.simulations.latestAt(alikeUntil).clone(), checkpoint.playhead);
    else this.restartHorizon();
    this.playhead = this.branchShownAt = checkpoint.playhead;
    this.branches = checkpoint.branches;
    this.undone = checkpoint.undone;
    this.playedUntil = checkpoint.playedUntil;
    // Treat the checkpoint as a newly loaded run: reset the summary throttle, the viewed key and the open panels.
    this.attachments.summary = new SummaryThrottle(this.ports.summarize);
    this.focus = null;
    this.subscribeEventLog(false);
    this.subscribeInspector(false);
  }

  /** Simulates the run again up to the playhead. Call this when a larger engine has loaded. */
  replay(): void {
    this.simulations.replayOn(this.ports.createSimulation({ ...this.run, interventions: [] }));
    this.restartHorizon();
    this.resendAll();
  }

  /** Replaces the run's interventions. Reuses the simulation up to where the two lists diverge. */
  private replaceInterventions(
    interventions: Run['interventions'],
    time: Micros,
    shownUntil: Micros = 0,
  ): InterventionResult {
    const now = Math.floor(time);
    const alikeUntil = lastTimeSimulationsMatch(this.run.interventions, interventions);
    this.run = { ...this.run, interventions };
    this.simulations.keyframes.dropAfter(alikeUntil);
    this.continueFrom(
      this.simulations.keyframes.latestAtOrBefore(Math.min(alikeUntil, now)).clone(),
      now,
    );
    this.playedUntil = this.branchShownAt = Math.max(now, shownUntil);
    return { refusal: null, checkpoint: this.checkpoint };
  }

  /** Advances the look-ahead simulation by one `SIMULATION_STEP` towards `target`. Returns the wall time afterwards. */
  private advanceOneStride(target: Micros, beforeMs: number): number {
    const { keyframes, ahead } = this.simulations;
    const { wallMs } = this.ports;
    const { events, now } = ahead;
    this.simulations.advanceAhead(Math.min(now + SIMULATION_STEP, target), this.playhead);
    this.horizon.observe(ahead);
    const afterMs = wallMs();
    keyframes.recordCost(ahead.events - events, afterMs - beforeMs);
    return keyframes.saveIfDue(ahead, target, afterMs, wallMs);
  }

  /**
   * Handles an error from the look-ahead simulation. If the user's protocol code threw at a time
   * after the playhead, the error is postponed until the playhead gets there, so that the run stays
   * playable. Any other error is rethrown at once.
   */
  private postpone(error: unknown): void {
    const lastSafeTime = this.simulations.ahead.now - 1;
    if (!(error instanceof ProtocolError) || this.playhead >= lastSafeTime) throw error;
    // The simulation in `ahead` threw and is unusable, so replace it with a clone from before the
    // error. `latestAt` also considers `ahead`, so overwrite that field first.
    this.simulations.ahead = this.simulations.displayed;
    this.simulations.ahead = this.simulations.latestAt(lastSafeTime).clone();
    this.restartHorizon();
    this.lastSafeTime = lastSafeTime;
    this.horizon.addMoment(lastSafeTime);
  }

  private continueFrom(simulation: Simulation, now: Micros): void {
    this.simulations.displayed = simulation;
    this.playhead = now;
    this.playedUntil = now;
    this.branchShownAt = now;
    this.simulations.ahead = simulation.clone();
    this.restartHorizon();
    this.resendAll();
  }

  private restartHorizon(): void {
    this.lastSafeTime = Infinity;
    this.horizon.restart(this.simulations.ahead, [
      ...this.scenario.timeline,
      ...this.run.interventions,
    ]);
  }

  private refused(refusal: Refusal): InterventionResult {
    return { refusal, checkpoint: this.checkpoint };
  }

  /**
   * Saves the run as a timeline branch that the user can revisit, if it was played past `now` or has interventions
   * after `now`.
   */
  private fork(now: Micros, leftAt = now): void {
    const ends = now < this.playedUntil || this.run.interventions.some(({ at }) => at > now);
    if (ends) this.leaveBranch(leftAt);
  }

  private leaveBranch(leftAt: Micros): void {
    this.branches = branchesWithCurrentRun(this.checkpoint, leftAt);
  }

  private displayAt(time: Micros): void {
    this.simulations.displayAt(time, time < this.playedUntil);
  }
}
