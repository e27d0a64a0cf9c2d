/** What a teacher has written under the acts of a run, before it is a lesson. */
import * as v from 'valibot';
import { readingOf } from './names.ts';
import { LESSON_LIMITS } from './types.ts';

const text = v.pipe(v.string(), v.maxLength(LESSON_LIMITS.text));
const reading = v.pipe(
  text,
  v.check((name) => readingOf(name) !== null),
);

const goal = v.object({
  reading,
  is: v.picklist(['is', '>=', '<=']),
  /** Absent: what the teacher's own run has come to. */
  to: v.exactOptional(v.union([v.number(), text, v.boolean(), v.null()])),
});

/** `replies`: by the ids of options. */
const question = v.object({ reading, ask: text, replies: v.record(v.string(), text) });

const draft = v.object({
  title: text,
  /** By the moments of hands. */
  acts: v.record(v.string(), v.object({ say: text, bet: v.nullable(question) })),
  task: v.nullable(v.object({ say: text, goals: v.array(goal) })),
  closing: text,
});

export type DraftGoal = v.InferOutput<typeof goal>;
export type LessonDraft = v.InferOutput<typeof draft>;

export const isLessonDraft = (value: unknown): value is LessonDraft => v.is(draft, value);
