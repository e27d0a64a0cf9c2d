/**
 * Validates an untrusted lesson file. Nothing here throws or runs a simulation.
 *
 * The file is first migrated from older formats. It is then checked against a schema, which also
 * limits its size. Finally, each step is checked for:
 * - Contradictory fields and times.
 * - An invalid run.
 * - References to texts, clients, services or metrics that do not exist.
 *
 * The first problem found is returned, with the path of its field.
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
import { validationSuccess } from '../../../engine/validation/problem.ts';
import type { Parsed } from '../../../engine/validation/problem.ts';
import { parseShape } from '../../../engine/validation/shape.ts';
import { displayedScopeSchema } from '../../../engine/validation/shown.ts';
import {
  interventionSchema,
  modeSchema,
  parseScenario,
  settingSchema,
} from '../../../engine/scenario/schema.ts';
import type { Intervention } from '../../../engine/scenario/types.ts';
import { OUTCOME_LITERALS } from '../../../engine/reading/conditions.ts';
import { mechanismSchema } from '../../../engine/mechanism/schema.ts';
import { migrateLesson } from '../../../engine/migrations/index.ts';
import { scenesOf } from '../../../formats/lesson/scenes.ts';
import { EVENT_DETAILS, FIGURE_KINDS, LESSON_LIMITS } from '../../../formats/lesson/types.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import { checkStep, withPathPrefix } from './step-checks.ts';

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
  v.picklist(OUTCOME_LITERALS),
  v.boolean(),
  v.null(),
]);

const condition = v.union([
  v.strictTuple([shortTextSchema, v.picklist(['is', '>=', '<=']), value]),
  v.strictTuple([shortTextSchema, v.literal('in'), listSchema(among, LESSON_LIMITS.values, 1)]),
]);

const conditions = listSchema(condition, LESSON_LIMITS.conditions, 1);

/**
 * An intervention without a time. The engine's schema requires a time, so a dummy one is added for
 * validation and then removed.
 */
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
  // Accept any object as an inline scenario here, and validate it separately. Inside a union, the
  // scenario's specific errors would be hidden behind a generic one.
  scenario: v.union([identifierSchema, v.looseObject({})]),
  mode: optional(modeSchema),
  settings: optional(listSchema(settingSchema, LIMITS.settings)),
  seed: integerInRange(0, Number.MAX_SAFE_INTEGER),
  interventions: optional(listSchema(interventionSchema, LESSON_LIMITS.interventions)),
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
  if: optional(listSchema(condition, LESSON_LIMITS.conditions), []),
  feedback: optional(identifierSchema),
  explanation: optional(identifierSchema),
});

const dimension = v.strictObject({
  label: identifierSchema,
  path: shortTextSchema,
  values: listSchema(
    v.union([identifierSchema, integerInRange(0, LIMITS.money)]),
    LESSON_LIMITS.values,
    1,
  ),
});

const timedInterventions = optional(
  listSchema(v.looseObject({ after: time }), LESSON_LIMITS.interventions),
);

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
    listSchema(v.strictObject({ if: conditions, caption: identifierSchema }), LESSON_LIMITS.notes),
  ),
  misses: optional(
    listSchema(
      v.strictObject({
        if: conditions,
        caption: identifierSchema,
        ends: optional(v.literal(true)),
      }),
      LESSON_LIMITS.misses,
    ),
  ),
  pauses: optional(
    listSchema(
      v.strictObject({ client: idSchema, after: time, caption: identifierSchema }),
      LESSON_LIMITS.notes,
    ),
  ),
  buttons: optional(listSchema(untimedIntervention, LESSON_LIMITS.buttons)),
  settings: optional(listSchema(dimension, LESSON_LIMITS.dimensions)),
  capProof: optional(v.literal(true)),
});

const step = v.strictObject({
  caption: optional(identifierSchema),
  result: optional(identifierSchema),
  large: optional(v.literal(true)),
  restart: optional(v.literal(true)),
  run: optional(runChange),
  startsAt: optional(time),
  shown: optional(displayedScopeSchema),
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
      options: listSchema(option, LESSON_LIMITS.options, 2),
      answer: optional(integerInRange(0, LESSON_LIMITS.options - 1)),
    }),
  ),
  mechanism: optional(v.nullable(mechanismSchema)),
  comparesWith: optional(integerInRange(0, LESSON_LIMITS.steps - 1)),
  exercise: optional(exercise),
});

const words = optional(
  v.pipe(
    v.record(identifierSchema, v.pipe(v.string(), v.maxLength(LESSON_LIMITS.text))),
    v.maxEntries(LESSON_LIMITS.words),
  ),
);

const lessonSchema = v.strictObject({
  version: v.literal(1),
  id: identifierSchema,
  run: v.strictObject(run),
  startsAt: time,
  map: optional(v.boolean()),
  steps: listSchema(step, LESSON_LIMITS.steps, 1),
  text: optional(v.strictObject({ en: words, 'hi-Latn': words, hi: words })),
});

/**
 * Validates the parts that `lessonSchema` accepts unchecked: inline scenarios and the steps'
 * interventions.
 */
function parseNestedParts(shape: v.InferOutput<typeof lessonSchema>): Parsed<Lesson> {
  for (const [index, { run: written }] of [shape, ...shape.steps].entries()) {
    if (typeof written?.scenario !== 'object') continue;
    const scenario = parseScenario(written.scenario);
    const path = index === 0 ? 'run.scenario' : `steps.${index - 1}.run.scenario`;
    if (!scenario.ok) return withPathPrefix(path, scenario.problem);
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
      if (!read.ok) return withPathPrefix(`${path}.interventions.${position}`, read.problem);
      interventions[position] = { after, ...read.value };
    }
  }
  return validationSuccess(shape as unknown as Lesson);
}

/** Validates a lesson's structure. Checking its answers takes a simulation, which `evaluateLessonSteps` does. */
export function parseLesson(data: unknown): Parsed<Lesson> {
  const shape = parseShape(lessonSchema, migrateLesson(data));
  const lesson = shape.ok ? parseNestedParts(shape.value) : shape;
  if (!lesson.ok) return lesson;
  const scenes = scenesOf(lesson.value);
  for (const index of scenes.keys()) {
    const unfit = checkStep(lesson.value, index, scenes);
    if (unfit) return withPathPrefix(`steps.${index}`, unfit.problem);
  }
  return lesson;
}
