import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { outage, partition, runOf, SECOND } from '../runs.ts';
import { LinearizabilityChecker } from '../../../src/engine/checker/linearizability.ts';
import { StalenessMeter } from '../../../src/engine/checker/staleness.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import { completionEventOf, historyEventsOf } from '../../../src/engine/history/recorder.ts';
import { createSimulation } from '../../../src/engine/run/create.ts';
import type { Simulation } from '../../../src/engine/simulation/simulation.ts';
import type { Intervention, Run } from '../../../src/engine/scenario/types.ts';
import { forAll } from '../../for-all.ts';
import type { Mode } from '../../../src/engine/internal.ts';

const base = (mode: NonNullable<Run['mode']>, seed: number): Run =>
  runOf({ scenario: 'mumbai-island-cut', mode, seed });
const { scenario } = createSimulation(base('cp', 1));
const fibres = scenario.fibres.map(({ id }) => id);
const hosts = scenario.hosts.map(({ id }) => id);

const moment = fc.integer({ min: SECOND / 2, max: 7 * SECOND });
const fault: fc.Arbitrary<Intervention[]> = fc.oneof(
  fc
    .record({ at: moment, last: moment, some: fc.subarray(fibres, { minLength: 1 }) })
    .map(({ at, last, some }) => partition(some, at, at + last)),
  fc
    .record({ at: moment, last: moment, host: fc.constantFrom(...hosts) })
    .map(({ at, last, host }) => outage(host, at, at + last)),
);
const runs = fc.record({
  mode: fc.constantFrom('cp', 'ap', 'tunable'),
  seed: fc.nat(1_000_000),
  faults: fc.array(fault, { maxLength: 3 }),
});

function begin({ mode, seed, faults }: { mode: Mode; seed: number; faults: Intervention[][] }) {
  const interventions = faults.flat().sort((a, b) => a.at - b.at);
  return createSimulation({ ...base(mode, seed), interventions });
}

function recount(simulation: Simulation) {
  const { history } = simulation;
  const checker = new LinearizabilityChecker();
  const staleness = new StalenessMeter();
  const violations = [];
  let stale = 0;
  for (const event of historyEventsOf(history)) {
    const violation = checker.push(event);
    if (violation) violations.push(violation);
    const record = simulation.operation(event.operation)!;
    if (event.type === 'invoke') continue;
    const measured = staleness.push(completionEventOf(record), record, (id) =>
      simulation.operation(id),
    );
    // lost-writes/lacking.property.test.ts recounts what an answer lacks, from the amounts.
    const lacksPayment = simulation.requests.measurer.lackedBy(record.id)?.surviving > 0;
    if (measured && (measured.k > 0 || (lacksPayment && !violation))) stale++;
  }
  const count = (test: (record: OperationRecord) => boolean) => history.filter(test).length;
  const yes = ({ outcome }: OperationRecord) => outcome === 'ok' || outcome === 'declined';
  return {
    violations,
    verdict: checker.verdict(),
    staleReads: stale,
    operations: {
      invoked: history.length,
      ok: count((r) => r.outcome === 'ok'),
      declined: count((r) => r.outcome === 'declined'),
      failed: count((r) => r.outcome === 'failed'),
      unknown: count((r) => r.outcome === 'unknown' || r.outcome === null),
    },
    byPlace: simulation.scenario.sites.map((_, place) => ({
      answered: count((r) => r.place === place && yes(r)),
      closed: count((r) => r.place === place && r.outcome !== null),
    })),
  };
}

