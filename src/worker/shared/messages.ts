/** Messages between the page, which owns the playhead, and the engine worker, which owns the simulation. */
import type {
  EventLogLine,
  Intervention,
  Micros,
  InterventionRefusal,
  Run,
  Scenario,
  OperationRecord,
  Outcome,
  ReadingCaseGroup,
  MechanismSnapshot,
  RequestList,
  ProtocolProblem,
  TaskReply,
  TaskRequest,
} from '../../engine/internal.ts';
import type { Branch, ServiceInspection, RunSummary } from '../../engine/summary/types.ts';
import type { EventLogDelta } from './feed-delta.ts';
import type { Metrics } from '../../engine/summary/metrics.ts';
import type { SummaryDelta } from './summary-delta.ts';

export type RunId = number;

/** How far the simulation runs ahead of the playhead. */
export const LOOKAHEAD_TIME: Micros = 5_000_000;

/** Everything needed to restore a run after a reload or a worker crash. */
export interface RunCheckpoint {
  readonly run: Run;
  readonly playhead: Micros;
  /** The latest simulated time shown to the user so far. */
  readonly playedUntil: Micros;
  readonly branches: readonly Branch[];
  /**
   * The interventions that undo has removed, newest last. They are grouped, and each group is
   * redone together.
   */
  readonly undone: readonly (readonly Intervention[])[];
}

export function checkpointOf(run: Run, playhead: Micros): RunCheckpoint {
  return { run, playhead, playedUntil: playhead, branches: [], undone: [] };
}

/** An intervention without its time. The time is filled in from the frame that the user acted on. */
export type UntimedIntervention = Intervention extends infer I
  ? I extends Intervention
    ? Omit<I, 'at'>
    : never
  : never;

/**
 * How the user is playing, which decides what context is recorded with an intervention.
 * - `free`: which host is the leader.
 * - `stepping` (through a payment): the leader and the payment's stage.
 *
 * A script passes no kind, so its interventions are recorded unchanged and still equal those in the
 * script.
 */
export type PlayStyle = 'free' | 'stepping';

export type ToWorkerMessage = { readonly runId: RunId } & RunRequest;

type RunRequest =
  /**
   * Loads a run. If `from` names an earlier run, the new run replaces that run and reuses as much
   * of its simulation as possible.
   */
  | {
      readonly type: 'load';
      readonly checkpoint: RunCheckpoint;
      readonly from?: RunId | undefined;
      /** True if the page shows no metrics or verdicts until it sends `measure`. */
      readonly defersMeasuring?: boolean;
    }
  /** Says that the page needs metrics and verdicts from now on. The run plays on while their code loads. */
  | { readonly type: 'measure' }
  /**
   * Requests the frame at `time`. If the simulation has not got that far, the worker replies with its latest frame. For
   * a seek (`isSeek`), it instead sends progress reports until the requested frame is ready.
   */
  | {
      readonly type: 'frame';
      readonly time: Micros;
      readonly isSeek: boolean;
      readonly spareBuffer: Float64Array | null;
      /** Multiplies the interval between summaries during playback. */
      readonly slowdown?: number;
    }
  | {
      readonly type: 'intervene';
      readonly requestId: number;
      readonly time: Micros;
      /** Interventions applied at the same time and undone together. */
      readonly interventions: readonly UntimedIntervention[];
      readonly play?: PlayStyle;
    }
  | {
      /** `repair-all` repairs all faults active at `time`, as one undoable step. */
      readonly type: 'undo' | 'redo' | 'repair-all';
      readonly requestId: number;
      readonly time: Micros;
      readonly play?: PlayStyle;
    }
  /**
   * Replaces this run's interventions with another run's. They are not validated: the other run may
   * use another mode, and validation would reject any intervention that has no effect in this one.
   */
  | {
      readonly type: 'adopt';
      readonly requestId: number;
      readonly time: Micros;
      readonly interventions: readonly Intervention[];
    }
  /** Says whether the event log is open. While it is, frames include its lines. */
  | { readonly type: 'watch'; readonly open: boolean }
  /** Says whether the inspector is open. While it is, frames include the replicas' internal state. */
  | { readonly type: 'inspect'; readonly open: boolean }
  /** Sets the service and key that the UI displays. Does not change the run. */
  | { readonly type: 'set-focus'; readonly focus: Scenario['shown'] | null }
  /** Replaces the list of branches, after a branch was renamed or removed. */
  | { readonly type: 'branches'; readonly branches: readonly Branch[] }
  /** Asks for data that the current frame does not contain. A newer query of the same kind replaces this one. */
  | { readonly type: 'query'; readonly query: RunQuery }
  /** Downloads the code that answers queries, so that the first query does not wait for it. */
  | { readonly type: 'preload-queries' }
  /**
   * Starts a replay task. If `request` is null, ends the tasks with this `replayId` and frees their
   * simulations. The tasks keep running even if the run is dropped.
   */
  | { readonly type: 'replay'; readonly replayId: number; readonly request: TaskRequest | null }
  /** `rest` suspends the run's simulation but keeps its state, `resume` continues it, and `drop` discards the run. */
  | { readonly type: 'rest' | 'resume' | 'drop' };

