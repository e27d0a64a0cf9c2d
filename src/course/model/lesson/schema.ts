/**
 * Validates an untrusted lesson file.
 *
 * The file is first migrated from older formats and checked against a schema, which also limits its
 * size. Each step is then checked for contradictory fields and times, for an invalid run, and for
 * references to texts, clients, services or metrics that do not exist. The first problem is
 * returned with the path of its field. Nothing here throws or runs a simulation.
 */
import * as v from 'valibot';
import {
  idSchema,
  integerInRange,
  listSchema,
  microsInRange,
  shortTextSchema,
  identifierSchema,
} from '../../../engine/validation/fields.ts';
import { LIMITS } from '../../../engine/validation/limits.ts';
import { validationSuccess, validationFailure } from '../../../engine/validation/problem.ts';
import type { Parsed, Problem } from '../../../engine/validation/problem.ts';
import { parseShape } from '../../../engine/validation/shape.ts';
import { shownDataSchema } from '../../../engine/validation/shown.ts';
import {
  interventionSchema,
  modeSchema,
  parseScenario,
  settingSchema,
  plainInterventionSchema,
} from '../../../engine/scenario/schema.ts';
import { resolveScenario } from '../../../engine/run/resolve.ts';
import type { Intervention, Scenario } from '../../../engine/scenario/types.ts';
import { OUTCOMES, readingNamesIn } from '../../../engine/reading/conditions.ts';
import { validIdsByFilterField } from '../../../engine/reading/schema.ts';
import { mechanismProblems, mechanismSchema } from '../../../engine/mechanism/schema.ts';
import { migrateLesson } from '../../../engine/migrations/index.ts';
import { conditionsOfStep } from './goals.ts';
import { readingSubjectExists, parseReadingName } from './reading-names.ts';
import {
  checkExerciseRules,
  settingCombinations,
  permissionFor,
  withSettings,
} from '../../../formats/lesson/exercise-rules.ts';
import { scenesOf, solutionScene } from '../../../formats/lesson/scenes.ts';
import type { Scene } from '../../../formats/lesson/scenes.ts';
import {
  EVENT_DETAILS,
  FIGURE_KINDS,
  LESSON_LIMITS as MOST,
} from '../../../formats/lesson/types.ts';
import type { Bet, Lesson, LessonStep } from '../../../formats/lesson/types.ts';
import { findProofRequests } from './proof-world.ts';
import { checkMinNotAboveMax, unknownReference } from '../../../engine/validation/checks.ts';
import type { ValidationFailure } from '../../../engine/validation/checks.ts';

/** The intervention kinds that an exercise can allow. Client requests are allowed separately, per client. */
const ALLOWABLE_KINDS = plainInterventionSchema.options
  .flatMap(({ entries: { kind } }) => ('literal' in kind ? [kind.literal] : kind.options))
  .filter((kind) => kind !== 'invoke');

const optional = v.exactOptional;
const time = microsInRange(0, LIMITS.played);
const value = v.union([
  v.pipe(v.number(), v.finite('number')),
  shortTextSchema,
  v.boolean(),
  v.null(),
]);

const among = v.union([
  v.pipe(v.number(), v.finite('number')),
  v.picklist(OUTCOMES),
  v.boolean(),
  v.null(),
]);

const condition = v.union([
  v.strictTuple([shortTextSchema, v.picklist(['is', '>=', '<=']), value]),
  v.strictTuple([shortTextSchema, v.literal('in'), listSchema(among, MOST.values, 1)]),
]);

const conditions = listSchema(condition, MOST.conditions, 1);

/** An intervention without a time. The engine's schema requires one, so a dummy time is added to validate. */
const untimedIntervention = v.pipe(
  v.looseObject({ at: optional(v.never()) }),
  v.transform((fields): unknown => ({ ...fields, at: 1 })),
  interventionSchema,
  v.transform((timed: Intervention) => {
    const { at: _, ...rest } = timed;
    return rest;
  }),
);

