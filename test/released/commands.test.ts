/** Files that users wrote for the commands of earlier releases. */
import { expect, test } from 'vitest';
import { command } from '../cli/command.ts';

test.each([
  ['raft-election', 'election-solution.txt --seed 2 --effort 0.01', 0, { verdict: 'passed' }],
  ['raft-restarts', 'restarts-starter.txt', 1, { failure: 'election-safety' }],
  ['never-wrong', 'own-copy.txt', 1, { failure: 'not-linearizable' }],
  ['converge', 'mistakes.txt', 2, { verdict: 'error', error: { cause: 'exception', line: 2 } }],
])('a released protocol keeps its verdict in the challenge %s', async (id, file, code, result) => {
  const ran = await command(`challenge ${id} test/released/3ac960a0f/${file} --json`.split(' '));
  expect(ran.code, ran.stderr).toBe(code);
  expect(JSON.parse(ran.stdout)).toMatchObject(result);
});

test.each([
  ['decide', 'edbeb77c/decision.json --runs 1 --load', 0],
  [
    'decide',
    '9108219be/round-trips.csv --replicas 2,1 --levels RAFT --rate 3 --runs 1 --survive site',
    1,
  ],
  ['battery', '9108219be/three-cities.json --survive site', 0],
])('`%s` gives a released layout the exit code that it had: %s', async (name, file, code) => {
  const ran = await command(`${name} test/released/${file} --json`.split(' '));
  expect(ran.code, ran.stderr).toBe(code);
  expect(JSON.parse(ran.stdout)).toHaveProperty(name === 'decide' ? 'recommended' : 'survives');
});
