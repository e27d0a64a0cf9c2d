/**
 * Names the isolation anomalies that the dependency graph misses. The graph needs the order of the
 * writes to each key. A history does not reveal this order for blind writes (writes that do not
 * read the key first). A search can still prove that every possible order has a dependency cycle,
 * and so violates an isolation level.
 *
 * To name such a violation, this module takes three steps:
 * - It shrinks the history to a few transactions that still violate the level.
 * - It picks an order of the writes that satisfies a weaker level, the strongest one possible in
 *   `ISOLATION_LEVELS`.
 * - It builds the dependency graph for that order, and names the anomaly after a cycle in the
 *   graph.
 */
import { initialValueFor } from '../history/recorded.ts';
import { splitIntoSnapshotsAndCommits, atomicStepsOf } from './search/reads-from.ts';
import type { AtomicStep } from './search/reads-from.ts';
import { SerialOrderSearch, searchStepBudgetFor } from './search/serial-order.ts';
import { ISOLATION_LEVELS, violatesLevel } from './serial/anomalies.ts';
import type { IsolationLevel } from './serial/anomalies.ts';
import { EDGE_KIND } from './serial/graph.ts';
import type { DependencyGraph } from './serial/graph.ts';
import { classifyIsolation } from './serial/judge.ts';
import type { IsolationAnomaly } from './serial/judge.ts';
import type { MicroOperation, RecordedTransaction } from './steps.ts';

type Transactions = readonly RecordedTransaction[];

/**
 * Maps each read (a micro-operation) to the transaction that wrote the value read, or to null for
 * the initial value. A read that has no possible writer, or several, is not in the map.
 */
type Sources = ReadonlyMap<MicroOperation, RecordedTransaction | null>;

function sourcesOf(transactions: Transactions, init: unknown): Sources {
  const versionOf = (key: string, value: unknown): string => JSON.stringify([key, value]);
  const writers = new Map<string, RecordedTransaction[]>();
  for (const transaction of transactions) {
    const last = new Map(
      transaction.microOperations
        .filter(({ f }) => f === 'w')
        .map(({ key, value }) => [key, value]),
    );
    for (const [key, value] of last) {
      const version = versionOf(key, value);
      writers.set(version, [transaction, ...(writers.get(version) ?? []).slice(0, 1)]);
    }
  }
  const sources = new Map<MicroOperation, RecordedTransaction | null>();
  for (const step of transactions.flatMap(({ microOperations }) => microOperations)) {
    const version = versionOf(step.key, step.value);
    const isInitial = version === versionOf(step.key, initialValueFor(init, step.key));
    const all = [...(writers.get(version) ?? []), ...(isInitial ? [null] : [])];
    if (all.length === 1) sources.set(step, all[0] ?? null);
  }
  return sources;
}

/**
 * Converts `part`, a subset of the history's transactions, to `AtomicStep`s, the form in which the
 * search for a serial order takes transactions. A read is dropped if its writer is unknown or is
 * not in `part`. Dropping a read only removes constraints on the order, so it can hide a violation
 * but cannot create one.
 */
function unitsWithin(part: Transactions, sources: Sources, init: unknown): readonly AtomicStep[] {
  const members = new Set<unknown>([...part, null]);
  const isKnown = (step: MicroOperation) => step.f === 'w' || members.has(sources.get(step));
  const units = atomicStepsOf(
    part.map((transaction) => ({
      ...transaction,
      microOperations: transaction.microOperations.filter(isKnown),
    })),
    init,
  );
  return typeof units === 'string' ? [] : units;
}

/** Creates a search for an order that satisfies `level`. This may modify `units`. */
function searchAt(level: IsolationLevel, units: readonly AtomicStep[]): SerialOrderSearch {
  if (level === 'snapshot-isolation')
    return new SerialOrderSearch(splitIntoSnapshotsAndCommits(units), false);
  if (level === 'serializable') for (const unit of units) unit.sessionPredecessor = null;
  return new SerialOrderSearch(units, level === 'strict-serializable');
}

/**
 * Returns an order in which each writer comes before its readers, which is all that read committed
 * requires.
 */
function readOrder(units: readonly AtomicStep[]): readonly AtomicStep[] {
  const seen = new Set<AtomicStep>();
  const order = new Set<AtomicStep>();
  const open = units.toSorted((a, b) => b.completeIndex - a.completeIndex);
  for (let unit = open.pop(); unit; unit = open.pop()) {
    if (seen.has(unit)) order.add(unit);
    else open.push(unit, ...unit.reads.flatMap(({ from }) => from ?? []));
    seen.add(unit);
  }
  return [...order];
}