const run = {
  // An inline scenario is validated separately, because a union would hide its specific errors behind a generic one.
  scenario: v.union([identifierSchema, v.looseObject({})]),
  mode: optional(modeSchema),
  settings: optional(listSchema(settingSchema, LIMITS.settings)),
  seed: integerInRange(0, Number.MAX_SAFE_INTEGER),
  interventions: optional(listSchema(interventionSchema, MOST.interventions)),
};

const runChange = v.strictObject({
  ...run,
  scenario: optional(run.scenario),
  seed: optional(run.seed),
});

/** The field schemas that the draft of a recorded demo shares with a lesson. */
export const LESSON_FIELD_SCHEMAS = { time, conditions, untimedIntervention, run, runChange };

const option = v.strictObject({
  label: optional(identifierSchema),
  if: optional(listSchema(condition, MOST.conditions), []),
  feedback: optional(identifierSchema),
  explanation: optional(identifierSchema),
});

const dimension = v.strictObject({
  label: identifierSchema,
  path: shortTextSchema,
  values: listSchema(v.union([identifierSchema, integerInRange(0, LIMITS.money)]), MOST.values, 1),
});

const timedInterventions = optional(listSchema(v.looseObject({ after: time }), MOST.interventions));

const exercise = v.strictObject({
  goal: conditions,
  allowed: optional(listSchema(idSchema, LIMITS.clients)),
  maxInterventions: optional(integerInRange(0, LIMITS.interventions)),
  hint: optional(identifierSchema),
  solution: optional(
    v.strictObject({
      mode: run.mode,
      settings: run.settings,
      interventions: timedInterventions,
      duration: optional(time),
    }),
  ),
  notes: optional(
    listSchema(v.strictObject({ if: conditions, caption: identifierSchema }), MOST.notes),
  ),
  misses: optional(
    listSchema(
      v.strictObject({
        if: conditions,
        caption: identifierSchema,
        ends: optional(v.literal(true)),
      }),
      MOST.misses,
    ),
  ),
  pauses: optional(
    listSchema(
      v.strictObject({ client: idSchema, after: time, caption: identifierSchema }),
      MOST.notes,
    ),
  ),
  buttons: optional(listSchema(untimedIntervention, MOST.buttons)),
  settings: optional(listSchema(dimension, MOST.dimensions)),
  capProof: optional(v.literal(true)),
});

const step = v.strictObject({
  caption: optional(identifierSchema),
  result: optional(identifierSchema),
  large: optional(v.literal(true)),
  restart: optional(v.literal(true)),
  run: optional(runChange),
  startsAt: optional(time),
  shown: optional(shownDataSchema),
  gate: optional(v.literal('press')),
  interventions: timedInterventions,
  duration: optional(time),
  speed: optional(v.pipe(v.number(), v.minValue(0.001), v.maxValue(16))),
  decisive: optional(v.literal(true)),
  assertions: optional(conditions),
  figure: optional(
    v.strictObject({
      kind: v.picklist(FIGURE_KINDS),
      title: identifierSchema,
      runs: optional(listSchema(identifierSchema, 3, 2)),
      since: optional(time),
      shows: optional(listSchema(v.picklist(EVENT_DETAILS), EVENT_DETAILS.length)),
    }),
  ),
  bet: optional(
    v.strictObject({
      question: optional(identifierSchema),
      options: listSchema(option, MOST.options, 2),
      answer: optional(integerInRange(0, MOST.options - 1)),
    }),
  ),
  mechanism: optional(v.nullable(mechanismSchema)),
  comparesWith: optional(integerInRange(0, MOST.steps - 1)),
  exercise: optional(exercise),
});

const words = optional(
  v.pipe(
    v.record(identifierSchema, v.pipe(v.string(), v.maxLength(MOST.text))),
    v.maxEntries(MOST.words),
  ),
);

const lessonSchema = v.strictObject({
  version: v.literal(1),
  id: identifierSchema,
  run: v.strictObject(run),
  startsAt: time,
  map: optional(v.boolean()),
  steps: listSchema(step, MOST.steps, 1),
  text: optional(v.strictObject({ en: words, 'hi-Latn': words, hi: words })),
});

