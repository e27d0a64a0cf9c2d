import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lesson } from '../../../../src/formats/lesson/types.ts';
import { parseLessonFile } from '../../../../src/course/lesson/links.ts';

const DOCS = join(import.meta.dirname, '../../../../src/docs');
export const PAGE = readFileSync(join(DOCS, 'formats.md'), 'utf8');
export const EXAMPLE = readFileSync(join(DOCS, 'example-lesson.json'), 'utf8');

export function lessonOf(text: string): Lesson {
  const read = parseLessonFile(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}