/**
 * Adds Adya's dependencies (ww, wr and rw) to the graph. `units` must be in the order in which
 * their writes took effect.
 */
function addDependencies(graph: DependencyGraph, units: readonly AtomicStep[]): void {
  const places = new Map<AtomicStep | null, number>(units.map((unit, at) => [unit, at]));
  const latest = new Map<string, number>();
  const next = new Map<string, number>();
  for (const [at, { writtenKeys }] of units.entries()) {
    for (const key of writtenKeys) {
      const before = latest.get(key) ?? -1;
      if (before >= 0) graph.add(before, at, EDGE_KIND.ww);
      next.set(`${before} ${key}`, at);
      latest.set(key, at);
    }
  }
  for (const [at, { reads }] of units.entries()) {
    for (const { key, from } of reads) {
      const writer = places.get(from) ?? -1;
      const overwriter = next.get(`${writer} ${key}`);
      if (writer >= 0) graph.add(writer, at, EDGE_KIND.wr);
      if (overwriter !== undefined) graph.add(at, overwriter, EDGE_KIND.rw);
    }
  }
}

/**
 * Shrinks a list of transactions for which `fails` returns true. It tries to remove ever smaller
 * chunks, and keeps a removal if `fails` still returns true. The work is limited by a budget that
 * is linear in the number of transactions.
 */
function shrinkFailing(all: Transactions, fails: (part: Transactions) => boolean): Transactions {
  let part = all;
  let budget = searchStepBudgetFor(all.length);
  for (let piece = all.length; piece > 1;) {
    piece = Math.ceil(piece / 2);
    for (let at = 0; at < part.length && budget > 0;) {
      const rest = part.toSpliced(at, piece);
      budget -= rest.length;
      if (fails(rest)) part = rest;
      else at += piece;
    }
  }
  return part;
}

/**
 * Returns the anomaly that violates the isolation `level`, with the transactions that prove it. The
 * anomaly lists no dependency edges, because the edges depend on the order of the blind writes,
 * which is unknown. Returns null if no proof is found. This can happen when a value was written
 * twice, so that a read of that value has no known writer.
 */
export function blindWriteAnomaly(
  all: Transactions,
  init: unknown,
  level: IsolationLevel,
): IsolationAnomaly | null {
  const possible = all.filter(({ type }) => type !== 'fail');
  const sources = sourcesOf(possible, init);
  const fails = (part: Transactions): boolean =>
    searchAt(level, unitsWithin(part, sources, init)).run(searchStepBudgetFor(2 * part.length)) ===
    false;
  if (!fails(possible)) return null;
  const proof = shrinkFailing(possible, fails);
  const units = unitsWithin(proof, sources, init);
  const order =
    ISOLATION_LEVELS.slice(
      ISOLATION_LEVELS.indexOf(level) + 1,
      ISOLATION_LEVELS.indexOf('read-committed'),
    )
      .map((lower) => searchAt(lower, units))
      .find((search) => search.run(searchStepBudgetFor(2 * units.length)))?.orderedInvokeIndexes ??
    readOrder(units).map(({ invokeIndex }) => invokeIndex);
  // Map each transaction to its position in `order`. Under snapshot isolation, a transaction
  // appears twice: first for its reads and then for its commit. The map keeps the later position,
  // which is the commit.
  const places = new Map(order.map((call, at) => [call, at]));
  const inOrder = <T extends { readonly invokeIndex: number }>(list: readonly T[]): T[] =>
    list
      .filter(({ invokeIndex }) => places.has(invokeIndex))
      .sort((a, b) => places.get(a.invokeIndex)! - places.get(b.invokeIndex)!);
  const { anomalies } = classifyIsolation(inOrder(proof), {
    anomalies: [],
    isCommitted: new Uint8Array(units.length).fill(1),
    addDependencies: (graph) => addDependencies(graph, inOrder(units)),
  });
  const cycle = anomalies.find(({ name }) => name !== 'lost-update' && violatesLevel(name, level));
  const operations = proof
    .toSorted((a, b) => a.completeIndex - b.completeIndex)
    .map(({ at }) => at);
  return cycle ? { name: cycle.name, count: 1, operations, edges: [] } : null;
}
