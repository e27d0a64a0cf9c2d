/** The tasks that release `3ac960a0f` set for the stages of Raft, and the links that students handed in. */
import { describe, expect, test } from 'vitest';
import type { ChallengeInput } from '../../src/tools/model.ts';
import { loadSandbox } from '../../src/library.ts';
import { findChallenge } from '../../src/tools/code/protocol-draft.ts';
import { gradeAnswer } from '../../src/course/homework/formats/grade.ts';
import type { Grade } from '../../src/course/homework/formats/grade.ts';
import { readTask } from '../../src/course/homework/formats/task.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { released } from './fixture.ts';

interface Stage {
  readonly stage: string;
  /** Its address with and without `search=1`, and its file. */
  readonly tasks: string[];
  readonly answers: { name: string; link: string; grade: Grade }[];
}

const STAGES: Stage[] = JSON.parse(released('raft-course.json', '3ac960a0f'));

await loadSandbox();

function taskOf(text: string): ChallengeInput {
  const read = readTask(text);
  if (!read.ok) throw new Error(read.problem.kind);
  return read.task as ChallengeInput;
}

describe.each(STAGES)('the released stage $stage', ({ stage, tasks, answers }) => {
  test('is named by its addresses and its file, and is graded with the search', () => {
    for (const text of tasks)
      expect(taskOf(text)).toMatchObject({ challenge: stage, search: { safetyOnly: true } });
  });

  test('is named by the links that were handed in', () => {
    for (const { link } of answers)
      expect(decodeLink(link)).toMatchObject({ value: { challenge: stage } });
  });

  test.each(answers.filter(({ grade }) => !grade.isPublishedSolution))(
    'gives a link to $name the grade that it had',
    ({ link, grade }) => {
      expect(gradeAnswer({ task: taskOf(tasks[0]!), answer: link })).toMatchObject(grade);
    },
  );

  // A pass takes a minute to grade, and `engine/custom/` shows that today's solution passes.
  test('has the solution that it had, apart from comments and layout', () => {
    const { link } = answers.find(({ grade }) => grade.isPublishedSolution)!;
    const { id, solution } = findChallenge(stage)!;
    const task = { challenge: id, custom: { source: solution! } };
    expect(gradeAnswer({ task, answer: link }).reason).toBe('untouched');
  });
});
