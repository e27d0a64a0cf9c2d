/**
 * The schema and limits of system files. Validation never throws. Cross-references are checked in
 * references.ts.
 */
import * as v from 'valibot';
import {
  strictObjectOf,
  idSchema,
  keySchema,
  listSchema,
  microsInRange,
  numberInRange,
  timerSchema,
  identifierSchema,
} from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import type { Problem } from '../validation/problem.ts';
import { reportShapeProblems } from '../validation/shape.ts';
import { isRecordObject, createLenientMatcher, normalizeSpelling } from '../validation/spelling.ts';
import { withTimeUnits } from '../validation/units.ts';
import { mechanismSchema } from '../mechanism/schema.ts';
import type { ReadingCondition } from '../reading/conditions.ts';
import { namedReadingSchema, namePatternsSchema } from '../reading/schema.ts';
import { respelledScenario } from '../run/respell.ts';
import {
  plainInterventionSchema,
  modeSchema,
  scenarioSchema,
  settingSchema,
  timelineEntrySchema,
} from '../scenario/schema.ts';
import type { ScenarioFocus } from '../scenario/types.ts';
import type { SystemControls, ScoreboardColumn, Slider, SystemView } from './controls.ts';
import { withSystemDefaults } from './defaults.ts';
import { systemReferenceProblems } from './references.ts';
import { SetupResolver } from './setup-resolver.ts';
import type {
  DemoAction,
  Chapter,
  EndingSentence,
  Exercise,
  ExerciseOption,
  Demo,
  DemoStep,
  Prediction,
} from './story.ts';
import { TOPICS } from './system.ts';
import type {
  Claim,
  PolledCondition,
  InclusiveRange,
  SystemSetup,
  SystemRecord,
  SystemVariant,
} from './system.ts';
import type { TrackSettings } from './track.ts';

const MAX = {
  variants: 16,
  readings: 128,
  claims: 128,
  chapters: 8,
  columns: 4,
  demos: 16,
  steps: 64,
  endings: 32,
  conditions: 8,
  options: 4,
  trials: 5,
  choices: LIMITS.strategies,
  sliders: 8,
  amounts: 8,
  sliderSteps: 8,
  views: 8,
  scoreboard: 4,
  related: 16,
  texts: 512,
  text: 600,
};

const optional = v.exactOptional;
const yes = optional(v.literal(true));
const time = microsInRange(0, LIMITS.duration);
const finite = v.pipe(v.number(), v.finite('number'));
const range = v.pipe(v.array(finite), v.length(2)) as v.GenericSchema as Of<InclusiveRange>;
const named = <T extends v.GenericSchema>(item: T, most: number) =>
  v.pipe(v.record(identifierSchema, item), v.maxEntries(most));
type Of<T> = v.GenericSchema<unknown, T>;

const poll = strictObjectOf<PolledCondition>({
  reading: identifierSchema,
  equals: finite,
  every: timerSchema,
});
const setup = { variant: optional(identifierSchema), strategy: optional(identifierSchema) };

const variant = strictObjectOf<SystemVariant>({
  only: optional(
    strictObjectOf<Required<SystemVariant>['only']>({
      service: namePatternsSchema,
      site: namePatternsSchema,
    }),
  ),
  settings: optional(
    listSchema(settingSchema, LIMITS.settings) as Of<Required<SystemVariant>['settings']>,
  ),
  timeline: optional(listSchema(timelineEntrySchema, LIMITS.timeline)),
  crashLeader: optional(
    strictObjectOf<Required<SystemVariant>['crashLeader']>({
      service: identifierSchema,
      from: time,
      when: poll,
      restartAfter: timerSchema,
    }),
  ),
});

const claim = strictObjectOf<Claim>({
  id: identifierSchema,
  ...setup,
  reading: identifierSchema,
  range,
  at: optional(v.lazy((data) => (isRecordObject(data) ? poll : time))),
  mean: optional(range),
});

const among = v.strictTuple([
  identifierSchema,
  v.literal('in'),
  listSchema(v.nullable(finite), MAX.conditions, 1),
]);
const compared = v.strictTuple([
  identifierSchema,
  v.picklist(['is', '>=', '<=']),
  v.union([finite, identifierSchema, v.null()]),
]);
const condition: Of<ReadingCondition> = v.lazy((data) =>
  Array.isArray(data) && data[1] === 'in' ? among : compared,
);

const textKey = v.pipe(v.string(), v.minLength(1), v.maxLength(120));
/**
 * Matches a line without control characters, which a terminal would interpret, and without
 * bidirectional overrides.
 */
// oxlint-disable-next-line no-control-regex
const LINE = /^[^\u0000-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]*$/;
const sentences = optional(
  v.pipe(
    v.record(textKey, v.pipe(v.string(), v.maxLength(MAX.text), v.regex(LINE, 'line'))),
    v.maxEntries(MAX.texts),
  ),
);

