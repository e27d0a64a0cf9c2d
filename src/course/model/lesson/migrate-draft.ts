/** Reads a version 1 draft of a lesson: the captions, prediction questions and task that a teacher added to a run. */
import * as v from 'valibot';
import { parseReadingName } from './reading-names.ts';
import { LESSON_LIMITS } from '../../../formats/lesson/types.ts';
import { READING_NAME_RENAMES, migrateReadingName } from '../../../engine/migrations/old-names.ts';
import { applyRenames } from '../../../engine/migrations/rename.ts';

const bet = {
  ask: 'question',
  reading: READING_NAME_RENAMES,
  replies: {
    to: 'feedback',
    each: {},
    key: (id: string) => id.replace(/^[^,]+/, migrateReadingName),
  },
};
const OLD_NAMES = {
  acts: { to: 'steps', each: { fields: { say: 'caption', bet: { fields: bet } } } },
  task: {
    fields: {
      say: 'caption',
      goals: { each: { fields: { reading: READING_NAME_RENAMES, to: READING_NAME_RENAMES } } },
    },
  },
};

const text = v.pipe(v.string(), v.maxLength(LESSON_LIMITS.text));
const reading = v.pipe(
  text,
  v.check((name) => parseReadingName(name) !== null),
);

const goal = v.object({
  reading,
  is: v.picklist(['is', '>=', '<=']),
  /** The target value. If absent, the value from the teacher's own run is used. */
  to: v.exactOptional(v.union([v.number(), text, v.boolean(), v.null()])),
});

/**
 * A prediction question. `feedback` has the feedback text for each option. An option is a condition
 * in the form of an array, and its key in `feedback` is that array joined by commas.
 */
const question = v.object({ reading, question: text, feedback: v.record(v.string(), text) });

const draft = v.object({
  title: text,
  /** The steps' texts, keyed by the time of the interventions that each step describes. */
  steps: v.record(v.string(), v.object({ caption: text, bet: v.nullable(question) })),
  task: v.nullable(v.object({ caption: text, goals: v.array(goal) })),
  closing: text,
});

export type LessonDraft = v.InferOutput<typeof draft>;

export function parseLessonDraft(written: unknown): LessonDraft | null {
  const data = applyRenames(written, { fields: OLD_NAMES });
  return v.is(draft, data) ? data : null;
}
