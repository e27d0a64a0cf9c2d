import { expect, test } from 'vitest';
import { createSimulation } from '../../../src/engine/internal.ts';
import type { Flight, Run, Scenario } from '../../../src/engine/internal.ts';
import type { RaftMessage } from '../../../src/engine/protocol/raft/messages.ts';
import { messageSizeInBytes } from '../../../src/engine/protocol/raft/wire.ts';
import { parseScenario } from '../../../src/engine/scenario/schema.ts';
import { simulated, valueOf } from '../runs.ts';
import { clientAt, constant, scenarioFrom } from '../scenarios.ts';

function row(parts: Partial<Scenario> = {}): Scenario {
  const names = ['a', 'b', 'c'];
  return scenarioFrom({
    name: 'row',
    duration: 2_000_000,
    sites: names.map((id, i) => ({ id, lon: i, lat: 0 })),
    fibres: [
      { id: 'left', a: 'a', b: 'b', latency: constant(10_000) },
      { id: 'right', a: 'b', b: 'c', latency: constant(30_000) },
    ],
    services: { main: { mode: 'cp', hosts: names, initial: {} } },
    ...parts,
  });
}

function delivered(scenario: Scenario): Flight[] {
  valueOf(parseScenario(scenario));
  const flights: Flight[] = [];
  const watcher = {
    clone: () => watcher,
    delivered: (flight: Flight): void => void flights.push(flight),
  };
  const run: Run = { scenario, settings: [], seed: 2, interventions: [], engineRevision: 1 };
  createSimulation(run, { observers: () => [watcher] }).runUntil(2_000_000);
  return flights;
}

/** Returns the distinct latencies of a two-second run, keyed by "<from><to> <kind>". */
function times(scenario: Scenario): Map<string, Set<number>> {
  const seen = new Map<string, Set<number>>();
  for (const { from, to, kind, sentAt, dueAt } of delivered(scenario)) {
    const name = `${'abc'[from]}${'abc'[to]} ${kind}`;
    seen.set(name, (seen.get(name) ?? new Set()).add(dueAt - sentAt));
  }
  return seen;
}

function between(seen: Map<string, Set<number>>, ends: string, kinds = /./): number[] {
  const all = [...seen].filter(([name]) => name.startsWith(ends) && kinds.test(name.slice(3)));
  return [...new Set(all.flatMap(([, took]) => [...took]))];
}

test('a link can have a different latency in the reverse direction', () => {
  const scenario = row();
  scenario.fibres[0]!.reverse = constant(4_000);
  const seen = times(scenario);
  expect([between(seen, 'ab'), between(seen, 'ba')]).toEqual([[10_000], [4_000]]);
  expect([between(seen, 'ac'), between(seen, 'ca')]).toEqual([[40_000], [34_000]]);
});

test('vote requests and vote replies can each be given their own latency', () => {
  const scenario = row();
  scenario.fibres[0]!.classes = { vote: constant(2_000), 'vote-reply': constant(12_000) };
  const seen = times(scenario);
  const votes = between(seen, 'ab', /^(pre-vote|request-vote)$/);
  const answers = between(seen, 'ab', /^(pre-vote|request-vote)-reply$/);
  expect([...votes, ...between(seen, 'ba', /^(pre-vote|request-vote)$/)]).toContain(2_000);
  expect([...answers, ...between(seen, 'ba', /vote-reply$/)]).toContain(12_000);
  expect(new Set([...votes, ...answers]).size).toBeLessThanOrEqual(2);
  expect([...between(seen, 'ab', /append/), ...between(seen, 'ba', /append/)]).toContain(10_000);
});

test('a latency set from one site to another replaces the sum of the link latencies on that route, in that direction only', () => {
  const paths = [{ from: 'a', to: 'c', latency: constant(7_000) }];
  const seen = times(row({ paths }));
  expect(between(seen, 'ac')).toEqual([7_000]);
  expect(between(seen, 'ca')).toEqual([40_000]);
  expect(between(seen, 'ab')).toEqual([10_000]);
});

test('the `crossRegionDelay` delay is added to every message between regions', () => {
  const scenario = row({ crossRegionDelay: 75_000 });
  scenario.sites[2]!.region = 'abroad';
  const seen = times(scenario);
  expect(between(seen, 'ab')).toEqual([10_000]);
  expect(between(seen, 'bc')).toEqual([105_000]);
  expect(between(seen, 'ac')).toEqual([115_000]);
});

