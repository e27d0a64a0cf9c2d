/**
 * The schema and limits of system files. Validation never throws. Cross-references are checked in
 * references.ts.
 */
import * as v from 'valibot';
import {
  fieldsOf,
  id,
  key,
  listSchema,
  micros,
  number,
  timer,
  word,
} from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import type { Problem } from '../validation/problem.ts';
import { judgeShape } from '../validation/shape.ts';
import { isFields, matcher, respelled } from '../validation/spelling.ts';
import { withUnits } from '../validation/units.ts';
import { mechanismSchema } from '../mechanism/schema.ts';
import type { Condition } from '../reading/conditions.ts';
import { namedReading, names } from '../reading/schema.ts';
import { respelledScenario } from '../run/respell.ts';
import { interventions, mode, scenarioSchema, setting, timelineEntry } from '../scenario/schema.ts';
import type { ScenarioFocus } from '../scenario/types.ts';
import type { Controls, ScoreboardRow, Slider, View } from './controls.ts';
import { withSystemDefaults } from './defaults.ts';
import { referenceProblems } from './references.ts';
import { SetupResolver } from './setup-resolver.ts';
import type {
  Action,
  Chapter,
  Ending,
  Exercise,
  ExerciseOption,
  Demo,
  DemoStep,
  Prediction,
} from './story.ts';
import { TOPICS } from './system.ts';
import type { Claim, Poll, Range, Setup, SystemRecord, Variant } from './system.ts';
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
const time = micros(0, LIMITS.duration);
const finite = v.pipe(v.number(), v.finite('number'));
const range = v.pipe(v.array(finite), v.length(2)) as v.GenericSchema as Of<Range>;
const named = <T extends v.GenericSchema>(item: T, most: number) =>
  v.pipe(v.record(word, item), v.maxEntries(most));
type Of<T> = v.GenericSchema<unknown, T>;

const poll = fieldsOf<Poll>({ reading: word, equals: finite, every: timer });
const setup = { variant: optional(word), strategy: optional(word) };

const variant = fieldsOf<Variant>({
  only: optional(fieldsOf<Required<Variant>['only']>({ service: names, site: names })),
  settings: optional(listSchema(setting, LIMITS.settings) as Of<Required<Variant>['settings']>),
  timeline: optional(listSchema(timelineEntry, LIMITS.timeline)),
  crashLeader: optional(
    fieldsOf<Required<Variant>['crashLeader']>({
      service: word,
      from: time,
      when: poll,
      restartAfter: timer,
    }),
  ),
});

const claim = fieldsOf<Claim>({
  id: word,
  ...setup,
  reading: word,
  range,
  at: optional(v.lazy((data) => (isFields(data) ? poll : time))),
  mean: optional(range),
});

const among = v.strictTuple([
  word,
  v.literal('in'),
  listSchema(v.nullable(finite), MAX.conditions, 1),
]);
const compared = v.strictTuple([
  word,
  v.picklist(['is', '>=', '<=']),
  v.union([finite, word, v.null()]),
]);
const condition: Of<Condition> = v.lazy((data) =>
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
    fieldsOf<Ending>({
      if: optional(listSchema(condition, MAX.conditions)),
      caption: textKey,
      continues: yes,
    }),
    MAX.endings,
  ),
);

const option = fieldsOf<Prediction['options'][number]>({
  if: listSchema(condition, MAX.conditions, 1),
  caption: textKey,
});
const prediction = fieldsOf<Prediction>({
  demo: optional(word),
  options: listSchema(option, MAX.options, 2),
});

type PageAction = Exclude<Action, { kind: v.InferOutput<typeof interventions>['kind'] }>;
const pageActions: { [A in PageAction as A['kind']]: Of<A> } = {
  repair: v.strictObject({ kind: v.literal('repair') }),
  mode: v.strictObject({ kind: v.literal('mode'), mode }),
  strategy: v.strictObject({ kind: v.literal('strategy'), name: word }),
  settings: v.strictObject({
    kind: v.literal('settings'),
    settings: listSchema(setting, LIMITS.settings, 1),
  }),
  compare: v.strictObject({ kind: v.literal('compare'), strategy: word }),
  speed: v.strictObject({ kind: v.literal('speed'), factor: number(0.001, 100) }),
};
const action = v.variant('kind', [
  ...interventions.options.map(({ entries }) => {
    const { at: _, ...untimed } = entries;
    return v.strictObject(untimed);
  }),
  ...Object.values(pageActions),
] as v.VariantOptions<'kind'>) as v.GenericSchema as Of<Action>;

/** The schema of a time up to `LIMITS.played`, which is the longest that the app plays a run. */
const played = micros(0, LIMITS.played);
const step = fieldsOf<DemoStep>({
  after: optional(played),
  wait: optional(played),
  when: optional(listSchema(condition, MAX.conditions, 1)),
  action: optional(action),
  caption: optional(textKey),
  pause: yes,
});
const mapIds = optional(listSchema(id, LIMITS.hosts));

const demoSchema = fieldsOf<Demo>({
  id: word,
  chapter: optional(word),
  ...setup,
  from: played,
  view: optional(fieldsOf<ScenarioFocus>({ service: word, key })),
  host: optional(id),
  mechanism: optional(mechanismSchema),
  boards: mapIds,
  omit: mapIds,
  steps: listSchema(step, MAX.steps, 1),
  endings,
});

