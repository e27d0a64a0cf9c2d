import type { Lesson } from '../../engine/index.ts';
import type { Storage } from '../state/storage.ts';
import { NUMBERED } from './talks.ts';
import type { Stop } from './talks.ts';

/** One storage key per lesson, so that two tabs never overwrite each other's progress. */
const keyOf = ({ id }: Lesson): string => `cap-local-finished-${id}`;

export class Finished {
  private readonly storage: Storage;
  /** Finished lessons, also kept in memory in case storage is blocked or full. */
  private readonly inMemory = new Set<Lesson>();

  constructor(storage: Storage) {
    this.storage = storage;
  }

  /** Marks the lesson finished on its last step. A classroom presentation (`talk`) does not count, as it skips steps. */
  record({ lesson, step }: Stop, talk: number): void {
    if (!NUMBERED.includes(lesson) || talk > 0 || lesson.steps[step + 1]) return;
    this.inMemory.add(lesson);
    try {
      this.storage.setItem(keyOf(lesson), '1');
    } catch {
      // Storage is full or blocked; `inMemory` still has the lesson.
    }
  }

  has(lesson: Lesson): boolean {
    try {
      return this.inMemory.has(lesson) || this.storage.getItem(keyOf(lesson)) === '1';
    } catch {
      return false;
    }
  }
}