const endings = optional(
  listSchema(
    strictObjectOf<EndingSentence>({
      if: optional(listSchema(condition, MAX.conditions)),
      caption: textKey,
      continues: yes,
    }),
    MAX.endings,
  ),
);

const option = strictObjectOf<Prediction['options'][number]>({
  if: listSchema(condition, MAX.conditions, 1),
  caption: textKey,
});
const prediction = strictObjectOf<Prediction>({
  demo: optional(identifierSchema),
  options: listSchema(option, MAX.options, 2),
});

type PageAction = Exclude<
  DemoAction,
  { kind: v.InferOutput<typeof plainInterventionSchema>['kind'] }
>;
const pageActions: { [A in PageAction as A['kind']]: Of<A> } = {
  repair: v.strictObject({ kind: v.literal('repair') }),
  mode: v.strictObject({ kind: v.literal('mode'), mode: modeSchema }),
  strategy: v.strictObject({ kind: v.literal('strategy'), name: identifierSchema }),
  settings: v.strictObject({
    kind: v.literal('settings'),
    settings: listSchema(settingSchema, LIMITS.settings, 1),
  }),
  compare: v.strictObject({ kind: v.literal('compare'), strategy: identifierSchema }),
  speed: v.strictObject({ kind: v.literal('speed'), factor: numberInRange(0.001, 100) }),
};
const action = v.variant('kind', [
  ...plainInterventionSchema.options.map(({ entries }) => {
    const { at: _, ...untimed } = entries;
    return v.strictObject(untimed);
  }),
  ...Object.values(pageActions),
] as v.VariantOptions<'kind'>) as v.GenericSchema as Of<DemoAction>;

/** The schema of a time up to `LIMITS.played`, which is the longest that the app plays a run. */
const played = microsInRange(0, LIMITS.played);
const step = strictObjectOf<DemoStep>({
  after: optional(played),
  wait: optional(played),
  when: optional(listSchema(condition, MAX.conditions, 1)),
  action: optional(action),
  caption: optional(textKey),
  pause: yes,
});
const mapIds = optional(listSchema(idSchema, LIMITS.hosts));

const demoSchema = strictObjectOf<Demo>({
  id: identifierSchema,
  chapter: optional(identifierSchema),
  ...setup,
  from: played,
  view: optional(strictObjectOf<ScenarioFocus>({ service: identifierSchema, key: keySchema })),
  host: optional(idSchema),
  mechanism: optional(mechanismSchema),
  boards: mapIds,
  omit: mapIds,
  steps: listSchema(step, MAX.steps, 1),
  endings,
});

const exerciseOption = strictObjectOf<ExerciseOption>({
  id: identifierSchema,
  ...setup,
  settings: optional(listSchema(settingSchema, LIMITS.settings)),
});
const exercise = strictObjectOf<Exercise>({
  options: listSchema(exerciseOption, MAX.trials, 2),
  timeline: optional(listSchema(plainInterventionSchema, MAX.steps)),
  at: played,
  goal: condition,
  price: identifierSchema,
  mechanism: mechanismSchema,
});

const row = strictObjectOf<ScoreboardColumn>({
  reading: identifierSchema,
  must: optional(condition),
  goal: optional(condition),
  related: optional(listSchema(identifierSchema, MAX.related)),
});
const chapter = strictObjectOf<Chapter>({
  id: identifierSchema,
  columns: listSchema(row, MAX.columns, 1),
  dashboard: yes,
});
const sliderStep = strictObjectOf<Slider['steps'][number]>({
  id: identifierSchema,
  settings: listSchema(settingSchema, LIMITS.settings),
});
const slider = strictObjectOf<Slider>({
  id: identifierSchema,
  ordered: yes,
  steps: listSchema(sliderStep, MAX.sliderSteps, 1),
});
const ofView = {
  choices: optional(listSchema(identifierSchema, MAX.choices)),
  sliders: optional(listSchema(slider, MAX.sliders)),
  scoreboard: optional(listSchema(row, MAX.scoreboard)),
};
const amounts = optional(
  listSchema(v.pipe(numberInRange(0, LIMITS.money), v.integer()), MAX.amounts, 1),
);
const grid = strictObjectOf<Required<SystemControls>['grid']>({
  rows: listSchema(identifierSchema, LIMITS.strategies, 1),
  columns: listSchema(identifierSchema, MAX.variants, 1),
  cell: listSchema(identifierSchema, MAX.scoreboard, 1),
  at: optional(time),
});

const track = strictObjectOf<TrackSettings>({
  client: idSchema,
  watcher: idSchema,
  fromSite: idSchema,
  toSite: idSchema,
  speed: numberInRange(1, 1000),
  start: optional(numberInRange(0, 40_000_000)),
});

