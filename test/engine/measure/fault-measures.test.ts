import { expect, test } from 'vitest';
import type { Intervention, Simulation } from '../../../src/library.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { bothWays, check, simulated, update } from '../runs.ts';

const MS = 1000;
const NARIMAN = 0;
const ANDHERI = 3;
const HOSTS = mumbai.hosts.map(({ id }) => id);

const pay = (ms: number, client: string, amount = 100): Intervention =>
  update(ms * MS, client, 'wallet', { kind: 'pay', amount });
const checks = (ms: number, client: string): Intervention => check(ms * MS, client);
type PairKind = 'block' | 'unblock' | 'hold' | 'release';
const pairs = (kind: PairKind, ms: number, ...list: [string, string][]): Intervention => ({
  kind,
  at: ms * MS,
  pairs: list,
});
const allOf = (host: string): [string, string][] =>
  HOSTS.filter((other) => other !== host).flatMap((other) => bothWays(host, other));

function play(
  until: number,
  interventions: readonly Intervention[],
  antiEntropyMs = 0,
): Simulation {
  return simulated(
    {
      mode: 'ap',
      settings: [
        { path: 'services.main.readRepair', value: 'off' },
        { path: 'services.main.dynamo.antiEntropyInterval', value: antiEntropyMs * MS },
      ],
      seed: 1,
      interventions: interventions.toSorted((a, b) => a.at - b.at),
    },
    until * MS,
  );
}

function causeOf(simulation: Simulation): unknown {
  const { violations } = simulation.measures();
  expect(violations).toHaveLength(1);
  return violations[0]!.cause;
}

test('when blocking messages between two hosts makes a read stale, the reported cause names those hosts', () => {
  const simulation = play(3000, [
    pairs('block', 1900, ['nariman-point', 'andheri']),
    pay(2000, 'asha'),
    checks(2300, 'ravi'),
  ]);
  expect(causeOf(simulation)).toMatchObject({ kind: 'cut', pair: [NARIMAN, ANDHERI] });
  const died = simulation.flights(2000 * MS).filter(({ death }) => death?.why === 'block');
  expect(died.length).toBeGreaterThan(0);
  expect(died.every(({ from, to }) => from === NARIMAN && to === ANDHERI)).toBe(true);
});

test('a stale read on an isolated host is blamed on the isolation, even if the missed write was never sent to that host', () => {
  const simulation = play(3500, [
    pairs('block', 1000, ...allOf('andheri')),
    pay(2500, 'asha'),
    checks(2800, 'ravi'),
  ]);
  expect(causeOf(simulation)).toMatchObject({
    kind: 'cut',
    pair: expect.arrayContaining([ANDHERI]),
    holder: NARIMAN,
    replica: ANDHERI,
  });
});

test('when the user holds back a replication message, the resulting stale read is attributed to that delay', () => {
  const interventions = [
    pairs('hold', 1900, ['nariman-point', 'andheri']),
    pay(2000, 'asha'),
    checks(2300, 'ravi'),
    pairs('release', 2600, ['nariman-point', 'andheri']),
    checks(2800, 'ravi'),
  ];
  const simulation = play(3500, interventions);
  const cause = causeOf(simulation) as { lag: number };
  expect(cause).toMatchObject({ kind: 'lag', waited: 'held' });
  // `lag` runs from when the write first reached a replica (by 2,050 ms) to the stale read's reply (about 2,302 ms).
  expect(cause.lag).toBeGreaterThan(240 * MS);
  expect(cause.lag).toBeLessThan(300 * MS);
  expect(simulation.history.at(-1)!.seen?.data).toBe(500);
});

test('a stale read caused by a paused replica is attributed to the pause', () => {
  const simulation = play(3500, [
    { kind: 'pause', at: 1995 * MS, host: 'andheri' },
    pay(2000, 'asha'),
    checks(2010, 'ravi'),
    { kind: 'resume', at: 2200 * MS, host: 'andheri' },
  ]);
  expect(causeOf(simulation)).toMatchObject({ kind: 'lag', waited: 'paused' });
});

