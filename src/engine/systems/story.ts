/**
 * Defines a system's story: its demos (scripted runs with captions), the chapters that group them,
 * the questions that the user is asked, and the closing sentences ("endings"). Also has helpers for
 * writing them.
 */

import { areAllConditionsMet, readingNamesIn } from '../reading/conditions.ts';
import type { ReadingCondition } from '../reading/conditions.ts';
import type { Mechanism } from '../mechanism/types.ts';
import type { Micros } from '../model.ts';
import type { Intervention, Mode, Scenario, Setting } from '../scenario/types.ts';
import type { WithoutTime } from '../simulation/repair-all.ts';
import type { ScoreboardColumn } from './controls.ts';
import { readingsInTemplate } from './text.ts';
import type { SystemText } from './text.ts';

/** A user action that a demo can perform. */
export type DemoAction =
  | WithoutTime<Intervention>
  | { readonly kind: 'repair' }
  /** Replays the same interventions with another mode, strategy or list of settings. */
  | { readonly kind: 'mode'; readonly mode: Mode }
  | { readonly kind: 'strategy'; readonly name: string }
  | { readonly kind: 'settings'; readonly settings: readonly Setting[] }
  /** Adds a row to the results table, for the same run under `strategy`. */
  | { readonly kind: 'compare'; readonly strategy: string }
  /** Sets the playback speed, in simulated seconds per real second, for the rest of the demo. */
  | { readonly kind: 'speed'; readonly factor: number };

export interface DemoStep {
  /** The minimum delay from the start of the demo. */
  readonly after?: Micros;
  /** The minimum delay from the previous step. */
  readonly wait?: Micros;
  /**
   * Conditions that must all hold before the step fires. They are checked only after the delays
   * `after` and `wait` have passed.
   */
  readonly when?: readonly ReadingCondition[];
  /**
   * What this demo step does. It is absent if the step only narrates an event that the scenario
   * itself schedules.
   */
  readonly action?: DemoAction;
  /** The text key of the caption that is shown once this step has taken effect. */
  readonly caption?: string;
  /**
   * If true, the demo stops at this step even though the step has no caption. The previous caption
   * stays on screen. In the presenter view, the demo waits for a key press or click.
   */
  readonly pause?: true;
}

/** A sentence of a run's closing summary, shown if all the conditions hold. `caption` is its text key. */
export interface EndingSentence {
  readonly if?: readonly ReadingCondition[];
  readonly caption: string;
  /** If set, the summary continues after this sentence with the next `EndingSentence` whose conditions hold. */
  readonly continues?: true;
}

/** A demo that the app plays automatically, starting from a run with no user interventions. */
export interface Demo {
  readonly id: string;
  /** The chapter whose results table has this demo as a row. The default is the first chapter. */
  readonly chapter?: string;
  readonly strategy?: string;
  readonly variant?: string;
  /** The simulated time at which the demo starts. */
  readonly from: Micros;
  /** The service and key that the map and the clients' phone screens show during the demo. */
  readonly view?: NonNullable<Scenario['shown']>;
  /** The host to highlight on the map during the demo. */
  readonly host?: string;
  /** The view to show under the map during the demo. It replaces the system's `mechanism`. */
  readonly mechanism?: Mechanism;
  /**
   * The hosts or cities whose map labels show a value during this demo. This list overrides the
   * system's `boards`.
   */
  readonly boards?: readonly string[];
  /**
   * The sites and fibres to hide from the map during this demo. This list overrides the system's
   * `omit`.
   */
  readonly omit?: readonly string[];
  readonly steps: readonly DemoStep[];
  /** The demo's closing sentences. If none matches the run, the system's `endings` are used. */
  readonly endings?: readonly EndingSentence[];
}

/**
 * A group of demos that apply different strategies to the same faults, and so share a results
 * table.
 */
export interface Chapter {
  readonly id: string;
  readonly columns: readonly ScoreboardColumn[];
  /** If true, the page shows its two dashboard meters during this chapter's demos. */
  readonly dashboard?: true;
}

/**
 * A multiple-choice question about how a demo will end, which is asked before the first demo. Its
 * wording has the text key `prediction`.
 */
export interface Prediction {
  /** The demo whose run answers the question. The default is the first demo. */
  readonly demo?: string;
  /**
   * The possible answers. An answer is correct if its conditions hold at the end of the demo.
   * `caption` is the answer's text key.
   */
  readonly options: readonly {
    readonly if: readonly ReadingCondition[];
    readonly caption: string;
  }[];
}

/** One option of an exercise's control. Its label has the text key `exercise.option.ID`. */
export interface ExerciseOption extends Pick<Demo, 'id' | 'strategy' | 'variant'> {
  readonly settings?: readonly Setting[];
}

/**
 * An exercise in which the user picks one of several options. The correct option is the one that
 * meets `goal` with the lowest value of the reading `price`.
 */
