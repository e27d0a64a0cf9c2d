/**
 * The data format of a lesson. A lesson is a simulated run, a sequence of steps that each play a
 * part of that run, and the texts to show.
 *
 * A step may ask the learner for a prediction, called a bet, or set an exercise. The correct option
 * of a bet is found by simulating the step, unless the lesson's author names it.
 */
import type { Mechanism } from '../../engine/mechanism/types.ts';
import type { Micros } from '../../engine/model.ts';
import type {
  ReadingCondition,
  ReadingValue,
  ReadingValues,
} from '../../engine/reading/conditions.ts';
import type { Intervention, DisplayedScope, Run } from '../../engine/scenario/types.ts';

export type { ReadingCondition, ReadingValue };

/** The values of a lesson's readings (named numbers measured from its run). */
export type LessonReadings = ReadingValues;

type Untimed<Act> = Act extends Intervention ? Omit<Act, 'at'> : never;

/** An intervention (a fault, repair or request) without its time. */
export type LessonIntervention = Untimed<Intervention>;
export type TimedLessonIntervention = LessonIntervention & { readonly after: Micros };

/** One possible answer to a `Bet`, a lesson's prediction question. */
export interface BetOption {
  /** Translation key of the option's label. If absent, a label is generated from the first condition. */
  readonly label?: string;
  /** The option is correct if all these conditions hold at the end of the step. Empty if the bet has an `answer`. */
  readonly if: readonly ReadingCondition[];
  /** Translation key of the feedback shown if the learner picks this option and it is wrong. */
  readonly feedback?: string;
  /**
   * Translation key of the explanation that is shown if this option is the correct one. If the
   * learner picked a wrong option that has `feedback`, the feedback is shown instead.
   */
  readonly explanation?: string;
}

/** A multiple-choice question that asks the learner to predict what will happen in a step. */
export interface Bet {
  /**
   * Translation key of the prediction question. Defaults to the name of the first reading (measured
   * value) that the options test.
   */
  readonly question?: string;
  readonly options: readonly BetOption[];
  /**
   * The index of the correct option. It is set if the options are free text, which cannot be
   * checked against the simulation.
   */
  readonly answer?: number;
}

/** A setting whose value the learner chooses in an exercise. The app can also try all values automatically. */
export interface ExerciseSetting {
  readonly label: string;
  readonly path: string;
  readonly values: readonly (string | number)[];
}

/**
 * One way to reach an exercise's goal. The times of its interventions are relative to the end of
 * the step.
 */
interface ExerciseSolution extends Partial<Pick<Run, 'mode' | 'settings'>> {
  readonly interventions?: readonly TimedLessonIntervention[];
  readonly duration?: Micros;
}

/**
 * Feedback that explains why the learner's attempt has not reached the goal. The caption may
 * contain placeholders for the readings (measured values) that its conditions test.
 */
interface Miss {
  readonly if: readonly ReadingCondition[];
  readonly caption: string;
  /**
   * True if the goal can no longer be reached. The learner's next action then starts again from the
   * exercise's initial run.
   */
  readonly ends?: true;
}

/**
 * Pauses playback and shows a caption, `after` microseconds after `client` makes a write. The pause
 * is skipped if the learner has done anything besides making that write.
 */
interface Pause {
  readonly client: string;
  readonly after: Micros;
  readonly caption: string;
}

export interface Exercise {
  readonly goal: readonly ReadingCondition[];
  /**
   * What the learner may use in the exercise. Each item is an intervention kind, a client id, or 'changeMode', which allows
   * changing the consistency mode. If absent, everything is allowed.
   */
  readonly allowed?: readonly string[];
  /** The maximum number of interventions that the learner may make. */
  readonly maxInterventions?: number;
  readonly hint?: string;
  readonly solution?: ExerciseSolution;
  /**
   * Alternative captions for the step. The first caption whose conditions hold in the learner's run
   * is shown.
   */
  readonly notes?: readonly {
    readonly if: readonly ReadingCondition[];
    readonly caption: string;
  }[];
  /**
   * Feedback on failed attempts. As with `notes`, the first item whose conditions hold is shown.
   * Nothing is shown until the learner has tried something and no request is pending.
   */
  readonly misses?: readonly Miss[];
  readonly pauses?: readonly Pause[];
  /** Interventions for which the exercise shows a button, so that the learner can apply them with one click. */
  readonly buttons?: readonly LessonIntervention[];
  readonly settings?: readonly ExerciseSetting[];
  /**
   * True for the CAP proof exercise, where the learner picks the replies of two partitioned replicas (cap-proof.ts).
   */
  readonly capProof?: true;
}

