/** Histories that would expose typical checker bugs. Each test imitates a bug by altering the checker's input. */
import { describe, expect, test } from 'vitest';
import { judgeLinearizable, recordedOperationsOf } from '../../../../src/engine/internal.ts';
import type {
  RecordedEvent,
  RecordedHistory,
  RecordedModel,
} from '../../../../src/engine/internal.ts';
import { didRead, didWrite, eventsOfRows } from '../../history/history-rows.ts';
import type { Row } from '../../history/history-rows.ts';
import { drawn } from '../../history/ascii-histories.ts';

type Events = readonly RecordedEvent[];

const history = (model: RecordedModel, init: unknown, rows: readonly Row[]): RecordedHistory => ({
  id: 'pinned',
  model,
  init,
  events: eventsOfRows(rows),
});
const holds = (input: RecordedHistory): boolean => judgeLinearizable(input).verdict === 'ok';
const mangled =
  (mangle: (events: Events) => Events) =>
  (input: RecordedHistory): boolean =>
    holds({ ...input, events: mangle(input.events) });

/** Swaps each completion with the next or previous event, if that is another client's invocation. */
function shifted(events: Events, by: 1 | -1): Events {
  const after = [...events];
  events.forEach((event, at) => {
    const other = events[at + by];
    if (event.type !== 'ok' || other?.type !== 'invoke' || other.process === event.process) return;
    after[at] = other;
    after[at + by] = event;
  });
  return after;
}

/** Projects transactions onto one key, as if keys were independent objects. */
function ofKey(events: Events, key: string): Events {
  return events.map((event) => {
    const steps = event.value as readonly (readonly unknown[])[];
    return { ...event, value: steps.filter(([, name]) => name === key) };
  });
}

interface Mutant {
  readonly text: (input: RecordedHistory) => boolean;
  /** A history that exposes the injected bug; `truth` is that history's correct verdict. */
  readonly caughtBy: RecordedHistory;
  readonly truth: boolean;
}

const MUTANTS: Readonly<Record<string, Mutant>> = {
  'drops operations of unknown outcome': {
    text: mangled((events) => {
      const retained = new Set(
        recordedOperationsOf(events)
          .filter(({ type }) => type !== 'info')
          .flatMap(({ call, end }) => [call, end]),
      );
      return events.filter((_, at) => retained.has(at));
    }),
    caughtBy: history('register', 0, [
      [1, 'invoke', 'write', 1],
      [1, 'info', 'write', 1],
      ...didRead(2, 1),
    ]),
    truth: true,
  },
  'treats an unknown outcome as success': {
    text: mangled((events) =>
      events.map((event) => (event.type === 'info' ? { ...event, type: 'ok' } : event)),
    ),
    caughtBy: history('register', 0, [
      [1, 'invoke', 'write', 1],
      [1, 'info', 'write', 1],
      ...didRead(2, 0),
    ]),
    truth: true,
  },
  'treats a failure as an unknown outcome': {
    text: mangled((events) =>
      events.map((event) => (event.type === 'fail' ? { ...event, type: 'info' } : event)),
    ),
    caughtBy: history('cas-jepsen', 0, [
      [1, 'invoke', 'cas', [0, 1]],
      [1, 'fail', 'cas', [0, 1]],
      ...didRead(2, 1),
    ]),
    truth: false,
  },
  'ends operations one event late': {
    text: mangled((events) => shifted(events, 1)),
    caughtBy: history('register', 0, [...didWrite(1, 1), ...didRead(2, 0)]),
    truth: false,
  },
  'ends operations one event early': {
    text: mangled((events) => shifted(events, -1)),
    caughtBy: history('register', 0, [
      [1, 'invoke', 'write', 1],
      [2, 'invoke', 'read', null],
      [1, 'ok', 'write', 1],
      [2, 'ok', 'read', 0],
    ]),
    truth: true,
  },
  'ignores the initial value': {
    text: (input) => {
      const { answered } = recordedOperationsOf(input.events).find(
        ({ f, type }) => f === 'read' && type === 'ok',
      )!;
      return holds({ ...input, init: answered });
    },
    caughtBy: history('register', 0, didRead(1, 7)),
    truth: false,
  },
  'ignores a failed compare-and-set': {
    text: mangled((events) => {
      const failed = recordedOperationsOf(events).filter(({ type }) => type === 'fail');
      const left = new Set(failed.flatMap(({ call, end }) => [call, end]));
      return events.filter((_, at) => !left.has(at));
    }),
    caughtBy: history('cas-strict', null, [
      ...didWrite(1, 1),
      [2, 'invoke', 'cas', [1, 2]],
      [2, 'fail', 'cas', [1, 2]],
    ]),
    truth: false,
  },
  'checks each key of a transaction separately': {
    text: (input) =>
      ['x', 'y'].every((key) => holds({ ...input, events: ofKey(input.events, key) })),
    caughtBy: drawn('multi-register', { x: 0, y: 0 })`
      [---] txn [["write", "x", 1], ["write", "y", 1]]
       [-]  txn [["read", "x", null], ["read", "y", null]] → [["read", "x", 1], ["read", "y", 0]]`,
    truth: false,
  },
  'treats a read-modify-write as a blind write': {
    text: mangled((events) =>
      events.map((event) => {
        if (event.f !== 'update') return event;
        const made = event.type === 'ok' ? (event.value as readonly unknown[])[1] : event.value;
        return { ...event, f: 'write', value: made };
      }),
    ),
    caughtBy: history('update-register', 0, [
      [1, 'invoke', 'update', 1],
      [2, 'invoke', 'update', 2],
      [1, 'ok', 'update', [0, 1]],
      [2, 'ok', 'update', [0, 2]],
    ]),
    truth: false,
  },
};

describe('deliberately faulty linearizability checkers', () => {
  test.each(Object.entries(MUTANTS))(
    'each faulty checker gives the wrong verdict on an example history (fault: %s)',
    (_, { text, caughtBy, truth }) => {
      expect(holds(caughtBy)).toBe(truth);
      expect(text(caughtBy)).toBe(!truth);
    },
  );
});
