import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LinearizabilityChecker } from '../../../src/engine/checker/linearizability.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import { historyEventsOf, History } from '../../../src/engine/history/recorder.ts';
import {
  AvailabilityMeter,
  overall,
  leastAvailableSite,
} from '../../../src/engine/measure/availability.ts';
import { latencies, nearestRankQuantile } from '../../../src/engine/measure/latency.ts';
import { historyOf, recordsFrom } from '../history/history-records.ts';
import { MeasureHarness } from './harness.ts';
import { forAll } from '../../for-all.ts';

const numbers = fc.array(fc.nat(1_000_000), { maxLength: 400, size: 'max' });

function recount(records: readonly OperationRecord[], place: number) {
  const closed = records.filter((record) => record.place === place && record.outcome !== null);
  const yes = closed.filter(({ outcome }) => outcome === 'ok' || outcome === 'declined');
  return { answered: yes.length, closed: closed.length };
}

test('outcome counts and availability match a recount of the history', async () => {
  await forAll(numbers, (ns) => {
    const history = historyOf(ns);
    const meter = new AvailabilityMeter();
    for (const event of historyEventsOf(history.records)) {
      if (event.type === 'invoke') meter.invoked(event.operation, true);
      else meter.countFinished(history.operation(event.operation)!);
    }
    const { records } = history;
    const { operations, byPlace } = meter.measures(3);
    const count = (outcome: string | null) =>
      records.filter((record) => record.outcome === outcome).length;
    expect(operations).toEqual({
      invoked: records.length,
      ok: count('ok'),
      declined: count('declined'),
      failed: count('failed'),
      unknown: count('unknown') + count(null),
    });
    expect(byPlace).toEqual([0, 1, 2].map((place) => recount(records, place)));
    const shares = byPlace.filter((c) => c.closed > 0).map((c) => c.answered / c.closed);
    expect(leastAvailableSite(byPlace)?.share ?? null).toBe(
      shares.length ? Math.min(...shares) : null,
    );
    const all = records.filter(({ outcome }) => outcome !== null);
    const yes = all.filter(({ outcome }) => outcome === 'ok' || outcome === 'declined').length;
    expect(overall(byPlace)).toBe(all.length === 0 ? null : yes / all.length);
  });
});

test('latency quantiles are computed from successful operations only', async () => {
  await forAll(numbers, (ns) => {
    const records = recordsFrom(ns);
    const { read, write } = latencies(records);
    const ok = records.filter(({ outcome }) => outcome === 'ok');
    expect(read.length + write.length).toBe(ok.length);
    for (const values of [read, write]) {
      expect(values).toEqual(values.toSorted((a, b) => a - b));
      for (const share of [0.5, 0.99]) {
        const value = nearestRankQuantile(values, share);
        if (values.length === 0) expect(value).toBeNull();
        else {
          const below = values.filter((v) => v <= value!).length;
          const under = values.filter((v) => v < value!).length;
          expect(below / values.length).toBeGreaterThanOrEqual(share);
          expect(under / values.length).toBeLessThan(share);
        }
      }
    }
  });
});

test('quantiles use the nearest-rank method', () => {
  const hundred = Array.from({ length: 100 }, (_, i) => i + 1);
  expect([nearestRankQuantile(hundred, 0.5), nearestRankQuantile(hundred, 0.99)]).toEqual([50, 99]);
  expect([nearestRankQuantile([7], 0.5), nearestRankQuantile([7], 0.99)]).toEqual([7, 7]);
});

function play(harness: MeasureHarness, ns: readonly number[]): void {
  for (const n of ns) {
    const slot = n % 3;
    const other = (slot + 1 + (Math.floor(n / 3) % 2)) % 3;
    const choice = Math.floor(n / 6) % 8;
    harness.wait(n % 1000);
    if (choice < 3) harness.check(slot);
    else if (choice < 5) harness.pay(slot);
    else {
      const held = harness.newest(slot);
      if (held === 0) continue;
      const copy = harness.send(held, slot, other);
      if (choice === 7) harness.die(copy, 'loss', 0);
      else harness.deliver(copy);
    }
  }
}

