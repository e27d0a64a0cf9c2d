import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { check, outage, pay, runOf, SECOND, simulated } from '../runs.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import type { Flight, CloneableObserver, ReplicaView } from '../../../src/engine/kernel/ports.ts';
import { ExactQuantiles } from '../../../src/engine/measure/quantiles.ts';
import { latencies, nearestRankQuantile } from '../../../src/engine/measure/latency.ts';
import { OPERATION_FLAG } from '../../../src/engine/measure/measures.ts';
import type { LatencySummary } from '../../../src/engine/measure/measures.ts';
import { MeterSampler, MAX_METER_SAMPLES } from '../../../src/engine/measure/sampler.ts';
import type { OperationId, Request } from '../../../src/engine/model.ts';
import { createSimulation } from '../../../src/engine/run/create.ts';
import type { Simulation } from '../../../src/engine/simulation/simulation.ts';
import type { Intervention, Mode } from '../../../src/engine/scenario/types.ts';
import { forAll } from '../../for-all.ts';

test('the quantile of two lists together is that of their values in one', async () => {
  const numbers = fc.array(fc.nat(20), { maxLength: 12 });
  await forAll(300, numbers, numbers, (first, second) => {
    const [one, other] = [first, second].map((values) => {
      const list = new ExactQuantiles();
      for (const value of values) list.add(value);
      return list;
    });
    const sorted = [...first, ...second].toSorted((a, b) => a - b);
    for (const share of [0, 0.3, 0.5, 0.99, 1])
      expect(one!.quantileWith(other!, share)).toBe(nearestRankQuantile(sorted, share));
  });
});

test('incremental quantiles match those of a sorted array, even after cloning', async () => {
  const numbers = fc.array(fc.nat(5000), { maxLength: 1500, size: 'max' });
  await forAll(50, numbers, numbers, (first, second) => {
    const list = new ExactQuantiles();
    for (const number of first) list.add(number);
    const copy = list.clone();
    for (const number of second) copy.add(number);
    for (const [each, all] of [
      [list, first],
      [copy, [...first, ...second]],
    ] as const) {
      const sorted = all.toSorted((a, b) => a - b);
      expect(each.length).toBe(sorted.length);
      for (const share of [0.01, 0.5, 0.9, 0.99, 1]) {
        expect(each.quantile(share)).toBe(nearestRankQuantile(sorted, share));
      }
    }
  });
});

/** Records independently which requests reached a replica, and whether that replica could reach a majority. */
class Witness implements CloneableObserver {
  readonly received = new Map<OperationId, boolean>();
  serving = 0;
  private readonly replicas: () => readonly ReplicaView[];
  private readonly isCut: () => boolean;

  constructor(replicas: () => readonly ReplicaView[], isCut: () => boolean) {
    this.replicas = replicas;
    this.isCut = isCut;
  }

  sent({ serves }: Flight): void {
    if (serves !== 0) this.serving++;
  }

  invoked(_now: number, slot: number, request: Request): void {
    // In the Mumbai scenario, replicas 0 and 1 are in the south and the other three in the north.
    const side = (at: number): boolean => at < 2;
    const reached = this.replicas().filter(
      (view) => view.up && (!this.isCut() || side(view.slot) === side(slot)),
    );
    this.received.set(request.id, (this.received.get(request.id) ?? false) || reached.length >= 3);
  }

  clone(): Witness {
    return this;
  }
}

const CRASH = outage('bkc', 15 * SECOND, 22 * SECOND);

function watched(mode: Mode): {
  simulation: Simulation;
  witness: Witness;
} {
  let simulation: Simulation | null = null;
  let witness!: Witness;
  const run = runOf({ scenario: 'mumbai-island-cut', mode, seed: 9, interventions: CRASH });
  simulation = createSimulation(run, {
    observers: (replicas) => {
      // This callback can run at time 0, before `simulation` is assigned; no link is cut then.
      witness = new Witness(replicas, () => simulation?.cuts.some((where) => where >= 0) ?? false);
      return [witness];
    },
  });
  return { simulation, witness };
}

const isAnswered = ({ outcome }: OperationRecord): boolean =>
  outcome === 'ok' || outcome === 'declined';

const counted = (records: readonly OperationRecord[]): { answered: number; closed: number } => ({
  answered: records.filter(isAnswered).length,
  closed: records.length,
});

function summary(times: readonly number[]): LatencySummary {
  const at = (share: number): number | null => nearestRankQuantile(times, share);
  return { count: times.length, p50: at(0.5), p90: at(0.9), p99: at(0.99), max: at(1) };
}

