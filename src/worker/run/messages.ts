/**
 * What the page and a worker say to each other. Every message carries the run it is about; answers
 * carry the number of the question. The page owns the playhead, the worker owns the simulation.
 */
import type {
  ChronicleLine,
  Intervention,
  Micros,
  Refusal,
  Run,
  Scenario,
} from '../../engine/index.ts';
import type { CaseGroup } from '../../engine/internal.ts';
import type { Differences } from './differences.ts';
import type { Branch, Inspection, Slice } from './slice-types.ts';
import type { FeedNews } from './feed-news.ts';
import type { Metrics } from './metrics.ts';
import type { SliceNews } from './slice-news.ts';
import type { StepKind, Stride } from './steps.ts';

/** Names a hosted run; an experiment holds one to three. */
export type RunId = number;
/** The run as an understudy hosts it, until it is loaded under a number of its own. */
export const UNDERSTUDY: RunId = -1;

/** Everything needed to host a run again (after a reload or the death of a worker). */
export interface Tape {
  readonly run: Run;
  readonly playhead: Micros;
  /** Latest instant ever shown. */
  readonly frontier: Micros;
  readonly branches: readonly Branch[];
  /** Interventions taken back by undo, newest last; those that it took back as one are one again. */
  readonly undone: readonly (readonly Intervention[])[];
}

/** An intervention before its moment is known: a hand acts on the frame it sees. */
export type Hand = Intervention extends infer I
  ? I extends Intervention
    ? Omit<I, 'at'>
    : never
  : never;

export type ToWorker =
  /**
   * Starts hosting, or replaces what this id hosted. The run `from`, by default the understudy's, ends; what
   * was simulated and told of it stays where it is the same.
   */
  | { readonly type: 'load'; readonly runId: RunId; readonly tape: Tape; readonly from?: RunId }
  /**
   * Asks for the frame at `time`, or the latest before it where the run is not simulated so far;
   * `sought`: for this very one, and until it can be had only how far the way has led. `spare` is a
   * block handed back for reuse.
   */
  | {
      readonly type: 'frame';
      readonly runId: RunId;
      readonly time: Micros;
      readonly sought: boolean;
      readonly spare: Float64Array | null;
    }
  /** Simulates up to `time`, for a moment, and tells how far that led. */
  | { readonly type: 'follow'; readonly runId: RunId; readonly time: Micros }
  | {
      readonly type: 'act';
      readonly runId: RunId;
      readonly question: number;
      readonly time: Micros;
      /** Made at one moment, and taken back together. */
      readonly hands: readonly Hand[];
    }
  | {
      /** `mend`: ends everything that is broken at that moment, as one act. */
      readonly type: 'undo' | 'redo' | 'mend';
      readonly runId: RunId;
      readonly question: number;
      readonly time: Micros;
    }
  /**
   * What hands did is this from now on, judged by nobody: another run of the experiment took it, and
   * under another rule the same hand may change nothing.
   */
  | {
      readonly type: 'adopt';
      readonly runId: RunId;
      readonly question: number;
      readonly time: Micros;
      readonly interventions: readonly Intervention[];
    }
  /** The feed was opened or closed: frames bring it along while it is open. */
  | { readonly type: 'watch'; readonly runId: RunId; readonly open: boolean }
  /** The same for what is inside the replicas. */
  | { readonly type: 'inspect'; readonly runId: RunId; readonly open: boolean }
  /** What signs, phones and the verdict are about; nothing of the run changes. */
  | { readonly type: 'look-at'; readonly runId: RunId; readonly shown: Scenario['shown'] | null }
  /** Other names for the futures that were left, or fewer of them. */
  | { readonly type: 'branches'; readonly runId: RunId; readonly branches: readonly Branch[] }
  /** A question beyond the moment on screen; a newer one of its kind takes its place. */
  | { readonly type: 'study'; readonly runId: RunId; readonly study: Study }
  /** `rest`: kept as it is, and nothing simulated, until it is wanted again (`resume`) or dropped. */
  | { readonly type: 'rest' | 'resume' | 'drop'; readonly runId: RunId };

/** What the time machine asks of the run on screen. */
export type Study =
  /** How much happened between each of these moments and the next; ascending. */
  | { readonly kind: 'marks'; readonly edges: readonly Micros[] }
  /** The next moment of that kind after `from`, or the last one before it. */
  | {
      readonly kind: 'step';
      /** Comes back with the answer. */
      readonly question: number;
      readonly by: Stride;
      readonly from: Micros;
      readonly direction: 1 | -1;
    }
  /** The step that is looked for is not wanted any more. */
  | { readonly kind: 'no-step' }
  /** Each reading is given as its JSON; that of `{casesOf: reading}` asks for its cases. */
  | { readonly kind: 'readings'; readonly time: Micros; readonly readings: readonly string[] }
  /** How the run differs at `time` from the branch of this id, whose run is `run`. */
  | {
      readonly kind: 'differ';
      readonly branch: number;
      readonly run: Run;
      readonly time: Micros;
    };