test('with clock skew, last-writer-wins discards a payment in favour of an earlier one that had already completed', () => {
  const simulation = play(
    12_000,
    [
      { kind: 'skew', at: 1500 * MS, host: 'andheri', offset: 10_000 * MS },
      pairs('block', 1900, ['andheri', 'nariman-point']),
      pay(2000, 'ravi'),
      pay(2300, 'asha'),
      pairs('unblock', 3000, ['andheri', 'nariman-point']),
    ],
    1000,
  );
  const [ravi, asha] = simulation.history;
  expect(simulation.measures().lostWrites).toMatchObject([
    { version: asha!.id, replacedBy: ravi!.id, cause: 'skew' },
  ]);
});

test('the availability metrics (total, sticky and majority) ignore a request that times out at a paused replica', () => {
  const paused = play(4000, [
    { kind: 'pause', at: 1500 * MS, host: 'nariman-point' },
    pay(2000, 'asha'),
  ]);
  expect(paused.history[0]).toMatchObject({ outcome: 'unknown', why: 'timed-out' });
  const none = { answered: 0, closed: 0 };
  expect(paused.measures().formal).toEqual({ total: none, sticky: none, majority: none });
  const resumed = play(4000, [
    { kind: 'pause', at: 1500 * MS, host: 'nariman-point' },
    pay(2000, 'asha'),
    { kind: 'resume', at: 2400 * MS, host: 'nariman-point' },
  ]);
  const one = { answered: 1, closed: 1 };
  // Once answered, the request counts. Sticky availability still excludes it, because the replica was paused when it
  // was sent.
  expect(resumed.measures().formal).toEqual({ total: one, sticky: none, majority: one });
});

test('a request counts toward the `majority` availability metric only if its replica can reach a majority', () => {
  const reach = (...list: [string, string][]): number =>
    play(4000, [pairs('block', 1500, ...list), pay(2000, 'asha')]).measures().formal.majority
      .closed;
  const out = (...to: string[]): [string, string][] =>
    to.map((host): [string, string] => ['nariman-point', host]);
  expect(reach(...out('worli', 'bkc'))).toBe(1);
  expect(reach(...out('worli', 'bkc', 'vashi'))).toBe(0);
});

test('replicas do not converge while messages are held, and converge soon after the release', () => {
  const held = [pairs('hold', 1500, ...allOf('andheri')), pay(2000, 'asha')];
  expect(play(8000, held).measures().convergedAt).toBeNull();
  const released = play(12_000, [...held, pairs('release', 8000, ...allOf('andheri'))]);
  const { convergedAt } = released.measures();
  expect(convergedAt).toBeGreaterThanOrEqual(8000 * MS);
  expect(convergedAt).toBeLessThan(9000 * MS);
});

test('a paused replica is ignored when checking that replicas agree, and catches up when it resumes', () => {
  const paused: Intervention[] = [
    { kind: 'pause', at: 1500 * MS, host: 'andheri' },
    pay(2000, 'asha'),
  ];
  expect(play(4000, paused).measures().agree).toBe(true);
  const resumed = play(12_000, [...paused, { kind: 'resume', at: 8000 * MS, host: 'andheri' }]);
  expect(resumed.measures().convergedAt).toBeGreaterThanOrEqual(8000 * MS);
  expect(resumed.held(ANDHERI, 'wallet')?.data).toBe(500);
});

test('a client that is moved to the other side of a partition uses its new host', () => {
  const simulation = play(5000, [
    { kind: 'cut', at: 1400 * MS, fibres: ['mahim-causeway', 'dadar-sion-rail', 'harbour'] },
    { kind: 'move', at: 1500 * MS, client: 'asha', host: 'andheri' },
    pay(2000, 'asha'),
    checks(3000, 'asha'),
    { kind: 'move', at: 3500 * MS, client: 'asha', host: 'nariman-point' },
    checks(4000, 'asha'),
  ]);
  const [paid, read, home] = simulation.history;
  expect([paid!.replica, read!.replica]).toEqual([ANDHERI, ANDHERI]);
  expect(read!.seen).toEqual({ id: paid!.id, data: 500 });
  expect([paid!.place, read!.place, home!.place]).toEqual([ANDHERI, ANDHERI, NARIMAN]);
  const { byPlace } = simulation.measures();
  expect([byPlace[ANDHERI], byPlace[NARIMAN]]).toEqual([
    { answered: 2, closed: 2 },
    { answered: 1, closed: 1 },
  ]);
  // Back on her original replica, the client does not see the payment that she made on the other side.
  expect(home!.seen?.data).toBe(600);
});
