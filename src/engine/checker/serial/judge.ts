/**
 * Finds and classifies the isolation anomalies in a history of transactions, in the manner of the
 * Elle checker.
 *
 * An analysis for the data type (list-append.ts or rw-register.ts) supplies the dependencies
 * between transactions, and the anomalies that a single read reveals. This module adds the edges
 * for process order and real time, and looks for each kind of cycle in the resulting graph. It
 * reports one example of each anomaly, and the strongest isolation level that still holds.
 */

import type { JudgedEdge } from '../judgement.ts';
import type { EdgeWhy } from '../verdict.ts';
import { STRONGEST_DESPITE, SEARCHES, implies, cycleKindOf, weaker } from './anomalies.ts';
import type { AnomalyName, CycleKind, Isolation } from './anomalies.ts';
import { Cycles } from './cycles.ts';
import { DependencyGraph, KIND, isAntiDependency } from './graph.ts';
import type { BuiltDependencyGraph, DependencyEdge } from './graph.ts';
import type { FoundAnomaly } from './list-append.ts';
import { updatesOf } from '../steps.ts';
import type { RecordedTransaction } from '../steps.ts';

export interface Anomaly {
  readonly name: AnomalyName;
  /**
   * How often the anomaly occurs. For an anomaly of a single read, the number of such reads. For a dependency cycle,
   * the number of strongly connected components that contain such a cycle.
   */
  readonly count: number;
  /**
   * The indices of the operations in one example of the anomaly, with the blamed operation last.
   */
  readonly operations: readonly number[];
  /**
   * The dependency cycle of that example. It is empty if a single read shows the anomaly, or if the
   * cycle depends on the unknown order of blind writes.
   */
  readonly edges: readonly JudgedEdge[];
}

export interface IsolationResult {
  /**
   * The anomalies found. Those without a cycle come first, followed by the cycles in order of
   * length and then of severity.
   */
  readonly anomalies: readonly Anomaly[];
  /**
   * The strongest isolation level that no anomaly rules out, or null if all levels are ruled out.
   */
  readonly holds: Isolation | null;
}

/** What the checker derives from a history of lists or registers: anomalies and transaction dependencies. */
export interface Records {
  readonly anomalies: readonly FoundAnomaly[];
  readonly isCommitted: Uint8Array;
  /** Versions that were written more than once, so a read of one cannot be traced to a single writer. */
  readonly duplicateWrites?: ReadonlySet<string>;
  addDependencies(graph: DependencyGraph, isTimed: boolean): void;
}

export function dependenciesOf(
  transactions: readonly RecordedTransaction[],
  records: Records,
  isTimed: boolean,
) {
  const graph = new DependencyGraph(transactions.length);
  records.addDependencies(graph, isTimed);
  addOrders(graph, transactions, records.isCommitted, isTimed);
  return graph.build();
}

const hasCycle = (dependencies: BuiltDependencyGraph): boolean =>
  dependencies.components(SEARCHES.at(-1)!.edgeFilter).cyclicComponents.length > 0;

/**
 * Returns true if the history has any isolation anomaly. This is cheaper than `isolationOf`, which
 * also classifies the anomalies.
 */
export const hasAnomaly = (
  transactions: readonly RecordedTransaction[],
  records: Records,
): boolean => records.anomalies.length > 0 || hasCycle(dependenciesOf(transactions, records, true));

/**
 * Finds and classifies isolation anomalies. If `isTimed` is false, it checks each process's own order but not real-time
 * order.
 */
export function isolationOf(
  transactions: readonly RecordedTransaction[],
  records: Records,
  isTimed = true,
): IsolationResult {
  const dependencies = dependenciesOf(transactions, records, isTimed);
  let holds: Isolation | null = isTimed ? 'strict-serializable' : 'strong-session-serializable';
  const isCyclic = hasCycle(dependencies);
  if (!isCyclic && records.anomalies.length === 0) return { anomalies: [], holds };
  const named = new Map<AnomalyName, Anomaly>();
  const note = (found: Anomaly): void => {
    const known = named.get(found.name);
    const example = known && known.edges.length <= found.edges.length ? known : found;
    named.set(found.name, { ...example, count: (known?.count ?? 0) + 1 });
  };
  for (const { flaw: name, involvedTransactions } of records.anomalies) {
    note({
      name,
      count: 1,
      operations: involvedTransactions.map((place) => transactions[place]!.at),
      edges: [],
    });
    holds = weaker(holds, STRONGEST_DESPITE[name]);
  }
  const { cycles, leaves } = isCyclic ? cyclesOf(dependencies) : { cycles: [], leaves: holds };
  const cyclic = cycles.map((cycle) => {
    const { name, counted } = cycleKindOf(cycle);
    return anomalyOf(transactions, cycle, `${name}${counted}`);
  });
  const lost = lostUpdates(transactions, records.duplicateWrites).map((pair) =>
    anomalyOf(transactions, pair, 'lost-update'),
  );
  // Order by severity: G0 and G1c cycles, then lost updates, then the remaining cycles.
  const isWorse = ({ name }: Anomaly): boolean => name === 'G0' || name === 'G1c';
  for (const found of [
    ...cyclic.filter(isWorse),
    ...lost,
    ...cyclic.filter((anomaly) => !isWorse(anomaly)),
  ])
    note(found);
  return {
    anomalies: [...named.values()].sort((a, b) => a.edges.length - b.edges.length),
    holds: weaker(weaker(holds, leaves), lost.length > 0 ? 'read-committed' : holds),
  };
}

