import { beforeAll, expect, test } from 'vitest';
import { CHALLENGES, CHALLENGE_RULES, testChallenge } from '../../../src/tools/model.ts';
import { loadSandbox } from '../../../src/engine/protocol/custom/load.ts';
import { coverageSentences, injectedFaultsText } from '../../../src/tools/code/coverage-text.ts';
import { en } from '../../../src/tools/code/text/en.ts';

beforeAll(loadSandbox);

function passOf(challenge: string): string {
  const source = CHALLENGES.find(({ id }) => id === challenge).solution;
  const { runCount, coverage } = [
    ...testChallenge({ challenge, custom: { source }, search: { effort: 0.03 } }),
  ].at(-1);
  return coverageSentences(en, runCount, coverage).join(' ');
}

test('a challenge names only the faults that its test has', () => {
  const stated = (challenge: string) => injectedFaultsText(en, CHALLENGE_RULES[challenge].faults);
  expect(stated('converge')).not.toMatch(/duplicates|pause|crash/);
  expect(stated('raft-replication')).toMatch(/duplicates; pauses\.$/);
  expect(stated('survive-a-crash')).toContain('one crash and restart in a run');
});

test('a pass counts the excused runs, and does not call their answers linearizable', () => {
  expect(passOf('raft-replication')).toMatch(/excuses: [1-9]\d*\. In the others, .* linearizable/);
});

test('a pass names the goal that the search leaves out', () => {
  expect(passOf('converge')).toContain('Convergence was checked only in the fixed runs');
  for (const { goals, searchGoals, fixedOnly } of Object.values(CHALLENGE_RULES))
    expect(goals.filter((goal) => !searchGoals.includes(goal))).toHaveLength(fixedOnly ? 1 : 0);
});
