import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import { replayedDifferences } from '../../src/engine/run/replayed-differences.ts';
import { differencesSince } from '../../src/engine/run/revisions.ts';
import { forAll } from '../for-all.ts';
import { sized } from '../tiers.ts';
import { outage, partition, switchTo, update } from './runs.ts';
import { BALANCE, MS, S, runOf, sites } from './shipping-sites.ts';

const TAKEOVER = { kind: 'takeover', at: 5 * S, service: 'main', host: 'b' };

const STANDBYS = { members: ['a'], shipEvery: { a: S, b: S } };
const CUT = partition(['a-b', 'a-c'], 4 * S, 10 * S);

const pause = (host: string, from: number, to: number) => [
  { kind: 'pause', at: from, host },
  { kind: 'resume', at: to, host },
];

/** Payment `i` takes 2^i rupees, so the balance says which payments survived. */
function played(
  payments: [seconds: number, client: string][],
  others: object[],
  { raft = STANDBYS, mode = 'cp', cut = CUT, until = 30 * S } = {},
) {
  const scenario = sites(
    raft,
    [
      ...cut,
      ...payments.map(([at, client], i) =>
        update(Math.round(at * S), client, 'x', { kind: 'pay', amount: 2 ** i }),
      ),
      ...others,
    ].toSorted((a, b) => a.at - b.at),
  );
  const clients = ['a', 'b', 'a1', 'a2', 'a3'].map((id) => {
    const { workload: _, ...client } = scenario.clients.find(({ host }) => host === id[0]);
    return { ...client, id, key: 'x' };
  });
  const services = { main: { ...scenario.services.main, mode } };
  const simulation = createSimulation(runOf({ ...scenario, duration: 30 * S, services, clients }));
  simulation.runUntil(until);
  return simulation;
}

/** Expects exactly the confirmed payments that the balance lacks to count as lost. Returns their number. */
function checkedLosses(simulation): number {
  const taken = BALANCE - simulation.held(0, 'x').data;
  const missing = simulation.history.filter(
    ({ op, outcome }) => outcome === 'ok' && !(taken & op.change.amount),
  );
  const lost = simulation.measures().lostWrites.map(({ version }) => version);
  expect(new Set(lost)).toEqual(new Set(missing.map(({ id }) => id)));
  return missing.length;
}

test('the lost payments explain the balance after any crashes, pauses, partitions, takeovers and switches', () => {
  const moment = fc.integer({ min: 20, max: 200 }).map((step) => step * 50 * MS);
  const host = fc.constantFrom('a', 'b', 'c');
  const mode = fc.constantFrom('cp', 'ap', 'tunable');
  const faults = [
    outage,
    pause,
    (one, from, to) =>
      partition(
        ['a-b', 'a-c', 'b-c'].filter((fibre) => fibre.includes(one)),
        from,
        to,
      ),
    (one, at) => [{ ...TAKEOVER, at, host: one }],
  ];
  const fault = fc
    .tuple(fc.constantFrom(...faults), host, moment, moment)
    .map(([make, one, at, length]) => make(one, at, at + length / 2));
  const payment = fc.tuple(
    moment.map((at) => (at + 7 * MS) / S),
    fc.constantFrom('a', 'b', 'a1'),
  );
  let losses = 0;
  forAll(
    sized(60, 2500),
    fc.noBias(fc.array(payment, { minLength: 1, maxLength: 16, size: 'max' })),
    fc.noBias(fc.array(fault, { minLength: 1, maxLength: 4 })),
    fc.noBias(fc.array(fc.tuple(mode, moment), { minLength: 1, maxLength: 3 })),
    fc.record({ raft: fc.constantFrom({}, STANDBYS), mode }),
    (payments, planned, switches, settings) => {
      const others = [...planned.flat(), ...switches.map((one) => switchTo(...one))];
      losses += checkedLosses(played(payments, others, { ...settings, cut: [] }));
    },
  );
  expect(losses).toBeGreaterThan(0);
});

test.each([
  ['while it is down', 8.5 * S],
  ['after a second switch', 30 * S],
])('the forked log of a replica that missed a switch rolls back no payment %s', (_, until) => {
  const others = [
    TAKEOVER,
    ...outage('c', 6 * S, 10 * S),
    switchTo('ap', 7 * S),
    switchTo('cp', 9 * S),
  ];
  const simulation = played([[8, 'b']], others, { cut: [], until });
  expect(simulation.held(0, 'x').data).toBe(BALANCE - 1);
  expect(simulation.measures().lostWrites).toEqual([]);
});

describe.each([
  ['to AP', [switchTo('ap', 7 * S)]],
  ['to tunable', [switchTo('tunable', 7 * S)]],
  ['before the new primary’s first write', [switchTo('tunable', 5.4 * S)]],
  ['to AP and back', [switchTo('ap', 7 * S), switchTo('cp', 11.5 * S)]],
  [
    'to AP for the second time',
    [switchTo('ap', S / 4), switchTo('cp', S / 2), switchTo('ap', 7 * S)],
  ],
  ['with the old primary down', [...outage('a', 6.9 * S, 8 * S), switchTo('ap', 7 * S)]],
  ['with the new primary down', [...outage('b', 6.9 * S, 11 * S), switchTo('ap', 7 * S)]],
])('after a split brain, with a switch %s', (_, others) => {
  test.each(['a', 'b', 'nobody'])(
    'the lost payments explain the balance if %s pays last',
    (last) => {
      const payments = [
        [1.5, 'a'],
        [2, 'a'],
        [4.5, 'a'],
        [5.5, 'b'],
        [6, 'a'],
        [6.5, 'b'],
        [9, last],
      ];
      const simulation = played(
        payments.filter(([, client]) => client !== 'nobody'),
        [TAKEOVER, ...others],
      );
      expect(checkedLosses(simulation)).toBeGreaterThan(0);
    },
  );
});

