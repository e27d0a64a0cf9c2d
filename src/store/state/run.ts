/** The run on screen, and what hands do to it. */
import type { Change as Asked, Mode, Run, Scenario, Setting } from '../../engine/index.ts';
import type { Hand } from '../../worker/run/messages.ts';
import type { Metrics } from '../../worker/run/metrics.ts';
import type { Slice } from '../../worker/run/slice-types.ts';
import type { Changes } from './changes.ts';
import type { Playground } from './destinations.ts';

/** One field set anew; null gives it back to the scenario and the rule. */
export interface Change {
  readonly path: string;
  readonly value: Setting['value'] | null;
}

/** How many background clients send requests. */
export type Traffic = 'off' | 'light' | 'heavy';

export interface Switched {
  readonly run: Run;
  /** The numbers of the tunable rule while another rule is on. */
  readonly parked: Run['settings'];
}

/** The run on screen, and what was done to it. */
export interface RunState {
  readonly run: Run;
  readonly scenario: Scenario;
  readonly mode: Mode;
  readonly slice: Slice;
  /** The same requests, delays and interventions under the other mode; null where it is not simulated. */
  readonly otherMode: { readonly mode: Mode; readonly metrics: Metrics } | null;
  /** While a run is replayed to the playhead: its scenario, and its metrics so far. */
  readonly replayed: { readonly scenario: Scenario; readonly metrics: Metrics } | null;
  /** The numbers of the tunable rule while another rule is on. */
  readonly parked: Run['settings'];
  /** What was done to the run as a whole, for undo and redo. */
  readonly changes: Changes;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** Runs shown beside the one on screen, in their order; empty: there are none. */
  readonly lanes: readonly Run[];
}

/** What changes the run. */
export interface RunActions {
  /** The stroke, a key, or the beat's button: cut these fibres now. */
  readonly cut: (fibres: readonly string[], where?: readonly number[]) => void;
  readonly heal: (fibres: readonly string[]) => void;
  readonly repairAll: () => void;
  /** Any other fault, made or ended now; one that would change nothing is refused with a sentence. */
  readonly hand: (hand: Hand) => void;
  /** What people do with what is looked at: pay, like, announce. */
  readonly pay: (client: string, amount: number) => void;
  /** What is no amount: something put on a list, a line written. */
  readonly change: (client: string, change: Asked) => void;
  readonly check: (client: string) => void;
  /** Of several services, or things that one keeps: which one signs, phones and the rule are about. */
  readonly lookAt: (shown: NonNullable<Scenario['shown']>) => void;
  /** Replays the same hands under the other rule, to the same moment. */
  readonly setMode: (mode: Mode) => void;
  /** The same hands with these fields changed, under `mode` if given, to the same moment. */
  readonly tune: (changes: readonly Change[], mode?: Mode) => void;
  /** Shows these beside the run on screen, under one playhead and one hand; `[]` ends it. */
  readonly compare: (systems: readonly Switched[]) => void;
  readonly undo: () => void;
  readonly redo: () => void;
  readonly startAgain: () => void;
  /** Another built-in scenario, whole and fresh, for hands. */
  readonly openStage: (scenario: Run['scenario']) => void;
  /**
   * The playground, on this map or on the one it shows. From its other map the mode and the traffic come
   * along.
   */
  readonly openPlayground: (map?: Playground) => void;
  /** Calls `then` once the actions that are waiting for the worker have been carried out. */
  readonly afterActions: (then: () => void) => void;
  /** Begins a history entry: the browser's Back leads to what is on screen now. */
  readonly beginEntry: () => void;
  /** The same hands in a scenario with this number changed from the start, to the same moment. */
  readonly refit: (path: string, value: number) => void;
  /** Replays the same interventions with this much background traffic, to the same moment. */
  readonly setTraffic: (level: Traffic) => void;
  readonly anotherSeed: () => void;
}