/**
 * The run that a lesson uses. Its `interventions` prepare the initial state, before the lesson's
 * first step.
 */
export type LessonRun = Pick<Run, 'scenario' | 'mode' | 'seed'> &
  Partial<Pick<Run, 'settings' | 'interventions'>>;

export const FIGURE_KINDS = [
  'reach',
  'quorums',
  'writes',
  'sum',
  'newest',
  'paths',
  'latency',
  'tries',
  'silence',
  'leaders',
  'levels',
  'events',
] as const;
export type FigureKind = (typeof FIGURE_KINDS)[number];

/** The details that an `events` figure can show in addition to the clients' requests. */
export const EVENT_DETAILS = [
  'faults',
  'elections',
  'defeats',
  'repairs',
  'logs',
  'values',
  'stamps',
  'times',
  'end',
  'verdict',
] as const;
export type EventDetail = (typeof EVENT_DETAILS)[number];

/** A diagram of the run, shown at the end of a lesson step. */
export interface LessonFigure {
  readonly kind: FigureKind;
  /** Translation key of the diagram's title. */
  readonly title: string;
  /** For a diagram that compares the previous run with the current one: the translation keys of the runs' names. */
  readonly runs?: readonly string[];
  /** For an `events` figure, the time from which events are drawn. */
  readonly since?: Micros;
  /** For an `events` figure, the details to draw in addition to the requests. */
  readonly shows?: readonly EventDetail[];
}

export interface LessonStep {
  /** Translation key of the caption. If absent, a caption is generated from the lesson step's interventions. */
  readonly caption?: string;
  /** Translation key of the caption that replaces `caption` once the step has played. */
  readonly result?: string;
  /** If set, the step's caption is shown in the largest font size that fits. */
  readonly large?: true;
  /** If set, the step restarts the run from time zero with the same seed. */
  readonly restart?: true;
  /**
   * Changes to the run's configuration, which apply from this step on. Earlier steps' interventions
   * are replayed with the new configuration, unless `restart` is set.
   */
  readonly run?: Partial<LessonRun>;
  /** This step's simulated start time. Default: the previous step's end, or the lesson's start if `restart` is set. */
  readonly startsAt?: Micros;
  /** The service and key to display and measure from this lesson step on. */
  readonly shown?: DisplayedScope;
  /** If set, the simulation pauses until the learner triggers the step's first intervention. */
  readonly gate?: 'press';
  readonly interventions?: readonly TimedLessonIntervention[];
  /** The step's duration in simulated time. */
  readonly duration?: Micros;
  /**
   * The playback speed, in simulated seconds per real second. If it is absent, the player chooses a
   * speed.
   */
  readonly speed?: number;
  /** True if the step ends at the key moment of the lesson. */
  readonly decisive?: true;
  /** Conditions that must hold at the end of the step for its caption to be true. */
  readonly assertions?: readonly ReadingCondition[];
  readonly figure?: LessonFigure;
  /**
   * The view of the protocol's internals to show under the map, from this step on, or null to
   * remove the view. Once a step with a `figure` has played, the figure replaces this view.
   */
  readonly mechanism?: Mechanism | null;
  /**
   * The index of the earlier step whose run this step is compared with. The default is the previous
   * step.
   */
  readonly comparesWith?: number;
  readonly bet?: Bet;
  readonly exercise?: Exercise;
}

/**
 * A lesson's texts by key; `title` is the lesson's name. A step's text may contain a `{name}`
 * placeholder for any reading (measured value) that the step's `assertions` check.
 */
type LessonWords = Readonly<Record<string, string>>;

export interface Lesson {
  readonly version: 1;
  readonly id: string;
  readonly run: LessonRun;
  readonly startsAt: Micros;
  /**
   * False to hide the map, for a lesson in which geography does not matter. The step's `mechanism`
   * view then uses the map's space.
   */
  readonly map?: boolean;
  readonly steps: readonly LessonStep[];
  /**
   * The lesson's texts by language. Built-in lessons keep their texts in the app's translation
   * files instead.
   */
  readonly text?: Readonly<Partial<Record<'en' | 'hi-Latn' | 'hi', LessonWords>>>;
}

export const LESSON_LIMITS = {
  steps: 24,
  interventions: 32,
  options: 4,
  conditions: 6,
  buttons: 6,
  notes: 6,
  misses: 8,
  dimensions: 2,
  values: 8,
  words: 200,
  /** Maximum characters per text. */
  text: 240,
} as const;
