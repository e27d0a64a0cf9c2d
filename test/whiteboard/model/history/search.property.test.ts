import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SECOND } from '../../../../src/engine/model.ts';
import { checkTextbookHistoryModels } from '../../../../src/tools/model.ts';
import type { TextbookHistory, TextbookOperation } from '../../../../src/tools/model.ts';
import { REPLICATION_SYSTEMS } from '../../../../src/whiteboard/model.ts';
import { findLegalOrder } from '../../../../src/whiteboard/model/history/legal-order.ts';
import { findReadOfUnwrittenValue } from '../../../../src/whiteboard/model/history/target.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';
import { answerOf, fitted, typed } from './histories.ts';
import { expectReplay, plainlyPossible, possibleWithHeldReplies } from './references.ts';

const SLOW = sized(120_000, 3_600_000);

const drawnOperation = fc.record({
  process: fc.constantFrom('P1', 'P2', 'P3'),
  kind: fc.constantFrom('read' as const, 'read' as const, 'write' as const),
  key: fc.constantFrom('x', 'x', 'x', 'y'),
  value: fc.constantFrom('a', 'b', null),
  length: fc.constantFrom(1, 1, 1, 2, 3),
  isOpen: fc.constantFrom(false, false, false, true),
});

/** Each operation starts in a column of its own, and ends before its process goes on. Values may repeat. */
const histories = (maxLength: number): fc.Arbitrary<TextbookHistory> =>
  fc
    .tuple(
      fc.array(drawnOperation, { minLength: 2, maxLength, size: 'max' }),
      fc.constantFrom(true, true, false),
    )
    .map(([drawn, isTimed]) => {
      const operations = drawn.map(({ length, ...operation }, start): TextbookOperation => {
        const { process, kind, value } = operation;
        const next = drawn.findIndex((other, at) => at > start && other.process === process);
        return {
          ...operation,
          value: kind === 'write' ? (value ?? 'a') : value,
          start,
          end: Math.min(start + length, next < 0 ? Infinity : next),
          isOpen: operation.isOpen && kind === 'write' && next < 0,
          line: 1,
        };
      });
      return { processes: ['P1', 'P2', 'P3'], operations, initial: new Map(), isTimed };
    });

/** The histories that take a search: they have no legal order, and every value that is read is written. */
const searched = (maxLength: number, maxWrites = maxLength) =>
  histories(maxLength).filter((history) => {
    const { target } = fitted(history);
    const writes = history.operations.filter(({ kind }) => kind === 'write');
    return (
      writes.length <= maxWrites && !findReadOfUnwrittenValue(target) && !findLegalOrder(target)
    );
  });

test(
  'every "yes" replays with the typed answers in the typed order',
  async () => {
    const allowed = fc.record({ slowClock: fc.boolean(), openWrite: fc.boolean() });
    const yeses = new Set<string>();
    await fc.assert(
      fc.property(fc.oneof(histories(8), searched(5)), allowed, (history, allows) => {
        for (const system of REPLICATION_SYSTEMS) {
          const answer = answerOf(history, system, { allows, maxStates: 5000 });
          if (answer.kind !== 'yes') continue;
          expectReplay(history, answer);
          yeses.add(system);
        }
      }),
      { numRuns: sized(12, 300) },
    );
    expect(yeses.size).toBe(REPLICATION_SYSTEMS.length);
  },
  SLOW,
);

test(
  'Raft says yes exactly where the ladder finds a single order',
  () =>
    forAll(sized(100, 2000), histories(7), (history) => {
      const { verdict } =
        checkTextbookHistoryModels(history)[history.isTimed ? 'linearizable' : 'sequential'];
      expect(answerOf(history, 'cp').kind).toBe(verdict === 'ok' ? 'yes' : 'no');
    }),
  SLOW,
);

test.each(['ap', 'primary'] as const)(
  '%s agrees with a search that merges no states, also on hopping',
  async (system) => {
    const kinds = new Set<string>();
    await fc.assert(
      fc.property(searched(3, 1), (history) => {
        const { target } = fitted(history);
        const answer = answerOf(history, system);
        kinds.add(answer.kind);
        expect(answer.kind).toBe(plainlyPossible(target, system) ? 'yes' : 'no');
        if (answer.kind !== 'yes') return;
        expect(answer.hopping).toBe(
          plainlyPossible(target, system, { isSticky: true }) ? 'none' : 'needed',
        );
      }),
      { numRuns: sized(15, 200) },
    );
    expect(kinds).toEqual(new Set(['yes', 'no']));
  },
  SLOW,
);

test.each(['quorum', 'read-repair'] as const)(
  'the "no" of %s to a stale read agrees with a search that merges no states',
  (system) => {
    const history = typed('P1: W(x)a', 'P2:       R(x)NIL');
    expect(answerOf(history, system)).toMatchObject({ kind: 'no', basis: 'search' });
    // Held replies make too many orders for this search. The next test covers them.
    expect(plainlyPossible(fitted(history).target, system, { holdsReplies: false })).toBe(false);
  },
  SLOW,
);

test.each(['quorum', 'read-repair'] as const)(
  '%s agrees with a search that also holds replies back',
  async (system) => {
    await fc.assert(
      fc.property(searched(sized(3, 4), 2), (history) => {
        const isPossible = possibleWithHeldReplies(fitted(history).target, system);
        expect(answerOf(history, system).kind).toBe(isPossible ? 'yes' : 'no');
      }),
      {
        numRuns: sized(5, 30),
        examples: [[typed('P1: W(x)a--------------', 'P2: R(x)a R(x)NIL')]],
      },
    );
  },
  SLOW,
);

test.each([
  ['P1: W(x)a W(x)b R(x)a'],
  ['P1: W(x)a R(x)NIL'],
  ['P1: R(x)a W(x)a'],
  ['P1: W(x)a R(x)a R(x)NIL'],
])(
  'with a slow clock, AP agrees with a search that merges no states: %s',
  (line) => {
    const history = typed(line);
    const { target } = fitted(history);
    const first = [{ kind: 'clock', host: 'worli', offset: -60 * SECOND }] as const;
    const answer = answerOf(history, 'ap', { allows: { slowClock: true } });
    expect(answer.kind).toBe(plainlyPossible(target, 'ap', { first }) ? 'yes' : 'no');
  },
  SLOW,
);
