/** The lesson format: a run, steps and texts. No field marks a bet's correct option; the run decides. */
import type { Micros } from '../model.ts';
import type { Condition, ReadingValue, Values } from '../reading/conditions.ts';
import type { Intervention, ScenarioFocus, Run } from '../scenario/types.ts';

export type { Condition, ReadingValue };

/** The values of readings, by name. */
export type LessonReadings = Values;

type Untimed<Act> = Act extends Intervention ? Omit<Act, 'at'> : never;

/** An intervention without a time. */
export type LessonIntervention = Untimed<Intervention>;
/** An intervention with its delay from the start of the step. */
export type TimedLessonIntervention = LessonIntervention & { readonly after: Micros };

export interface BetOption {
  /** The label's key in `words`. If absent, the page describes the option's first condition. */
  readonly say?: string;
  /** The option is correct if all these conditions hold at the end of the step. */
  readonly if: readonly Condition[];
  /** Text key of the feedback for learners who chose this option, if it is wrong. */
  readonly reply?: string;
  /**
   * Text key of the explanation if this option is correct. Shown to learners who get no `reply`, since they may be
   * right for the wrong reason.
   */
  readonly why?: string;
}

export interface Bet {
  /** Text key of the question. If absent, the page names the first reading. */
  readonly ask?: string;
  readonly options: readonly BetOption[];
}

/** A setting that the learner chooses. The page can also try all its values automatically. */
export interface Dimension {
  readonly say: string;
  readonly path: string;
  readonly values: readonly (string | number)[];
}

export interface Exercise {
  readonly goal: readonly Condition[];
  /** What the learner may use: intervention kinds, client ids, and `rule` for the mode. Default: all. */
  readonly may?: readonly string[];
  /** Maximum number of interventions. */
  readonly hands?: number;
  readonly hint?: string;
  /** The first note whose conditions hold in the learner's run replaces the caption. */
  readonly notes?: readonly { readonly if: readonly Condition[]; readonly say: string }[];
  /** Interventions that get their own button. */
  readonly offers?: readonly LessonIntervention[];
  readonly space?: readonly Dimension[];
  /** If set, the learner chooses the replies of two replicas; see cap-proof.ts. */
  readonly answers?: true;
}

/** A lesson's run. Its `interventions` happen before the lesson begins. */
export type LessonRun = Pick<Run, 'scenario' | 'mode' | 'seed'> &
  Partial<Pick<Run, 'settings' | 'interventions'>>;

export const FIGURES = ['reach', 'quorums', 'writes', 'sum', 'newest', 'paths', 'latency'] as const;
export type FigureKind = (typeof FIGURES)[number];

/** A diagram of the run at the end of a step. */
export interface LessonFigure {
  readonly kind: FigureKind;
  /** The title's key in `words`. */
  readonly say: string;
  /** For a figure that compares runs: the `words` keys naming the previous and the current run. */
  readonly runs?: readonly string[];
}

export interface LessonStep {
  /** The caption's key in `words`. If absent, the page describes the step's interventions. */
  readonly say?: string;
  /** Shows the caption in the largest type that fits. */
  readonly large?: true;
  /** Restarts the run from time zero with the same seed. */
  readonly again?: true;
  /** Changes to the run from this step on. Without `again`, earlier interventions are replayed. */
  readonly run?: Partial<LessonRun>;
  /** Start time. Default: the end of the previous step, or the lesson's `starts` with `again`. */
  readonly starts?: Micros;
  /** The service and key that value labels, phones and readings refer to from this step on. */
  readonly shown?: ScenarioFocus;
  /** Pauses the simulation until the learner triggers the step's first intervention. */
  readonly gate?: 'hand';
  readonly acts?: readonly TimedLessonIntervention[];
  /** The step's duration in simulated time. */
  readonly plays?: Micros;
  /** Conditions that must hold at the end of the step for its caption to be true. */
  readonly holds?: readonly Condition[];
  readonly figure?: LessonFigure;
  readonly bet?: Bet;
  readonly exercise?: Exercise;
}

/** Texts by key; `title` is the lesson's name. `{reading}` is filled in if the step's `holds` uses it. */
export type LessonWords = Readonly<Record<string, string>>;

export interface Lesson {
  readonly version: 1;
  readonly id: string;
  readonly run: LessonRun;
  /** Start time of the first step. */
  readonly starts: Micros;
  readonly steps: readonly LessonStep[];
  /** Texts by language. Built-in lessons keep theirs in the page's translation catalogues. */
  readonly words?: Readonly<Partial<Record<'en' | 'hi-Latn' | 'hi', LessonWords>>>;
}

export const LESSON_LIMITS = {
  steps: 24,
  acts: 32,
  options: 4,
  conditions: 6,
  offers: 6,
  notes: 6,
  dimensions: 2,
  values: 8,
  words: 200,
  /** Maximum characters per text. */
  text: 240,
} as const;
