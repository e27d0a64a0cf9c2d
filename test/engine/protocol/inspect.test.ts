import { expect, test } from 'vitest';
import { noteToEventLogLine } from '../../../src/engine/internal.ts';
import type {
  DynamoInspection,
  Mode,
  RaftInspection,
  Simulation,
} from '../../../src/engine/internal.ts';
import { inspectDynamo } from '../../../src/engine/protocol/dynamo/inspect.ts';
import { inspectRaft } from '../../../src/engine/protocol/raft/inspect.ts';
import * as bareDynamo from '../../trace/dynamo/cluster.ts';
import { elected } from '../../trace/raft/cluster.ts';
import { runOf, simulated, simulationOf } from '../runs.ts';

const CUT_OFF = 10_000_000;

function raftsOf(simulation: Simulation): RaftInspection[] {
  return simulation.replicas.map(({ slot }) => {
    const inside = simulation.inside(slot);
    if (inside?.protocol !== 'raft') throw new Error(`replica ${slot} shows no Raft`);
    return inside as RaftInspection;
  });
}

test('the leader’s inspected log agrees with each follower’s at the reported match index', () => {
  const simulation = simulated({ scenario: 'mumbai-island-cut', mode: 'cp' }, CUT_OFF - 1);
  const rafts = raftsOf(simulation);
  const leaders = rafts.filter(({ role }) => role === 'leader');
  expect(leaders).toHaveLength(1);
  const [{ entries, lastIndex, match, commitIndex, term }] = leaders as [RaftInspection];
  expect(match).toHaveLength(rafts.length - 1);
  const agreed = match.filter(({ index }) => index >= commitIndex);
  expect(agreed.length).toBeGreaterThanOrEqual(Math.floor(rafts.length / 2));
  for (const { replica, index } of match) {
    const other = rafts[replica]!;
    expect(other.term).toBe(term);
    expect(other.match).toEqual([]);
    expect(other.entries.find((entry) => entry.index === index)).toEqual(
      entries.find((entry) => entry.index === index),
    );
  }
  expect(entries.length).toBeLessThanOrEqual(48);
  expect(entries.map(({ index }) => lastIndex - index).toReversed()).toEqual([...entries.keys()]);
  const commands = entries.filter(({ kind }) => kind === 'command');
  expect(commands.length).toBeGreaterThan(10);
  for (const { id } of commands) expect(simulation.operation(id)?.op.f).toBe('update');
});

test('inspecting a long Raft log returns only the newest 48 entries', () => {
  const cluster = elected({ size: 1 });
  expect(inspectRaft(cluster.state(0)).entries.map(({ kind, id }) => [kind, id])).toEqual([
    ['configuration', 0],
    ['no-op', 0],
  ]);
  for (let data = 1; data <= 60; data++) cluster.invoke(0, { f: 'write', key: 'x', data });
  const { entries, lastIndex } = inspectRaft(cluster.state(0));
  expect(entries).toHaveLength(48);
  expect(entries.at(-1)!.index).toBe(lastIndex);
});

test('inspecting a replica lists the votes it has received only while it is a candidate', () => {
  const simulation = simulationOf({ scenario: 'mumbai-island-cut', mode: 'cp' });
  const counts = new Set<number>();
  while (simulation.now < 2_000_000) {
    simulation.runUntil(simulation.nextAt());
    for (const [slot, { role, votes }] of raftsOf(simulation).entries()) {
      expect(votes.includes(slot)).toBe(role === 'candidate' || role === 'pre-candidate');
      if (votes.length > 0) counts.add(votes.length);
    }
  }
  expect(counts).toEqual(new Set([1, 2]));
});

test('the inspector lists a Dynamo replica’s stored versions and the hints that it holds for peers suspected to be down', () => {
  const simulation = simulationOf({ scenario: 'mumbai-island-cut', mode: 'ap' });
  simulation.runUntil(CUT_OFF + 5_000_000);
  for (const { slot } of simulation.replicas) {
    const shown = simulation.inside(slot);
    if (shown?.protocol !== 'dynamo') throw new Error(`replica ${slot} shows no Dynamo`);
    const inside = shown as DynamoInspection;
    expect(inside.versions).toHaveLength(inside.keys);
    for (const { key, id, data } of inside.versions) {
      expect(simulation.held(slot, key)).toEqual({ id, data });
    }
    expect(inside.hintCount).toBeGreaterThan(0);
    expect(inside.hints).toHaveLength(Math.min(48, inside.hintCount));
    for (const { owner } of inside.hints) expect(inside.suspected).toContain(owner);
  }
});

test('the inspector lists suspected replicas by index, not in the order in which they went silent', () => {
  const nodes = new bareDynamo.Cluster(3);
  nodes.run(1_000_000, bareDynamo.groups([0, 1], [2]));
  nodes.run(1_000_000, bareDynamo.groups([0], [1], [2]));
  expect(inspectDynamo(nodes.state(0)).suspected).toEqual([1, 2]);
});

test('inspecting a crashed replica returns undefined', () => {
  const simulation = simulated(
    { interventions: [{ kind: 'crash', at: 1_000_000, host: 'bkc' }] },
    1_000_001,
  );
  const down = simulation.replicas.filter(({ up }) => !up);
  expect(down).toHaveLength(1);
  for (const { slot, up } of simulation.replicas) {
    expect(simulation.inside(slot) !== undefined).toBe(up);
  }
});

test.each<Mode>(['cp', 'ap'])(
  '`noteToEventLogLine` builds the same entry for a protocol event as the event log does (mode %s)',
  (mode) => {
    const run = runOf({ scenario: 'mumbai-island-cut', mode });
    const simulation = simulated(run, CUT_OFF + 5_000_000, { notes: true });
    const recordOf = simulation.operation.bind(simulation);
    let compared = 0;
    for (const { time, slot, note } of simulation.notes) {
      const logged = simulation.chronicle.find(
        ({ first, count, event }) => first === time && count === 1 && event === note,
      );
      if (!logged) continue;
      const line = noteToEventLogLine({ time, slot, note }, recordOf);
      expect(line).toMatchObject({ slot, last: logged.last, all: logged.all });
      expect(line.operations.map(({ id }) => id)).toEqual(logged.operations.map(({ id }) => id));
      compared++;
    }
    expect(compared).toBeGreaterThan(10);
  },
);
