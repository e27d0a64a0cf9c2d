/** Schema of a lesson draft: the captions, prediction questions and task that a teacher adds to a run. */
import * as v from 'valibot';
import { readingOf } from './reading-names.ts';
import { LESSON_LIMITS } from './types.ts';

const text = v.pipe(v.string(), v.maxLength(LESSON_LIMITS.text));
const reading = v.pipe(
  text,
  v.check((name) => readingOf(name) !== null),
);

const goal = v.object({
  reading,
  is: v.picklist(['is', '>=', '<=']),
  /** The target value. If absent, the value from the teacher's own run is used. */
  to: v.exactOptional(v.union([v.number(), text, v.boolean(), v.null()])),
});

/** A question that asks the learner to predict a metric. `replies` holds the feedback for each option, by option id. */
const question = v.object({ reading, ask: text, replies: v.record(v.string(), text) });

const draft = v.object({
  title: text,
  /** Captions and prediction questions, keyed by the time of the interventions they describe. */
  acts: v.record(v.string(), v.object({ say: text, bet: v.nullable(question) })),
  task: v.nullable(v.object({ say: text, goals: v.array(goal) })),
  closing: text,
});

export type LessonDraft = v.InferOutput<typeof draft>;

export const isLessonDraft = (value: unknown): value is LessonDraft => v.is(draft, value);
