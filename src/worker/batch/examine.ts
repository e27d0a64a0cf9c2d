import {
  LessonEvaluator,
  markStep,
  scenesOf,
  trySpace,
  walkLesson,
  withSeed,
} from '../../engine/index.ts';
import type {
  SettingsOutcome,
  Lesson,
  StepResult,
  LessonReadings,
  RunMoment,
} from '../../engine/index.ts';

/** Number of other random seeds on which the answer to a lesson's prediction question is rechecked. */
const SEEDS = 20;
/** Total simulated µs for rechecking a lesson's answer on other seeds. Long runs get fewer seeds. */
const SEEDS_BUDGET = 1_200_000_000;

export type ToExaminer =
  | { readonly kind: 'walk'; readonly lesson: Lesson }
  | {
      readonly kind: 'read';
      readonly names: readonly string[];
      readonly sitting: RunMoment;
      readonly before: RunMoment | null;
    }
  /** Checks whether option `right` of a prediction question is also the correct answer under other seeds. */
  | {
      readonly kind: 'seeds';
      readonly lesson: Lesson;
      readonly step: number;
      readonly right: number;
    }
  | { readonly kind: 'space'; readonly lesson: Lesson; readonly step: number };

export type FromExaminer =
  /** Sent once per lesson step, in order. */
  | { readonly kind: 'marked'; readonly marked: StepResult }
  | { readonly kind: 'read'; readonly readings: LessonReadings }
  | {
      readonly kind: 'seeds';
      readonly same: number;
      readonly runs: number;
      readonly isLast: boolean;
    }
  | { readonly kind: 'cell'; readonly cell: SettingsOutcome }
  | { readonly kind: 'failed' };

function* answersTo(question: ToExaminer, reader: LessonEvaluator): Generator<FromExaminer> {
  if (question.kind === 'read') {
    const { names, sitting, before } = question;
    yield { kind: 'read', readings: reader.read(names, sitting, before) };
    return;
  }
  const { lesson } = question;
  if (question.kind === 'walk') {
    for (const marked of walkLesson(lesson)) yield { kind: 'marked', marked };
    return;
  }
  const step = lesson.steps[question.step]!;
  if (question.kind === 'space') {
    const scene = scenesOf(lesson)[question.step]!;
    for (const cell of trySpace(step.exercise!, scene)) yield { kind: 'cell', cell };
    return;
  }
  const all = Math.min(SEEDS, Math.floor(SEEDS_BUDGET / scenesOf(lesson)[question.step]!.until));
  for (let runs = 1, same = 0; runs <= all; runs++) {
    const other = withSeed(lesson, runs < lesson.run.seed ? runs : runs + 1);
    const { right } = markStep(step, scenesOf(other)[question.step]!);
    if (right.length === 1 && right[0] === question.right) same += 1;
    yield { kind: 'seeds', same, runs, isLast: runs === all };
  }
}

/** Returns a request handler that keeps its last simulation, so that later requests can resume from there. */
export function examiner(): (question: ToExaminer, post: (answer: FromExaminer) => void) => void {
  const reader = new LessonEvaluator();
  return (question, post) => {
    try {
      for (const answer of answersTo(question, reader)) post(answer);
    } catch {
      post({ kind: 'failed' });
    }
  };
}
