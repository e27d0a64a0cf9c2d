import { readMark, writeMark } from '../../app/persistence/marks.ts';
import type { Storage } from '../../app/state/storage.ts';

/**
 * Returns the storage key that marks a puzzle as solved. The course reads the same key to track its
 * optional items.
 */
const markOf = (puzzle: string): string => `finished-puzzle-${puzzle}`;

export const isSolved = (storage: Storage, puzzle: string): boolean =>
  readMark(storage, markOf(puzzle)) === '1';

export const markSolved = (storage: Storage, puzzle: string): void =>
  writeMark(storage, markOf(puzzle));
