import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import { differencesSince } from '../../src/engine/run/revisions.ts';
import { outage, partition, switchTo, update } from './runs.ts';
import { BALANCE, S, runOf, sites } from './shipping-sites.ts';

const TAKEOVER = { kind: 'takeover', at: 5 * S, service: 'main', host: 'b' };

/** Payment `i` takes 2^i rupees, so the balance says which payments survived. */
function played(payments: [seconds: number, client: string][], others: object[]) {
  const scenario = sites(
    { members: ['a'], shipEvery: { a: S, b: S } },
    [
      ...partition(['a-b', 'a-c'], 4 * S, 10 * S),
      ...payments.map(([at, client], i) =>
        update(Math.round(at * S), client, 'x', { kind: 'pay', amount: 2 ** i }),
      ),
      ...others,
    ].toSorted((a, b) => a.at - b.at),
  );
  const clients = scenario.clients.slice(0, 2).map(({ site, host, service, access, deadline }) => ({
    id: host,
    site,
    host,
    service,
    access,
    deadline,
    key: 'x',
  }));
  const simulation = createSimulation(runOf({ ...scenario, clients }));
  simulation.runUntil(30 * S);
  return simulation;
}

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
      const lost = simulation.measures().lostWrites.map(({ version }) => version);
      const taken = BALANCE - simulation.held(0, 'x').data;
      const missing = simulation.history.filter(
        ({ op, outcome }) => outcome === 'ok' && !(taken & op.change.amount),
      );
      expect(missing.length).toBeGreaterThan(0);
      expect(new Set(lost)).toEqual(new Set(missing.map(({ id }) => id)));
    },
  );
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