/**
 * Finds example cycles for each kind of anomaly, and the strongest isolation level that allows them. Redundant examples
 * are omitted.
 */
function cyclesOf(dependencies: BuiltDependencyGraph) {
  const finder = new Cycles(dependencies);
  const cycles: (readonly DependencyEdge[])[] = [];
  /** For each transaction, the kinds of the reported cycles that contain it. */
  const reported = new Map<number, CycleKind[]>();
  let leaves: Isolation | null = 'strict-serializable';
  for (const wanted of SEARCHES) {
    const { edgeFilter, shape } = wanted;
    for (const component of dependencies.components(edgeFilter).cyclicComponents) {
      leaves = weaker(leaves, wanted.strongestPermittingLevel);
      const known = component.flatMap((member) => reported.get(member) ?? []);
      if (known.some((kind) => implies(kind, wanted))) continue;
      let cycle = finder.shortestCycle(component, shape, (found) =>
        implies(cycleKindOf(found), wanted),
      );
      // The step limit may stop the search before it finds the wanted kind of cycle. Accept any cycle then, so that
      // this component is still reported.
      if (!cycle && known.length === 0 && shape.otherEdgesMask === edgeFilter.edgeKindMask) {
        cycle = finder.shortestCycle(
          component,
          { ...shape, firstEdgeMask: edgeFilter.edgeKindMask },
          () => true,
        );
      }
      if (!cycle) continue;
      cycles.push(cycle);
      const kind = cycleKindOf(cycle);
      for (const { from } of cycle) reported.set(from, [...(reported.get(from) ?? []), kind]);
    }
  }
  return { cycles, leaves };
}

/** Finds lost updates, each as a cycle of two transactions that read and overwrote the same version. */
function lostUpdates(
  transactions: readonly RecordedTransaction[],
  twice: ReadonlySet<string> = new Set(),
): (readonly DependencyEdge[])[] {
  const updated = new Map<string, number>();
  const lost = new Map<string, readonly DependencyEdge[]>();
  transactions.forEach((transaction, current) => {
    for (const version of updatesOf(transaction)) {
      if (twice.has(version) || lost.has(version)) continue;
      const other = updated.get(version);
      updated.set(version, current);
      if (other === undefined) continue;
      lost.set(version, [
        { from: other, to: current, kind: KIND.rw },
        { from: current, to: other, kind: KIND.rw },
      ]);
    }
  });
  return [...lost.values()];
}

/** A pseudo-process that stands for all processes, used for the real-time order. No real process can have this name. */
const ALL_PROCESSES = '\u0000all';

/** Adds process-order and real-time edges: a transaction precedes those that begin after it ends. */
function addOrders(
  graph: DependencyGraph,
  transactions: readonly RecordedTransaction[],
  happened: Uint8Array,
  isTimed: boolean,
): void {
  const moments: { readonly at: number; readonly by: number; readonly ends: boolean }[] = [];
  transactions.forEach(({ invokeIndex, completeIndex }, by) => {
    if (!happened[by]) return;
    moments.push({ at: invokeIndex, by, ends: false });
    if (completeIndex !== Infinity) moments.push({ at: completeIndex, by, ends: true });
  });
  moments.sort((a, b) => a.at - b.at);
  const over = new Map<number | string, number>();
  for (const { by, ends } of moments) {
    const { process } = transactions[by]!;
    for (const [whose, kind] of [
      [process, KIND.process],
      [ALL_PROCESSES, KIND.realTime],
    ] as const) {
      if (whose === ALL_PROCESSES && !isTimed) continue;
      const before = over.get(whose);
      if (!ends) {
        if (before !== undefined) graph.add(before, by, KIND.onward);
        continue;
      }
      const node = graph.addAuxiliaryNode();
      graph.add(by, node, kind);
      if (before !== undefined) graph.add(before, node, KIND.onward);
      over.set(whose, node);
    }
  }
}

const WHY: Readonly<Record<number, EdgeWhy>> = {
  [KIND.ww]: 'update',
  [KIND.wr]: 'reads-from',
  [KIND.process]: 'session',
  [KIND.realTime]: 'real-time',
};

function anomalyOf(
  transactions: readonly RecordedTransaction[],
  cycle: readonly DependencyEdge[],
  name: AnomalyName,
): Anomaly {
  const at = (place: number): number => transactions[place]!.at;
  const edges = cycle.map(({ from, to, kind }) => ({
    from: at(from),
    to: at(to),
    why: isAntiDependency(kind) ? ('overwrite' as const) : WHY[kind]!,
  }));
  const operations = cycle
    .map(({ from }) => transactions[from]!)
    .toSorted((a, b) => a.completeIndex - b.completeIndex)
    .map((transaction) => transaction.at);
  return { name, count: 1, operations, edges };
}
