import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { judgedRequestOf } from '../../../src/engine/analysis/outcomes.ts';
import {
  createSimulation,
  diagramOf,
  loadSandboxFor,
  createReplayFromStart,
  withProtocol,
} from '../../../src/engine/internal.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';
import { ISLAND, blockage, check, ms, outage, partition, pay, runOf } from '../runs.ts';

const HOSTS = ['andheri', 'bkc', 'vashi', 'worli', 'nariman-point'];
const END = ms(9000);
const SERIAL = ['read', 'write'].map((field) => ({
  path: `services.main.${field}`,
  value: 'SERIAL',
}));
const sourceOf = (name) => readFileSync(`src/docs/protocols/${name}.js`, 'utf8');

const PROTOCOLS = {
  Raft: { mode: 'cp' },
  'Raft with local reads': {
    mode: 'cp',
    settings: [{ path: 'services.main.raft.reads', value: 'local' }],
  },
  'last write wins': { mode: 'ap' },
  quorums: { mode: 'tunable' },
  Paxos: { mode: 'tunable', settings: SERIAL },
  'the longest chain': { mode: 'longest-chain' },
  Tendermint: { mode: 'bft' },
  'a user’s primary and backups': { source: sourceOf('primary-backup') },
  'a user’s gossip': { source: sourceOf('gossip') },
};

const time = fc.integer({ min: 1000, max: 6000 }).map(ms);
const host = fc.constantFrom(...HOSTS);
const client = fc.constantFrom('asha', 'ravi');
const request = fc.oneof(
  fc.tuple(time, client).map(([at, who]) => [pay(at, who, 10)]),
  fc.tuple(time, client).map(([at, who]) => [check(at, who)]),
);
const fault = fc
  .tuple(time, fc.integer({ min: 200, max: 4000 }).map(ms), host, host, fc.nat(4))
  .map(([at, long, a, b, kind]) => {
    const pairs = [[a, a === b ? HOSTS[(HOSTS.indexOf(a) + 1) % 5] : b]];
    const held = [
      { kind: 'hold', at, pairs },
      { kind: 'release', at: at + long, pairs },
    ];
    return (
      [outage(a, at, at + long), blockage(pairs, at, at + long), held][kind] ??
      partition(ISLAND, at, at + long)
    );
  });
const drawn = fc.record({
  seed: fc.nat(1000),
  requests: fc.array(request, { minLength: 2, maxLength: 5 }),
  faults: fc.array(fault, { maxLength: 2 }),
  crowd: fc.constantFrom(0, 3),
  isScene: fc.boolean(),
});

/** How each message ended, by an observer that shares nothing with the diagram. */
function traced(run) {
  const ends = new Map();
  const observer = {
    delivered: ({ id, dueAt }) => ends.set(id, { end: 'arrived', endsAt: dueAt }),
    died: ({ id, death }) => ends.set(id, { end: death.why, endsAt: death.at }),
    resent: ({ id, death }) => ends.set(id, { end: death.why, endsAt: death.at }),
  };
  const simulation = createSimulation(run, { observers: () => [observer] });
  simulation.runUntil(END);
  return { simulation, ends };
}

const seen = { arrived: 0, lost: 0, values: 0, blamed: 0 };

test.each(Object.entries(PROTOCOLS))(
  'under %s, each arrow ends as the trace says, each value is the replica’s, and each marked request is blamed',
  async (_, { source, settings = [], ...rest }) => {
    const own = (run) => (source ? withProtocol(run, source) : run);
    await loadSandboxFor(own(runOf({})));
    const before = seen.arrived;
    await forAll(
      source ? sized(4, 40) : sized(10, 100),
      drawn,
      ({ seed, requests, faults, crowd, isScene }) => {
        const interventions = [...requests, ...faults].flat().toSorted((a, b) => a.at - b.at);
        const all = [...settings, ...(crowd ? [{ path: 'crowd.size', value: crowd }] : [])];
        const run = own(runOf({ ...rest, seed, settings: all, interventions }));
        const { simulation, ends } = traced(run);
        const about = isScene ? { from: ms(900), shows: ['elections', 'defeats'] } : {};
        const diagram = diagramOf(
          { simulation, replay: createReplayFromStart(run) },
          { service: 'main', key: 'wallet', ...about },
        );

        for (const { id, end, endsAt, sentAt } of diagram.messages.filter(
          (message) => message.end !== 'unsent',
        )) {
          if (end === 'flying' || end === 'waiting')
            expect(ends.get(id)?.endsAt ?? Infinity).toBeGreaterThanOrEqual(diagram.until);
          else expect({ end, endsAt }).toEqual(ends.get(id));
          expect(endsAt).toBeGreaterThanOrEqual(sentAt);
          seen[end === 'arrived' ? end : 'lost']++;
        }

        const past = createSimulation(run);
        const values = diagram.marks.filter(({ is }) => is === 'value');
        for (const { at, lane, slot, key, version, value } of values) {
          past.runUntil(at);
          expect(past.scenario.hosts[past.replicas[slot].host].id).toBe(diagram.lanes[lane].id);
          // Of several changes in one instant, the replica holds the last.
          if (values.findLast((one) => one.at === at && one.slot === slot).version !== version)
            continue;
          expect(past.held(slot, key)).toMatchObject({ id: version, data: value.data });
          seen.values++;
        }

        for (const { record, anomaly } of diagram.requests.filter((one) => one.record.outcome)) {
          const outcome = judgedRequestOf(simulation, record).outcome;
          expect(anomaly).toBe(
            ['staleRead', 'lostWrite', 'otherAnomaly'].includes(outcome) ? outcome : null,
          );
          seen.blamed += Number(anomaly !== null);
        }
      },
    );
    expect(seen.arrived).toBeGreaterThan(before);
  },
);

test('the drawn runs have lost messages, values and blamed requests', () => {
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(5);
});
