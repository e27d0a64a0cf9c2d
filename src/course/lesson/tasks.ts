import { evaluateLessonStep, trySettingCombinations } from '../model.ts';
import { scenesOf, withSeed } from '../../formats/lesson/scenes.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import type { RunMoment } from '../../formats/lesson/scenes.ts';

/** Number of other random seeds on which the answer to a lesson's prediction question is rechecked. */
const SEEDS = 20;
/**
 * The total simulated time, in µs, for rechecking a prediction with other seeds. Long runs
 * therefore get fewer seeds.
 */
const SEEDS_BUDGET = 1_200_000_000;

export interface LessonReadingsInput {
  readonly readingNames: readonly string[];
  readonly moment: RunMoment;
  readonly previousMoment: RunMoment | null;
}

interface StepInput {
  readonly lesson: Lesson;
  readonly stepIndex: number;
}

/** Yields the outcome of each combination of settings that the step's exercise allows. */
export const tryAllSettings = ({ lesson, stepIndex }: StepInput) =>
  trySettingCombinations(lesson.steps[stepIndex]!.exercise!, scenesOf(lesson)[stepIndex]!);

/** Counts the other seeds under which the step's prediction question has the same answer. */
export function* tryOtherSeeds({
  lesson,
  stepIndex,
  correctOption,
}: StepInput & { readonly correctOption: number }) {
  const all = Math.min(SEEDS, Math.floor(SEEDS_BUDGET / scenesOf(lesson)[stepIndex]!.until));
  for (let runs = 1, same = 0; runs <= all; runs++) {
    const other = withSeed(lesson, runs < lesson.run.seed ? runs : runs + 1);
    const { right } = evaluateLessonStep(lesson.steps[stepIndex]!, scenesOf(other)[stepIndex]!);
    if (right.length === 1 && right[0] === correctOption) same += 1;
    yield { same, runs };
  }
}
