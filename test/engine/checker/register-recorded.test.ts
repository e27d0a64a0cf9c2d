import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { RegisterChecker } from '../../../src/engine/checker/register.ts';
import type { HistoryEvent } from '../../../src/engine/history/history.ts';
import type { Violation } from '../../../src/engine/checker/verdict.ts';
import { linearizable } from './oracle.ts';
import { didRead, didUpdate, didWrite } from '../history/history-rows.ts';
import type { Row } from '../history/history-rows.ts';
import { historyFile } from '../../histories/files.ts';

/** Converts a recorded history's rows to events. Each value is written once, so it identifies its write. */
function eventsFrom(rows: readonly Row[]): HistoryEvent[] {
  const writer = new Map<number, number>([[0, 0]]);
  const open = new Map<Row[0], number>();
  let operations = 0;
  return rows.map(([process, type, f, value], index) => {
    if (type === 'invoke') open.set(process, ++operations);
    const operation = open.get(process)!;
    const made = Array.isArray(value) ? value[1] : value;
    if (type === 'invoke' && f !== 'read') writer.set(made as number, operation);
    const seen = Array.isArray(value) ? writer.get(value[0] as number) : undefined;
    const returned = f === 'read' ? writer.get(made as number) : operation;
    return {
      index,
      time: index * 1000,
      process: Number(process),
      service: 'main',
      type,
      f: f as HistoryEvent['f'],
      key: 'wallet',
      operation,
      ...(type === 'ok' ? { version: returned ?? -1 } : {}),
      ...(type === 'invoke' && f !== 'read' ? { version: operation } : {}),
      ...(seen === undefined ? {} : { seen }),
    };
  });
}

function firstViolation(rows: readonly Row[]): Violation | null {
  const checker = new RegisterChecker();
  for (const event of eventsFrom(rows)) {
    const found = checker.push(event);
    if (found) return found;
  }
  return null;
}

describe('the linearizability checker on recorded histories with known verdicts', () => {
  const file = historyFile('fuzz-unique-register');

  test('for each of 500 histories, the checker agrees with the recorded verdict and first violating event', () => {
    const histories = readFileSync(file, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { id: string; firstBad: number | null; events: Row[] });
    expect(histories.length).toBe(500);
    for (const { id, firstBad, events } of histories) {
      expect([id, firstViolation(events)?.at ?? null]).toEqual([id, firstBad]);
    }
  });
});

/** Histories that are linearizable until their last event, each with the kind of violation it causes. */
const KNOWN_BAD: readonly (readonly [string, Violation['kind'], readonly Row[]])[] = [
  [
    'two concurrent updates of the same version',
    'fork',
    [
      [1, 'invoke', 'update', 1],
      [2, 'invoke', 'update', 2],
      [1, 'ok', 'update', [0, 1]],
      [2, 'ok', 'update', [0, 2]],
    ],
  ],
  [
    'an update of a version that an earlier update had already replaced',
    'fork',
    [...didUpdate(1, 0, 1), ...didUpdate(1, 1, 3), ...didUpdate(2, 0, 2)],
  ],
  [
    'a read of a value that an acknowledged write replaced',
    'stale',
    [...didWrite(1, 1), ...didRead(2, 0)],
  ],
  [
    'a read of a value that an acknowledged update replaced',
    'stale',
    [...didUpdate(1, 0, 1), ...didRead(2, 0)],
  ],
  [
    'a client reads a pending update’s value, then the value that it replaced',
    'backwards',
    [
      [1, 'invoke', 'update', 1],
      ...didRead(2, 1),
      [2, 'invoke', 'read', null],
      [1, 'ok', 'update', [0, 1]],
      [2, 'ok', 'read', 0],
    ],
  ],
  [
    'a read of the old value after a pending write’s value was read',
    'backwards',
    [[1, 'invoke', 'write', 1], ...didRead(2, 1), ...didRead(3, 0)],
  ],
  [
    'a client reads the value of an update with unknown outcome, then the old value',
    'backwards',
    [[1, 'invoke', 'update', 1], [1, 'info', 'update', 1], ...didRead(2, 1), ...didRead(2, 0)],
  ],
  [
    'a read of a failed write’s value',
    'thin-air',
    [[1, 'invoke', 'write', 1], [1, 'fail', 'write', 1], ...didRead(2, 1)],
  ],
  [
    'a write that fails after its value was read',
    'thin-air',
    [[1, 'invoke', 'write', 1], ...didRead(2, 1), [1, 'fail', 'write', 1]],
  ],
  ['a read of a value that was never written', 'thin-air', didRead(2, 77)],
  [
    'an update that is declined after its value was read',
    'thin-air',
    [[1, 'invoke', 'update', 1], ...didRead(2, 1), [1, 'ok', 'read', 0]],
  ],
  [
    'an update’s value is read before the write that it builds on begins',
    'order',
    [
      [1, 'invoke', 'update', 1],
      ...didRead(2, 1),
      ...didWrite(3, 2),
      ...didRead(4, 2),
      [1, 'ok', 'update', [2, 1]],
    ],
  ],
  [
    'an update that is declined because of an overwritten value',
    'stale',
    [...didWrite(1, 1), [2, 'invoke', 'update', 2], [2, 'ok', 'read', 0]],
  ],
  [
    'a read of a value that was overwritten twice, with other reads in progress',
    'stale',
    [
      [4, 'invoke', 'read', null],
      ...didWrite(1, 9),
      ...didWrite(1, 1),
      [1, 'invoke', 'update', 2],
      [2, 'invoke', 'read', null],
      [1, 'ok', 'update', [1, 2]],
      ...didRead(3, 2),
      [2, 'ok', 'read', 1],
      ...didRead(3, 9),
    ],
  ],
  [
    'a slow read returns a value that another read shows was already overwritten',
    'stale',
    [
      [1, 'invoke', 'write', 1],
      ...didWrite(2, 2),
      [2, 'invoke', 'read', null],
      [1, 'ok', 'write', 1],
      ...didRead(3, 2),
      [2, 'ok', 'read', 1],
    ],
  ],
  [
    'two reads imply opposite orders for two concurrent writes',
    'stale',
    [
      [1, 'invoke', 'write', 1],
      [2, 'invoke', 'write', 2],
      [1, 'ok', 'write', 1],
      [2, 'ok', 'write', 2],
      ...didRead(3, 1),
      ...didRead(3, 2),
    ],
  ],
];