export const systemScenarioSchema = v.omit(scenarioSchema, ['system']);

/**
 * The schema of a system file. Files are written with their fields in this order, which puts the
 * most often edited fields first.
 */
export const systemSchema = strictObjectOf<SystemRecord & { version: 1 }>({
  version: v.literal(1),
  scenario: systemScenarioSchema,
  freePlay: yes,
  ...ofView,
  views: optional(
    listSchema(
      strictObjectOf<SystemView>({ service: identifierSchema, key: keySchema, amounts, ...ofView }),
      MAX.views,
    ),
  ),
  clock: optional(
    strictObjectOf<Required<SystemRecord>['clock']>({ hour: microsInRange(1000, LIMITS.duration) }),
  ),
  track: optional(track),
  chapters: optional(listSchema(chapter, MAX.chapters)),
  mechanism: optional(mechanismSchema),
  boards: mapIds,
  omit: mapIds,
  demos: optional(listSchema(demoSchema, MAX.demos)),
  endings,
  prediction: optional(prediction),
  predictions: optional(
    listSchema(
      strictObjectOf<Required<Prediction>>({
        demo: identifierSchema,
        options: listSchema(option, MAX.options, 2),
      }),
      MAX.demos,
    ),
  ),
  exercise: optional(exercise),
  further: optional(
    strictObjectOf<Required<SystemRecord>['further']>({
      chapters: optional(listSchema(identifierSchema, MAX.demos)),
      demos: optional(listSchema(identifierSchema, MAX.demos)),
    }),
  ),
  nextSystem: optional(identifierSchema),
  readings: optional(named(namedReadingSchema, MAX.readings), {}),
  variants: optional(named(variant, MAX.variants), {}),
  grid: optional(grid),
  topic: optional(v.picklist(TOPICS)),
  preview: optional(strictObjectOf<SystemSetup>(setup)),
  claims: optional(listSchema(claim, MAX.claims), []),
  text: optional(
    strictObjectOf<Required<SystemRecord>['text']>({
      en: sentences,
      'hi-Latn': sentences,
      hi: sentences,
    }),
  ),
});

/**
 * Returns true if the data looks like a system file rather than a scenario or a saved run. Does not
 * validate the data.
 */
export function looksLikeSystemFile(data: unknown): boolean {
  if (!isRecordObject(data)) return false;
  const has = (field: string): boolean =>
    createLenientMatcher(Object.keys(data))(field) !== undefined;
  return has('scenario') && (has('readings') || (has('version') && !has('seed')));
}

/** Normalizes letter case, spaces and quoted numbers in a hand-typed system file, and fills in its defaults. */
export function normalizeSystemSpelling(data: unknown): unknown {
  const shaped = normalizeSpelling(systemSchema, data);
  if (!isRecordObject(shaped) || !('scenario' in shaped)) return shaped;
  return withSystemDefaults({ ...shaped, scenario: respelledScenario(shaped['scenario']) });
}

/** Valibot silently skips these keys in a record, so they need a separate check. */
const RESERVED_NAMES = ['constructor', 'prototype', '__proto__'];

function reservedNameProblems(data: unknown): Problem[] {
  if (!isRecordObject(data)) return [];
  const { readings, variants } = data;
  return Object.entries({ readings, variants }).flatMap(([path, record]) =>
    RESERVED_NAMES.filter((name) => isRecordObject(record) && Object.hasOwn(record, name)).map(
      (name) => ({
        kind: 'out-of-range' as const,
        path: `${path}.${name}`,
        parameters: { expected: 'unreserved', received: '' },
      }),
    ),
  );
}

/**
 * Validates a system in three stages: its structure, its scenario, then its references. Returns the problems of the
 * first stage that fails. Pass `hasText` as false for built-in systems, whose text is loaded separately.
 */
export function validateSystem(
  data: unknown,
  hasText = true,
  resolver = new SetupResolver(),
): {
  readonly system: SystemRecord | null;
  readonly problems: readonly Problem[];
} {
  const shape = reportShapeProblems(systemSchema, data);
  const misshapen = [...shape.problems, ...reservedNameProblems(data)];
  if (misshapen.length > 0) return { system: null, problems: misshapen };
  const { version: _, ...system } = shape.value as v.InferOutput<typeof systemSchema>;
  const problems = systemReferenceProblems(system, resolver).filter(
    ({ parameters }) => hasText || parameters['what'] !== 'text',
  );
  return { system: problems.length === 0 ? system : null, problems };
}

/** Converts a system to its file form: with a version, fields in schema order, and times with units. */
export const serializeSystem = (system: SystemRecord): unknown =>
  withTimeUnits(systemSchema, { version: 1, ...system });
