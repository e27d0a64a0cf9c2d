/**
 * Finds and classifies the isolation anomalies in a history of transactions, in the manner of the
 * Elle checker.
 *
 * An analysis for the data type (list-append.ts or rw-register.ts) supplies the dependencies
 * between transactions, and the anomalies that a single read reveals. This module adds the edges
 * for process order and real time, and looks for each kind of cycle in the resulting graph. It
 * reports one example of each anomaly, and the strongest isolation level that still holds.
 */

import type { OrderingEdge } from '../judgement.ts';
import type { EdgeReason } from '../verdict.ts';
import {
  STRONGEST_PERMITTING_LEVEL,
  CYCLE_SEARCHES,
  isSpecialCaseOf,
  cycleKindOf,
  weakerLevel,
} from './anomalies.ts';
import type { AnomalyName, CycleKind, IsolationLevel } from './anomalies.ts';
import { CycleFinder } from './cycles.ts';
import { DependencyGraph, EDGE_KIND, isAntiDependency } from './graph.ts';
import type { BuiltDependencyGraph, DependencyEdge } from './graph.ts';
import type { FoundReadAnomaly } from './list-append.ts';
import { versionsUpdatedBy } from '../steps.ts';
import type { RecordedTransaction } from '../steps.ts';

export interface IsolationAnomaly {
  readonly name: AnomalyName;
  /**
   * How often the anomaly occurs. For an anomaly that one read reveals by itself, it is the number
   * of such reads. For a dependency cycle, it is the number of strongly connected components that
   * contain such a cycle.
   */
  readonly count: number;
  /**
   * The indices of the operations in one example of the anomaly, with the blamed operation last.
   */
  readonly operations: readonly number[];
  /**
   * The dependency cycle among `operations`. It is empty if a single read shows the anomaly. It is
   * also empty if the cycle depends on the unknown order of blind writes (writes that do not read
   * the key first).
   */
  readonly edges: readonly OrderingEdge[];
}

export interface IsolationResult {
  /**
   * The anomalies found. Anomalies without a cycle come first. The cycles follow, sorted by length
   * and then by severity.
   */
  readonly anomalies: readonly IsolationAnomaly[];
  /**
   * The strongest isolation level that no anomaly rules out, or null if all levels are ruled out.
   */
  readonly holds: IsolationLevel | null;
}

/** What the checker derives from a history of lists or registers: anomalies and transaction dependencies. */
export interface TransactionAnalysis {
  readonly anomalies: readonly FoundReadAnomaly[];
  readonly isCommitted: Uint8Array;
  /** Versions that were written more than once, so a read of one cannot be traced to a single writer. */
  readonly duplicateWrites?: ReadonlySet<string>;
  addDependencies(graph: DependencyGraph, isTimed: boolean): void;
}

export function buildDependencyGraph(
  transactions: readonly RecordedTransaction[],
  records: TransactionAnalysis,
  isTimed: boolean,
) {
  const graph = new DependencyGraph(transactions.length);
  records.addDependencies(graph, isTimed);
  addOrders(graph, transactions, records.isCommitted, isTimed);
  return graph.build();
}

const hasCycle = (dependencies: BuiltDependencyGraph): boolean =>
  dependencies.components(CYCLE_SEARCHES.at(-1)!.edgeFilter).cyclicComponents.length > 0;

/**
 * Returns true if the history has any isolation anomaly. This is cheaper than `classifyIsolation`, which
 * also classifies the anomalies.
 */
export const hasAnomaly = (
  transactions: readonly RecordedTransaction[],
  records: TransactionAnalysis,
): boolean =>
  records.anomalies.length > 0 || hasCycle(buildDependencyGraph(transactions, records, true));

/**
 * Finds and classifies isolation anomalies. If `isTimed` is false, real time is ignored, and only
 * the order of the transactions within each process counts.
 */
