/** A lesson as data: a run, steps, words. It has no code, and no field that says which option is right. */
import type { Micros } from '../model.ts';
import type { Condition, ReadingValue, Values } from '../reading/conditions.ts';
import type { Intervention, Looked, Run } from '../scenario/types.ts';

export type { Condition, ReadingValue };

/** The values of readings, by name. */
export type Readings = Values;

type Untimed<Act> = Act extends Intervention ? Omit<Act, 'at'> : never;

/** An intervention without its moment. */
export type LessonDeed = Untimed<Intervention>;
/** `after`: from the beginning of its step. */
export type LessonAct = LessonDeed & { readonly after: Micros };

export interface BetOption {
  /** A key of `words`; absent: the page says its first condition, in the reader's language. */
  readonly say?: string;
  /** It is right if all of these hold at the end of the step. */
  readonly if: readonly Condition[];
  /** Said to whoever chose it, if it was wrong. */
  readonly reply?: string;
  /** Said if it was right, to whoever gets no reply: one can be right for a wrong reason. */
  readonly why?: string;
}

export interface Bet {
  /** Absent: the page names the first reading. */
  readonly ask?: string;
  readonly options: readonly BetOption[];
}

/** A setting that the reader chooses, and that the page can try out by itself. */
export interface Dimension {
  readonly say: string;
  readonly path: string;
  readonly values: readonly (string | number)[];
}

export interface Exercise {
  readonly goal: readonly Condition[];
  /** Kinds of intervention, clients whose phones may be used, and `rule`; absent: all of them. */
  readonly may?: readonly string[];
  /** How many acts at most. */
  readonly hands?: number;
  readonly hint?: string;
  /** The first whose conditions hold of the reader's run stands in the caption's place. */
  readonly notes?: readonly { readonly if: readonly Condition[]; readonly say: string }[];
  /** Acts that get a button of their own. */
  readonly offers?: readonly LessonDeed[];
  readonly space?: readonly Dimension[];
  /** The reader answers for two machines; see worlds.ts. */
  readonly answers?: true;
}

/** `interventions`: what has happened before the lesson begins. */
export type LessonRun = Pick<Run, 'scenario' | 'mode' | 'seed'> &
  Partial<Pick<Run, 'settings' | 'interventions'>>;

export const FIGURES = ['reach', 'quorums', 'writes', 'sum', 'newest', 'paths', 'latency'] as const;
export type FigureKind = (typeof FIGURES)[number];

/** A picture of the run at the end of a step. */
export interface Figure {
  readonly kind: FigureKind;
  /** Its title: a key of `words`. */
  readonly say: string;
  /** Keys of `words` that name the run before and this one, where it compares them. */
  readonly runs?: readonly string[];
}

export interface LessonStep {
  /** Its caption: a key of `words`; absent: the page names its acts. */
  readonly say?: string;
  /** The caption is set as large as the page allows. */
  readonly large?: true;
  /** From zero, under the same weather. */
  readonly again?: true;
  /** What differs from here on. Without `again` the acts so far are played under it. */
  readonly run?: Partial<LessonRun>;
  /** Where it begins; absent: where the last one ended, and with `again` at the lesson's `starts`. */
  readonly starts?: Micros;
  /** What signs, phones and readings are about from here on. */
  readonly shown?: Looked;
  /** Time holds until the reader makes the first act. */
  readonly gate?: 'hand';
  readonly acts?: readonly LessonAct[];
  /** Model time until the step holds. */
  readonly plays?: Micros;
  /** Without these, at the end of the step, its caption would be untrue. */
  readonly holds?: readonly Condition[];
  readonly figure?: Figure;
  readonly bet?: Bet;
  readonly exercise?: Exercise;
}

/** Texts by their keys. `title` names the lesson; `{reading}` is filled in, if the step `holds` it. */
export type LessonWords = Readonly<Record<string, string>>;

export interface Lesson {
  readonly version: 1;
  readonly id: string;
  readonly run: LessonRun;
  /** The moment at which the first step begins. */
  readonly starts: Micros;
  readonly steps: readonly LessonStep[];
  /** By language. Built-in lessons have theirs in the page's catalogues. */
  readonly words?: Readonly<Partial<Record<'en' | 'hi-Latn' | 'hi', LessonWords>>>;
}

/** What a lesson may ask for at most. */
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
  /** Characters of one text. */
  text: 240,
} as const;
