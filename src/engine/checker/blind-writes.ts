/**
 * Names a violation that the dependency graph misses because the history does not reveal the order of blind writes.
 * Every such order then has a cycle. The name comes from the one that satisfies the strongest level in `ISOLATION`.
 */
import { firstUnder } from '../history/recorded.ts';
import { readsApartFromWrites, unitsOf } from './search/reads-from.ts';
import type { SerialUnit } from './search/reads-from.ts';
import { SerialOrder, stepsFor } from './search/serial-order.ts';
import { ISOLATION, rulesOut } from './serial/anomalies.ts';
import type { Isolation } from './serial/anomalies.ts';
import { KIND } from './serial/graph.ts';
import type { DependencyGraph } from './serial/graph.ts';
import { isolationOf } from './serial/judge.ts';
import type { Anomaly } from './serial/judge.ts';
import type { MicroOperation, RecordedTransaction } from './steps.ts';

type Transactions = readonly RecordedTransaction[];

/** The writer of each read, by its step; null for the initial value. A read with several or none is absent. */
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
    const isInitial = version === versionOf(step.key, firstUnder(init, step.key));
    const all = [...(writers.get(version) ?? []), ...(isInitial ? [null] : [])];
    if (all.length === 1) sources.set(step, all[0] ?? null);
  }
  return sources;
}

/** Drops the reads whose writer is unknown or not in `part`. That can hide a violation, but not create one. */
function unitsWithin(part: Transactions, sources: Sources, init: unknown): readonly SerialUnit[] {
  const members = new Set<unknown>([...part, null]);
  const isKnown = (step: MicroOperation) => step.f === 'w' || members.has(sources.get(step));
  const units = unitsOf(
    part.map((one) => ({ ...one, microOperations: one.microOperations.filter(isKnown) })),
    init,
  );
  return typeof units === 'string' ? [] : units;
}

/** A search for an order that satisfies `level`. Changes `units`. */
function searchAt(level: Isolation, units: readonly SerialUnit[]): SerialOrder {
  if (level === 'snapshot-isolation') return new SerialOrder(readsApartFromWrites(units), false);
  if (level === 'serializable') for (const unit of units) unit.sessionPredecessor = null;
  return new SerialOrder(units, level === 'strict-serializable');
}

/** An order in which each write precedes its readers, which is all that read committed asks. */
function readOrder(units: readonly SerialUnit[]): readonly SerialUnit[] {
  const seen = new Set<SerialUnit>();
  const order = new Set<SerialUnit>();
  const open = units.toSorted((a, b) => b.completeIndex - a.completeIndex);
  for (let unit = open.pop(); unit; unit = open.pop()) {
    if (seen.has(unit)) order.add(unit);
    else open.push(unit, ...unit.reads.flatMap(({ from }) => from ?? []));
    seen.add(unit);
  }
  return [...order];
}

/** Adds Adya's dependencies, given that `units` are in the order of their writes. */
function addDependencies(graph: DependencyGraph, units: readonly SerialUnit[]): void {
  const places = new Map<SerialUnit | null, number>(units.map((unit, at) => [unit, at]));
  const latest = new Map<string, number>();
  const next = new Map<string, number>();
  for (const [at, { writtenKeys }] of units.entries()) {
    for (const key of writtenKeys) {
      const before = latest.get(key) ?? -1;
      if (before >= 0) graph.add(before, at, KIND.ww);
      next.set(`${before} ${key}`, at);
      latest.set(key, at);
    }
  }
  for (const [at, { reads }] of units.entries()) {
    for (const { key, from } of reads) {
      const writer = places.get(from) ?? -1;
      const overwriter = next.get(`${writer} ${key}`);
      if (writer >= 0) graph.add(writer, at, KIND.wr);
      if (overwriter !== undefined) graph.add(at, overwriter, KIND.rw);
    }
  }
}

/** Removes ever smaller runs of transactions while the rest still `fails`, within a budget linear in their number. */
function shrunk(all: Transactions, fails: (part: Transactions) => boolean): Transactions {
  let part = all;
  let budget = stepsFor(all.length);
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
 * The anomaly that rules out `level`, with the transactions that prove it. It has no edges, since they differ with the
 * order of the writes. Null if the proof depends on a value that was written twice.
 */
export function blindWriteAnomaly(
  all: Transactions,
  init: unknown,
  level: Isolation,
): Anomaly | null {
  const possible = all.filter(({ type }) => type !== 'fail');
  const sources = sourcesOf(possible, init);
  const fails = (part: Transactions): boolean =>
    searchAt(level, unitsWithin(part, sources, init)).run(stepsFor(2 * part.length)) === false;
  if (!fails(possible)) return null;
  const proof = shrunk(possible, fails);
  const units = unitsWithin(proof, sources, init);
  const order =
    ISOLATION.slice(ISOLATION.indexOf(level) + 1, ISOLATION.indexOf('read-committed'))
      .map((lower) => searchAt(lower, units))
      .find((search) => search.run(stepsFor(2 * units.length)))?.orderedInvokeIndexes ??
    readOrder(units).map(({ invokeIndex }) => invokeIndex);
  // Under snapshot isolation a transaction appears twice. The map keeps its later place, which is its commit.
  const places = new Map(order.map((call, at) => [call, at]));
  const inOrder = <T extends { readonly invokeIndex: number }>(list: readonly T[]): T[] =>
    list
      .filter(({ invokeIndex }) => places.has(invokeIndex))
      .sort((a, b) => places.get(a.invokeIndex)! - places.get(b.invokeIndex)!);
  const { anomalies } = isolationOf(inOrder(proof), {
    anomalies: [],
    isCommitted: new Uint8Array(units.length).fill(1),
    addDependencies: (graph) => addDependencies(graph, inOrder(units)),
  });
  const cycle = anomalies.find(({ name }) => name !== 'lost-update' && rulesOut(name, level));
  const operations = proof
    .toSorted((a, b) => a.completeIndex - b.completeIndex)
    .map(({ at }) => at);
  return cycle ? { name: cycle.name, count: 1, operations, edges: [] } : null;
}
