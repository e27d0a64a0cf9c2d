import { expect, test } from 'vitest';
import type { FoundViolation, ViolationCause } from '../../../src/engine/measure/measures.ts';
import { MeasureHarness, OK_REPLY } from './harness.ts';

/** The expected `ViolationCause` fields when the cause is the first replication message, from replica 0 to 1. */
const FIRST_COPY = { flight: 1, sender: 0, replica: 1 };

function onlyViolation(harness: MeasureHarness): FoundViolation {
  const { violations } = harness.measures();
  expect(violations.length).toBe(1);
  return violations[0]!;
}

/** The cause of the run's only violation, without the `reader` and `at` fields, which are tested separately. */
function onlyCause(harness: MeasureHarness): Omit<ViolationCause, 'reader' | 'at'> {
  const { reader: _reader, at: _at, ...cause } = onlyViolation(harness).cause;
  return cause;
}

test('a fork (two updates of one version) is attributed to the partition that dropped the replication message', () => {
  const harness = new MeasureHarness();
  harness.cut(0);
  const south = harness.pay(0);
  harness.die(harness.send(south, 0, 1), 'cut', 0);
  const north = harness.pay(1);
  expect(harness.measures().violations[0]).toMatchObject({
    kind: 'fork',
    versions: [south, north],
  });
  expect(onlyCause(harness)).toEqual({ ...FIRST_COPY, kind: 'cut', fibre: 0, missed: south });
});

test('a stale read is attributed to a partition when the write was stored as a hint and never sent', () => {
  const harness = new MeasureHarness();
  harness.cut(1);
  const paid = harness.pay(0);
  harness.hold(0, paid, 2);
  harness.check(2);
  expect(onlyCause(harness)).toEqual({
    kind: 'cut',
    cut: [1],
    holder: 0,
    missed: paid,
    replica: 2,
  });
});

test('a stale read is attributed to lag when the replication message was still in flight', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  const copy = harness.send(paid, 0, 1, 30_000);
  harness.wait(5_000);
  harness.check(1);
  harness.deliver(copy);
  // The lag is 1 µs short of 25 ms because it is measured from the read's reply, and the read takes 1 µs.
  expect(onlyCause(harness)).toEqual({ ...FIRST_COPY, kind: 'lag', lag: 24_999, missed: paid });
});

test('a stale read is attributed to lag if the update was still in flight, even if a partition later drops the update', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  const copy = harness.send(paid, 0, 1, 30_000);
  harness.check(1);
  harness.cut(0);
  harness.die(copy, 'cut', 0);
  expect(onlyCause(harness).kind).toBe('lag');
});

test('a stale read is attributed to message loss when the replication message was randomly dropped', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  harness.die(harness.send(paid, 0, 1), 'loss', 0);
  harness.check(1);
  expect(onlyCause(harness)).toEqual({ ...FIRST_COPY, kind: 'loss', missed: paid });
});

test('a stale read is attributed to overload when a full queue rejected the replication message', () => {
  const harness = new MeasureHarness();
  harness.die(harness.send(harness.pay(0), 0, 1), 'overload');
  harness.check(1);
  expect(onlyCause(harness).kind).toBe('overload');
});

test('a stale read is attributed to clock skew if a newer write was discarded for having a lower timestamp', () => {
  const harness = new MeasureHarness();
  // Replica 1's clock is a minute ahead.
  const ahead = harness.write(1, 100, 61_000_000);
  const behind = harness.write(0, 200, 2_000_000);
  harness.deliver(harness.send(behind, 0, 1));
  expect(harness.check(1)).toBe(ahead);
  expect(onlyCause(harness)).toEqual({ ...FIRST_COPY, kind: 'skew', missed: behind });
});

test('a stale read is blamed on clock skew if the coordinator discarded the newer write for having an older timestamp', () => {
  const harness = new MeasureHarness();
  harness.pay(0, 61_000_000);
  harness.pay(0, 2_000_000);
  harness.check(0);
  expect(onlyCause(harness)).toMatchObject({ kind: 'skew', replica: 0 });
});

test('a stale read is attributed to a crash that erased the replicated write', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  harness.deliver(harness.send(paid, 0, 1));
  harness.crash(1);
  harness.restart(1);
  harness.check(1);
  expect(onlyCause(harness)).toEqual({ ...FIRST_COPY, kind: 'crash', missed: paid });
});

test('if the only replica holding a write crashes before replicating it, a stale read is attributed to the crash', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  harness.crash(0);
  harness.check(1);
  expect(onlyCause(harness)).toMatchObject({ kind: 'crash', missed: paid });
});

test('a stale read is attributed to a lost hint only if the hint was meant for the replica that served the read', () => {
  const noted = (owner: number): MeasureHarness => {
    const harness = new MeasureHarness();
    const version = harness.pay(0);
    harness.measurer.noted(harness.now, 0, { kind: 'no-hint', version, owner });
    harness.check(1);
    return harness;
  };
  expect(onlyCause(noted(1))).toMatchObject({ kind: 'lost-hint' });
  expect(onlyCause(noted(2))).toMatchObject({ kind: 'lag' });
});

test('if several replicas answered a stale read, it is blamed on the replication message that would have arrived first', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  harness.die(harness.send(paid, 0, 1, 90_000), 'loss', 0);
  harness.cut(1);
  harness.die(harness.send(paid, 0, 2, 10_000), 'cut', 1);
  const read = harness.invoke(1, { f: 'read', key: 'wallet' });
  harness.measurer.responded(harness.now, 1, read, OK_REPLY);
  harness.complete(read, { seen: { id: 0, data: 600 }, answeredBy: [1, 2] });
  expect(onlyCause(harness)).toMatchObject({ kind: 'cut', fibre: 1, replica: 2 });
});

test('a read of a never-written value (thin-air read) is attributed to a bug', () => {
  const harness = new MeasureHarness();
  const read = harness.invoke(1, { f: 'read', key: 'wallet' });
  harness.complete(read, { seen: { id: 999, data: 1 }, answeredBy: [1] });
  expect(onlyCause(harness)).toEqual({ kind: 'bug' });
});

test('a violation caused by a dropped message records the time of the drop', () => {
  const harness = new MeasureHarness();
  const paid = harness.pay(0);
  const copy = harness.send(paid, 0, 1);
  harness.wait(5000);
  harness.die(copy, 'cut', 0);
  const died = harness.now;
  harness.wait(5000);
  harness.check(1);
  const { cause, blame } = onlyViolation(harness);
  expect(cause).toMatchObject({ reader: blame, at: died });
});

test('for a stale read caused by replication lag, the reported time of the cause falls within the read', () => {
  const harness = new MeasureHarness();
  const copy = harness.send(harness.pay(0), 0, 1, 30_000);
  harness.wait(5000);
  const asked = harness.now;
  harness.check(1);
  const { cause, blame, time } = onlyViolation(harness);
  harness.deliver(copy);
  expect(cause.reader).toBe(blame);
  expect(cause.at).toBeGreaterThan(asked);
  expect(cause.at).toBeLessThanOrEqual(time);
});
