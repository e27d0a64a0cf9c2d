import { beforeAll, expect, test } from 'vitest';
import { failureLines } from '../../../../src/cli/protocol-test-text.ts';
import { playTrial } from '../../../../src/tools/model/challenge/play.ts';
import { raftCourseSource } from '../../../../src/tools/model/challenge/raft-course.ts';
import { RULES_BY_CHALLENGE } from '../../../../src/tools/model/challenge/rules.ts';
import { scenarioForBugSearch } from '../../../../src/tools/model/challenge/schedules.ts';
import { testAgainstRules } from '../../../../src/tools/model/challenge/search.ts';
import { loadSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { en } from '../../../../src/tools/code/text/en.ts';
import { eventTimesOf } from '../../../../src/worker/run/steps.ts';
import { COURSE_RAFT } from './planted-bugs.ts';
import { edited, example, runOf, simulate } from '../../../engine/protocol/custom/protocols.ts';
import { STALLS } from './stalls.ts';

beforeAll(loadSandbox);

const ELECTION = raftCourseSource(1, 'solution');
const resultOf = (source: string, id: string, options = {}, fixedRuns = 0) =>
  [...testAgainstRules(source, RULES_BY_CHALLENGE[id], fixedRuns, options)].at(-1);
const textOf = async ({ counterexample }) =>
  (await failureLines('en', counterexample, counterexample)).join('\n');

test('a Raft that stops for good fails, with who could reach whom and what each waited for', async () => {
  const result = resultOf(STALLS[0].source, 'raft-election', { effort: 0.1 });
  expect(result.counterexample.kind).toBe('stuck');
  const text = await textOf(result);
  expect(text).toMatch(/could reach each other.* no leader/);
  expect(text.split(en.cause.calm.waits.candidate)).toHaveLength(
    result.counterexample.calm.members.length + 1,
  );
  expect(resultOf(STALLS[0].source, 'raft-election', { effort: 0.1, safetyOnly: true }).kind).toBe(
    'passed',
  );
});

test('the calms leave the search for safety bugs as it is', () => {
  const { calms, ...rest } = resultOf(COURSE_RAFT, 'raft-commit', { effort: 0.02 }).coverage;
  expect(calms.runs).toBeGreaterThan(0);
  expect(rest).toEqual(
    resultOf(COURSE_RAFT, 'raft-commit', { effort: 0.02, safetyOnly: true }).coverage,
  );
});

test.each([
  [30, 'passed'],
  [500, 'failed'],
])(
  'a Raft that stands only at every %ith timeout has %s, since a stall must last a hundred',
  (every, kind) => {
    const source = edited(
      ELECTION,
      "!== 'leader') startElection",
      `!== 'leader' && (node.state.ticks = (node.state.ticks ?? 0) + 1) % ${every} === 0) startElection`,
    );
    expect(resultOf(source, 'raft-election', { effort: 0.01 }).kind).toBe(kind);
  },
);

test('a calm ends blocks and holds', () => {
  const scenario = scenarioForBugSearch(3, 0);
  const [a, b] = scenario.hosts.map(({ id }) => id);
  const steps = [
    [{ kind: 'block', at: 1, pairs: [[a, b]] }],
    [{ kind: 'hold', at: 1, pairs: [[b, a]] }],
  ];
  const calm = { from: 2, members: [0, 1], timeout: 1_200_000, timeouts: 20, change: 'pay' };
  const { simulation } = playTrial({
    run: runOf(COURSE_RAFT, { scenario }),
    steps,
    until: 2,
    calm,
    goals: [],
    properties: [],
  });
  expect(simulation.history.map(({ outcome }) => outcome)).toContain('ok');
});

test('only a stage of Raft asks for progress on a bare majority', () => {
  expect(
    resultOf(example('primary-backup'), 'never-wrong', { effort: 0.005 }).coverage.calms.among,
  ).toBe('all');
});

test('a later stage plays the fixed runs of the first', () => {
  // Only a run without requests lasts this long.
  const source = edited(
    COURSE_RAFT,
    "name === 'heartbeat' &&",
    "name === 'heartbeat' && (node.now < 15000) &&",
  );
  expect(resultOf(source, 'raft-commit', { effort: 0 }, 1).counterexample.kind).toBe('no-leader');
});

const SLOW_RAFT = edited(COURSE_RAFT, 'HEARTBEAT = 300', 'HEARTBEAT = 1000');

test('a Raft with timeouts of 2 to 4 s gets more time in the fixed runs, except in earlier homework', () => {
  expect(resultOf(SLOW_RAFT, 'raft-commit', { effort: 0 }, 3).kind).toBe('passed');
  expect(resultOf(SLOW_RAFT, 'raft-commit', { effort: 0, safetyOnly: true }, 3).kind).toBe(
    'failed',
  );
});

test.each([
  ['leader === undefined', 'true', 'raft-commit', 'unanswered'],
  ["name === 'heartbeat' &&", 'false &&', 'raft-election', 'no-leader'],
])('more time does not excuse a slow Raft in which `%s` is `%s`', (from, to, stage, kind) => {
  expect(resultOf(edited(SLOW_RAFT, from, to), stage, { effort: 0 }, 1).counterexample.kind).toBe(
    kind,
  );
});

test('a follower that refuses is told that it may forward', async () => {
  const source = edited(COURSE_RAFT, 'leader === undefined', 'true');
  expect(await textOf(resultOf(source, 'raft-commit', {}, 1))).toContain(
    en.cause.mayForward({ place: '' }),
  );
});

test('a duplicated vote has the code’s own name, and the timeline stops at its elections and its violation', async () => {
  const source = edited(ELECTION, 'votes.add(from)', 'votes.add(-1 - node.state.votes.size)');
  const result = resultOf(source, 'raft-election', { safetyOnly: true });
  const { run, raft, at } = result.counterexample;
  const text = await textOf(result);
  expect(text).toMatch(/the message (Request)?Vote from/i);
  expect(text).not.toContain('a heartbeat');
  const { event, contradiction } = eventTimesOf(simulate(run, (at + 1.5) / 1e6));
  expect(contradiction).toEqual([raft.at]);
  expect(event).toEqual(expect.arrayContaining(raft.witnesses.map((witness) => witness.at)));
});
