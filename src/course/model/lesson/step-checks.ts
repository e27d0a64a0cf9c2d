/**
 * Checks a lesson's steps for the problems that a schema cannot find: contradictory fields and
 * times, invalid runs, and references to things that do not exist.
 */
import { LIMITS } from '../../../engine/validation/limits.ts';
import { validationFailure } from '../../../engine/validation/problem.ts';
import type { Parsed, Problem } from '../../../engine/validation/problem.ts';
import { plainInterventionSchema } from '../../../engine/scenario/schema.ts';
import { resolveScenario } from '../../../engine/run/resolve.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { readingNamesIn } from '../../../engine/reading/conditions.ts';
import { validIdsByFilterField } from '../../../engine/reading/schema.ts';
import { mechanismProblems } from '../../../engine/mechanism/schema.ts';
import { conditionsOfStep } from './goals.ts';
import { readingSubjectExists, parseReadingName } from './reading-names.ts';
import {
  checkExerciseRules,
  settingCombinations,
  permissionRequiredFor,
  withSettings,
} from '../../../formats/lesson/exercise-rules.ts';
import { solutionScene } from '../../../formats/lesson/scenes.ts';
import type { Scene } from '../../../formats/lesson/scenes.ts';
import type { Bet, Lesson, LessonStep } from '../../../formats/lesson/types.ts';
import { findProofRequests } from './proof-world.ts';
import { checkMinNotAboveMax, unknownReferenceFailure } from '../../../engine/validation/checks.ts';
import type { ValidationFailure } from '../../../engine/validation/checks.ts';

/** The intervention kinds that an exercise can allow. Client requests are allowed separately, per client. */
const ALLOWABLE_KINDS = plainInterventionSchema.options
  .flatMap(({ entries: { kind } }) => ('literal' in kind ? [kind.literal] : kind.options))
  .filter((kind) => kind !== 'invoke');

/** Returns `problem` as a failure, with `part` prefixed to its path. */
export const withPathPrefix = (
  part: string,
  { kind, path, parameters }: Problem,
): ValidationFailure => validationFailure(kind, path === '' ? part : `${part}.${path}`, parameters);

/** Returns the keys of all the texts that a step refers to. */
export const textKeysOfStep = ({
  caption,
  result,
  figure,
  bet,
  exercise,
}: LessonStep): readonly string[] =>
  [
    caption,
    result,
    figure?.title,
    ...(figure?.runs ?? []),
    bet?.question,
    ...(bet?.options.flatMap((choice) => [choice.label, choice.feedback, choice.explanation]) ??
      []),
    exercise?.hint,
    ...[exercise?.notes, exercise?.misses, exercise?.pauses].flatMap((list = []) =>
      list.map((entry) => entry.caption),
    ),
    ...(exercise?.settings ?? []).map((choice) => choice.label),
  ].filter((name) => name !== undefined);

/**
 * Checks that a bet (a prediction question) has one of two valid forms. In the first, every option
 * has conditions, and the simulation decides the answer. In the second, every option has a label,
 * and the author gives `answer`.
 */
function checkBet({ question, options, answer }: Bet): ValidationFailure | null {
  for (const [index, { label, if: tests }] of options.entries()) {
    const path = `bet.options.${index}`;
    if (answer === undefined) {
      if (tests.length === 0) return validationFailure('missing', `${path}.if`);
    } else if (tests.length > 0)
      return validationFailure('contradicts', `${path}.if`, either('bet.answer'));
    else if (label === undefined) return validationFailure('missing', `${path}.label`);
  }
  if (answer === undefined) return null;
  if (question === undefined) return validationFailure('missing', 'bet.question');
  const parameters = { expected: `<=${options.length - 1}`, received: String(answer) };
  return answer < options.length
    ? null
    : validationFailure('out-of-range', 'bet.answer', parameters);
}

function checkFields(
  { interventions = [], duration = 0, ...step }: LessonStep,
  scene: Scene,
): ValidationFailure | null {
  if (step.bet && step.exercise) return validationFailure('contradicts', 'bet', either('exercise'));
  if (step.figure && step.exercise)
    return validationFailure('contradicts', 'figure', either('exercise'));
  if (step.figure?.runs && !scene.before) return validationFailure('missing', 'restart');
  if (step.figure?.runs?.length === 3 && (step.figure.kind !== 'events' || !scene.earliest))
    return validationFailure('out-of-range', 'figure.runs', { expected: '2', received: '3' });
  if (step.gate && interventions.length === 0) return validationFailure('missing', 'interventions');
  return checkTimes({ interventions, duration }, scene.from);
}

function checkTimes(
  { interventions = [], duration = 0 }: Pick<LessonStep, 'interventions' | 'duration'>,
  from: number,
): ValidationFailure | null {
  const late = interventions.findIndex(({ after }) => after >= duration);
  if (late >= 0)
    return validationFailure('contradicts', `interventions.${late}.after`, {
      with: 'duration',
      how: 'above',
    });
  if (from + duration <= LIMITS.played) return null;
  const expected = `<=${LIMITS.played - from} µs`;
  return validationFailure('out-of-range', 'duration', { expected, received: String(duration) });
}

const either = (other: string) => ({ with: other, how: 'either' });

