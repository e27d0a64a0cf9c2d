/** The moment on screen: where it is, how it moves, and which futures were left. */
import type { Intervention, Micros } from '../../engine/index.ts';
import type { CaseGroup } from '../../engine/internal.ts';
import type { Comparison, Marks, Stepped } from '../../worker/run/messages.ts';
import type { Stride } from '../../worker/run/steps.ts';
import type { Branch } from '../../worker/run/slice-types.ts';

/** What somebody asks of the time machine. */
export type Trip =
  /** From now on: how much happened between each of these moments and the next. */
  | { readonly kind: 'marks'; readonly edges: readonly Micros[] }
  | { readonly kind: 'no-marks' }
  /** Adds readings, each as its JSON, to those that are kept up to date, or removes them. */
  | { readonly kind: 'readings'; readonly readings: readonly string[]; readonly wanted: boolean }
  /** To the next moment of that kind, or the last one before. */
  | { readonly kind: 'step'; readonly by: Stride; readonly direction: 1 | -1 }
  /** A future that was left is shown again, at the same moment if it has been shown so far. */
  | { readonly kind: 'open'; readonly branch: number }
  /** '' = it is called by what differs in it; null = the one on screen. */
  | { readonly kind: 'name'; readonly branch: number | null; readonly name: string }
  /** Beside which future the run on screen is held; null = none. */
  | { readonly kind: 'compare'; readonly branch: number | null }
  /** The same hands, one of them so much later (or earlier, below 0). */
  | { readonly kind: 'shift'; readonly act: Intervention; readonly by: Micros }
  /** What a hand did in another future, here at the same moment. */
  | { readonly kind: 'again'; readonly act: Intervention };

/** What the time machine has found out. */
export interface Travels {
  readonly marks: Marks | null;
  /** Where the last step led, until the playhead moves on. */
  readonly stepped: Stepped | null;
  /** The branch that the run on screen is held beside, and how they differ as far as that is known. */
  readonly beside: number | null;
  readonly comparison: Comparison | null;
  /** The values of the wanted readings at the playhead, by their JSON. */
  readonly readings: Readonly<Record<string, number | null>> | null;
  /** The same for the cases that are wanted, by the JSON of `{casesOf: reading}`. */
  readonly cases?: Readonly<Record<string, readonly CaseGroup[]>>;
}

/** How fast model time runs. `auto`: see pace.ts; otherwise fixed. */
export interface Speed {
  readonly auto: boolean;
  /** Model seconds per screen second now (1/25 = 0.04), or where a ramp of 300 ms leads. */
  readonly factor: number;
  /** Why Auto chose it: words for the chip. */
  readonly because: 'hand' | 'aftermath' | 'wait' | 'calm' | 'chosen';
}

/** The moment on screen, and the way to it. */
export interface TimeState {
  readonly playing: boolean;
  readonly playhead: Micros;
  readonly speed: Speed;
  /** The rule switch is replaying the hands (rewind animation). */
  readonly rewinding: boolean;
  /**
   * The moment that was asked for is not on screen yet: 'blank' = nothing else is either, as when a
   * link is opened; 'slow' = what was shown before still stands, and has for a while; 'bound' = the
   * same after an act was taken back, which only redo brings back.
   */
  readonly replaying: 'blank' | 'slow' | 'bound' | null;
  /** How far the way to it has led, while it is told. */
  readonly reached: Micros;
  /** The latest instant of the run ever shown: acting before it begins another future. */
  readonly frontier: Micros;
  /** Newest last. */
  readonly branches: readonly Branch[];
  /** Null until the time machine is asked for something. */
  readonly travels: Travels | null;
  /** Where the playhead stood before looks at earlier moments; null when nobody looked back. */
  readonly cameFrom: Micros | null;
}

/** What goes to another moment, and how fast. */
export interface TimeActions {
  readonly play: (playing: boolean) => void;
  readonly step: (direction: 1 | -1) => void;
  /** Shows another moment of the same run, and holds there: looking never changes the run. */
  readonly look: (time: Micros) => void;
  /** Steps through the run, and opens, names and compares the futures that were left. */
  readonly travel: (trip: Trip) => void;
  /** Back from the moment that See why showed. */
  readonly leaveMoment: () => void;
  /** Gives up the way to a moment that is not there yet: what stands on screen goes on. */
  readonly giveUp: () => void;
  readonly setSpeed: (factor: number | 'auto') => void;
  /** The model holds while the user draws. */
  readonly holdFor: (drawing: boolean) => void;
}