const within = (part: string, { kind, path, parameters }: Problem): ValidationFailure =>
  validationFailure(kind, path === '' ? part : `${part}.${path}`, parameters);

/**
 * Validates the parts that `lessonSchema` accepts unchecked: inline scenarios and the steps'
 * interventions.
 */
function parseNestedParts(shape: v.InferOutput<typeof lessonSchema>): Parsed<Lesson> {
  for (const [index, { run: written }] of [shape, ...shape.steps].entries()) {
    if (typeof written?.scenario !== 'object') continue;
    const scenario = parseScenario(written.scenario);
    const path = index === 0 ? 'run.scenario' : `steps.${index - 1}.run.scenario`;
    if (!scenario.ok) return within(path, scenario.problem);
    written.scenario = { ...scenario.value };
  }
  const lists = shape.steps.flatMap((lessonStep, index) => [
    { path: `steps.${index}`, interventions: lessonStep.interventions },
    {
      path: `steps.${index}.exercise.solution`,
      interventions: lessonStep.exercise?.solution?.interventions,
    },
  ]);
  for (const { path, interventions = [] } of lists) {
    for (const [position, { after, ...fields }] of interventions.entries()) {
      const read = parseShape(untimedIntervention, fields);
      if (!read.ok) return within(`${path}.interventions.${position}`, read.problem);
      interventions[position] = { after, ...read.value };
    }
  }
  return validationSuccess(shape as unknown as Lesson);
}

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
 * Checks that a prediction question has one of its two valid forms. Either every option has
 * conditions, so that the simulation decides the answer, or every option has a label and the author
 * gives `answer`.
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
    return unknownReference('service', shown.service, 'shown');
  if (shown && !Object.hasOwn(scenario.services[shown.service]!.initial, shown.key))
    return unknownReference('key', shown.key, 'shown');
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
  return unread === undefined ? null : unknownReference('reading', unread, '');
}

/**
 * Checks that the clients and actions which an exercise names exist and are allowed, and that a CAP
 * proof has the requests it needs.
 */
function checkExerciseActions(
  { exercise }: LessonStep,
  scene: Scene,
  { clients }: Scenario,
): ValidationFailure | null {
  const { allowed: free, buttons = [], pauses = [], capProof } = exercise ?? {};
  const stray = pauses.find(({ client }) => !clients.some((candidate) => candidate.id === client));
  if (stray) return unknownReference('client', stray.client, 'exercise.pauses');
  const names = ['changeMode', ...ALLOWABLE_KINDS, ...clients.map((client) => client.id)];
  const unknownName = free?.find((name) => !names.includes(name));
  if (unknownName !== undefined) {
    const expected = names.slice(0, 1 + ALLOWABLE_KINDS.length + 2).join(' | ');
    const parameters = { expected, received: unknownName };
    return validationFailure('out-of-range', 'exercise.allowed', parameters);
  }
  const barred = buttons.findIndex((button) => free && !free.includes(permissionFor(button)));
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
 * Validates a lesson step's run. For an exercise, also validates the run with the offered interventions, and with each
 * combination of settings.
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
  if (!checked.ok) return within(path, checked.problem);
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

function checkStep(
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
    : unknownReference('text', unsaid, '');
}

/** Validates a lesson's structure. Checking its answers takes a simulation, which `evaluateLessonSteps` does. */
export function parseLesson(data: unknown): Parsed<Lesson> {
  const shape = parseShape(lessonSchema, migrateLesson(data));
  const lesson = shape.ok ? parseNestedParts(shape.value) : shape;
  if (!lesson.ok) return lesson;
  const scenes = scenesOf(lesson.value);
  for (const index of scenes.keys()) {
    const unfit = checkStep(lesson.value, index, scenes);
    if (unfit) return within(`steps.${index}`, unfit.problem);
  }
  return lesson;
}
