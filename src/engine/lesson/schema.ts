/** Reads a stranger's lesson: its shape, its limits, and that all it names exists. Never throws. */
import * as v from 'valibot';
import { id, integer, key, list, micros, text, word } from '../format/fields.ts';
import { LIMITS } from '../format/limits.ts';
import { passed, refused } from '../format/problem.ts';
import type { Parsed, Problem } from '../format/problem.ts';
import { parseShape } from '../format/shape.ts';
import { intervention, mode, parseScenario, setting } from '../scenario/schema.ts';
import { resolveScenario } from '../scenario/settings.ts';
import type { Intervention, Scenario } from '../scenario/types.ts';
import { OUTCOMES, readingsIn } from '../reading/conditions.ts';
import { conditionsOf } from './goals.ts';
import { isReadable, readingOf } from './names.ts';
import { cellsOf, freedomFor, withSettings } from './rules.ts';
import { scenesOf } from './scenes.ts';
import type { Scene } from './scenes.ts';
import { FIGURES, LESSON_LIMITS as MOST } from './types.ts';
import type { Lesson, LessonStep } from './types.ts';
import { askedIn } from './worlds.ts';

type Refused = ReturnType<typeof refused>;

/** Kinds of act that an exercise can leave free; a phone's acts go by its client. */
const DEEDS: readonly Exclude<Intervention['kind'], 'invoke'>[] = [
  'cut',
  'heal',
  'crash',
  'restart',
  'block',
  'unblock',
  'hold',
  'release',
  'pause',
  'resume',
  'skew',
  'set',
  'storm',
  'move',
  'members',
  'switch',
  'message',
  'answer',
];

const may = v.exactOptional;
const time = micros(0, LIMITS.played);
const value = v.union([v.pipe(v.number(), v.finite('number')), text, v.boolean(), v.null()]);

const among = v.union([
  v.pipe(v.number(), v.finite('number')),
  v.picklist(OUTCOMES),
  v.boolean(),
  v.null(),
]);

const conditions = list(
  v.union([
    v.strictTuple([text, v.picklist(['is', '>=', '<=']), value]),
    v.strictTuple([text, v.literal('in'), list(among, MOST.values, 1)]),
  ]),
  MOST.conditions,
  1,
);

/** An intervention is judged by the engine's own schema, with a moment lent to it. */
const deed = v.pipe(
  v.looseObject({ at: may(v.never()) }),
  v.transform((fields): unknown => ({ ...fields, at: 1 })),
  intervention,
  v.transform((act: Intervention) => {
    const { at: _, ...rest } = act;
    return rest;
  }),
);

const run = {
  // An own scenario is judged below: inside a union its problems would have no names.
  scenario: v.union([word, v.looseObject({})]),
  mode: may(mode),
  settings: may(list(setting, LIMITS.settings)),
  seed: integer(0, Number.MAX_SAFE_INTEGER),
  interventions: may(list(intervention, MOST.acts)),
};

const option = v.strictObject({ say: may(word), if: conditions, reply: may(word), why: may(word) });

const dimension = v.strictObject({
  say: word,
  path: text,
  values: list(v.union([word, integer(0, LIMITS.money)]), MOST.values, 1),
});

const exercise = v.strictObject({
  goal: conditions,
  may: may(list(id, LIMITS.clients)),
  hands: may(integer(0, LIMITS.interventions)),
  hint: may(word),
  notes: may(list(v.strictObject({ if: conditions, say: word }), MOST.notes)),
  offers: may(list(deed, MOST.offers)),
  space: may(list(dimension, MOST.dimensions)),
  answers: may(v.literal(true)),
});

const step = v.strictObject({
  say: may(word),
  large: may(v.literal(true)),
  again: may(v.literal(true)),
  run: may(v.strictObject({ ...run, scenario: may(run.scenario), seed: may(run.seed) })),
  starts: may(time),
  shown: may(v.strictObject({ service: id, key })),
  gate: may(v.literal('hand')),
  acts: may(list(v.looseObject({ after: time }), MOST.acts)),
  plays: may(time),
  holds: may(conditions),
  figure: may(
    v.strictObject({ kind: v.picklist(FIGURES), say: word, runs: may(list(word, 2, 2)) }),
  ),
  bet: may(v.strictObject({ ask: may(word), options: list(option, MOST.options, 2) })),
  exercise: may(exercise),
});

const words = may(
  v.pipe(v.record(word, v.pipe(v.string(), v.maxLength(MOST.text))), v.maxEntries(MOST.words)),
);

const lessonSchema = v.strictObject({
  version: v.literal(1),
  id: word,
  run: v.strictObject(run),
  starts: time,
  steps: list(step, MOST.steps, 1),
  words: may(v.strictObject({ en: words, 'hi-Latn': words, hi: words })),
});

const within = (part: string, { kind, path, parameters }: Problem): Refused =>
  refused(kind, path === '' ? part : `${part}.${path}`, parameters);

/** Puts what the engine's own schemas make of scenarios and acts in their places. */
function completed(shape: v.InferOutput<typeof lessonSchema>): Parsed<Lesson> {
  for (const [index, { run: written }] of [shape, ...shape.steps].entries()) {
    if (typeof written?.scenario !== 'object') continue;
    const scenario = parseScenario(written.scenario);
    const path = index === 0 ? 'run.scenario' : `steps.${index - 1}.run.scenario`;
    if (!scenario.ok) return within(path, scenario.problem);
    written.scenario = { ...scenario.value };
  }
  for (const [index, { acts = [] }] of shape.steps.entries()) {
    for (const [position, { after, ...fields }] of acts.entries()) {
      const act = parseShape(deed, fields);
      if (!act.ok) return within(`steps.${index}.acts.${position}`, act.problem);
      acts[position] = { after, ...act.value };
    }
  }
  return passed(shape as unknown as Lesson);
}