export function classifyIsolation(
  transactions: readonly RecordedTransaction[],
  records: TransactionAnalysis,
  isTimed = true,
): IsolationResult {
  const dependencies = buildDependencyGraph(transactions, records, isTimed);
  let holds: IsolationLevel | null = isTimed
    ? 'strict-serializable'
    : 'strong-session-serializable';
  const isCyclic = hasCycle(dependencies);
  if (!isCyclic && records.anomalies.length === 0) return { anomalies: [], holds };
  const named = new Map<AnomalyName, IsolationAnomaly>();
  const note = (found: IsolationAnomaly): void => {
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
    holds = weakerLevel(holds, STRONGEST_PERMITTING_LEVEL[name]);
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
  const isWorse = ({ name }: IsolationAnomaly): boolean => name === 'G0' || name === 'G1c';
  for (const found of [
    ...cyclic.filter(isWorse),
    ...lost,
    ...cyclic.filter((anomaly) => !isWorse(anomaly)),
  ])
    note(found);
  return {
    anomalies: [...named.values()].sort((a, b) => a.edges.length - b.edges.length),
    holds: weakerLevel(weakerLevel(holds, leaves), lost.length > 0 ? 'read-committed' : holds),
  };
}

/**
 * Finds example cycles for each kind of anomaly, and the strongest isolation level that allows them. Redundant examples
 * are omitted.
 */
function cyclesOf(dependencies: BuiltDependencyGraph) {
  const finder = new CycleFinder(dependencies);
  const cycles: (readonly DependencyEdge[])[] = [];
  /** For each transaction, the kinds of the reported cycles that contain it. */
  const reported = new Map<number, CycleKind[]>();
  let leaves: IsolationLevel | null = 'strict-serializable';
  for (const wanted of CYCLE_SEARCHES) {
    const { edgeFilter, shape } = wanted;
    for (const component of dependencies.components(edgeFilter).cyclicComponents) {
      leaves = weakerLevel(leaves, wanted.strongestPermittingLevel);
      const known = component.flatMap((member) => reported.get(member) ?? []);
      if (known.some((kind) => isSpecialCaseOf(kind, wanted))) continue;
      let cycle = finder.shortestCycle(component, shape, (found) =>
        isSpecialCaseOf(cycleKindOf(found), wanted),
      );
      // The step limit may have stopped the search before it found the wanted kind of cycle. In
      // that case accept any cycle, so that this component is still reported.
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
    for (const version of versionsUpdatedBy(transaction)) {
      if (twice.has(version) || lost.has(version)) continue;
      const other = updated.get(version);
      updated.set(version, current);
      if (other === undefined) continue;
      lost.set(version, [
        { from: other, to: current, kind: EDGE_KIND.rw },
        { from: current, to: other, kind: EDGE_KIND.rw },
      ]);
    }
  });
  return [...lost.values()];
}

/**
 * The name of an imaginary process that runs every transaction. Its process order is the real-time
 * order, so the same code can add both kinds of edge. No real process can have this name.
 */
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
      [process, EDGE_KIND.process],
      [ALL_PROCESSES, EDGE_KIND.realTime],
    ] as const) {
      if (whose === ALL_PROCESSES && !isTimed) continue;
      const before = over.get(whose);
      if (!ends) {
        if (before !== undefined) graph.add(before, by, EDGE_KIND.onward);
        continue;
      }
      const node = graph.addAuxiliaryNode();
      graph.add(by, node, kind);
      if (before !== undefined) graph.add(before, node, EDGE_KIND.onward);
      over.set(whose, node);
    }
  }
}

const WHY: Readonly<Record<number, EdgeReason>> = {
  [EDGE_KIND.ww]: 'update',
  [EDGE_KIND.wr]: 'reads-from',
  [EDGE_KIND.process]: 'session',
  [EDGE_KIND.realTime]: 'real-time',
};

function anomalyOf(
  transactions: readonly RecordedTransaction[],
  cycle: readonly DependencyEdge[],
  name: AnomalyName,
): IsolationAnomaly {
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
