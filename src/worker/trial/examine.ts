/** Runs lessons beside the page: marks their steps, reads a reader's run, tries other weather and settings. */
import { Reader, markStep, scenesOf, trySpace, walk, withSeed } from '../../engine/index.ts';
import type { Cell, Lesson, Marked, Readings, Sitting } from '../../engine/index.ts';

/** A bet is held against the first so many seeds from 1 on, leaving out its own. */
const SEEDS = 20;
/** Micros of model time for all of them: a long bet gets fewer. */
const SEEDS_BUDGET = 1_200_000_000;

export type ToExaminer =
  | { readonly kind: 'walk'; readonly lesson: Lesson }
  | {
      readonly kind: 'read';
      readonly names: readonly string[];
      readonly sitting: Sitting;
      readonly before: Sitting | null;
    }
  /** Whether the option `right` is the right one under other weather, too. */
  | {
      readonly kind: 'seeds';
      readonly lesson: Lesson;
      readonly step: number;
      readonly right: number;
    }
  | { readonly kind: 'space'; readonly lesson: Lesson; readonly step: number };

export type FromExaminer =
  /** One for each step, in their order. */
  | { readonly kind: 'marked'; readonly marked: Marked }
  | { readonly kind: 'read'; readonly readings: Readings }
  | {
      readonly kind: 'seeds';
      readonly same: number;
      readonly runs: number;
      readonly isLast: boolean;
    }
  | { readonly kind: 'cell'; readonly cell: Cell }
  | { readonly kind: 'failed' };

function* answersTo(question: ToExaminer, reader: Reader): Generator<FromExaminer> {
  if (question.kind === 'read') {
    const { names, sitting, before } = question;
    yield { kind: 'read', readings: reader.read(names, sitting, before) };
    return;
  }
  const { lesson } = question;
  if (question.kind === 'walk') {
    for (const marked of walk(lesson)) yield { kind: 'marked', marked };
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

/** It keeps the run that it read last: a reader's next moment is reached from there. */
export function examiner(): (question: ToExaminer, post: (answer: FromExaminer) => void) => void {
  const reader = new Reader();
  return (question, post) => {
    try {
      for (const answer of answersTo(question, reader)) post(answer);
    } catch {
      post({ kind: 'failed' });
    }
  };
}