/** The keys of `words` that a step says. */
export const wordsOf = ({ say, figure, bet, exercise }: LessonStep): readonly string[] =>
  [
    say,
    figure?.say,
    ...(figure?.runs ?? []),
    bet?.ask,
    ...(bet?.options.flatMap((one) => [one.say, one.reply, one.why]) ?? []),
    exercise?.hint,
    ...(exercise?.notes?.map((one) => one.say) ?? []),
    ...(exercise?.space?.map((one) => one.say) ?? []),
  ].filter((name) => name !== undefined);

function checkFields({ acts = [], plays = 0, ...step }: LessonStep, scene: Scene): Refused | null {
  if (step.bet && step.exercise) return refused('contradicts', 'bet', either('exercise'));
  if (step.figure && step.exercise) return refused('contradicts', 'figure', either('exercise'));
  if (step.figure?.runs && !scene.before) return refused('missing', 'again');
  if (step.gate && acts.length === 0) return refused('missing', 'acts');
  const late = acts.findIndex(({ after }) => after >= plays);
  if (late >= 0)
    return refused('contradicts', `acts.${late}.after`, { with: 'plays', how: 'above' });
  if (scene.until <= LIMITS.played) return null;
  const expected = `<=${LIMITS.played - scene.from} µs`;
  return refused('out-of-range', 'plays', { expected, received: String(plays) });
}

const either = (other: string) => ({ with: other, how: 'either' });
const unknown = (path: string, what: string, name: string): Refused =>
  refused('unknown-reference', path, { what, id: name });

function checkNames(step: LessonStep, { shown }: Scene, scenario: Scenario): Refused | null {
  if (shown && !Object.hasOwn(scenario.services, shown.service))
    return unknown('shown', 'service', shown.service);
  if (shown && !Object.hasOwn(scenario.services[shown.service]!.initial, shown.key))
    return unknown('shown', 'key', shown.key);
  const unread = readingsIn(conditionsOf(step)).find((name) => {
    const reading = readingOf(name);
    return !reading || !isReadable(reading, scenario);
  });
  return unread === undefined ? null : unknown('', 'reading', unread);
}

/** What it leaves free exists, and its own buttons keep to that. */
function checkFree({ exercise }: LessonStep, scene: Scene, { clients }: Scenario): Refused | null {
  const { may: free, offers = [], answers } = exercise ?? {};
  const names = ['rule', ...DEEDS, ...clients.map((client) => client.id)];
  const stranger = free?.find((name) => !names.includes(name));
  if (stranger !== undefined) {
    const parameters = {
      expected: ['rule', ...DEEDS, ...clients.slice(0, 2).map((client) => client.id)].join(' | '),
      received: stranger,
    };
    return refused('out-of-range', 'exercise.may', parameters);
  }
  const barred = offers.findIndex((act) => free && !free.includes(freedomFor(act)));
  if (barred >= 0)
    return refused('contradicts', `exercise.offers.${barred}`, either('exercise.may'));
  const hasStakes = [scene, scene.before].some((one) => one && askedIn(one.run));
  return answers && !hasStakes ? refused('missing', 'acts') : null;
}

/** Its run, and that run with all that its exercise offers. */
function checkRuns({ exercise }: LessonStep, { run: own, until }: Scene): Parsed<Scenario> {
  const offered = (exercise?.offers ?? []).map((act) => ({ ...act, at: until + 1 }));
  const whole = { ...own, interventions: [...own.interventions, ...offered] };
  const cells = exercise?.space ? cellsOf(exercise.space) : [];
  const unfit = cells.map((cell) => resolveScenario(withSettings(own, cell))).find(({ ok }) => !ok);
  return unfit ?? resolveScenario(whole);
}

function checkStep(lesson: Lesson, index: number, scenes: readonly Scene[]): Refused | null {
  const [scene, last] = [scenes[index]!, scenes[index - 1]];
  const step = lesson.steps[index]!;
  // Only a run that begins again can lead back in time.
  if (!step.again && scene.from < (last?.until ?? 0))
    return refused('contradicts', 'starts', { with: `steps.${index - 1}.plays`, how: 'below' });
  const unfit = checkFields(step, scene);
  if (unfit) return unfit;
  const scenario = checkRuns(step, scene);
  if (!scenario.ok) return scenario;
  const said = Object.values(lesson.words ?? {});
  const unsaid = wordsOf(step).find((name) => !said.some((all) => Object.hasOwn(all, name)));
  return unsaid === undefined
    ? (checkNames(step, scene, scenario.value) ?? checkFree(step, scene, scenario.value))
    : unknown('', 'words', unsaid);
}

/** Whether exactly one option of each bet is right is only known once it has run: see `walk`. */
export function parseLesson(data: unknown): Parsed<Lesson> {
  const shape = parseShape(lessonSchema, data);
  const lesson = shape.ok ? completed(shape.value) : shape;
  if (!lesson.ok) return lesson;
  const scenes = scenesOf(lesson.value);
  for (const index of scenes.keys()) {
    const unfit = checkStep(lesson.value, index, scenes);
    if (unfit) return within(`steps.${index}`, unfit.problem);
  }
  return lesson;
}