test('under random faults, the metrics match values recomputed from the history', async () => {
  await forAll(30, runs, (shape) => {
    const simulation = begin(shape);
    simulation.runUntil(9 * SECOND);
    const measures = simulation.measures();
    const { violations, ...rest } = recount(simulation);
    expect(measures).toMatchObject(rest);
    expect(measures.violations.length).toBe(violations.length);
    expect(measures.violations).toMatchObject(violations);
    const { total, sticky, majority } = measures.formal;
    expect(sticky.closed).toBeLessThanOrEqual(measures.operations.invoked);
    expect(majority.closed).toBeLessThanOrEqual(total.closed);
    if (shape.mode === 'cp') {
      expect(measures).toMatchObject({ verdict: 'ok', staleReads: 0, lostWrites: [] });
    }
    // The hosts' clocks are exact in this scenario, so no violation or lost write may be blamed on clock skew.
    expect(measures.violations.filter(({ cause }) => cause.kind === 'skew')).toEqual([]);
    expect(measures.lostWrites.filter(({ cause }) => cause === 'skew')).toEqual([]);
    for (const { cause } of measures.violations) {
      if (cause.kind !== 'cut') continue;
      // A violation blamed on a link cut must name the link on which the message was dropped. If no message was
      // dropped, it must name the links of the partition.
      const named = cause.flight === undefined ? cause.cut! : [cause.fibre!];
      expect(named.length).toBeGreaterThan(0);
      for (const fibre of named) expect(fibres[fibre]).toBeDefined();
    }
  });
});

test('reading the metrics mid-run or continuing from a clone does not change the results', async () => {
  await forAll(10, runs, fc.integer({ min: 1, max: 8 * SECOND }), (shape, at) => {
    const straight = begin(shape);
    straight.runUntil(9 * SECOND);
    const halting = begin(shape);
    halting.runUntil(at);
    halting.measures();
    const clone = halting.clone();
    halting.runUntil(9 * SECOND);
    expect(clone.now).toBe(at);
    clone.runUntil(9 * SECOND);
    expect(halting.measures()).toEqual(straight.measures());
    expect(clone.measures()).toEqual(straight.measures());
    expect(clone.history).toEqual(straight.history);
  });
});

/** Returns the ancestors of `version`. If `sessions` is set, these include versions that each writer had seen before. */
function ancestors(
  version: number,
  records: readonly OperationRecord[],
  sessions: boolean,
): Set<number> {
  const found = new Set<number>();
  const byId = new Map(records.map((record) => [record.id, record]));
  const ahead = [version];
  for (let v = ahead.pop(); v !== undefined; v = ahead.pop()) {
    if (found.has(v)) continue;
    found.add(v);
    const write = byId.get(v);
    if (!write) continue;
    if (write.seen) ahead.push(write.seen.id);
    for (const earlier of sessions ? records : []) {
      if (earlier.client !== write.client || earlier.op.key !== write.op.key) continue;
      if (earlier.outcome === null || earlier.finishedIndex > write.invokedIndex) continue;
      if (earlier.seen) ahead.push(earlier.seen.id);
      if (earlier.op.f !== 'read' && earlier.outcome !== 'failed') ahead.push(earlier.id);
    }
  }
  return found;
}

test('after a heal, every acknowledged payment is either an ancestor of the final version or reported as lost', () => {
  let lost = 0;
  for (const seed of [1, 2, 3, 4]) {
    const run = base('ap', seed);
    const simulation = createSimulation({
      ...run,
      interventions: partition(scenario.cuts[0]!.fibres, SECOND, 4 * SECOND),
    });
    simulation.runUntil(4.5 * SECOND);
    while (!simulation.measures().agree) simulation.runUntil(simulation.nextAt());
    const { lostWrites } = simulation.measures();
    const listed = new Set(lostWrites.map(({ version }) => version));
    const keys = Object.keys(scenario.services['main']!.initial);
    for (const key of keys) {
      const held = simulation.held(0, key)!.id;
      const descends = ancestors(held, simulation.history, true);
      const counted = ancestors(held, simulation.history, false);
      for (const { id, op, outcome } of simulation.history) {
        if (op.key !== key || op.f !== 'update' || outcome !== 'ok') continue;
        // A payment that is not an ancestor of the final version must be reported as lost. One reported as lost must be
        // missing from the balance.
        if (!descends.has(id)) expect(listed).toContain(id);
        if (listed.has(id)) expect(counted).not.toContain(id);
      }
    }
    lost += listed.size;
  }
  expect(lost).toBeGreaterThan(20);
});