test.each(['cp', 'ap', 'tunable'] as const)(
  'in %s mode, the incrementally updated metrics equal those recomputed from the history',
  (mode) => {
    const { simulation, witness } = watched(mode);
    const bkcDown = ({ invokedAt }: OperationRecord): boolean =>
      invokedAt >= 15 * SECOND && invokedAt < 22 * SECOND;
    for (const at of [5, 12, 18, 29, 31, 45].map((seconds) => seconds * SECOND + 123_456)) {
      simulation.runUntil(at);
      const { history } = simulation;
      const meters = simulation.measures();
      const closed = history.filter(({ outcome }) => outcome !== null);

      const { read, write } = latencies(history);
      expect(meters.latency).toEqual({ read: summary(read), write: summary(write) });
      expect(meters.traffic).toEqual({
        sent: simulation.messages.sent,
        serving: witness.serving,
        answered: history.filter(isAnswered).length,
      });

      const received = closed.filter(({ id }) => witness.received.has(id));
      expect(meters.formal.total).toEqual(counted(received));
      const majority = received.filter(({ id }) => witness.received.get(id));
      expect(meters.formal.majority).toEqual(counted(majority));
      const sticky = received.filter((record) => record.replica !== 2 || !bkcDown(record));
      expect(meters.formal.sticky).toEqual(counted(sticky));

      const marked = (mark: number): OperationRecord[] =>
        history.filter((_, index) => (meters.marks[index]! & mark) !== 0);
      expect(marked(OPERATION_FLAG.total)).toEqual(received);
      expect(marked(OPERATION_FLAG.majority)).toEqual(majority);
      expect(marked(OPERATION_FLAG.sticky)).toEqual(sticky);
      expect(marked(OPERATION_FLAG.stale).length).toBe(meters.staleReads);
      for (const { read: id } of meters.stale.latest) {
        expect(marked(OPERATION_FLAG.stale).map((record) => record.id)).toContain(id);
      }

      expect(meters.stale.reads).toBe(meters.staleReads);
      expect(meters.stale.latest.length).toBe(Math.min(50, meters.stale.reads));
      for (const { read: id, k, t } of meters.stale.latest) {
        expect(simulation.operation(id)?.seen).toBeDefined();
        expect(k).toBeGreaterThan(0);
        expect(k).toBeLessThanOrEqual(meters.stale.worstK);
        expect(t).toBeLessThanOrEqual(meters.stale.worstT);
      }

      const hints = meters.hints.reduce((sum, { count }) => sum + count, 0);
      const facts = simulation.replicas.map(({ slot }) => simulation.facts(slot)?.hints ?? 0);
      expect(hints).toBe(facts.reduce((sum, count) => sum + count, 0));
      expect(meters.divergence.keys === 0).toBe(meters.agree);
      expect(meters.divergence).toEqual(recountDivergence(simulation));
    }
  },
);

function recountDivergence({ replicas, scenario }: Simulation): unknown {
  const behind = new Set<number>();
  const differing: unknown[] = [];
  for (const key of Object.keys(scenario.services['main']!.initial)) {
    const held = replicas
      .filter(({ up }) => up)
      .map(({ slot, protocol, state }) => ({
        slot,
        version: protocol.versions(state!).find((each) => each.key === key)!,
      }));
    const [newest] = held.toSorted(
      (a, b) => b.version.stamp[0] - a.version.stamp[0] || b.version.stamp[1] - a.version.stamp[1],
    );
    const slots = held
      .filter(({ version }) => version.value.id !== newest!.version.value.id)
      .map(({ slot }) => slot);
    for (const slot of slots) behind.add(slot);
    if (slots.length > 0) differing.push({ service: 'main', key, slots });
  }
  return { replicas: behind.size, keys: differing.length, differing };
}

test('in AP mode, a partition causes divergence and a hinted handoff backlog, which drains after the heal', () => {
  const { simulation } = watched('ap');
  simulation.runUntil(14 * SECOND);
  const during = simulation.measures();
  expect(during.divergence.keys).toBe(5);
  expect(during.hints.length).toBeGreaterThan(0);
  expect(during.formal.total.answered).toBe(during.formal.total.closed);
  simulation.runUntil(61 * SECOND);
  expect(simulation.measures().hints).toEqual([]);
});

