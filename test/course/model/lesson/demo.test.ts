// @everyday
import { expect, test } from 'vitest';
import {
  parseLesson,
  evaluateLessonSteps,
  lessonOfDemo,
  parseRecordedDemo,
} from '../../../../src/course/model.ts';

const title = { caption: 'Monday', interventions: [], duration: 0 };
const question = { text: 'Who?', options: [{ label: 'Asha' }, { label: 'Ravi' }], answer: 1 };
const demoWith = (step: object) => ({
  run: { scenario: 'mumbai', seed: 7 },
  startsAt: 1_000_000,
  steps: [title, { ...title, question, ...step }],
});
const lesson = lessonOfDemo(demoWith({}), 'en', () => '');

test('the answer of an author’s own question is the one they marked', () => {
  expect(parseLesson(lesson).ok).toBe(true);
  expect([...evaluateLessonSteps(lesson)].map(({ right }) => right)).toEqual([[], [1]]);
});

const worded = { label: 'title' };
test.each([
  ['answer', { question: 'title', options: [worded, worded], answer: 2 }],
  ['question', { options: [worded, worded], answer: 0 }],
  ['options.0.if', { question: 'title', options: [worded, worded] }],
  ['options.1.label', { question: 'title', options: [worded, {}], answer: 0 }],
  [
    'options.1.if',
    { question: 'title', options: [worded, { if: [['lost', 'is', 0]] }], answer: 0 },
  ],
])('a bet with a wrong or missing %s is refused', (field, bet) => {
  expect(parseLesson({ ...lesson, steps: [{ bet }] })).toMatchObject({
    problem: { path: `steps.0.bet.${field}` },
  });
});

test('a draft with an unfinished question opens', () => {
  const demo = demoWith({ question: { ...question, text: '', answer: null } });
  expect(parseRecordedDemo(demo)).toEqual(demo);
});

test.each([
  { question: { ...question, answer: 2 } },
  { interventions: [{ after: 0, kind: 'crash', host: 'nowhere' }] },
  { interventions: [{ after: 0, kind: 'flood' }] },
  { duration: 600_000_000 },
  { goal: [['luck', 'is', 1]] },
  { run: { scenario: {} } },
])('a draft with the step %j is refused', (step) => {
  expect(parseRecordedDemo(demoWith(step))).toBeNull();
});
