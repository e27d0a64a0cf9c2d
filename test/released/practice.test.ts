/** The sets that `?practice=NUMBER` named in release `3ac960a0f`, and what Practice stored. */
import { expect, test } from 'vitest';
import { LessonEvaluator } from '../../src/course/model.ts';
import {
  questionKindsDueForReview,
  readPracticeRecord,
} from '../../src/course/lesson/practice-record.ts';
import { measurementInputsOf, correctOptions } from '../../src/course/learn/practice/question.ts';
import {
  QUESTION_GENERATORS,
  generateNumberedSet,
  generateQuestion,
  generatePersonalSet,
  createQuestionBank,
  withNextSeed,
  setNumberFromQuery,
} from '../../src/course/learn/practice/set.ts';
import type { QuestionKind, QuestionRef } from '../../src/course/learn/practice/set.ts';
import { released } from './fixture.ts';
import { hashOfQuestions } from './practice-sets.ts';

const read = (name: string) => JSON.parse(released(name, '3ac960a0f'));

/** The hashes of the sets 1 to 1,000. */
const SETS = Object.entries<string>(read('practice-sets.json'));
/** Between them, these sets have every kind. */
const ANSWERED: { address: string; retries: string; questions: object[] }[] =
  read('practice-answers.json');

/** A later Practice, which has a new kind in first place and the others in reverse order. */
const extended = createQuestionBank<QuestionKind | 'added'>({
  added: QUESTION_GENERATORS.crash,
  ...(Object.fromEntries(
    Object.entries(QUESTION_GENERATORS).toReversed(),
  ) as typeof QUESTION_GENERATORS),
});

test('1,000 released sets keep their questions and options, even with a kind added and the others reordered', () => {
  const changed = SETS.filter(([number, hash]) => {
    const set = extended.generateNumberedSet(Number(number));
    expect(generateNumberedSet(Number(number))).toEqual(set);
    return hashOfQuestions(set.map(extended.generateQuestion)) !== hash;
  });
  expect(SETS).toHaveLength(1000);
  expect(changed.map(([number]) => number)).toEqual([]);
});

test('an added kind is asked in a learner’s own sets, and comes first once it is due', () => {
  const asked = [1, 2, 3, 4, 5].flatMap((seed) =>
    extended.generatePersonalSet(seed).map(({ kind }) => kind),
  );
  expect(asked).toContain('added');
  expect(extended.generatePersonalSet(1, ['added'])[0]!.kind).toBe('added');
  expect(extended.generateQuestion({ kind: 'added', seed: 1 }).options).toHaveLength(2);
});

function answered(ref: QuestionRef) {
  const question = generateQuestion(ref);
  const evaluator = new LessonEvaluator();
  const measurements = measurementInputsOf(question);
  const readings = measurements.map(({ readingNames, moment }) =>
    evaluator.read(readingNames, moment, null),
  );
  return {
    kind: ref.kind,
    options: question.options.map(({ id }) => id),
    right: correctOptions(question, readings).map(({ id }) => id),
    traceHash: evaluator.hashAt(measurements.at(-1)!.moment),
  };
}

test.each(ANSWERED)(
  '$address keeps its right answers, its trace hashes and the questions that follow a miss',
  ({ address, retries, questions }) => {
    const set = generateNumberedSet(setNumberFromQuery(address) as number);
    expect(set.map(answered)).toEqual(questions);
    expect(hashOfQuestions(set.map(withNextSeed).map(generateQuestion))).toBe(retries);
  },
);

test('a released record is read whole, and the kinds that were due still come first', () => {
  const entries: Record<string, string> = read('storage.json');
  const storage = { getItem: (key: string) => entries[key] ?? null, setItem: () => undefined };
  expect(readPracticeRecord(storage)).toMatchObject(JSON.parse(entries['cap-local-practice']!));
  const due = questionKindsDueForReview(storage).toSorted();
  expect(due).toEqual(['clock', 'race', 'read']);
  const first = generatePersonalSet(1, due).slice(0, due.length);
  expect(first.map(({ kind }) => kind).toSorted()).toEqual(due);
});