test('validation names the faulty field in an invalid site-to-site latency or initial Raft state', () => {
  const problem = (parts: Partial<Scenario>): string[] => {
    const parsed = parseScenario(row(parts));
    return parsed.ok ? [] : [parsed.problem.kind, parsed.problem.path];
  };
  const path = { from: 'a', to: 'c', latency: constant(1) };
  expect(problem({ paths: [{ ...path, to: 'd' }] })).toEqual(['unknown-reference', 'paths.0.to']);
  expect(problem({ paths: [path, path] })).toEqual(['duplicate', 'paths.1']);
  expect(problem({ paths: [{ ...path, to: 'a' }] })).toEqual(['contradicts', 'paths.0.to']);
  const start = (past: object): Partial<Scenario> => ({
    services: {
      main: { mode: 'cp', hosts: ['a', 'b', 'c'], initial: {}, raft: { start: { a: past } } },
    },
  });
  expect(problem(start({ log: [2, 1] }))).toEqual([
    'contradicts',
    'services.main.raft.start.a.log.1',
  ]);
  expect(problem(start({ log: [1, 2], term: 1 }))).toEqual([
    'contradicts',
    'services.main.raft.start.a.term',
  ]);
  expect(problem(start({ log: [1, 2], term: 3 }))).toEqual([]);
});

test('a replica’s configured initial log and term survive a crash', () => {
  const scenario = row({ timeline: [{ kind: 'crash', at: 1_000, host: 'b' }] });
  scenario.services['main']!.raft = { start: { b: { log: [1, 1, 3], term: 5 } } };
  const run: Run = { scenario, settings: [], seed: 1, interventions: [], engineRevision: 1 };
  const simulation = simulated(run, 500);
  expect(simulation.facts(1)).toMatchObject({ term: 5, lastLogIndex: 3 });
  expect(simulation.intervene({ kind: 'restart', at: 2_000, host: 'b' })?.kind).toBe(
    'changes-nothing',
  );
  simulation.runUntil(1_500);
  expect(simulation.intervene({ kind: 'restart', at: 2_000, host: 'b' })).toBeNull();
  simulation.runUntil(2_500);
  expect(simulation.facts(1)).toMatchObject({ term: 5, lastLogIndex: 3 });
});

test('a link’s bandwidth adds a delay proportional to message size', () => {
  // 10 bytes per ms, so each byte adds 0.1 ms.
  const capacity = 10_000;
  const onTheWire = (flight: Flight): number =>
    messageSizeInBytes(flight.payload as RaftMessage) * 100;
  const scenario = row({
    timeline: [{ kind: 'storm', at: 1_000_000, fibres: ['left'], duration: 1_000_000 }],
  });
  scenario.fibres[0]!.capacity = capacity;
  // Use datagrams, so that retransmissions after the injected packet loss add no delay.
  scenario.transport = 'datagram';
  const flights = delivered(scenario).filter(({ from, to }) => from + to === 1);
  const calm = flights.filter(({ dueAt }) => dueAt < 1_000_000);
  const stormy = flights.filter(({ sentAt }) => sentAt > 1_000_000);
  for (const flight of calm) {
    expect(flight.dueAt - flight.sentAt).toBe(10_000 + onTheWire(flight));
  }
  for (const flight of stormy) {
    expect(flight.dueAt - flight.sentAt).toBe(30_000 + Math.ceil(onTheWire(flight) / 0.6));
  }
  expect(new Set(calm.map(onTheWire)).size).toBeGreaterThan(1);
  expect(stormy.length).toBeGreaterThan(10);
});

test('a link can duplicate a message between replicas, and each copy gets its own delay', () => {
  const scenario = row({
    clients: [clientAt('a', { id: 'phone', host: 'c', deadline: 900_000 })],
    services: { main: { mode: 'tunable', hosts: ['a', 'b', 'c'], initial: { wallet: 1 } } },
    timeline: [
      { kind: 'invoke', at: 1_000_000, client: 'phone', request: { kind: 'check', key: 'wallet' } },
    ],
  });
  scenario.fibres = scenario.fibres.map((fibre) => ({
    ...fibre,
    latency: { kind: 'uniform', min: 10_000, max: 30_000 },
    duplication: 1,
  }));
  const asked = (flights: Flight[], kind: string) =>
    flights.filter((flight) => flight.kind === kind);
  const flights = delivered(scenario);
  const questions = asked(flights, 'read-request');
  expect(questions).toHaveLength(2);
  expect(questions[0]!.payload).toBe(questions[1]!.payload);
  expect(questions[0]!.dueAt).not.toBe(questions[1]!.dueAt);
  // The request arrives twice and each reply is duplicated, so there are four replies. Client messages are never
  // duplicated.
  expect(asked(flights, 'read-reply')).toHaveLength(4);
  expect([asked(flights, 'request').length, asked(flights, 'reply').length]).toEqual([1, 1]);
  scenario.fibres = scenario.fibres.map((fibre) => ({ ...fibre, duplication: 0.25 }));
  const beats = asked(delivered(scenario), 'heartbeat').length;
  scenario.fibres = scenario.fibres.map((fibre) => ({ ...fibre, duplication: 0 }));
  const once = asked(delivered(scenario), 'heartbeat').length;
  expect(beats / once).toBeGreaterThan(1.1);
  expect(beats / once).toBeLessThan(1.4);
});