export type RunQuery =
  /** Counts the events between consecutive `columnEdges`, which must be ascending. */
  | { readonly kind: 'marks'; readonly columnEdges: readonly Micros[] }
  /** Finds the next or previous event of a kind, starting at `from`. */
  | {
      readonly kind: 'step';
      readonly requestId: number;
      readonly stride: StepTarget;
      readonly from: Micros;
      readonly direction: 1 | -1;
    }
  /** Cancels the pending search for the next or previous event. */
  | { readonly kind: 'no-step' }
  /**
   * Measures the run at `time`. Each string in `readings` is the JSON of one of these:
   * - A `Reading` (a named measurement), to get its value.
   * - `{casesOf: reading}`, to list the items that the reading counted.
   * - `{requestsOf: query}`, to list the requests that a dashboard metric counts.
   * - A `MechanismQuery`, to get the data for a view of the protocol's internals.
   */
  | { readonly kind: 'readings'; readonly time: Micros; readonly readings: readonly string[] }
  /** Measures the run at the furthest moment that has been played. */
  | { readonly kind: 'played' }
  /** Compares the current run with `run` at `time`. `branch` is the id of the timeline branch holding `run`. */
  | { readonly kind: 'differ'; readonly branch: number; readonly run: Run; readonly time: Micros };

export interface TimelineCounts {
  /** The times at the column boundaries. There is one more boundary than there are counts. */
  readonly columnEdges: readonly Micros[];
  /** The counts are complete only up to this time; later events have not been played or simulated yet. */
  readonly completeUntil: Micros;
  readonly counts: Readonly<Record<TimelineEventKind, readonly number[]>>;
}

/** The result of stepping to the next or previous event. `at` is null if there is no such event. */
export interface StepQueryResult {
  readonly stride: StepTarget;
  readonly direction: 1 | -1;
  readonly at: Micros | null;
  readonly lines: readonly EventLogLine[];
  /**
   * The time that presenter view jumps to if no event was found (`at` is null). When stepping back,
   * this is the run's start. When stepping forward, it is the time of the last change to any
   * replica's value.
   */
  readonly fallbackTime: Micros | null;
}

/** The current run compared with a branch, both at `time`. */
export interface BranchComparison extends BranchDifferences {
  readonly branch: number;
  readonly time: Micros;
}

export type RunQueryResult =
  | ({ readonly kind: 'marks' } & TimelineCounts)
  | ({ readonly kind: 'step'; readonly requestId: number } & StepQueryResult)
  | ({ readonly kind: 'differ' } & BranchComparison)
  | {
      readonly kind: 'readings';
      readonly time: Micros;
      readonly values: Readonly<Record<string, number | null>>;
      readonly requests: Readonly<Record<string, RequestList>>;
      readonly cases: Readonly<Record<string, readonly ReadingCaseGroup[]>>;
      readonly mechanisms: Readonly<Record<string, MechanismSnapshot>>;
    }
  | { readonly kind: 'played'; readonly metrics: Metrics }
  /** A query failed, e.g. because its code did not load or the run being compared threw an error. */
  | { readonly kind: 'failed'; readonly queryKind: RunQuery['kind']; readonly detail: string };

/** A summary of what is simulated ahead of the playhead. Used only to set the automatic playback speed. */
export interface Lookahead {
  readonly until: Micros;
  readonly userOperationOpen: boolean;
  readonly userMessageInFlight: boolean;
  /** Set during a Raft election: replicas are waiting for a timeout, or votes are on their way. */
  readonly election?: 'waiting' | 'voting';
  /** The next time at which automatic playback should slow down for an event, or null if none is known. */
  readonly nextMoment: Micros | null;
  /** The next time at which playback should slow down for a user's operation, or null if none is known. */
  readonly nextUserMoment: Micros | null;
  /**
   * The user's latest payment. If the user is stepping through it, `nextStop` is the time of the
   * next pause. Two values are special:
   * - Infinity: the payment has no further stage.
   * - null: the worker has simulated as far as `until` without finding the next stage.
   */
  readonly payment?: { readonly sentAt: Micros; readonly nextStop: Micros | null };
}

