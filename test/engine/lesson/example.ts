import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lesson } from '../../../src/engine/index.ts';
import { readLessonText } from '../../../src/app/lesson/links.ts';

export const PAGE = readFileSync(
  join(import.meta.dirname, '../../../src/engine/lesson/README.md'),
  'utf8',
);
export const EXAMPLE = /```json\n(.*?)```/s.exec(PAGE)![1]!;

export function lessonOf(text: string): Lesson {
  const read = readLessonText(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}
