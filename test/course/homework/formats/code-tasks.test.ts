import { expect, test } from 'vitest';
import { CHALLENGES } from '../../../../src/tools/model.ts';
import { loadSandbox } from '../../../../src/library.ts';
import { groupIntoBatches } from '../../../../src/course/homework/formats/batches.ts';
import { gradeBatch } from '../../../../src/course/homework/formats/grade.ts';
import {
  challengeTasks,
  omittedChallengeCheck,
  readTask,
  taskAddress,
} from '../../../../src/course/homework/formats/task.ts';
import { encodeLink } from '../../../../src/formats/link/link.ts';
import { runOf } from '../../../engine/protocol/custom/protocols.ts';

function answerWith(source: string, playhead = 0): string {
  const link = encodeLink({ run: runOf(source), playhead });
  return link.ok ? `https://example.org/#${link.value}` : '';
}

function taskAt(link: string) {
  const read = readTask(link);
  if (!read.ok) throw new Error(read.problem.kind);
  return read.task;
}

test('every challenge that can be passed is set by a link that names the search', () => {
  const links = challengeTasks().map((task) => taskAddress(task)!);
  expect(links).toHaveLength(8);
  expect(links).toContain('?code=raft-commit&search=2');
  expect(links.map(taskAt)).toEqual(challengeTasks());
});

test('a stage of Raft is graded with the search, even if its link does not name it', () => {
  expect(taskAt('?code=raft-election')).toHaveProperty('search');
});

test('a bug that only the search reaches fails a new task, and leaves an old one undecided', async () => {
  await loadSandbox();
  // The fixed runs all have five replicas.
  const source = `${CHALLENGES[0].solution}\nfunction onStart(node) { if (node.majority === 2) throw 1; }`;
  const reasonUnder = (link: string) =>
    [...gradeBatch({ task: taskAt(link), answers: [answerWith(source)] })][0]![1].reason;
  expect(reasonUnder('?code=always-answer')).toBe('failsFullTest');
  expect(reasonUnder('?code=always-answer&search=1')).toBe('codeError');
});

test('a task that was set without the test of liveness keeps its link, and offers that test', () => {
  const released = '?code=raft-commit&search=1';
  expect([taskAddress(taskAt(released)), omittedChallengeCheck(taskAt(released))]).toEqual([
    released,
    'liveness',
  ]);
  expect(taskAt('?code=raft-commit').search).toEqual({ safetyOnly: true });
  expect(challengeTasks().filter(omittedChallengeCheck)).toEqual([]);
});

test('links with exactly the same code share one test', () => {
  const { solution } = CHALLENGES[0];
  const first = answerWith(solution);
  const later = answerWith(solution, 1000);
  const other = answerWith(`${solution}\n`);
  const batches = groupIntoBatches(taskAt('?code=converge'), [first, other, '', later, first]);
  expect(batches.map(({ answers }) => answers)).toEqual([[first, later], [other], ['']]);
});
