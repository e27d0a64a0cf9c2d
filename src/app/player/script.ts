/**
 * The types of the scripts that the player plays. The opening (the introduction), lessons, talks,
 * demos and a share link's narrated story are each compiled to a script.
 */
import type {
  ReadingCondition,
  Micros,
  Mode,
  Run,
  Scenario,
  DemoAction,
  ReadingValues,
} from '../../engine/internal.ts';
import type { LessonPosition } from '../../formats/link/link.ts';
import type { Notice, PageState } from '../state/page.ts';
import type { RunState } from '../state/run.ts';
import type { TimeState } from '../state/time.ts';
import type { Frame } from '../../worker/shared/frame.ts';
import type { Messages } from '../../ui/text/en.ts';

/** An action that a step of a script performs. */
export type StepAction =
  | DemoAction
  /**
   * Rewinds to `fromStep`, which is an earlier step with a prompt. Then replays the same
   * interventions in `mode`.
   */
  | { readonly kind: 'replay'; readonly mode: Mode; readonly fromStep: string };

/** What the user is asked to do. `exit` is the prompt of a script's last step. */
export type Prompt = 'next' | 'answer' | 'cut' | 'pay' | 'mode' | 'repair' | 'exit';

/** The parts of the screen that a script can hide or reveal. */
export type RevealableControl =
  | 'languages'
  | 'mode'
  | 'verdict'
  | 'refusals'
  /**
   * The number of responses that a replica received when it failed to reach a quorum. The map reads
   * it from the script's `missedQuorum.*` readings.
   */
  | 'missedQuorum'
  | 'convergence';

export interface StepStart {
  /** The run to load. By default the step uses the run on screen. */
  readonly run?: Run;
  readonly at: Micros;
}

interface StepEnd {
  /** The simulated time at which the step ends. */
  readonly at?: Micros;
  /**
   * The step's duration in simulated time, counted from the step's actions. It is used if `at` is
   * not set.
   */
  readonly after?: Micros;
  /**
   * Conditions that must hold before the step ends. They are tested at fixed simulated times, so
   * the frame rate cannot change the run.
   */
  readonly conditions?: readonly ReadingCondition[];
  readonly checkInterval?: Micros;
  readonly timeout?: Micros;
}

/**
 * A callback of a step. It may return a cleanup function, which is called when the player leaves
 * the step.
 */
type StepHook = (arrival: { readonly keptRun: boolean }) => (() => void) | void;

export interface ScriptStep {
  readonly id: string;
  /**
   * The run and time at which the step starts. A step without `start` continues where the previous
   * step stopped, and `goTo` cannot jump to it.
   */
  readonly start?: StepStart;
  /**
   * Called when the player arrives from the previous step. If it returns true, the run on screen
   * stays, and this step is shown as already done.
   */
  readonly keepsRun?: () => boolean;
  /** What the user must do before the step performs its actions. */
  readonly prompt?: Prompt;
  /**
   * The run and time to show while the step waits at its prompt. Set this if the view at `start`
   * would give away the answer.
   */
  readonly promptOver?: StepStart;
  /**
   * Decides how to handle the user's action at the prompt. Returning true performs the step's
   * `actions`, and returning a list performs that list instead. Returning a notice rejects the
   * action and shows the notice.
   */
  readonly accept?: (
    action: DemoAction,
    scenario: Scenario,
  ) => boolean | readonly StepAction[] | Notice;
  /** The cables that the prompt asks the user to cut. The map highlights them. */
  readonly askedCables?: readonly string[];
  readonly actions?: readonly StepAction[];
  /** When the step ends. A step without `until` is done as soon as it has performed its actions. */
  readonly until?: StepEnd;
  /**
   * The real time for which the result is shown before the next step starts. With Infinity, the
   * step waits for a press.
   */
  readonly pauseMs?: number;
  /**
   * True if the user must not miss the step's result. The main button then ignores presses briefly
   * after the result appears.
   */
  readonly isVerdict?: boolean;
  /**
   * The key of the step's caption in the script's texts. A step with neither `caption` nor `start`
   * keeps the previous caption.
   */
  readonly caption?: string;
  /**
   * The id of a question that asks the user for a prediction. Adjacent steps with the same question
   * share the user's answer.
   */
  readonly question?: string;
  /**
   * The controls that are visible during the step. An entry can add conditions that must hold for
   * its control to show. By default the step shows the same controls as free play.
   */
  readonly reveals?: readonly (
    | RevealableControl
    | { control: RevealableControl; if: readonly ReadingCondition[] }
  )[];
  /** True if the user may change the run and keep playing it once the step is done. */
  readonly isExercise?: boolean;
  /**
   * During an exercise, returns the next simulated time that playback must hit exactly, instead of
   * passing it between two frames. Playback then continues.
   */
  readonly nextPause?: (state: ScriptState) => Micros;
  /** Called before any action of the user is handled during this step. */
  readonly beforeAction?: () => void;
  /** True if the step's diagram is shown in place of the map. */
  readonly hidesMap?: boolean;
  /**
   * The number of fixed slider positions in the step's dial (an interactive figure). Next and Back
   * on a presentation remote move through them.
   */
  readonly dialStops?: number;
  /**
   * True if entering the step adds a browser history entry, so that Back returns to the previous
   * step. Otherwise Back leaves the script.
   */
  readonly addsEntry?: boolean;
  /** The lesson and step that a share link records while this step is shown. */
  readonly lessonPlace?: LessonPosition;
  readonly onEnter?: StepHook;
  readonly onDone?: StepHook;
  /**
   * Called when the user presses Next after the step is done. Returning true means that the step
   * had more to show, and the player stays on the step.
   */
  readonly onNext?: () => boolean;
}