describe('the linearizability checker on histories with a known violation', () => {
  test.each(KNOWN_BAD)(
    'reports the violation at the history’s last event and identifies its kind (history: “%s”, kind: %s)',
    (_, kind, rows) => {
      expect(linearizable(eventsFrom(rows))).toBe(false);
      expect(linearizable(eventsFrom(rows.slice(0, -1)))).toBe(true);
      const found = firstViolation(rows)!;
      expect([found.at, found.kind]).toEqual([rows.length - 1, kind]);
      const events = eventsFrom(rows);
      const saw = ({ from, to }: Violation['edges'][number]): boolean =>
        events.some(
          (event) => event.operation === to && [event.version, event.seen].includes(from),
        );
      expect(found.edges.filter(({ from, to }) => from === to)).toEqual([]);
      expect(found.edges.filter((edge) => edge.why === 'reads-from' && !saw(edge))).toEqual([]);
      expect(found.operations.every((id) => events.some((event) => event.operation === id))).toBe(
        true,
      );
    },
  );
});

test('the checker’s evidence for a stale read names the update that overwrote the value', () => {
  const { edges } = firstViolation([...didUpdate(1, 0, 1), ...didRead(2, 0)])!;
  expect(edges).toContainEqual({ from: 0, to: 1, why: 'update' });
});

/** Linearizable histories that a checker too strict about unknown outcomes would reject. */
const KNOWN_GOOD: readonly (readonly [string, readonly Row[]])[] = [
  [
    'a write with unknown outcome that never takes effect',
    [[1, 'invoke', 'write', 1], [1, 'info', 'write', 1], ...didRead(2, 0)],
  ],
  [
    'a write with unknown outcome that takes effect after a later write',
    [
      [1, 'invoke', 'write', 1],
      [1, 'info', 'write', 1],
      ...didWrite(2, 2),
      ...didRead(2, 2),
      ...didRead(2, 1),
    ],
  ],
  [
    'an update with unknown outcome that takes effect after a later update',
    [[1, 'invoke', 'update', 1], [1, 'info', 'update', 1], ...didUpdate(2, 0, 2), ...didRead(3, 1)],
  ],
  [
    'a read that gets no reply',
    [[3, 'invoke', 'read', null], ...didWrite(1, 1), [3, 'info', 'read', null]],
  ],
  [
    'a declined update that saw the old value, concurrent with a successful update',
    [
      [1, 'invoke', 'update', 1],
      [2, 'invoke', 'update', 2],
      [1, 'ok', 'update', [0, 1]],
      [2, 'ok', 'read', 0],
    ],
  ],
];

test.each(KNOWN_GOOD)('the checker accepts the linearizable history: %s', (_, rows) => {
  expect(linearizable(eventsFrom(rows))).toBe(true);
  expect(firstViolation(rows)).toBeNull();
});

/** Faulty checkers, each simulated by distorting the history given to the real checker. */
const MUTANTS: Readonly<Record<string, (events: readonly HistoryEvent[]) => HistoryEvent[]>> = {
  'drops operations of unknown outcome': (events) => {
    const unknown = new Set(events.filter((e) => e.type === 'info').map((e) => e.operation));
    return events.filter((e) => !unknown.has(e.operation));
  },
  'treats unknown outcomes as successes': (events) =>
    events.map((e) =>
      e.type === 'info' && e.f !== 'read' ? { ...e, type: 'ok', version: e.operation } : e,
    ),
  'treats failures as unknown outcomes': (events) =>
    events.map((e) => (e.type === 'fail' ? { ...e, type: 'info' } : e)),
  'treats unknown outcomes as failures': (events) =>
    events.map((e) => (e.type === 'info' ? { ...e, type: 'fail' } : e)),
  'ignores which version an update read': (events) =>
    events.map((event) => {
      const { seen: _, ...e } = event;
      return e;
    }),
  'ignores the value that a declined update read': (events) =>
    events.map((e) =>
      e.type === 'ok' &&
      e.f === 'read' &&
      events.some((i) => i.f === 'update' && i.operation === e.operation)
        ? { ...e, f: 'update', type: 'fail' }
        : e,
    ),
};

const verdictOf = (events: readonly HistoryEvent[]): boolean => {
  const checker = new RegisterChecker();
  return events.every((event) => checker.push(event) === null);
};

test.each(Object.entries(MUTANTS))(
  'a deliberately broken checker misjudges at least one history with a known verdict: it %s',
  (_, mangle) => {
    const known = [...KNOWN_BAD.map(([, , rows]) => rows), ...KNOWN_GOOD.map(([, rows]) => rows)];
    const caught = known
      .map((rows) => eventsFrom(rows))
      .filter((events) => verdictOf(mangle(events)) !== linearizable(events));
    expect(caught.length).toBeGreaterThan(0);
  },
);