function checkNames(
  step: LessonStep,
  { shown }: Scene,
  scenario: Scenario,
): ValidationFailure | null {
  if (shown && !Object.hasOwn(scenario.services, shown.service))
    return unknownReferenceFailure('service', shown.service, 'shown');
  if (shown && !Object.hasOwn(scenario.services[shown.service]!.initial, shown.key))
    return unknownReferenceFailure('key', shown.key, 'shown');
  const window = checkMinNotAboveMax(shown?.window?.since, shown?.window?.until, 'shown.window', [
    'since',
    'until',
  ]);
  if (window) return window;
  for (const problem of mechanismProblems(step, validIdsByFilterField([scenario])))
    if (problem) return problem;
  const unread = readingNamesIn(conditionsOfStep(step)).find((name) => {
    const reading = parseReadingName(name);
    return !reading || !readingSubjectExists(reading, scenario);
  });
  return unread === undefined ? null : unknownReferenceFailure('reading', unread, '');
}

/**
 * Checks that an exercise names only clients and actions that exist and are allowed. For a CAP
 * proof exercise, also checks that the run has the requests that the proof needs.
 */
function checkExerciseActions(
  { exercise }: LessonStep,
  scene: Scene,
  { clients }: Scenario,
): ValidationFailure | null {
  const { allowed: free, buttons = [], pauses = [], capProof } = exercise ?? {};
  const stray = pauses.find(({ client }) => !clients.some((candidate) => candidate.id === client));
  if (stray) return unknownReferenceFailure('client', stray.client, 'exercise.pauses');
  const names = ['changeMode', ...ALLOWABLE_KINDS, ...clients.map((client) => client.id)];
  const unknownName = free?.find((name) => !names.includes(name));
  if (unknownName !== undefined) {
    const expected = names.slice(0, 1 + ALLOWABLE_KINDS.length + 2).join(' | ');
    const parameters = { expected, received: unknownName };
    return validationFailure('out-of-range', 'exercise.allowed', parameters);
  }
  const barred = buttons.findIndex(
    (button) => free && !free.includes(permissionRequiredFor(button)),
  );
  if (barred >= 0)
    return validationFailure(
      'contradicts',
      `exercise.buttons.${barred}`,
      either('exercise.allowed'),
    );
  const hasStakes = [scene, scene.before].some((moment) => moment && findProofRequests(moment.run));
  return capProof && !hasStakes ? validationFailure('missing', 'interventions') : null;
}

/**
 * Validates a lesson step's run. For an exercise, also validates the runs that the learner could
 * produce: one with the actions of all the exercise's buttons added, and one for each combination
 * of settings.
 */
function checkRuns({ exercise }: LessonStep, { run: own, until }: Scene): Parsed<Scenario> {
  const offered = (exercise?.buttons ?? []).map((button) => ({ ...button, at: until + 1 }));
  const whole = { ...own, interventions: [...own.interventions, ...offered] };
  const cells = exercise?.settings ? settingCombinations(exercise.settings) : [];
  const unfit = cells.map((cell) => resolveScenario(withSettings(own, cell))).find(({ ok }) => !ok);
  return unfit ?? resolveScenario(whole);
}

/**
 * Checks that an exercise's model solution is a valid run and follows the exercise's rules. Whether
 * it reaches the goal is not checked here, because that needs a simulation.
 */
function checkSolution({ exercise }: LessonStep, scene: Scene): ValidationFailure | null {
  if (!exercise?.solution) return null;
  const path = 'exercise.solution';
  if (exercise.capProof) return validationFailure('contradicts', path, either('exercise.capProof'));
  const solved = solutionScene(exercise, scene)!.run;
  const checked = checkTimes(exercise.solution, scene.until) ?? resolveScenario(solved);
  if (!checked.ok) return withPathPrefix(path, checked.problem);
  const { foul } = checkExerciseRules(exercise, scene.run, solved);
  return (
    foul &&
    validationFailure(
      'contradicts',
      path,
      either(foul === 'too-many' ? 'exercise.maxInterventions' : 'exercise.allowed'),
    )
  );
}

/** Returns the first problem in the step at `index`, or null if the step is valid. */
export function checkStep(
  lesson: Lesson,
  index: number,
  scenes: readonly Scene[],
): ValidationFailure | null {
  const scene = scenes[index]!;
  const last = scenes[index - 1];
  const step = lesson.steps[index]!;
  // Only a step that restarts the run (`restart`) may start before the previous step's end.
  if (!step.restart && scene.from < (last?.until ?? 0))
    return validationFailure('contradicts', 'startsAt', {
      with: `steps.${index - 1}.duration`,
      how: 'below',
    });
  if ((step.comparesWith ?? -1) >= index)
    return validationFailure('out-of-range', 'comparesWith', {
      expected: `<${index}`,
      received: String(step.comparesWith),
    });
  const unfit = checkFields(step, scene) ?? (step.bet && checkBet(step.bet));
  if (unfit) return unfit;
  const scenario = checkRuns(step, scene);
  if (!scenario.ok) return scenario;
  const said = Object.values(lesson.text ?? {});
  const unsaid = textKeysOfStep(step).find((name) => !said.some((all) => Object.hasOwn(all, name)));
  return unsaid === undefined
    ? (checkNames(step, scene, scenario.value) ??
        checkExerciseActions(step, scene, scenario.value) ??
        checkSolution(step, scene))
    : unknownReferenceFailure('text', unsaid, '');
}
