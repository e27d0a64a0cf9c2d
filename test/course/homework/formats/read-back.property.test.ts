import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LESSON_LIMITS } from '../../../../src/formats/lesson/types.ts';
import { parseLesson } from '../../../../src/course/model.ts';
import { gradedRows, resultsCsv } from '../../../../src/course/homework/formats/results.ts';
import {
  SUBMISSION_LIMITS,
  readSubmissions,
} from '../../../../src/course/homework/formats/submissions.ts';
import {
  challengeTasks,
  readTask,
  taskAddress,
  taskFileText,
} from '../../../../src/course/homework/formats/task.ts';
import type { HomeworkTask } from '../../../../src/course/homework/formats/task.ts';
import { toCsv } from '../../../../src/formats/csv.ts';
import { en } from '../../../../src/course/homework/text/en.ts';
import { hiLatn } from '../../../../src/course/homework/text/hi-latn.ts';
import { hi } from '../../../../src/course/homework/text/hi.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

const anyText = fc.string({ unit: 'binary', minLength: 1, maxLength: 12 });

function expectReadBack(task: HomeworkTask, address: string, title: string): void {
  for (const written of [`https://example.org/${address}`, taskFileText(title, address)])
    expect(readTask(written)).toEqual({ ok: true, task });
}

test('the link and the file of each challenge read back equal', () => {
  for (const task of challengeTasks()) expectReadBack(task, taskAddress(task)!, '{?code=x#');
});

/** `textAt` fills `wordCount` words in each language. */
function ownTask(wordCount: number, textAt: (at: number) => string): HomeworkTask {
  const words = Object.fromEntries(
    Array.from({ length: wordCount }, (_, at) => [at ? `w${at}` : 'title', textAt(at)]),
  );
  const lesson = parseLesson({
    version: 1,
    id: 'homework',
    run: { scenario: 'mumbai', mode: 'ap', seed: 1, settings: [] },
    startsAt: 0,
    steps: [{ exercise: { goal: [['lost', '>=', 1]], allowed: ['asha', 'cut'] } }],
    text: { en: words, 'hi-Latn': words, hi: words },
  });
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.problem));
  return { source: lesson.value, step: 0 };
}

test('a teacher’s own task gets no link, or a link and a file that read back equal', async () => {
  const { words: most, text: length } = LESSON_LIMITS;
  const outcomes = new Set<boolean>();
  const unit = fc.oneof(anyText, fc.constantFrom('क', 'a'));
  await forAll(sized(30, 500), fc.constantFrom(1, 100, 150, most), unit, (wordCount, text) => {
    const task = ownTask(wordCount, () => text.repeat(length / text.length));
    const address = taskAddress(task);
    outcomes.add(address === null);
    if (address !== null) expectReadBack(task, address, text);
  });
  expect(outcomes.size).toBe(2);
});

function listOf(text: string) {
  const read = readSubmissions(text);
  if (!read.ok) throw new Error(read.problem.kind);
  return read.value;
}

const student = fc.tuple(
  fc.oneof(anyText, fc.constantFrom('=1+1', '-', 'Rao, Asha', 'a;b', '"A"', 'आशा', 'a\nb', '')),
  fc.constantFrom('https://example.org/#1.AAAAAAAA', '', 'not done'),
);

test('saved grades read back with the same students and answers, or are refused past the limit', async () => {
  const { columns } = SUBMISSION_LIMITS;
  await forAll(
    sized(100, 2000),
    fc.array(student, { maxLength: 5 }),
    fc.constantFrom(null, 'Name', 'Seat', 'Roll No'),
    fc.constantFrom(2, 3, columns - 3, columns - 2, columns),
    fc.constantFrom(en, hiLatn, hi),
    (students, heading, width, text) => {
      const head = [heading, 'Link', ...Array.from({ length: width - 2 }, (_, i) => `Q${i}`)];
      const first = ['Ravi', 'https://example.org/#1.BBBBBBBB'];
      const list = listOf(toCsv([...(heading ? [head] : []), first, ...students]));
      const grades = list.rows.map(() => ({ reason: 'goalReached', fingerprint: 'x' }) as const);
      const csv = resultsCsv(text, list, gradedRows(list, grades), () => '');
      expect(csv === null).toBe(heading !== null && width + 3 > columns);
      const handedIn = ({ rows }: typeof list) => rows.map(({ name, answer }) => [name, answer]);
      if (csv !== null) expect(handedIn(listOf(csv))).toEqual(handedIn(list));
    },
  );
});
