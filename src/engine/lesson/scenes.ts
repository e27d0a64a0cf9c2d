/** What each step of a lesson shows, as far as that follows without running it. */
import type { Micros } from '../model.ts';
import { ENGINE_REVISION } from '../scenario/types.ts';
import type { Intervention, Looked, Run } from '../scenario/types.ts';
import type { Lesson, LessonRun, LessonStep } from './types.ts';

/** A run at a moment, and what of it is looked at; null: what the scenario begins with. */
export interface Sitting {
  readonly run: Run;
  readonly until: Micros;
  readonly shown: Looked | null;
}

export type LessonPart = 'see' | 'bet' | 'do' | 'say';

/** Its run has all acts up to the end of the step. */
export interface Scene extends Sitting {
  readonly from: Micros;
  readonly part: LessonPart;
  /** The run that was left last, where it was left. */
  readonly before: Sitting | null;
}

function runOf(written: LessonRun, acts: readonly Intervention[]): Run {
  const { scenario, mode, seed, settings = [], interventions = [] } = written;
  return {
    scenario,
    ...(mode && { mode }),
    settings,
    seed,
    interventions: [...interventions, ...acts].toSorted((a, b) => a.at - b.at),
    engineRevision: ENGINE_REVISION,
  };
}

function partOf(step: LessonStep, isLast: boolean, before: LessonPart): LessonPart {
  if (step.bet) return 'bet';
  if (step.exercise) return 'do';
  return isLast && before !== 'see' ? 'say' : before;
}

/** One for each step. What a reader did in an exercise is no part of later steps. */
export function scenesOf(lesson: Lesson): readonly Scene[] {
  const scenes: Scene[] = [];
  let written = lesson.run;
  let acts: readonly Intervention[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    const last = scenes.at(-1);
    const from = step.starts ?? (step.again || !last ? lesson.starts : last.until);
    // As a hand does: just after the moment on screen.
    const own = (step.acts ?? []).map(({ after, ...act }) => ({ ...act, at: from + after + 1 }));
    acts = [...(step.again ? [] : acts), ...own];
    written = { ...written, ...step.run };
    const left = last && { run: last.run, until: last.until, shown: last.shown };
    scenes.push({
      run: runOf(written, acts),
      from,
      until: from + (step.plays ?? 0),
      shown: step.shown ?? last?.shown ?? null,
      part: partOf(step, index === lesson.steps.length - 1, last?.part ?? 'see'),
      before: (step.again || step.run ? left : last?.before) ?? null,
    });
  }
  return scenes;
}

/** The same lesson under other weather. */
export const withSeed = (lesson: Lesson, seed: number): Lesson => ({
  ...lesson,
  run: { ...lesson.run, seed },
  steps: lesson.steps.map((step) => (step.run ? { ...step, run: { ...step.run, seed } } : step)),
});
