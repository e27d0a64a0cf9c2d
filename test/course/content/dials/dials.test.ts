import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { encodeRunFragment } from '../../../../src/course/figure/run/essay-runs.ts';
import {
  DIALS,
  dialPositionKey,
  allDialPositions,
} from '../../../../src/course/content/dials/dials.ts';
import { simulateDialRun } from '../../../../src/course/model/dial/measure.ts';
import { runsAtDialPosition } from '../../../../src/course/content/dials/runs.ts';
import { command } from '../../../cli/command.ts';
import { oneIn, sample } from '../../../tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'cap-local-dials-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(Object.keys(DIALS))(
  'the command line, given each link of the dial %s, finds what its track shows',
  async (id) => {
    const file = join(folder, 'history.jsonl');
    const positions = sample(allDialPositions(id), oneIn(20));
    for (const position of [...DIALS[id].stops, ...positions])
      for (const result of runsAtDialPosition(id, position).map(simulateDialRun)) {
        const link = `https://example.org/#${encodeRunFragment(result.run, result.until)}`;
        const simulated = await command([
          'simulate',
          link,
          '--until',
          `${result.until / 1000}ms`,
          '--history',
          file,
          '--json',
        ]);
        const checked = await command(['check', file]);
        const { outcomes, consistency } = JSON.parse(simulated.stdout);
        const count = (...results: string[]) =>
          result.requests.filter((request) => results.includes(request.result)).length;
        expect([outcomes.refused, outcomes.timedOut, consistency.staleReads]).toEqual([
          count('refused'),
          count('timedOut'),
          count('stale'),
        ]);
        if (!result.isPartitioned) expect(consistency.lostWrites).toBe(count('lost'));
        expect([simulated.code, checked.code], dialPositionKey(id, position)).toEqual([
          0,
          result.isLinearizable ? 0 : 1,
        ]);
      }
  },
);

/** What `client` is told at each position with the values in `fixed`: X if that is a violation, or else its hundreds. */
function trackOf(
  id: string,
  client: string,
  fixed: object,
  bug?: { path: string; value: string },
): string {
  return allDialPositions(id)
    .filter((position) => Object.entries(fixed).every(([axis, value]) => position[axis] === value))
    .flatMap((position) => runsAtDialPosition(id, position))
    .map(({ run, ...times }) =>
      simulateDialRun({ ...times, run: { ...run, settings: run.settings.concat(bug ?? []) } }),
    )
    .map(({ requests }) => requests.find((request) => request.client === client))
    .map(({ isViolation, seen }) => (isViolation ? 'X' : seen === null ? '-' : seen / 100))
    .join('');
}

describe('a track', () => {
  test.each([
    ['has no stale window with one copy', 'one-copy', 'asha', {}, /^6+5+$/],
    ['has a stale window under AP', 'stale-read', 'asha', { mode: 'ap' }, /^6+X+5+$/],
    ['has none under Raft', 'stale-read', 'asha', { mode: 'cp' }, /^6+5+$/],
    ['has no reply that is right in both runs of the proof', 'proof', 'asha', {}, /^--6XX5--$/],
    [
      'is stale exactly where R + W is at most N',
      'overlap',
      'asha',
      {},
      /^XXXX5XXX55XX555X555555555$/,
    ],
    [
      'goes back in time with a strict quorum',
      'second-read',
      'meera',
      { readRepair: 'off' },
      /^6+X+5+$/,
    ],
    ['does not with write-back', 'second-read', 'meera', { readRepair: 'blocking' }, /^6+5+$/],
    ['is stale over long cables only under AP', 'distance', 'asha', {}, /^55(X5)+$/],
  ])('%s', (_, id, client, fixed, track) => expect(trackOf(id, client, fixed)).toMatch(track));

  test.each([
    ['overlap', 'dynamo', 'first-answer-wins', 'asha', {}],
    ['second-read', 'dynamo', 'repair-writes-older', 'meera', { readRepair: 'blocking' }],
  ])('of %s gains violations with the %s bug %s', (id, protocol, value, client, fixed) => {
    const violations = (bug?) => trackOf(id, client, fixed, bug).split('X').length;
    expect(violations({ path: `services.main.${protocol}.bug`, value })).toBeGreaterThan(
      violations(),
    );
  });
});

test('a Raft leader that answers reads without asking its majority changes the track', () => {
  const bug = { path: 'services.main.raft.bug', value: 'read-without-read-index' };
  const track = (planted?) => trackOf('stale-read', 'asha', { mode: 'cp' }, planted);
  expect(track(bug)).not.toBe(track());
});

test('the stale window over long cables ends at the read that measures it', () => {
  const [{ run, ...times }] = runsAtDialPosition('distance', { cable: 20 });
  const [payment, read] = run.interventions;
  const isStaleAt = (at: number) =>
    !simulateDialRun({ ...times, run: { ...run, interventions: [payment, { ...read, at }] } })
      .isLinearizable;
  expect([isStaleAt(read.at), isStaleAt(read.at + 2)]).toEqual([true, false]);
});
