/**
 * Stores which kinds of practice question the learner has answered wrongly, so that they can be
 * asked again.
 */
import { tryOrNull } from '../../app/my-work/library.ts';
import type { Storage } from '../../app/state/storage.ts';

const KEY = 'cap-local-practice';

/**
 * Holds two timestamps for each kind of question: the last wrong answer and the last right answer.
 * They are in milliseconds since the epoch, with 0 for never. `topic` is the topic of the question
 * that was last answered wrongly.
 */
type PracticeRecord = Record<
  string,
  { readonly missedAt: number; readonly solvedAt: number; readonly topic?: string }
>;

const timeOf = (value: unknown): number =>
  typeof value === 'number' && value > 0 && Number.isFinite(new Date(value).getTime()) ? value : 0;

function entriesOf(data: unknown) {
  return Object.entries(typeof data === 'object' ? (data ?? {}) : {})
    .filter(([kind]) => /^[a-z]{1,20}$/.test(kind))
    .slice(0, 100)
    .map(([kind, times]: [string, Partial<PracticeRecord[string]> | null]) => {
      const entry = { missedAt: timeOf(times?.missedAt), solvedAt: timeOf(times?.solvedAt) };
      const topic = typeof times?.topic === 'string' && { topic: times.topic.slice(0, 40) };
      return [kind, { ...entry, ...topic }] as const;
    });
}

export const readPracticeRecord = (storage: Storage): PracticeRecord =>
  Object.fromEntries(entriesOf(tryOrNull((): unknown => JSON.parse(storage.getItem(KEY) ?? ''))));

/**
 * Merges `data` into the stored record. The later timestamp always wins, so that neither another
 * tab nor an old backup can undo an answer.
 */
export function mergePracticeRecord(storage: Storage, data: unknown): void {
  const added = entriesOf(data);
  if (added.length === 0) return;
  const record = readPracticeRecord(storage);
  for (const [kind, entry] of added) {
    const own = record[kind] ?? entry;
    const solvedAt = Math.max(entry.solvedAt, own.solvedAt);
    record[kind] = { ...(entry.missedAt > own.missedAt ? entry : own), solvedAt };
  }
  tryOrNull(() => storage.setItem(KEY, JSON.stringify(record)));
}

export const recordPracticeAnswer = (
  storage: Storage,
  kind: string,
  isRight: boolean,
  now: number,
  topic?: string,
): void =>
  mergePracticeRecord(storage, { [kind]: isRight ? { solvedAt: now } : { missedAt: now, topic } });

const dayOf = (time: number): number => new Date(time).setHours(0, 0, 0, 0);

/**
 * Returns the kinds of question that are due for review. A missed kind stays due until it is
 * answered correctly on a later day, because a right answer minutes after the explanation proves
 * little.
 */
export const questionKindsDueForReview = (storage: Storage): string[] =>
  Object.entries(readPracticeRecord(storage))
    .filter(([, { missedAt, solvedAt }]) => missedAt > 0 && dayOf(solvedAt) <= dayOf(missedAt))
    .map(([kind]) => kind);