test.each(['cp', 'ap'] as const)(
  'in %s mode, each periodic metrics sample matches the metrics of a run stopped at that time',
  (mode) => {
    const straight = watched(mode).simulation;
    straight.runUntil(41 * SECOND);
    const { samples } = straight.measures();
    expect(samples.list.map(({ at }) => at)).toEqual(
      Array.from(
        { length: Math.floor(41 / (samples.every / SECOND)) },
        (_, i) => (i + 1) * samples.every,
      ),
    );
    const halting = watched(mode).simulation;
    for (const { at, sent, serving, lost, behind, keys } of samples.list) {
      halting.runUntil(at);
      const { traffic, divergence } = halting.measures();
      expect({ sent, serving, lost }).toEqual({
        sent: traffic.sent,
        serving: traffic.serving,
        lost: halting.messages.lost,
      });
      expect({ behind, keys }).toEqual({ behind: divergence.replicas, keys: divergence.keys });
    }
    expect(samples.list.some(({ behind }) => behind > 0)).toBe(true);
    halting.runUntil(41 * SECOND);
    const bare = simulated(straight.run, 41 * SECOND, { measured: false });
    expect([halting.traceHash(), bare.traceHash()]).toEqual([
      straight.traceHash(),
      straight.traceHash(),
    ]);
    expect(halting.measures().samples).toEqual(samples);
  },
);

test('the metrics sampler keeps a bounded number of evenly spaced samples, and so does its clone', async () => {
  const counters = { sent: 0, serving: 0, lost: 0, behind: 0, keys: 0 };
  await forAll(60, fc.nat(3000), fc.nat(300), (first, more) => {
    const sampler = new MeterSampler();
    for (let n = 1; n <= first; n++) sampler.takeSample({ ...counters, sent: sampler.nextAt });
    const before = sampler.samples;
    const copy = sampler.clone();
    for (let n = 1; n <= more; n++) copy.takeSample({ ...counters, sent: copy.nextAt });
    expect(sampler.samples).toEqual(before);
    for (const { every, list } of [before, copy.samples]) {
      expect(list.length).toBeLessThanOrEqual(MAX_METER_SAMPLES);
      list.forEach(({ at, sent }, index) => {
        expect(at).toBe((index + 1) * every);
        expect(sent).toBe(at);
      });
    }
  });
});

test('when a client’s read-your-writes guarantee is violated twice, its session status keeps the first violation', () => {
  // A client pays, then moves to a replica that cannot receive the payment.
  const run = runOf({
    mode: 'ap' as const,
    interventions: [
      { kind: 'block', at: 1_600_000, pairs: [['nariman-point', 'bkc'] as const] },
      { kind: 'block', at: 1_600_001, pairs: [['worli', 'bkc'] as const] },
      { kind: 'block', at: 1_600_002, pairs: [['andheri', 'bkc'] as const] },
      { kind: 'block', at: 1_600_003, pairs: [['vashi', 'bkc'] as const] },
      pay(2_600_000, 'asha', 100),
      { kind: 'move', at: 4_000_000, client: 'asha', host: 'bkc' },
      check(4_500_000, 'asha'),
      check(5_500_000, 'asha'),
    ] as Intervention[],
  });
  const simulation = simulated(run, 7 * SECOND);
  const [paid, firstRead] = simulation.history;
  const status = simulation.session(0)['read-your-writes'];
  expect(status).toMatchObject({ verdict: 'violated', violations: 2 });
  expect(status.first).toMatchObject({ blame: firstRead!.id, expected: paid!.id });
  const { marks, sessions } = simulation.measures();
  expect([...marks].map((mark) => (mark & OPERATION_FLAG.session) !== 0)).toEqual([
    false,
    true,
    true,
  ]);
  expect(sessions.latest).toContainEqual(status.first);
});

test('advancing a cloned simulation does not change the measurements recorded for the original’s operations', () => {
  const { simulation } = watched('ap');
  const anyOpen = (): boolean => simulation.history.some(({ outcome }) => outcome === null);
  for (let at = 13 * SECOND; !anyOpen(); at += 1000) simulation.runUntil(at);
  const before = simulation.measures().marks;
  const snapshot = before.slice();
  const copy = simulation.clone();
  copy.runUntil(25 * SECOND);
  expect(simulation.measures().marks).toEqual(snapshot);
  simulation.runUntil(25 * SECOND);
  expect(simulation.measures().marks).toEqual(copy.measures().marks);
  expect(simulation.measures().marks.subarray(0, snapshot.length)).not.toEqual(snapshot);
  expect(before).toEqual(snapshot);
});

test('sticky clients get read-your-writes and monotonic reads in every mode', () => {
  for (const mode of ['cp', 'ap', 'tunable'] as const) {
    const { simulation } = watched(mode);
    simulation.runUntil(60 * SECOND);
    simulation.scenario.clients.forEach((_, client) => {
      const status = simulation.session(client);
      for (const guarantee of ['read-your-writes', 'monotonic-reads'] as const) {
        expect(status[guarantee].violations).toBe(0);
        expect(status[guarantee].checked).toBeGreaterThan(10);
      }
    });
  }
});
