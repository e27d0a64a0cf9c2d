import { allMet, readingsIn as readingsOfConditions } from '../reading/conditions.ts';
import type { Condition } from '../reading/conditions.ts';
import type { Mechanism } from '../mechanism/types.ts';
import type { Micros } from '../model.ts';
import type { Intervention, Mode, Scenario, Setting } from '../scenario/types.ts';
import type { Untimed } from '../simulation/repair-all.ts';
import type { ScoreboardRow } from './controls.ts';
import { readingsInTemplate } from './text.ts';
import type { SystemText } from './text.ts';

/** A user action that a demo can perform. */
export type Action =
  | Untimed<Intervention>
  | { readonly kind: 'repair' }
  /** Replays the same interventions with another mode, strategy or list of settings. */
  | { readonly kind: 'mode'; readonly mode: Mode }
  | { readonly kind: 'strategy'; readonly name: string }
  | { readonly kind: 'settings'; readonly settings: readonly Setting[] }
  /** Adds a row to the table: the same run under `strategy`. */
  | { readonly kind: 'compare'; readonly strategy: string }
  /** Sets the playback speed, in simulated seconds per real second, for the rest of the demo. */
  | { readonly kind: 'speed'; readonly factor: number };

export interface DemoStep {
  /** The least delay from the start of the demo. */
  readonly after?: Micros;
  /** The least delay from the previous step. */
  readonly wait?: Micros;
  /** The step fires at the first moment, after those delays, at which all these conditions hold. */
  readonly when?: readonly Condition[];
  /** What this demo step does. Absent if the step only narrates an event that the scenario itself schedules. */
  readonly action?: Action;
  /** The key of the caption that is shown once this step has had its effect. */
  readonly caption?: string;
  /** Stops here as at a captioned step, under the previous caption. Presenter view waits for a press. */
  readonly pause?: true;
}

/** A sentence of a run's closing summary, shown if all the conditions hold. `caption` is its text key. */
export interface Ending {
  readonly if?: readonly Condition[];
  readonly caption: string;
  /** If set, the summary continues after this sentence with the next `Ending` whose conditions hold. */
  readonly continues?: true;
}

/** A demo that the app plays automatically, starting from a run with no user interventions. */
export interface Demo {
  readonly id: string;
  /** The chapter in whose table this demo is a row. Default: the first. */
  readonly chapter?: string;
  readonly strategy?: string;
  readonly variant?: string;
  /** The simulated time at which the demo starts. */
  readonly from: Micros;
  /** The service and key that the map and the clients' phone screens show during the demo. */
  readonly view?: NonNullable<Scenario['shown']>;
  /** The host to highlight on the map during the demo. */
  readonly host?: string;
  /** Replaces the system's `mechanism` during the demo. */
  readonly mechanism?: Mechanism;
  /** Replaces the system's `boards` during the demo. */
  readonly boards?: readonly string[];
  /** Replaces the system's `omit` during the demo. */
  readonly omit?: readonly string[];
  readonly steps: readonly DemoStep[];
  /** The demo's closing sentences. If none matches the run, the system's `endings` are used. */
  readonly endings?: readonly Ending[];
}

/** Demos that meet the same situation with different strategies, and so share a table. */
export interface Chapter {
  readonly id: string;
  readonly columns: readonly ScoreboardRow[];
  /** Shows the two meters during its demos. */
  readonly dashboard?: true;
}

/** A question about how a demo ends, asked before the first demo. Its wording is the text `prediction`. */
export interface Prediction {
  /** The demo whose run answers it. Default: the first. */
  readonly demo?: string;
  /** An option is right if its conditions hold at the end of that demo. `caption` is its text key. */
  readonly options: readonly { readonly if: readonly Condition[]; readonly caption: string }[];
}

/** A value of an exercise's control. Its label is the text `exercise.option.ID`. */
export interface ExerciseOption extends Pick<Demo, 'id' | 'strategy' | 'variant'> {
  readonly settings?: readonly Setting[];
}

