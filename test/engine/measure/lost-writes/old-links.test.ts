/** A link from before a miscount was mended must say that its count may have changed. */
import { expect, test } from 'vitest';
import { revisionWarnings } from '../../../../src/cli/revision-warnings.ts';
import { replayedDifferences } from '../../../../src/engine/run/replayed-differences.ts';
import { differencesSince } from '../../../../src/engine/run/revisions.ts';
import { CLI_WORDS } from '../../../../src/i18n/cli/index.ts';
import { SECOND as S, outage, simulated, switchTo } from '../../runs.ts';
import { runOf, sites } from '../../protocol/raft/shipping-sites.ts';
import { readScript } from './script.ts';

const TAKEOVER = { kind: 'takeover', at: 5 * S, service: 'main', host: 'b' };

const pause = (host: string, from: number, to: number) => [
  { kind: 'pause', at: from, host },
  { kind: 'resume', at: to, host },
];

test.each([
  ['late-hint.txt', 6, 'after a late hint counts as lost'],
  ['update-under-way.txt', 7, 'if a later write builds on it'],
  ['switch-loses-concurrent-blind-writes.txt', 7, 'after a switch of mode'],
  ['switch-then-overwrite-own-write.txt', 8, 'a client that had seen it'],
  ['retry-through-same-replica.txt', 8, 'a retry or a switch of mode erases'],
  ['switch-to-owners-that-lack-it.txt', 8, 'a retry or a switch of mode erases'],
  ['retry-on-an-equal-balance.txt', 9, 'retried through another coordinator'],
  ['retry-declined-by-the-winning-branch.txt', 9, 'no effect in the log that wins'],
  ['retry-overtaken-on-the-winning-branch.txt', 9, 'no effect in the log that wins'],
  ['retry-refused-by-the-winning-branch.txt', 9, 'no effect in the log that wins'],
  ['second-switch-to-owners-that-lack-it.txt', 9, 'after a second switch of mode'],
  ['switch-after-a-split-brain.txt', 9, 'does not count as leaderless'],
])('a link to %s warns only if it is older than revision %i', (name, mendedIn, warning) => {
  const { run } = readScript(name);
  const warningsOf = (engineRevision: number) =>
    revisionWarnings({ run: { ...run, engineRevision }, playhead: 30 * S }, CLI_WORDS.en).join();
  expect(warningsOf(mendedIn - 1)).toContain(warning);
  expect(warningsOf(mendedIn)).not.toContain(warning);
});

test.each(['retry-through-same-replica.txt', 'late-hint.txt'])(
  'a link to %s of revision 8 has not changed',
  (name) => {
    const { run } = readScript(name);
    expect(
      revisionWarnings({ run: { ...run, engineRevision: 8 }, playhead: 30 * S }, CLI_WORDS.en),
    ).toEqual([]);
  },
);

test('an old run that ends while a loss is pending warns that it is counted differently', () => {
  const { run } = readScript('update-under-way.txt');
  const simulation = simulated(run, 2 * S);
  while (!simulation.measures().pendingLosses && simulation.now < 3 * S)
    simulation.runUntil(simulation.nextAt());
  expect(simulation.measures().retractedLosses).toBeUndefined();
  const scenario = { ...simulation.scenario, duration: simulation.now };
  expect(replayedDifferences({ ...run, engineRevision: 6 }, scenario, 0)).toEqual([
    'retracted-loss',
  ]);
});

test.each([
  ['a crash', {}, outage('a', S, 9 * S), true],
  ['a takeover', {}, [TAKEOVER], true],
  ['a pause', {}, pause('a', S, 9 * S), true],
  ['an automatic takeover', { policy: { rules: [{ takeover: true }] } }, [], true],
  ['a crash only after it', {}, outage('a', 8 * S, 9 * S), false],
  ['a crash under tunable', { mode: 'tunable' }, outage('a', S, 9 * S), false],
])(
  'an old link with a switch and %s warns only if its count may differ',
  (_, settings, faults, warns) => {
    const { scenario } = runOf(sites({}, []));
    const services = { main: { ...scenario.services.main, ...settings } };
    const changes = differencesSince(6, { ...scenario, services }, [
      ...faults,
      switchTo('ap', 7 * S),
    ]);
    expect(changes.includes('switch-ancestry')).toBe(warns);
  },
);