export interface CaptionText {
  readonly main: string;
  /** Smaller text on the same line as `main`. */
  readonly aside: string | null;
  /** Smaller text, shown on a line of its own. */
  readonly secondLine: string | null;
}

export interface Script {
  /** Identifies the feature that renders the script. The player itself does not read this field. */
  readonly kind: 'opening' | 'lesson' | 'demo' | 'recording' | 'counterexample' | 'story';
  readonly id: string;
  readonly steps: readonly ScriptStep[];
  /**
   * How the user's changes to the run are handled.
   * - `free`: changes are applied.
   * - `locked`: changes are rejected, except in an exercise or through a step's `accept`.
   * - `prompted`: changes can only answer a prompt. Undo goes back a step, and nothing can be
   *   skipped.
   */
  readonly inputMode: 'free' | 'locked' | 'prompted';
  /**
   * Loads the UI components that display this script. They take the place of the components that
   * display a lesson.
   */
  readonly loadStage?: () => Promise<object>;
  /**
   * If set, the URL and the Share dialog link to this run and time at every step. Otherwise they
   * link to what is on screen.
   */
  readonly linkedMoment?: Pick<RunState, 'run' | 'summary'>;
  /**
   * Returns the readings (named measurements) at the playhead. The steps' conditions are tested
   * against these readings. Returns null while they are still being measured.
   */
  readonly read?: (
    state: ScriptState,
    frame: Frame,
    previous: ReadingValues,
  ) => ReadingValues | null;
  /** Returns the text of the caption for the main column. */
  readonly captionText?: (
    words: Messages,
    guided: GuidedState,
    run: Pick<RunState, 'scenario' | 'summary'>,
  ) => CaptionText;
  /** The script's own undo and redo, which replace the run's Undo and Redo. */
  readonly editHistory?: Record<'undo' | 'redo', () => void>;
  readonly onStateChange?: (now: ScriptState, before: ScriptState) => void;
  /** Called when the user goes past the last step (1) or back from the first step (-1). */
  readonly onEnd?: (direction: 1 | -1) => void;
  /**
   * Called when the player leaves the script. `successor` is the script that replaces it, or null
   * for free play.
   */
  readonly onExit?: (successor: Script | null) => void;
}

type Phase = 'waiting' | 'playing' | 'done';

/** The player's state: the script that is playing, and the progress of its current step. */
export interface GuidedState {
  readonly script: Script;
  readonly index: number;
  readonly step: ScriptStep;
  /** A counter that changes whenever a step is entered, even if the same step is entered again. */
  readonly stepGeneration: number;
  readonly phase: Phase;
  readonly prompt: Prompt | null;
  readonly caption: string | null;
  readonly readings: ReadingValues;
  readonly chosenOption: number | null;
  /** The current position of the dial's slider, from 0 to the step's `dialStops` - 1. */
  readonly dialStop?: number;
  /**
   * True from the start of an `isVerdict` step until its result has been on screen long enough to
   * be noticed. The main button ignores presses on the finished step until then.
   */
  readonly isVerdictUnread: boolean;
  /**
   * The simulated time at which playback must stop, or null if there is no limit, as during an
   * exercise.
   */
  readonly stopAt: Micros | null;
}

export interface PlayerState {
  /** The state of the script that is playing, or null in free play. */
  readonly guided: GuidedState | null;
}

/** The part of the app's state that a script's callbacks can read. */
export interface ScriptState extends RunState, TimeState, PageState, PlayerState {}
