/**
 * The types of a practice question. A question does not state which option is right. Instead, each
 * option has conditions on a simulated run, and the right option is the one whose conditions hold.
 */
import { allMet, readingsIn } from '../../../engine/internal.ts';
import type { Condition, ReadingValues, SeededRandom } from '../../../engine/internal.ts';
import { endOf, runOf } from './scene.ts';
import type { Person, Scene } from './scene.ts';
import type { PracticeMessages } from './text/en.ts';

/** The texts and display names from which a question builds its sentences. */
export interface Wording {
  readonly text: PracticeMessages;
  readonly nameOf: (person: Person) => string;
  readonly placeOf: (host: string) => string;
}

export interface Option {
  readonly id: string;
  readonly label: (wording: Wording) => string;
  /** A short description, shown below the label until an option is chosen. */
  readonly gloss?: (wording: Wording) => string;
  /**
   * Feedback for a learner who wrongly chooses this option. It is given only if the explanation of
   * the run does not cover that mistake.
   */
  readonly mistake?: (wording: Wording) => string;
  /**
   * The situation to simulate and play if this option is chosen. In a question that asks for a
   * prediction, all options have the same scene.
   */
  readonly scene: Scene;
  /** The conditions that hold at the end of the run if this option is right. */
  readonly if: readonly Condition[];
}

export interface Question {
  /**
   * The setting that the learner chooses. It is absent if the question asks for a prediction
   * instead.
   */
  readonly chooses?: 'mode' | 'quorums';
  /**
   * The situation to show before the learner answers, if the options' own scenes would give away
   * the answer.
   */
  readonly shown?: Scene;
  /** The id of the lesson that teaches the question's topic. */
  readonly lesson: string;
  /**
   * The kind of question and the mode to ask about after a wrong answer. It is set if another
   * question of the same kind would only repeat this question.
   */
  readonly secondTry?: readonly ['majority' | 'repair' | 'merge', 'cp' | 'ap'];
  readonly options: readonly Option[];
  /** Returns the text that describes the situation. */
  readonly story: (wording: Wording) => string;
  readonly prompt: (wording: Wording) => string;
  /**
   * Returns why the right option is right. It is shown to a learner who has seen only the run of a
   * wrong option.
   */
  readonly whyRight?: (wording: Wording) => string;
  /**
   * The names of additional metrics that `why` needs, besides the metrics in the options'
   * conditions.
   */
  readonly measures?: readonly string[];
  /** Returns the sentences that explain what happened in the run of `scene`. */
  readonly why: (wording: Wording, readings: ReadingValues, scene: Scene) => readonly string[];
}

/** A function that generates a random question of one kind. */
export type Draw = (random: SeededRandom) => Question;

/**
 * Returns, for each option, the input of the worker task `lessonReadings`, which simulates the
 * option's run and measures it.
 */
export const measurementsOf = ({ options, measures = [] }: Question) =>
  options.map(({ scene }) => ({
    readingNames: [...readingsIn(options.flatMap((option) => option.if)), ...measures],
    moment: { run: runOf(scene), until: endOf(scene), shown: null },
    previousMoment: null,
  }));

export const rightOptions = ({ options }: Question, readings: readonly ReadingValues[]) =>
  options.filter((option, index) => allMet(option.if, readings[index]!));

export function shuffled<Item>(random: SeededRandom, items: readonly Item[]): Item[] {
  const left = [...items];
  return items.map(() => left.splice(random.integerBelow(left.length), 1)[0]!);
}

/** Returns the situation to show before the learner has answered. */
export const firstSceneOf = ({ shown, options }: Question): Scene => shown ?? options[0]!.scene;
