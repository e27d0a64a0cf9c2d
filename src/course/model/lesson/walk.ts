/**
 * Simulates the steps of a lesson, and evaluates their readings (named measurements), assertions,
 * prediction questions and figures.
 *
 * Consecutive steps usually extend the same run, so the last simulation is continued where possible
 * instead of being started again. A second simulation holds the previous run, for steps that
 * compare two runs.
 */

import { createSimulation } from '../../../engine/run/create.ts';
import { isSameExceptInterventions } from '../../../engine/scenario/same.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Run, Setting } from '../../../engine/scenario/types.ts';
import { areAllConditionsMet, readingNamesIn } from '../../../engine/reading/conditions.ts';
import { conditionsOfStep } from './goals.ts';
import { figureDataOf } from './figures.ts';
import { eventsFigureData } from './figures/events.ts';
import type { FigureData } from './figures.ts';
import { observeRun, evaluateLessonReadings, findProofSetup } from './short-forms.ts';
import type { ObservedRun } from './short-forms.ts';
import { settingCombinations, withSettings } from '../../../formats/lesson/exercise-rules.ts';
import { scenesOf } from '../../../formats/lesson/scenes.ts';
import type { Scene, RunMoment } from '../../../formats/lesson/scenes.ts';
import type {
  Exercise,
  Lesson,
  LessonFigure,
  LessonStep,
  LessonReadings,
} from '../../../formats/lesson/types.ts';
import { checkAllProofReplies } from './cap-proof.ts';
import type { ProofAttempt, ProofSetup } from './cap-proof.ts';
import { lastTimeSimulationsMatch } from '../../../engine/scenario/meaning.ts';
import { advanceSimulation } from '../../../engine/simulation/advance.ts';

/** Simulates lesson runs, continuing the last simulation if the requested run only extends it. */
class LessonRunner {
  private lastSimulated: { readonly run: Run; readonly simulation: Simulation } | null = null;

  /** Simulates `run` up to `until`. The result is valid until the next call. Throws if the run is invalid. */
  simulateTo({ run, until, shown }: RunMoment): ObservedRun {
    const { lastSimulated } = this;
    const canContinue =
      lastSimulated &&
      isSameExceptInterventions(lastSimulated.run, run) &&
      lastSimulated.simulation.now <=
        Math.min(
          until,
          lastTimeSimulationsMatch(lastSimulated.run.interventions, run.interventions),
        );
    const simulation = canContinue
      ? lastSimulated.simulation
      : createSimulation({ ...run, interventions: [] });
    advanceSimulation(simulation, run.interventions, until);
    this.lastSimulated = { run, simulation };
    return observeRun(simulation, { run, until, shown });
  }
}

/**
 * Evaluates the readings (named measurements) and figures of a lesson's steps, reusing simulations
 * between calls.
 */
export class LessonEvaluator {
  private readonly currentRunner = new LessonRunner();
  private readonly previousRunner = new LessonRunner();

  /**
   * Evaluates the named readings. The previous run, `before`, is simulated only if a reading needs
   * it.
   */
  read(names: readonly string[], moment: RunMoment, before: RunMoment | null): LessonReadings {
    const compares = names.some((name) => /^(before\.|extraWriteMs|correctPairs)/.test(name));
    const seen = this.currentRunner.simulateTo(moment);
    return evaluateLessonReadings(
      names,
      seen,
      before && compares ? this.previousRunner.simulateTo(before) : null,
    );
  }

  hashAt(moment: RunMoment): string {
    return this.currentRunner.simulateTo(moment).simulation.traceHash();
  }

  drawing(figure: LessonFigure, { before, earliest, ...moment }: Scene): FigureData {
    const { kind } = figure;
    if (kind === 'events' || kind === 'leaders') {
      const others = figure.runs ? [earliest, before].filter((moment) => !!moment) : [];
      const rows = others.map((other) =>
        eventsFigureData(this.previousRunner.simulateTo(other), figure),
      );
      return {
        as: 'events',
        rows: [...rows, eventsFigureData(this.currentRunner.simulateTo(moment), figure)],
      };
    }
    return figureDataOf(
      kind,
      this.currentRunner.simulateTo(moment),
      () => before && this.previousRunner.simulateTo(before),
    );
  }

  proofSetup({ before, ...moment }: Scene): ProofSetup | null {
    return findProofSetup(
      this.currentRunner.simulateTo(moment),
      before && this.previousRunner.simulateTo(before),
    );
  }
}

interface ProofExercise {
  /** Id of the paying client. `asker` is the client who then reads the balance. */
  readonly payer: string;
  readonly asker: string;
  readonly judged: readonly ProofAttempt[];
}

export interface StepResult {
  readonly readings: LessonReadings;
  /** True if the run meets the step's `assertions`, which check that its caption is accurate. */
  readonly holds: boolean;
  /** Indices of the correct answers to the step's prediction question: exactly one in a valid lesson. */
  readonly right: readonly number[];
  readonly hash: string;
  /** The simulated answers to the CAP proof exercise, or null if the step has no such exercise. */
  readonly desk: ProofExercise | null;
  readonly drawing: FigureData | null;
}

const proofExerciseOf = (setup: ProofSetup | null): ProofExercise | null =>
  setup && {
    payer: setup.payment.client,
    asker: setup.check.client,
    judged: checkAllProofReplies(setup),
  };

export function evaluateLessonStep(
  step: LessonStep,
  scene: Scene,
  evaluator = new LessonEvaluator(),
): StepResult {
  const readings = evaluator.read(readingNamesIn(conditionsOfStep(step)), scene, scene.before);
  const { options = [], answer } = step.bet ?? {};
  return {
    readings,
    holds: areAllConditionsMet(step.assertions ?? [], readings),
    right:
      answer === undefined
        ? options.flatMap((option, index) =>
            areAllConditionsMet(option.if, readings) ? [index] : [],
          )
        : [answer],
    hash: evaluator.hashAt(scene),
    desk: step.exercise?.capProof ? proofExerciseOf(evaluator.proofSetup(scene)) : null,
    drawing: step.figure ? evaluator.drawing(step.figure, scene) : null,
  };
}

/** Simulates a lesson, and yields the result of each step in order. */
export function* evaluateLessonSteps(lesson: Lesson): Generator<StepResult> {
  const evaluator = new LessonEvaluator();
  for (const [index, scene] of scenesOf(lesson).entries())
    yield evaluateLessonStep(lesson.steps[index]!, scene, evaluator);
}

/** The result of running an exercise with one combination of its settings. */
export interface SettingsOutcome {
  readonly settings: readonly Setting[];
  readonly readings: LessonReadings;
  readonly solves: boolean;
}

/** Runs an exercise with every combination of its settings, and yields the outcome of each. */
export function* trySettingCombinations(
  { goal, settings: space = [] }: Exercise,
  scene: Scene,
): Generator<SettingsOutcome> {
  const evaluator = new LessonEvaluator();
  for (const settings of settingCombinations(space)) {
    const moment = { ...scene, run: withSettings(scene.run, settings) };
    const readings = evaluator.read(readingNamesIn(goal), moment, scene.before);
    yield { settings, readings, solves: areAllConditionsMet(goal, readings) };
  }
}
