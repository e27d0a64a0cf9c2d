// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RegisterChecker } from '../../../src/engine/checker/register.ts';
import type { Violation } from '../../../src/engine/checker/verdict.ts';
import type { HistoryEvent } from '../../../src/engine/history/history.ts';
import { firstBad, historyFrom, linearizable } from './oracle.ts';
import { forAll } from '../../for-all.ts';

function flaggedAt(events: readonly HistoryEvent[]): number {
  const checker = new RegisterChecker();
  return events.findIndex((event) => checker.push(event) !== null);
}

const numbers = fc.array(fc.nat(1_000_000), { minLength: 20, maxLength: 110, size: 'max' });

test.each([
  { processes: 4, operations: 12, lies: 4 },
  { processes: 2, operations: 28, lies: 2 },
  { processes: 6, operations: 24, lies: 1 },
])(
  'the checker and the oracle agree on the first violating event in random histories (%o)',
  async (shape) => {
    await forAll(600, fc.array(fc.nat(1_000_000), { minLength: 100, maxLength: 280 }), (ns) => {
      const events = historyFrom(ns, shape);
      expect(flaggedAt(events)).toBe(firstBad(events));
    });
  },
);

// The histories below are short or have no updates. In a long history the checker discards old updates, so its proof of
// a violation can be incomplete.
test.each([
  { operations: 3, lies: 20 },
  { operations: 12, lies: 10, kinds: ['read', 'write', 'read'] as const },
])(
  'the operations reported as proof of a violation are non-linearizable by themselves (%o)',
  async (shape) => {
    let found = 0;
    await forAll(3000, numbers, (ns) => {
      const checker = new RegisterChecker();
      const events = historyFrom(ns, shape);
      for (const event of events) {
        const violation = checker.push(event);
        if (!violation) continue;
        found++;
        const proof = new Set(violation.operations);
        const told = events.slice(0, event.index + 1);
        expect(linearizable(told.filter(({ operation }) => proof.has(operation)))).toBe(false);
        expect(violation.operations).toContain(violation.blame);
        expect(violation.operations.length).toBeLessThanOrEqual(8);
        return;
      }
    });
    expect(found).toBeGreaterThan(300);
  },
);

test('a cloned checker and its original evolve independently', async () => {
  const verdicts = (checker: RegisterChecker, events: readonly HistoryEvent[]) =>
    events.map((event) => checker.push(event));
  await forAll(1000, numbers, numbers, fc.nat(100), (ns, other, share) => {
    // Build two histories with a common prefix. Clone the checker after the prefix, then give the rest of `branch` to
    // the clone and the rest of `events` to the original.
    const events = historyFrom(ns);
    const common = ns.slice(0, Math.floor((ns.length * share) / 100));
    const branch = historyFrom([...common, ...other]);
    const parts = events.findIndex(
      (event, i) => JSON.stringify(event) !== JSON.stringify(branch[i]),
    );
    const at = parts === -1 ? events.length : parts;
    const checker = new RegisterChecker();
    verdicts(checker, events.slice(0, at));
    const found = verdicts(checker.clone(), branch.slice(at));
    expect(found).toEqual(verdicts(new RegisterChecker(), branch).slice(at));
    const straight = verdicts(new RegisterChecker(), events);
    expect(verdicts(checker, events.slice(at))).toEqual(straight.slice(at));
  });
});

test('checker memory is bounded by concurrency, not history length', () => {
  const checker = new RegisterChecker();
  let largest = 0;
  for (let id = 1; id <= 5_000; id++) {
    const base = {
      time: id,
      process: 1,
      service: 'main',
      f: 'update',
      key: 'wallet',
      operation: id,
      version: id,
    } as const;
    expect(checker.push({ ...base, index: 2 * id, type: 'invoke' })).toBeNull();
    expect(checker.push({ ...base, index: 2 * id + 1, type: 'ok', seen: id - 1 })).toBeNull();
    largest = Math.max(largest, checker.size);
  }
  expect(largest).toBeLessThan(20);
});

class CheckerDriver {
  last: Violation | null = null;
  private readonly checker = new RegisterChecker();
  private index = 0;

  invoke(operation: number, f: 'read' | 'update'): void {
    const made = f === 'update' ? { version: operation } : {};
    this.checker.push({ ...this.base(operation, f), ...made, type: 'invoke' });
  }

  ok(operation: number, f: 'read' | 'update', version: number): string | undefined {
    const told = f === 'read' ? { version } : { version: operation, seen: version };
    this.last = this.checker.push({ ...this.base(operation, f), ...told, type: 'ok' });
    return this.last?.kind;
  }

  unanswered(operation: number, expected: number): void {
    const made = { version: operation, seen: expected };
    this.checker.push({ ...this.base(operation, 'cas'), ...made, type: 'invoke' });
    this.checker.push({ ...this.base(operation, 'cas'), type: 'info' });
  }

