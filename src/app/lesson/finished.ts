import type { Lesson } from '../../engine/index.ts';
import type { Storage } from '../state/storage.ts';
import { NUMBERED } from './talks.ts';
import type { LessonStepRef } from './talks.ts';

/** One storage key per lesson, so that two tabs never overwrite each other's progress. */
const keyOf = ({ id }: Lesson): string => `cap-local-finished-${id}`;

export class FinishedLessons {
  private readonly storage: Storage;
  /** Finished lessons, also kept in memory in case storage is blocked or full. */
  private readonly inMemory = new Set<Lesson>();

  constructor(storage: Storage) {
    this.storage = storage;
  }

  /** Marks the lesson finished on its last step. A classroom presentation (`talkMinutes`) does not count, as it skips steps. */
  recordStep({ lesson, stepIndex }: LessonStepRef, talkMinutes: number): void {
    if (!NUMBERED.includes(lesson) || talkMinutes > 0 || lesson.steps[stepIndex + 1]) return;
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