/** One question and one control. Its answer is the option that meets the goal at the least price. */
export interface Exercise {
  readonly options: readonly ExerciseOption[];
  /** What happens in every option's run, besides the scenario's own timeline. */
  readonly timeline?: readonly Intervention[];
  /** When a run is judged and drawn, or as soon afterwards as no phone waits. */
  readonly at: Micros;
  readonly goal: Condition;
  /** The reading that says what meeting the goal costs. */
  readonly price: string;
  readonly mechanism: Mechanism;
}

export interface SystemStory {
  readonly exercise?: Exercise;
  readonly prediction?: Prediction;
  /** Questions that are each asked just before their own demo, in the words of the text `demo.DEMO.prediction`. */
  readonly predictions?: readonly Required<Prediction>[];
  /** The ids of the chapters and demos that the story leaves out, and its summary offers. */
  readonly further?: { readonly chapters?: readonly string[]; readonly demos?: readonly string[] };
  /** The built-in system that the summary leads on to. */
  readonly nextSystem?: string;
  readonly chapters?: readonly Chapter[];
  /** The hosts or cities whose labels on the map show a value during a demo. The others show only their name. */
  readonly boards?: readonly string[];
  /** The sites and fibres that the map leaves out during a demo. They are still simulated. */
  readonly omit?: readonly string[];
  /** Shows a fictional clock that starts at midnight and advances one hour per `hour` of simulated time. */
  readonly clock?: { readonly hour: Micros };
  readonly demos?: readonly Demo[];
  /** Closing sentences. The first whose conditions match is shown as the run's summary. */
  readonly endings?: readonly Ending[];
}

/** A captioned step that fires once all the conditions hold. */
export const on = (caption: string, ...when: Condition[]): DemoStep => ({ when, caption });

/** The options are worded by the texts `prediction.1`, `prediction.2` and so on. */
export const predict = (demo: string, ...options: Condition[][]): Prediction => ({
  demo,
  options: options.map((conditions, index) => ({
    if: conditions,
    caption: `prediction.${index + 1}`,
  })),
});

/** The options are worded by the texts `demo.DEMO.prediction.1` and so on. */
export const askBefore = (demo: string, ...options: Condition[][]): Required<Prediction> => ({
  demo,
  options: predict(demo, ...options).options.map((option) => ({
    ...option,
    caption: `demo.${demo}.${option.caption}`,
  })),
});

/** Holds the last step back until `duration` after the demo's start. */
export const lasting = (duration: Micros, steps: readonly DemoStep[]): DemoStep[] => [
  ...steps.slice(0, -1),
  { ...steps.at(-1), after: duration },
];

/**
 * Chooses the sentences that sum up a system's run from its metric `values`, and returns their translation keys. The
 * sentences of the demo just played (`demo`) take priority.
 */
export function endingOf(
  story: SystemStory,
  demo: Demo | undefined,
  values: Readonly<Record<string, number | null>>,
): string[] {
  const holding = [demo?.endings, story.endings]
    .map((endings = []) => endings.filter((ending) => allMet(ending.if ?? [], values)))
    .find((endings) => endings.length > 0);
  const last = holding?.findIndex(({ continues }) => !continues) ?? -1;
  return holding?.slice(0, last < 0 ? undefined : last + 1).map(({ caption }) => caption) ?? [];
}

/** The index of the one option that `values` bear out, or null if none or several do. */
export function rightOption(
  { options }: Prediction,
  values: Readonly<Record<string, number | null>>,
): number | null {
  const right = options.flatMap((option, index) => (allMet(option.if, values) ? index : []));
  return right.length === 1 ? right[0]! : null;
}

export const readingsForEndings = (
  story: SystemStory,
  demo: Demo | undefined,
  text: SystemText,
): string[] =>
  [...(demo?.endings ?? []), ...(story.endings ?? [])].flatMap((ending) => [
    ...readingsOfConditions(ending.if ?? []),
    ...readingsInTemplate(text[ending.caption] ?? ''),
  ]);
