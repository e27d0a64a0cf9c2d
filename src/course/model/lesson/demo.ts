/**
 * The editable form of a demo that a user has recorded, and its conversion to a lesson. Each step
 * holds its own texts and only relative times, so that steps can be reordered.
 */
import * as v from 'valibot';
import { migrateDemo } from '../../../engine/migrations/index.ts';
import type { Micros } from '../../../engine/model.ts';
import { parseScenario } from '../../../engine/scenario/schema.ts';
import type { DisplayedScope } from '../../../engine/scenario/types.ts';
import { resolveScenario } from '../../../engine/run/resolve.ts';
import { integerInRange, listSchema } from '../../../engine/validation/fields.ts';
import { LIMITS } from '../../../engine/validation/limits.ts';
import { parseShape } from '../../../engine/validation/shape.ts';
import { displayedScopeSchema } from '../../../engine/validation/shown.ts';
import { parseReadingName } from './reading-names.ts';
import { scenesOf } from '../../../formats/lesson/scenes.ts';
import type { Scene } from '../../../formats/lesson/scenes.ts';
import { LESSON_FIELD_SCHEMAS } from './schema.ts';
import { LESSON_LIMITS } from '../../../formats/lesson/types.ts';
import type {
  Bet,
  BetOption,
  ReadingCondition,
  Lesson,
  LessonRun,
  LessonStep,
  TimedLessonIntervention,
} from '../../../formats/lesson/types.ts';

export interface DemoQuestion {
  readonly text: string;
  readonly options: readonly { readonly label: string; readonly feedback?: string }[];
  /** The index of the right option, or null until the author has marked one. */
  readonly answer: number | null;
}

export interface RecordedStep {
  readonly caption: string;
  readonly interventions: readonly TimedLessonIntervention[];
  readonly duration: Micros;
  /** Idle time before the step, which playback skips. */
  readonly delay?: Micros;
  /** Changes to the run's settings. The earlier steps are replayed with these changes applied. */
  readonly run?: Partial<LessonRun>;
  readonly question?: DemoQuestion;
  /** The conditions to reach. If set, the step is an exercise that starts from a fresh run. */
  readonly goal?: readonly ReadingCondition[];
}

export interface RecordedDemo {
  readonly run: LessonRun;
  readonly startsAt: Micros;
  readonly shown?: DisplayedScope;
  /** The demo's steps. The first step has no action, and its caption is the demo's title. */
  readonly steps: readonly RecordedStep[];
}

/**
 * Converts a recorded demo to a lesson. `nameOf` returns the caption to show while a step plays,
 * before the step's result appears. If `nameOf` returns '', the page generates a caption from the
 * step's actions.
 */
export function lessonOfDemo(
  demo: RecordedDemo,
  language: keyof NonNullable<Lesson['text']>,
  nameOf: (step: RecordedStep, index: number) => string,
): Lesson {
  const words: Record<string, string> = {};
  let count = 0;
  const textField = (
    field: keyof LessonStep | keyof Bet | keyof BetOption,
    text = '',
    key = `t${count++}`,
  ) => {
    if (text.trim() === '') return {};
    words[key] = text.trim();
    return { [field]: key };
  };
  const betOf = ({ text, options, answer }: DemoQuestion): Bet => ({
    ...textField('question', text),
    options: options.map(({ label, feedback }, index) => ({
      if: [],
      ...textField('label', label),
      ...textField(index === answer ? 'explanation' : 'feedback', feedback),
    })),
    ...(answer !== null && { answer }),
  });
  let clock = demo.startsAt;
  const steps = demo.steps.map((step, index): LessonStep => {
    const { caption, interventions, duration, delay = 0, run, question, goal } = step;
    const name = nameOf(step, index).slice(0, LESSON_LIMITS.text);
    if (index === 0)
      return {
        ...textField('caption', caption.trim() || name, 'title'),
        ...(demo.shown && { shown: demo.shown }),
      };
    if (goal) {
      clock = demo.startsAt;
      return { ...textField('caption', caption), restart: true, exercise: { goal } };
    }
    const startsAt = clock + delay;
    clock = startsAt + duration;
    return {
      ...textField('caption', name),
      ...textField('result', caption),
      ...(run && { run }),
      ...(delay > 0 && { startsAt }),
      ...(interventions.length > 0 && { interventions }),
      ...(duration > 0 && { duration }),
      ...(question && { bet: betOf(question) }),
    };
  });
  return {
    version: 1,
    id: 'demo',
    run: demo.run,
    startsAt: demo.startsAt,
    steps,
    text: { [language]: words },
  };
}

export const scenesOfDemo = (demo: RecordedDemo): readonly Scene[] =>
  scenesOf(lessonOfDemo(demo, 'en', () => ''));

/**
 * Returns true if every step ends within the simulation's time limit and has a valid run. A run is
 * invalid if, for example, it needs a mode that is not available at that step.
 */
export const isPlayableDemo = (demo: RecordedDemo): boolean =>
  scenesOfDemo(demo).every(({ run, until }) => until <= LIMITS.played && resolveScenario(run).ok);

/**
 * The maximum number of steps in a draft. It is higher than the limit for a lesson, so that a long
 * recording is not lost before its author has shortened it.
 */
export const MAX_DRAFT_STEPS = 100;

const optional = v.exactOptional;
const { time, conditions, untimedIntervention } = LESSON_FIELD_SCHEMAS;
const text = v.pipe(v.string(), v.maxLength(LESSON_LIMITS.text));

const question = v.pipe(
  v.strictObject({
    text,
    options: listSchema(
      v.strictObject({ label: text, feedback: optional(text) }),
      LESSON_LIMITS.options,
      2,
    ),
    answer: v.nullable(integerInRange(0, LESSON_LIMITS.options)),
  }),
  v.check(({ options, answer }) => (answer ?? 0) < options.length),
);

const step = v.strictObject({
  caption: text,
  interventions: listSchema(v.looseObject({ after: time }), LIMITS.interventions),
  duration: time,
  delay: optional(time),
  run: optional(LESSON_FIELD_SCHEMAS.runChange),
  question: optional(question),
  goal: optional(conditions),
});

const demoSchema = v.object({
  run: v.strictObject(LESSON_FIELD_SCHEMAS.run),
  startsAt: time,
  shown: optional(displayedScopeSchema),
  steps: listSchema(step, MAX_DRAFT_STEPS, 1),
});

/**
 * Parses a saved demo. Returns null unless `data` is a valid demo whose steps can all be played.
 * Unfinished questions are allowed.
 */
export function parseRecordedDemo(data: unknown): RecordedDemo | null {
  const shape = parseShape(demoSchema, migrateDemo(data));
  if (!shape.ok) return null;
  for (const { run } of [shape.value, ...shape.value.steps]) {
    if (typeof run?.scenario !== 'object') continue;
    const scenario = parseScenario(run.scenario);
    if (!scenario.ok) return null;
    run.scenario = { ...scenario.value };
  }
  for (const { interventions, goal } of shape.value.steps) {
    if (goal?.some(([name]) => parseReadingName(name) === null)) return null;
    for (const [index, { after, ...fields }] of interventions.entries()) {
      const parsed = parseShape(untimedIntervention, fields);
      if (!parsed.ok) return null;
      interventions[index] = { after, ...parsed.value };
    }
  }
  const demo = shape.value as unknown as RecordedDemo;
  return isPlayableDemo(demo) ? demo : null;
}
