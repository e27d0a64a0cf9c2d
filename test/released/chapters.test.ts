import { expect, test } from 'vitest';
import { importProgressMarks } from '../../src/course/path/backup.ts';
import { COURSE_PATH, chapterFromQuery } from '../../src/course/content/chapters.ts';
import { isFinished, nextCourseItem, readResumeIndex } from '../../src/course/path/marks.ts';
import { released } from './fixture.ts';

const COURSE = JSON.parse(released('course.json', '9108219be'));

test.each(['learn', 'practice'] as const)('a released ?%s link names the same chapter', (page) => {
  for (const [name, id] of Object.entries(COURSE.chapters))
    expect(chapterFromQuery(`?${page}=${name}`, page)?.id).toBe(id);
});

test.each([
  ['stored', COURSE.storage, {}],
  ['exported', {}, COURSE.exported],
])('the course goes on from the marks that a release %s', (_, stored, exported) => {
  const saved = new Map(Object.entries<string>(stored));
  const storage = {
    getItem: (key: string) => saved.get(key) ?? null,
    setItem: (key: string, value: string) => void saved.set(key, value),
  };
  importProgressMarks(storage, exported);
  expect(COURSE_PATH.filter((item) => isFinished(storage, item))).toEqual(COURSE.finished);
  for (const { item, place } of COURSE.begun) expect(readResumeIndex(storage, item)).toBe(place);
  expect(nextCourseItem(storage)).toEqual(COURSE.next);
});
