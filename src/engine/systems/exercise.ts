/**
 * Runs the exercise that follows a system's demos. The exercise has a single control. Each option
 * of that control gives a run (a trial), and all trials are judged against the same goal.
 */
import { MechanismReader } from '../mechanism/reader.ts';
import type { MechanismSnapshot } from '../mechanism/reader.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { isConditionMet, readingNamesIn } from '../reading/conditions.ts';
import { evaluateReadings } from '../reading/evaluate.ts';
import { pickReadings } from '../reading/definitions.ts';
import { withResultBreakdowns } from '../reading/results.ts';
import { createSimulation } from '../run/create.ts';
import type { Run, Scenario, ScenarioFocus } from '../scenario/types.ts';
import type { DemoInput } from './demo-plan.ts';
import { playableRun } from './playable-run.ts';
import type { ExerciseOption } from './story.ts';
import { readingsInTemplate } from './text.ts';

export interface ExerciseTrialInput extends Omit<DemoInput, 'demo'> {
  readonly option: ExerciseOption;
  /** The service and key that the exercise's view shows. */
  readonly focus: ScenarioFocus;
}

/** The run for one option of an exercise, and whether it meets the goal. */
export interface ExerciseTrial {
  readonly run: Run;
  readonly scenario: Scenario;
  readonly at: Micros;
  readonly passes: boolean;
  /** The values of the readings that the exercise's goal, cost (`price`) and texts refer to. */
  readonly values: Readonly<Record<string, number | null>>;
  readonly snapshot: MechanismSnapshot;
}

export function runExerciseTrial({
  system,
  option,
  focus,
  text,
  ...base
}: ExerciseTrialInput): ExerciseTrial {
  const { timeline = [], at, goal, price, mechanism } = system.exercise!;
  const setup = playableRun(system, base, option);
  const own = option.settings ?? [];
  const run: Run = {
    ...setup,
    settings: [
      ...setup.settings.filter(({ path }) => own.every((setting) => setting.path !== path)),
      ...own,
    ],
    interventions: timeline.toSorted((a, b) => a.at - b.at),
  };
  const simulationAt = (time: Micros) => {
    const simulation = createSimulation(run, { chronicle: mechanism.view === 'log' });
    simulation.runUntil(time);
    return simulation;
  };
  const simulation = simulationAt(at);
  while (
    simulation.manualOperations.some(({ outcome }) => outcome === null) &&
    simulation.now < simulation.scenario.duration
  )
    simulation.runUntil(simulation.now + SECOND);
  const quoted = Object.entries(text)
    .filter(([key]) => /^(exercise|mechanism)\./.test(key))
    .flatMap(([, template]) => readingsInTemplate(template));
  const readings = pickReadings(system.readings, [...readingNamesIn([goal]), price, ...quoted]);
  const values = evaluateReadings(withResultBreakdowns(readings), simulation);
  const reader = new MechanismReader({
    simulationAt,
    advance: (past, time) => past.runUntil(time),
  });
  return {
    run,
    scenario: { ...simulation.scenario, shown: focus },
    at: simulation.now,
    passes: isConditionMet(goal, values),
    values,
    snapshot: reader.read(simulation, { mechanism, ...focus }),
  };
}