function expected(harness: MeasureHarness) {
  const checker = new LinearizabilityChecker();
  const violations = historyEventsOf(harness.history.records).flatMap(
    (event) => checker.push(event) ?? [],
  );
  const stale = harness.history.records.filter((record) => harness.measurer.staleness(record.id));
  return { violations, verdict: checker.verdict(), stale: stale.length };
}

test('the linearizability verdict, violations and stale read count match values recomputed from the history', async () => {
  let violated = 0;
  await forAll(200, fc.array(fc.nat(100_000), { maxLength: 80, size: 'max' }), (ns) => {
    const harness = new MeasureHarness();
    play(harness, ns);
    const measures = harness.measures();
    const recounted = expected(harness);
    violated += recounted.violations.length;
    expect(measures.verdict).toBe(recounted.verdict);
    expect(measures.violations.length).toBe(recounted.violations.length);
    expect(measures.violations).toMatchObject(recounted.violations);
    expect(measures.staleReads).toBe(recounted.stale);
    expect(measures.freshness.reads - measures.freshness.fresh).toBe(recounted.stale);
  });
  expect(violated).toBeGreaterThan(100);
});

test('the freshness metric covers only the last ten seconds, but the stale read count covers the whole run', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  harness.check(1);
  expect(harness.measures().freshness).toEqual({ fresh: 0, reads: 1 });
  harness.wait(6_000_000);
  harness.deliver(harness.send(paid, 0, 1));
  harness.check(1);
  expect(harness.measures().freshness).toEqual({ fresh: 1, reads: 2 });
  harness.wait(5_000_000);
  expect(harness.measures().freshness).toEqual({ fresh: 1, reads: 1 });
  expect(harness.measures().staleReads).toBe(1);
});

test('availability metrics leave out the requests that no system could have answered', () => {
  const harness = new MeasureHarness();
  harness.pay(0);
  harness.cut(0);
  // The partition isolates this request's replica, so the `majority` availability metric must not count the request.
  harness.pay(0);
  // This request never reaches its replica, although the replica is up. No system could answer it, so it must not
  // count.
  const lost = harness.invoke(1, { f: 'read', key: 'wallet' });
  harness.complete(lost, { outcome: 'unknown' });
  harness.crash(2);
  const refused = harness.invoke(2, { f: 'read', key: 'wallet' });
  harness.complete(refused, { outcome: 'failed', why: 'replica-down' });
  expect(harness.measures().formal).toEqual({
    total: { answered: 2, closed: 2 },
    sticky: { answered: 2, closed: 2 },
    majority: { answered: 1, closed: 1 },
  });
});

test('a cloned metrics collector and its original evolve independently', async () => {
  const actions = fc.array(fc.nat(100_000), { maxLength: 40, size: 'max' });
  await forAll(100, actions, actions, actions, (before, after, elsewhere) => {
    const straight = new MeasureHarness();
    play(straight, [...before, ...after]);
    const harness = new MeasureHarness();
    play(harness, before);
    const branch = harness.clone();
    const frozen = harness.measures();
    play(branch, elsewhere);
    expect(harness.measures()).toEqual(frozen);
    play(harness, after);
    expect(harness.measures()).toEqual(straight.measures());
    const other = new MeasureHarness();
    play(other, [...before, ...elsewhere]);
    expect(branch.measures()).toEqual(other.measures());
  });
});

test('an empty history counts as linearizable, and its availability is null', () => {
  expect(new History().records).toEqual([]);
  const measures = new MeasureHarness().measures();
  expect(measures).toMatchObject({ verdict: 'ok', staleReads: 0, agree: true, convergedAt: null });
  expect(overall(measures.byPlace)).toBeNull();
  expect(leastAvailableSite(measures.byPlace)).toBeNull();
});