  /** Invokes and completes a read of `version`, or an update that read it. */
  run(operation: number, f: 'read' | 'update', version: number): string | undefined {
    this.invoke(operation, f);
    return this.ok(operation, f, version);
  }

  private base(operation: number, f: 'read' | 'update' | 'cas') {
    const index = this.index++;
    return { index, time: index, process: 1, service: 'main', f, key: 'wallet', operation };
  }
}

test('after a violation, the checker treats the register’s value as unknown and goes on checking', () => {
  const told = new CheckerDriver();
  expect(told.run(1, 'update', 0)).toBeUndefined();
  expect(told.run(2, 'update', 0)).toBe('fork');
  // Updates 1 and 2 both replaced version 0 (a `fork`), so either may be current. The next read settles which.
  expect(told.run(3, 'read', 2)).toBeUndefined();
  expect(told.run(4, 'update', 2)).toBeUndefined();
  expect(told.run(5, 'read', 4)).toBeUndefined();
  expect(told.run(6, 'read', 1)).toBe('order');
  expect(told.run(7, 'read', 1)).toBeUndefined();
  expect(told.run(8, 'read', 4)).toBe('order');
  expect(told.run(9, 'read', 99)).toBe('thin-air');
});

test('after two updates conflict, the checker does not infer the winner from an operation that began before the conflict', () => {
  const told = new CheckerDriver();
  told.invoke(10, 'read');
  told.invoke(11, 'update');
  expect(told.run(1, 'update', 0)).toBeUndefined();
  expect(told.run(2, 'update', 0)).toBe('fork');
  expect(told.ok(10, 'read', 1)).toBeUndefined();
  expect(told.run(3, 'read', 2)).toBeUndefined();
  // Update 11 began before updates 1 and 2 conflicted, so it does not decide which of them won.
  expect(told.ok(11, 'update', 1)).toBeUndefined();
  expect(told.run(4, 'read', 11)).toBeUndefined();
  expect(told.run(5, 'read', 2)).toBe('stale');
});

test('a read of an overwritten version is reported as stale even after the checker has discarded that version', () => {
  const told = new CheckerDriver();
  // Overwrite the key 3,000 times, with consecutive ids as in a real run, so the checker discards early versions.
  for (let id = 1; id <= 3000; id++) expect(told.run(id, 'update', id - 1)).toBeUndefined();
  expect(told.run(5000, 'read', 7)).toBe('stale');
  // After a violation, the checker takes the next value read (8) as current. Reading 9 is then a new violation.
  expect(told.run(5001, 'read', 8)).toBeUndefined();
  expect(told.run(5002, 'read', 9)).toBe('order');
  expect(told.run(5003, 'read', 4999)).toBe('thin-air');
});

test.each([5, 200, 500])(
  'a read of a value overwritten %i versions ago is reported as stale, not as never written',
  (ago) => {
    const told = new CheckerDriver();
    for (let id = 1; id <= 1000; id++) expect(told.run(id, 'update', id - 1)).toBeUndefined();
    expect(told.run(5000, 'read', 1000 - ago)).toBe('stale');
  },
);

test('the proof of a linearizability violation includes every update that links the two conflicting versions', () => {
  const told = new CheckerDriver();
  for (const id of [2, 3, 9]) told.invoke(id, 'update');
  told.run(1, 'update', 0);
  // Operation 10 reads the version written by update 9, after update 1 completes and before update 4 is invoked.
  told.run(10, 'read', 9);
  told.ok(2, 'update', 1);
  told.ok(3, 'update', 2);
  told.invoke(4, 'update');
  expect(told.ok(4, 'update', 3)).toBe('backwards');
  expect(told.last!.operations).toEqual([1, 2, 3, 4, 9, 10]);
});

test.each([
  ['a read of', true, [1, 2, 3]],
  ['an update based on', false, [1, 3, 4]],
])(
  'two updates of one version are a violation even after that version is discarded (the proof cites %s the first update)',
  (_, read, proof) => {
    const told = new CheckerDriver();
    told.unanswered(1, 0);
    if (read) told.run(2, 'read', 1);
    told.run(4, 'update', 1);
    told.invoke(3, 'update');
    // This read makes the checker discard version 0, just before update 3 reports having replaced it.
    told.run(5, 'read', 4);
    expect(told.ok(3, 'update', 0)).toBe('fork');
    expect(told.last!.operations).toEqual(proof);
  },
);

test('the online checker flags exactly the first non-linearizable prefix', async () => {
  let bad = 0;
  let count = 0;
  await forAll(4000, numbers, (ns) => {
    const events = historyFrom(ns);
    const first = firstBad(events);
    count++;
    if (first !== -1) bad++;
    expect(flaggedAt(events)).toBe(first);
  });
  // Guard against a vacuous test: both verdicts must be common.
  expect(bad).toBeGreaterThan(count / 10);
  expect(bad).toBeLessThan((count * 9) / 10);
});
