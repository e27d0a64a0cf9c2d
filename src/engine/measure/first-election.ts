import type { Micros } from '../model.ts';

export interface FirstElection {
  readonly at: Micros;
  /** True if the first election had no winner (a split vote). */
  readonly split: boolean;
}

interface Noted {
  readonly time: Micros;
  readonly note: { readonly kind: string; readonly [parameter: string]: unknown };
}

/**
 * Finds when the first Raft leader was elected, given the protocol's events (`notes`). Returns null
 * if there has been no leader.
 */
export function firstElectionOf(notes: readonly Noted[]): FirstElection | null {
  const won = notes.find(({ note }) => note.kind === 'became-leader');
  if (won === undefined) return null;
  const stood = notes.find(({ note }) => note.kind === 'became-candidate');
  return { at: won.time, split: stood !== undefined && stood.note['term'] !== won.note['term'] };
}