const exerciseOption = fieldsOf<ExerciseOption>({
  id: word,
  ...setup,
  settings: optional(listSchema(setting, LIMITS.settings)),
});
const exercise = fieldsOf<Exercise>({
  options: listSchema(exerciseOption, MAX.trials, 2),
  timeline: optional(listSchema(interventions, MAX.steps)),
  at: played,
  goal: condition,
  price: word,
  mechanism: mechanismSchema,
});

const row = fieldsOf<ScoreboardRow>({
  reading: word,
  must: optional(condition),
  goal: optional(condition),
  related: optional(listSchema(word, MAX.related)),
});
const chapter = fieldsOf<Chapter>({
  id: word,
  columns: listSchema(row, MAX.columns, 1),
  dashboard: yes,
});
const sliderStep = fieldsOf<Slider['steps'][number]>({
  id: word,
  settings: listSchema(setting, LIMITS.settings),
});
const slider = fieldsOf<Slider>({
  id: word,
  ordered: yes,
  steps: listSchema(sliderStep, MAX.sliderSteps, 1),
});
const ofView = {
  choices: optional(listSchema(word, MAX.choices)),
  sliders: optional(listSchema(slider, MAX.sliders)),
  scoreboard: optional(listSchema(row, MAX.scoreboard)),
};
const amounts = optional(listSchema(v.pipe(number(0, LIMITS.money), v.integer()), MAX.amounts, 1));
const grid = fieldsOf<Required<Controls>['grid']>({
  rows: listSchema(word, LIMITS.strategies, 1),
  columns: listSchema(word, MAX.variants, 1),
  cell: listSchema(word, MAX.scoreboard, 1),
  at: optional(time),
});

const track = fieldsOf<TrackSettings>({
  client: id,
  watcher: id,
  fromSite: id,
  toSite: id,
  speed: number(1, 1000),
  start: optional(number(0, 40_000_000)),
});

export const ownScenario = v.omit(scenarioSchema, ['system']);

/** The schema of a system file. Files list their fields in this order, most often edited first. */
export const systemSchema = fieldsOf<SystemRecord & { version: 1 }>({
  version: v.literal(1),
  scenario: ownScenario,
  freePlay: yes,
  ...ofView,
  views: optional(
    listSchema(fieldsOf<View>({ service: word, key, amounts, ...ofView }), MAX.views),
  ),
  clock: optional(
    fieldsOf<Required<SystemRecord>['clock']>({ hour: micros(1000, LIMITS.duration) }),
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
      fieldsOf<Required<Prediction>>({ demo: word, options: listSchema(option, MAX.options, 2) }),
      MAX.demos,
    ),
  ),
  exercise: optional(exercise),
  further: optional(
    fieldsOf<Required<SystemRecord>['further']>({
      chapters: optional(listSchema(word, MAX.demos)),
      demos: optional(listSchema(word, MAX.demos)),
    }),
  ),
  nextSystem: optional(word),
  readings: optional(named(namedReading, MAX.readings), {}),
  variants: optional(named(variant, MAX.variants), {}),
  grid: optional(grid),
  topic: optional(v.picklist(TOPICS)),
  preview: optional(fieldsOf<Setup>(setup)),
  claims: optional(listSchema(claim, MAX.claims), []),
  text: optional(
    fieldsOf<Required<SystemRecord>['text']>({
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
export function isSystem(data: unknown): boolean {
  if (!isFields(data)) return false;
  const has = (field: string): boolean => matcher(Object.keys(data))(field) !== undefined;
  return has('scenario') && (has('readings') || (has('version') && !has('seed')));
}

/** Normalizes letter case, spaces and quoted numbers in a hand-typed system file, and fills in its defaults. */
export function respelledSystem(data: unknown): unknown {
  const shaped = respelled(systemSchema, data);
  if (!isFields(shaped) || !('scenario' in shaped)) return shaped;
  return withSystemDefaults({ ...shaped, scenario: respelledScenario(shaped['scenario']) });
}

/** Valibot silently skips these keys in a record, so they need a separate check. */
const RESERVED_NAMES = ['constructor', 'prototype', '__proto__'];

function reservedNameProblems(data: unknown): Problem[] {
  if (!isFields(data)) return [];
  const { readings, variants } = data;
  return Object.entries({ readings, variants }).flatMap(([path, record]) =>
    RESERVED_NAMES.filter((name) => isFields(record) && Object.hasOwn(record, name)).map(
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
export function judgeSystem(
  data: unknown,
  hasText = true,
  resolver = new SetupResolver(),
): {
  readonly system: SystemRecord | null;
  readonly problems: readonly Problem[];
} {
  const shape = judgeShape(systemSchema, data);
  const misshapen = [...shape.problems, ...reservedNameProblems(data)];
  if (misshapen.length > 0) return { system: null, problems: misshapen };
  const { version: _, ...system } = shape.value as v.InferOutput<typeof systemSchema>;
  const problems = referenceProblems(system, resolver).filter(
    ({ parameters }) => hasText || parameters['what'] !== 'text',
  );
  return { system: problems.length === 0 ? system : null, problems };
}

/** Converts a system to its file form: with a version, fields in schema order, and times with units. */
export const writtenSystem = (system: SystemRecord): unknown =>
  withUnits(systemSchema, { version: 1, ...system });