test('a payment that only the leader has is lost, although a replica was paused at the switch', () => {
  const simulation = played(
    [
      [1.007, 'a'],
      [7.007, 'a'],
      [7.057, 'b'],
    ],
    [switchTo('cp', S), ...pause('c', 4700 * MS, 7075 * MS), switchTo('ap', 7050 * MS)],
    { cut: [] },
  );
  expect(checkedLosses(simulation)).toBe(1);
});

test('an update that had read two payments from before the switch brings both back', () => {
  const simulation = played(
    [
      [1.357, 'a'],
      [1.507, 'a'],
      [1.807, 'a'],
      [2.057, 'b'],
    ],
    [...pause('c', 1200 * MS, 2400 * MS), switchTo('tunable', 1800 * MS)],
    { cut: [] },
  );
  expect(checkedLosses(simulation)).toBe(1);
  expect(simulation.measures().retractedLosses).toBe(2);
});

test('a payment survives in a concurrent one that follows it in the log and is never answered', () => {
  const simulation = played(
    [
      [1.057, 'a'],
      [1.057, 'b'],
      [1.257, 'b'],
      [1.707, 'b'],
      [1.807, 'a'],
    ],
    [switchTo('ap', 1350 * MS)],
    {
      raft: {},
      cut: [
        ...partition(['a-b', 'b-c'], 1100 * MS, 1650 * MS),
        ...partition(['a-b', 'a-c'], 1700 * MS, 2300 * MS),
      ],
    },
  );
  expect(checkedLosses(simulation)).toBe(1);
});

test('the first write after a switch to CP builds on the merged data, whatever its replica held', () => {
  const simulation = played(
    [
      [1.207, 'a'],
      [1.657, 'b'],
      [3.457, 'b'],
    ],
    [
      switchTo('tunable', 2050 * MS),
      switchTo('cp', 2350 * MS),
      ...pause('c', 2550 * MS, 4150 * MS),
      ...outage('a', 3500 * MS, 5250 * MS),
    ],
    { raft: {}, cut: partition(['a-c', 'b-c'], 1300 * MS, 2150 * MS) },
  );
  expect(simulation.history.at(-1).outcome).toBe('unknown');
  expect(checkedLosses(simulation)).toBe(0);
});

describe.each([
  ['the first switch', []],
  ['a later switch', [switchTo('ap', S / 4), switchTo('cp', S / 2)]],
])('if only the leader has three concurrent blind writes at %s', (_, earlier) => {
  const sets = [1, 2, 3].map((i) => update(4.5 * S, `a${i}`, 'x', { kind: 'set', amount: i }));
  const play = () => played([[9, 'b']], [...earlier, ...sets, switchTo('ap', 7 * S)]);

  test('all three are lost', () => {
    expect(play().measures().lostWrites).toHaveLength(3);
  });

  test('an old link warns of the changed count', () => {
    const { run, scenario } = play();
    const changes = replayedDifferences({ ...run, engineRevision: 6 }, scenario, 0);
    expect(changes).toEqual(['switch-ancestry']);
  });
});

test('payments that a replica restored from its snapshot before a switch are not lost', () => {
  const simulation = played(
    [
      [1.5, 'a'],
      [2, 'a'],
      [4.5, 'a'],
      [9, 'b'],
    ],
    [TAKEOVER, ...outage('b', 5.3 * S, 6.8 * S), switchTo('ap', 7 * S)],
  );
  expect(simulation.held(0, 'x').data).toBe(BALANCE - 1 - 2 - 8);
  expect(simulation.measures().lostWrites).toMatchObject([{ version: simulation.history[2].id }]);
});

test('payments on the disk of a replica that is down at the switch are lost only once it is back', () => {
  const simulation = played(
    [
      [2.05, 'b'],
      [3.55, 'a'],
      [5.15, 'a'],
      [9.05, 'b'],
    ],
    [...outage('b', 2.1 * S, 5.5 * S), ...outage('a', 5.6 * S, 9.5 * S), switchTo('ap', 8.25 * S)],
  );
  expect(simulation.held(0, 'x').data).toBe(BALANCE - 8);
  expect(simulation.measures().lostWrites.map(({ at }) => at >= 9.5 * S)).toEqual([
    true,
    true,
    true,
  ]);
});

test('payments that a restarted primary applies in one step are both lost with its branch', () => {
  const simulation = played(
    [
      [1.95, 'b'],
      [2.75, 'a'],
      [3.55, 'a'],
    ],
    [
      switchTo('ap', S / 4),
      switchTo('cp', S / 2),
      ...outage('a', 2.8 * S, 3.4 * S),
      TAKEOVER,
      switchTo('ap', 6.8 * S),
    ],
  );
  expect(simulation.held(0, 'x').data).toBe(BALANCE - 1);
  expect(simulation.measures().lostWrites).toHaveLength(2);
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
    expect(changes).toEqual(warns ? ['switch-ancestry'] : []);
  },
);
