import { expect, test } from 'vitest';
import type { Intervention, Simulation } from '../../../../src/engine/internal.ts';
import type { RaftScenarioSettings } from '../../../../src/engine/protocol/raft/settings-schema.ts';
import type { RaftState } from '../../../../src/engine/protocol/raft/state.ts';
import { mumbai } from '../../../../src/engine/scenario/library/mumbai.ts';
import { ISLAND, ms, outcomes, pay, simulated } from '../../runs.ts';

const ALL = mumbai.hosts.map(({ id }) => id);
const SOUTH = ['nariman-point', 'worli'];
const NORTH = ['bkc', 'andheri', 'vashi'];

const members = (at: number, hosts: string[]): Intervention => ({
  kind: 'members',
  at,
  service: 'main',
  hosts,
});

/** Partitions South Mumbai at 4 s, after any membership changes in `timeline`, then has both clients pay. */
function cutOff(
  raft: RaftScenarioSettings,
  timeline: Intervention[],
  interventions: Intervention[] = [],
) {
  const main = mumbai.services['main']!;
  const scenario = {
    ...mumbai,
    name: 'members',
    services: { main: { ...main, raft: { ...main.raft, ...raft } } },
    timeline: [...timeline, { kind: 'cut' as const, at: ms(4000), fibres: ISLAND }],
  };
  const acts = [pay(ms(6000), 'asha', 100), pay(ms(6000), 'ravi', 50), ...interventions];
  return simulated({ scenario, interventions: acts.toSorted((a, b) => a.at - b.at) }, ms(9000));
}

const groupsOf = ({ replicas }: Simulation) =>
  replicas.map(({ state }) => (state as RaftState).configuration.groups);

test('the side of a partition with a majority of the voters is the available one', () => {
  expect(outcomes(cutOff({}, []))).toEqual(['failed', 'ok']);
  // Client Asha is on the southern side of the partition, client Ravi on the northern side.
  expect(outcomes(cutOff({ members: [...SOUTH, 'bkc'] }, []))).toEqual(['ok', 'failed']);
});

test.each(['joint', 'single-server'] as const)(
  'a Raft membership change (method: %s) changes which side of a later partition has the majority',
  (membership) => {
    const raft = { members: [...SOUTH, 'bkc'], membership };
    const simulation = cutOff(raft, [members(ms(2000), ALL)]);
    expect(outcomes(simulation)).toEqual(['failed', 'ok']);
    expect(groupsOf(simulation)).toEqual(ALL.map(() => [[0, 1, 2, 3, 4]]));
  },
);

test('a sole Raft voter remains leader when all other replicas crash', () => {
  const others = ALL.filter((id) => id !== 'bkc');
  const silent = others.map((host): Intervention => ({ kind: 'crash', at: ms(3000), host }));
  const simulation = cutOff({}, [members(ms(2000), ['bkc']), ...silent]);
  const bkc = ALL.indexOf('bkc');
  const before = simulated(simulation.run, ms(3000)).facts(bkc)!;
  expect(before.role).toBe('leader');
  expect(simulation.facts(bkc)).toMatchObject({ role: 'leader', term: before.term });
});

test('a membership change made during a run is applied, and replays identically', () => {
  const simulation = simulated({}, ms(2000));
  expect(simulation.intervene(members(ms(2001), ALL))).toEqual({ kind: 'changes-nothing' });
  expect(simulation.intervene(members(ms(2001), ['pune']))).toMatchObject({ what: 'pune' });
  expect(simulation.intervene(members(ms(2001), NORTH))).toBeNull();
  simulation.runUntil(ms(4000));
  expect(groupsOf(simulation)).toEqual(ALL.map(() => [[2, 3, 4]]));
  const again = simulated(simulation.run, ms(4000));
  expect(again.traceHash()).toBe(simulation.traceHash());
});
