/**
 * Computes the scenes of a lesson. A scene is the run that one lesson step plays, together with the
 * span of simulated time that the step covers.
 */

import type { Micros } from '../../engine/model.ts';
import { ENGINE_REVISION } from '../../engine/scenario/types.ts';
import type { Intervention, DisplayedScope, Run } from '../../engine/scenario/types.ts';
import { withSettings } from './exercise-rules.ts';
import type { Exercise, Lesson, LessonRun, LessonStep, TimedLessonIntervention } from './types.ts';

/** A run, a time in it, and the service and key being displayed (null for the scenario's default). */
export interface RunMoment {
  readonly run: Run;
  readonly until: Micros;
  readonly shown: DisplayedScope | null;
}

/**
 * The phase of a lesson that a step belongs to: watching (`see`), predicting (`bet`), doing an
 * exercise (`do`), or the conclusion (`say`).
 */
type LessonPart = 'see' | 'bet' | 'do' | 'say';

/** One lesson step's run, including all interventions up to the end of the step. */
export interface Scene extends RunMoment {
  readonly from: Micros;
  readonly part: LessonPart;
  /** The lesson's previous run, and the time at which the lesson left it. Null if there was no previous run. */
  readonly before: RunMoment | null;
  /**
   * The run that the lesson showed before the run in `before`. It is present only if the step's
   * figure compares three runs.
   */
  readonly earliest?: RunMoment;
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

/**
 * Converts interventions whose times are relative to `from` into interventions with absolute times.
 * It adds 1 µs, because an intervention must be later than the simulation's current time.
 */
export const scheduleInterventions = (
  from: Micros,
  interventions: readonly TimedLessonIntervention[] = [],
): Intervention[] =>
  interventions.map(({ after, ...intervention }) => ({ ...intervention, at: from + after + 1 }));

function partOf(step: LessonStep, isLast: boolean, before: LessonPart): LessonPart {
  if (step.bet) return 'bet';
  if (step.exercise) return 'do';
  return isLast && before !== 'see' ? 'say' : before;
}

/**
 * Returns the run and time span of each lesson step. A learner's actions in an exercise do not
 * carry over into later steps.
 */
export function scenesOf(lesson: Lesson): readonly Scene[] {
  const scenes: Scene[] = [];
  let written = lesson.run;
  let interventions: readonly Intervention[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    const last = scenes.at(-1);
    const from = step.startsAt ?? (step.restart || !last ? lesson.startsAt : last.until);
    interventions = [
      ...(step.restart ? [] : interventions),
      ...scheduleInterventions(from, step.interventions),
    ];
    written = { ...written, ...step.run };
    const other = scenes[step.comparesWith ?? index - 1];
    const left = other && { run: other.run, until: other.until, shown: other.shown };
    scenes.push({
      run: runOf(written, interventions),
      from,
      until: from + (step.duration ?? 0),
      shown: step.shown ?? last?.shown ?? null,
      part: partOf(step, index === lesson.steps.length - 1, last?.part ?? 'see'),
      before:
        (step.restart || step.run || step.comparesWith !== undefined ? left : last?.before) ?? null,
      ...(step.figure?.runs?.length === 3 && other?.before && { earliest: other.before }),
    });
  }
  return scenes;
}

/**
 * Returns the exercise's scene with its solution applied, or null if it has no solution. If the
 * solution changes the mode or settings, the scene replays the step from its start.
 */
export function solutionScene({ solution }: Exercise, scene: Scene): Scene | null {
  if (!solution) return null;
  const { mode, settings, interventions, duration = 0 } = solution;
  const changed = { ...withSettings(scene.run, settings ?? []), ...(mode && { mode }) };
  return {
    ...scene,
    run: runOf(changed, scheduleInterventions(scene.until, interventions)),
    from: mode || settings ? scene.from : scene.until,
    until: scene.until + duration,
  };
}

export const withSeed = (lesson: Lesson, seed: number): Lesson => ({
  ...lesson,
  run: { ...lesson.run, seed },
  steps: lesson.steps.map((step) => (step.run ? { ...step, run: { ...step.run, seed } } : step)),
});