/** How much happened when. */
export interface Marks {
  /** The moments that part the columns: one more than there are counts. */
  readonly edges: readonly Micros[];
  /** Told up to here: what has not been shown yet, or is not simulated, is nobody's to know. */
  readonly known: Micros;
  readonly counts: Readonly<Record<StepKind, readonly number[]>>;
}

/** Where a step leads, and what happened at that very moment; null = there is no further one. */
export interface Stepped {
  readonly by: Stride;
  readonly direction: 1 | -1;
  readonly at: Micros | null;
  readonly lines: readonly ChronicleLine[];
  /**
   * Where a story that is told ends, if there is no further step: at the beginning of the run, or once no
   * copy's number changes by itself any more. Null for all else.
   */
  readonly end: Micros | null;
}

/** The run on screen (`here`) beside a branch (`there`), both at `time`. */
export interface Comparison extends Differences {
  readonly branch: number;
  readonly time: Micros;
}

export type Found =
  | ({ readonly kind: 'marks' } & Marks)
  | ({ readonly kind: 'step'; readonly question: number } & Stepped)
  | ({ readonly kind: 'differ' } & Comparison)
  | {
      readonly kind: 'readings';
      readonly values: Readonly<Record<string, number | null>>;
      readonly cases: Readonly<Record<string, readonly CaseGroup[]>>;
    }
  /** The other run cannot be simulated, or what answers could not be fetched. */
  | { readonly kind: 'failed'; readonly of: Study['kind']; readonly detail: string };

/** What the future already simulated holds; Auto speed reads it, nothing else does. */
export interface Outlook {
  /** How far the run is simulated. */
  readonly until: Micros;
  /** An operation made by hand is open now. */
  readonly handOpen: boolean;
  /** A message of such an operation is on its way now. */
  readonly handMoves: boolean;
  /** The next instant at which something worth seeing starts or ends; null: nothing in sight. */
  readonly nextMoment: Micros | null;
  /** The next of these that belongs to an operation made by hand. */
  readonly nextHand: Micros | null;
}

/** A moment of a run, as its host tells it. */
export interface FrameAnswer {
  readonly block: Float64Array;
  readonly slice: Slice | null;
  /** What the feed and the inspector show, while they are open and when it is news. */
  readonly feed: readonly ChronicleLine[] | null;
  readonly inside: Inspection | null;
  /** The last slice sent still says what is so at this frame, and so does all that is watched. */
  readonly settled: boolean;
  readonly outlook: Outlook;
}

/** What an act, undo or redo did. `refusal` leaves everything as it was. */
export interface Acted {
  readonly refusal: Refusal | null;
  readonly tape: Tape;
}

/** Why a run is not there: simulating it threw, or what it needs did not come over the network. */
export type Failure = 'broke' | 'notFetched';

/** What it would cost another worker to simulate the run as far as this one has. */
export interface Cost {
  /** Wall milliseconds, as estimated. */
  readonly ms: number;
  /** Of its history: memory grows with them, by about a kilobyte each. */
  readonly operations: number;
  /** How far that is. */
  readonly until: Micros;
}

export type FromWorker =
  | {
      readonly type: 'loaded';
      readonly runId: RunId;
      readonly scenario: Scenario;
    }
  | {
      readonly type: 'frame';
      readonly runId: RunId;
      readonly block: Float64Array;
      /** Only when something in it changed. */
      readonly slice: SliceNews | null;
      /** What an open feed and an open inspector show, when there is news; else null. */
      readonly feed: FeedNews | null;
      readonly inside: Inspection | null;
      /** The last slice sent still says what is so at this frame, and so does all that is watched. */
      readonly settled: boolean;
      readonly outlook: Outlook;
      readonly cost: Cost;
    }
  /** So far is the run simulated: the frame that is sought cannot be had yet, or none was wanted. */
  | {
      readonly type: 'reached';
      readonly runId: RunId;
      readonly time: Micros;
      readonly cost: Cost;
      /** Of the run so far, several times a second on a long way. */
      readonly metrics?: Metrics;
    }
  | {
      readonly type: 'acted';
      readonly runId: RunId;
      readonly question: number;
      readonly acted: Acted;
    }
  | { readonly type: 'found'; readonly runId: RunId; readonly found: Found }
  /** What this run needs is being fetched: nothing else is answered until that is here, or failed. */
  | { readonly type: 'fetching'; readonly runId: RunId }
  /** The run cannot be hosted; `detail` names the field or the failure. */
  | {
      readonly type: 'trouble';
      readonly runId: RunId;
      readonly why: Failure;
      readonly detail: string;
    };
