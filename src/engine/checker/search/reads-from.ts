/**
 * Matches each read to the transaction that wrote its value. The result is the input of
 * serial-order.ts, which searches for a serial order of the transactions.
 */

import { initialValueFor } from '../../history/recorded.ts';
import { toMapKey } from '../steps.ts';
import type { RecordedTransaction } from '../steps.ts';

/** A transaction, or a part of one, that the search orders as one atomic step. */
export interface AtomicStep {
  /**
   * The transaction took effect between the event indices `invokeIndex` and `completeIndex`.
   * `completeIndex` is normally the index of its own completion. If another transaction read its
   * writes and completed earlier, that earlier index is used, because the writes must have taken
   * effect by then.
   */
  invokeIndex: number;
  completeIndex: number;
  /** The previous transaction of the same process, which must be ordered before this one. */
  sessionPredecessor: AtomicStep | null;
  /** The keys read, each with the transaction that wrote the value; `from` is null for the initial value. */
  readonly reads: { readonly key: string; readonly from: AtomicStep | null }[];
  readonly writtenKeys: readonly string[];
}

/**
 * Converts the transactions that took effect to `AtomicStep`s, in session order. Returns
 * `ambiguous` if a read has several possible writers. Returns `impossible` if a read has no
 * possible writer, or if a transaction contradicts itself.
 */
export function atomicStepsOf(
  transactions: readonly RecordedTransaction[],
  init: unknown,
): readonly AtomicStep[] | 'ambiguous' | 'impossible' {
  const possible = transactions.filter(({ type }) => type !== 'fail');
  const writers = new Map<string, Map<unknown, AtomicStep[]>>();
  const latest = new Map<number | string, AtomicStep>();
  const units = possible.map(
    ({ process, type, microOperations, invokeIndex, completeIndex }): AtomicStep => {
      const left = new Map<string, unknown>();
      for (const { f, key, value } of microOperations)
        if (f === 'w') left.set(key, toMapKey(value));
      const unit = {
        invokeIndex,
        completeIndex,
        sessionPredecessor: latest.get(process) ?? null,
        reads: [],
        writtenKeys: [...left.keys()],
      };
      if (type === 'ok') latest.set(process, unit);
      for (const [key, name] of left) {
        let values = writers.get(key);
        if (!values) writers.set(key, (values = new Map<unknown, AtomicStep[]>()));
        const same = values.get(name);
        if (same) same.push(unit);
        else values.set(name, [unit]);
      }
      return unit;
    },
  );
  for (const [at, { type, microOperations }] of possible.entries()) {
    if (type !== 'ok') continue;
    const unit = units[at]!;
    const known = new Map<string, unknown>();
    for (const { f, key, value } of microOperations) {
      const name = toMapKey(value);
      if (f === 'r' && known.has(key) && known.get(key) !== name) return 'impossible';
      if (f === 'r' && !known.has(key)) {
        const sources: (AtomicStep | null)[] = (writers.get(key)?.get(name) ?? [])
          .slice(0, 3)
          .filter((writer) => writer !== unit);
        if (toMapKey(initialValueFor(init, key) ?? null) === name) sources.push(null);
        const [from] = sources;
        if (from === undefined) return 'impossible';
        if (sources.length > 1) return 'ambiguous';
        unit.reads.push({ key, from });
        if (from) from.completeIndex = Math.min(from.completeIndex, unit.completeIndex);
      }
      known.set(key, name);
    }
  }
  // Drop each transaction that was never acknowledged and whose writes nobody read. Such a
  // transaction may never have happened, so the order need not include it.
  return units.filter(({ completeIndex }) => completeIndex !== Infinity);
}

/**
 * Rewrites a history so that a search for a serial order checks snapshot isolation (Biswas & Enea,
 * OOPSLA 2019). Each transaction is split into a read step (its snapshot) and a later write step
 * (its commit). Under snapshot isolation, concurrent transactions must not write the same key, so a
 * transaction locks the keys that it writes from its snapshot until its commit.
 *
 * By default, each snapshot is timed at its transaction's invocation. If `isOrdered` is set, a
 * snapshot may be taken at any time during the transaction, and the steps of each session must stay
 * in order.
 */
export function splitIntoSnapshotsAndCommits(
  units: readonly AtomicStep[],
  isOrdered = false,
): readonly AtomicStep[] {
  const data = (key: string) => `data ${key}`;
  const lock = (key: string) => `lock ${key}`;
  const commits = new Map(
    units.map((unit): [AtomicStep, AtomicStep] => {
      const { invokeIndex, completeIndex, writtenKeys } = unit;
      return [
        unit,
        {
          invokeIndex,
          completeIndex,
          sessionPredecessor: null,
          reads: [],
          writtenKeys: writtenKeys.map(data),
        },
      ];
    }),
  );
  return [...commits].flatMap(
    ([{ invokeIndex, completeIndex, sessionPredecessor, reads, writtenKeys }, commit]) => {
      const snapshot: AtomicStep = {
        invokeIndex,
        completeIndex: isOrdered ? completeIndex : invokeIndex,
        sessionPredecessor:
          isOrdered && sessionPredecessor ? commits.get(sessionPredecessor)! : null,
        reads: reads.map(({ key, from }) => ({ key: data(key), from: from && commits.get(from)! })),
        writtenKeys: writtenKeys.map(lock),
      };
      commit.reads.push(...writtenKeys.map((key) => ({ key: lock(key), from: snapshot })));
      if (isOrdered) commit.sessionPredecessor = snapshot;
      return [snapshot, commit];
    },
  );
}