export interface Exercise {
  readonly options: readonly ExerciseOption[];
  /**
   * The interventions that happen in every option's run, in addition to the scenario's own
   * timeline.
   */
  readonly timeline?: readonly Intervention[];
  /**
   * The time at which each option's run is judged and drawn. If a user-controlled client is still
   * waiting for a reply at that time, the run continues until the wait is over.
   */
  readonly at: Micros;
  readonly goal: ReadingCondition;
  /**
   * The name of the reading (a number measured from the run) that gives the cost of meeting the
   * goal.
   */
  readonly price: string;
  readonly mechanism: Mechanism;
}

/**
 * A system's guided tour: its demos, and the chapters, questions and closing sentences around them.
 */
export interface SystemStory {
  readonly exercise?: Exercise;
  readonly prediction?: Prediction;
  /**
   * Further questions, each of which is asked just before the demo that answers it. The wording has
   * the text key `demo.DEMO.prediction`.
   */
  readonly predictions?: readonly Required<Prediction>[];
  /**
   * The ids of optional chapters and demos. They are skipped in the main story, and offered on its
   * summary page.
   */
  readonly further?: { readonly chapters?: readonly string[]; readonly demos?: readonly string[] };
  /** The built-in system that the story's summary page suggests next. */
  readonly nextSystem?: string;
  readonly chapters?: readonly Chapter[];
  /**
   * The hosts or cities whose labels on the map show a value during a demo. All other labels show
   * only a name.
   */
  readonly boards?: readonly string[];
  /** The sites and fibres that the map leaves out during a demo. They are still simulated. */
  readonly omit?: readonly string[];
  /**
   * If set, the page shows a fictional clock that starts at midnight, and advances by one hour for
   * every `hour` of simulated time.
   */
  readonly clock?: { readonly hour: Micros };
  readonly demos?: readonly Demo[];
  /**
   * The closing sentences. The first sentence whose conditions hold is shown as the run's summary.
   */
  readonly endings?: readonly EndingSentence[];
}

/** Creates a demo step that shows a caption once all the conditions hold. */
export const captionStepWhen = (caption: string, ...when: ReadingCondition[]): DemoStep => ({
  when,
  caption,
});

/**
 * Creates a prediction question with one answer per list of conditions. The answers have the text
 * keys `prediction.1`, `prediction.2` and so on.
 */
export const predictionFor = (demo: string, ...options: ReadingCondition[][]): Prediction => ({
  demo,
  options: options.map((conditions, index) => ({
    if: conditions,
    caption: `prediction.${index + 1}`,
  })),
});

/**
 * Creates a prediction question that is asked just before `demo`. The answers have the text keys
 * `demo.DEMO.prediction.1` and so on.
 */
export const predictionBeforeDemo = (
  demo: string,
  ...options: ReadingCondition[][]
): Required<Prediction> => ({
  demo,
  options: predictionFor(demo, ...options).options.map((option) => ({
    ...option,
    caption: `demo.${demo}.${option.caption}`,
  })),
});

/** Returns the steps with the last step delayed until `duration` after the demo's start. */
export const withLastStepAt = (duration: Micros, steps: readonly DemoStep[]): DemoStep[] => [
  ...steps.slice(0, -1),
  { ...steps.at(-1), after: duration },
];

/**
 * Chooses the closing sentences that sum up a run, given the `values` of its readings, and returns
 * their text keys. The endings of `demo`, which was just played, take priority over those of the
 * whole `story`.
 */
export function endingTextKeysOf(
  story: SystemStory,
  demo: Demo | undefined,
  values: Readonly<Record<string, number | null>>,
): string[] {
  const holding = [demo?.endings, story.endings]
    .map((endings = []) => endings.filter((ending) => areAllConditionsMet(ending.if ?? [], values)))
    .find((endings) => endings.length > 0);
  const last = holding?.findIndex(({ continues }) => !continues) ?? -1;
  return holding?.slice(0, last < 0 ? undefined : last + 1).map(({ caption }) => caption) ?? [];
}

/**
 * Returns the index of the answer whose conditions hold for `values`, or null unless there is
 * exactly one such answer.
 */
export function correctOptionIndex(
  { options }: Prediction,
  values: Readonly<Record<string, number | null>>,
): number | null {
  const right = options.flatMap((option, index) =>
    areAllConditionsMet(option.if, values) ? index : [],
  );
  return right.length === 1 ? right[0]! : null;
}

/**
 * Returns the names of the readings that are needed to choose and fill in the closing sentences.
 */
export const readingsForEndings = (
  story: SystemStory,
  demo: Demo | undefined,
  text: SystemText,
): string[] =>
  [...(demo?.endings ?? []), ...(story.endings ?? [])].flatMap((ending) => [
    ...readingNamesIn(ending.if ?? []),
    ...readingsInTemplate(text[ending.caption] ?? ''),
  ]);
