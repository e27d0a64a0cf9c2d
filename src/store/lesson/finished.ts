/** Which built-in lessons were finished on this device. */
import type { Lesson } from '../../engine/index.ts';
import type { Storage } from '../state/storage.ts';
import type { Progress } from './progress.ts';
import { NUMBERED } from './talks.ts';

/** A key for each lesson, so that two tabs never overwrite each other's list. */
const keyOf = ({ id }: Lesson): string => `cap-local-finished-${id}`;

export class Finished {
  private readonly storage: Storage;
  /** Lasts for this visit where storage is forbidden or full. */
  private readonly inMemory = new Set<Lesson>();

  constructor(storage: Storage) {
    this.storage = storage;
  }

  /** Called when a step is over. A talk skips parts of its lessons, so it finishes none. */
  record({ lesson, step, talk }: Progress): void {
    if (!lesson || !NUMBERED.includes(lesson) || talk > 0 || lesson.steps[step + 1]) return;
    this.inMemory.add(lesson);
    try {
      this.storage.setItem(keyOf(lesson), '1');
    } catch {
      // It is still in memory.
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