export interface FrameReply {
  readonly packedFrame: Float64Array;
  readonly summary: RunSummary | null;
  /**
   * Data for the event log and the inspector. Each is null unless its panel is open and the data
   * has changed.
   */
  readonly eventLog: readonly EventLogLine[] | null;
  readonly inspection: ServiceInspection | null;
  /** True if the last run summary and all open panels' data are up to date for this frame. */
  readonly isUpToDate: boolean;
  readonly lookahead: Lookahead;
}

/**
 * Why an intervention was rejected. `too-many` means that the run already has as many interventions
 * as a link or a file can hold.
 */
export type Refusal = InterventionRefusal | { kind: 'too-many' };

/** The result of an intervention, undo or redo. If `refusal` is set, nothing changed. */
export interface InterventionResult {
  readonly refusal: Refusal | null;
  readonly checkpoint: RunCheckpoint;
}

/**
 * Why a run cannot be simulated: the simulation threw an error (`broke`), or code that it needs
 * failed to download (`notFetched`).
 */
export type RunFailure = 'broke' | 'notFetched';

/**
 * The estimated time and memory that another worker would need to simulate this run up to
 * `simulatedUntil`.
 */
export interface SimulationCost {
  /** The estimated real time, in milliseconds, that another worker would need to simulate the run this far. */
  readonly replayMs: number;
  /** The number of operations in the history. Each takes about a kilobyte of memory. */
  readonly operationCount: number;
  readonly simulatedUntil: Micros;
}

export type FromWorkerMessage = { readonly runId: RunId } & RunReply;

type RunReply =
  | { readonly type: 'loaded'; readonly scenario: Scenario }
  | (Omit<FrameReply, 'summary' | 'eventLog'> & {
      readonly type: 'frame';
      /** The changes to the run summary, or null if nothing changed. */
      readonly summary: SummaryDelta | null;
      readonly eventLog: EventLogDelta | null;
      readonly cost: SimulationCost;
    })
  /**
   * Reports the progress of a seek whose frame is not ready yet. `time` is how far the run has been
   * simulated.
   */
  | {
      readonly type: 'reached';
      readonly time: Micros;
      readonly cost: SimulationCost;
      /** The run's metrics so far, sent several times a second during a long seek. */
      readonly metrics?: Metrics;
    }
  | { readonly type: 'intervened'; readonly requestId: number; readonly result: InterventionResult }
  | { readonly type: 'found'; readonly result: RunQueryResult }
  | { readonly type: 'replayed'; readonly replayId: number; readonly reply: TaskReply }
  /** The worker is loading code for this run, and answers nothing else until that succeeds or fails. */
  | { readonly type: 'fetching' }
  /** The worker has replayed the run on a larger engine, so the page should request a new summary. */
  | { readonly type: 'upgraded' }
  /** The worker cannot simulate this run. `detail` describes the error. */
  | {
      readonly type: 'trouble';
      readonly why: RunFailure;
      readonly detail: string;
      readonly problem?: ProtocolProblem;
    };

/** An operation's outcome so far. `lost` means acknowledged, but no longer on any replica. */
export type ComparedOutcome = Outcome | 'lost' | 'open' | 'absent';

export interface OperationDifference {
  /** The operation in the current run, or null if it was invoked only in the compared branch. */
  readonly inCurrentRun: OperationRecord | null;
  readonly inOtherRun: OperationRecord | null;
  /** The operation's outcome in each run. The two always differ. */
  readonly outcomes: readonly [here: ComparedOutcome, there: ComparedOutcome];
}

/** The state of one of the two runs in a branch comparison. */
export interface ComparedRunState {
  readonly violationCount: number;
  /** True if the replicas still disagree after a partition. More writes may be lost when they converge. */
  readonly isDiverged: boolean;
  /**
   * The displayed key's value in rupees, by replica index. An entry is null if the key is absent or
   * the replica is down.
   */
  readonly values: readonly (number | null)[];
}

export interface BranchDifferences {
  readonly operations: readonly OperationDifference[];
  readonly inCurrentRun: ComparedRunState;
  readonly inOtherRun: ComparedRunState;
}

/**
 * Kinds of event that the timeline can step to:
 * - event: any protocol event, client request or reply, or fault
 * - decision: a reply or a change of leader
 * - fault: a fault begins or is repaired
 * - contradiction: a linearizability violation
 */
export type TimelineEventKind = 'event' | 'decision' | 'fault' | 'contradiction';

/**
 * The kind of event that the user can step to. `narrated`, used in presenter view, means any reply, fault, violation or
 * intervention.
 */
export type StepTarget = TimelineEventKind | 'narrated';
