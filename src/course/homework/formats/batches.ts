/**
 * Splits a class's answers into batches for the workers, so that identical code is tested only
 * once.
 */
import { protocolSourceOf } from '../../../engine/internal.ts';
import { decodeLink } from '../../../formats/link/link.ts';
import { findLinkFragments } from './submissions.ts';
import type { HomeworkTask } from './task.ts';

/** The answers that one worker grades together. */
export interface GradeBatch {
  readonly task: HomeworkTask;
  readonly answers: readonly string[];
  /**
   * The protocol code that all answers in the batch share. If this is set, the worker loads the
   * sandbox in which the code runs.
   */
  readonly custom?: { readonly source: string };
}

/**
 * Returns the protocol code in an answer's first link, or undefined if there is no valid link with
 * code.
 */
function protocolSourceOfAnswer(answer: string): string | undefined {
  const [fragment] = findLinkFragments(answer);
  const link = fragment === undefined ? null : decodeLink(fragment);
  return link?.ok ? protocolSourceOf(link.value.run) : undefined;
}

/**
 * Groups the distinct answers into batches. Answers to a coding challenge share a batch if their
 * code is the same, and any other answer gets its own batch. The code must match exactly, because
 * even a line break can change its behaviour.
 */
export function groupIntoBatches(task: HomeworkTask, answers: readonly string[]): GradeBatch[] {
  const batches = new Map<string | number, GradeBatch & { answers: string[] }>();
  for (const answer of new Set(answers)) {
    const source = 'challenge' in task ? protocolSourceOfAnswer(answer) : undefined;
    const key = source ?? batches.size;
    if (!batches.has(key))
      batches.set(key, { task, answers: [], ...(source !== undefined && { custom: { source } }) });
    batches.get(key)!.answers.push(answer);
  }
  return [...batches.values()];
}
