/**
 * Checks a history against the weak consistency models, from sequential consistency down to read
 * committed, and builds a small proof for each violation.
 *
 * The history is split into parts that share no key and no session, and each part is checked
 * separately. Most models are decided by looking for a cycle among the ordering constraints that
 * they imply. Only sequential consistency may need a search, which has a step budget.
 */
import { sum } from 'd3-array';
import { OrderGraph, shortestPath } from './cycle.ts';
import type { EdgeCycle } from './cycle.ts';
import { SessionDependencies, INITIAL_WRITER } from './dependencies.ts';
import { InterleavingSearch } from './interleaving.ts';
import { happensBeforeOrder, findCycleAtLevel, createOverwriteEdge } from './isolation.ts';
import type { ModelVerdict } from './judged.ts';
import { PartialOrder } from './partial-order.ts';
import { independentTransactionGroups } from './parts.ts';
import { subHistory, minimalProofOf, proofOfInvalidRead, reindexProof } from './proof.ts';
import type { ModelProof } from './proof.ts';
import type { WeakModelTransaction } from './transactions.ts';
import { findCycleInSessionViews, saturateEdges } from './views.ts';

/**
 * The weak consistency models, strongest first. Once a model is found to hold, a caller can skip
 * the later models that it implies.
 */
export const WEAK_MODELS = [
  'sequential',
  'causal',
  'causal-convergence',
  'pram',
  'weak-causal',
  'read-atomic',
  'read-committed',
] as const;
export type WeakModel = (typeof WEAK_MODELS)[number];

const SEARCH_BUDGET = 1_000_000;
/**
 * The extra steps allowed in the first, quick search for a valid order, on top of one step per
 * transaction.
 */
const QUICK_BUDGET = 1000;
const PROOF_BUDGET = 10_000;

/**
 * The maximum total number of entries in the vector clocks, which limits their memory use. Each
 * transaction has a clock, with one 4-byte entry per session.
 */
const MAX_CLOCK_ENTRIES = 2 ** 25;

interface HistoryPart {
  readonly positions: readonly number[];
  readonly transactions: readonly WeakModelTransaction[];
  readonly dependencies: SessionDependencies;
  /** The happens-before order, or null if this part of the history is too large to check. */
  readonly order: PartialOrder | null;
}

export class WeakModelChecker {
  private readonly ambiguousReadCount: number;
  private readonly transactions: readonly WeakModelTransaction[];
  private readonly parts: readonly HistoryPart[];
  private readonly stepBudget: number;

  constructor(transactions: readonly WeakModelTransaction[], stepBudget = SEARCH_BUDGET) {
    this.transactions = transactions;
    this.stepBudget = stepBudget;
    this.parts = independentTransactionGroups(transactions).map((positions) => {
      const own = positions.map((position) => transactions[position]!);
      const dependencies = new SessionDependencies(own);
      const isTooLarge = own.length * dependencies.sessions.length > MAX_CLOCK_ENTRIES;
      const order = isTooLarge ? null : happensBeforeOrder(dependencies);
      return { positions, transactions: own, dependencies, order };
    });
    this.ambiguousReadCount = sum(this.parts, (part) => part.dependencies.ambiguousReadCount);
  }

  proofOfFlaw(): ModelProof | null {
    for (const { positions, dependencies } of this.parts) {
      const [flaw] = dependencies.invalidReads;
      if (flaw) return reindexProof(proofOfInvalidRead(flaw), positions);
    }
    return null;
  }

  /**
   * Returns a proof that the history is not linearizable, or null if it finds none. `few` holds the indices of the
   * operations to start from. Related operations are added until their ordering constraints form a cycle.
   */
  proofInTime(few: readonly number[]): ModelProof | null {
    // Skip operations that failed or have no result.
    const informative = few.filter((at) => this.transactions[at]!.accesses.length > 0);
    const { positions, transactions, dependencies } = this.partOf(informative[0]!);
    let members: ReadonlySet<number> = new Set(informative.map((at) => positions.indexOf(at)));
    for (;;) {
      const places = [...members].toSorted((a, b) => a - b);
      const left = subHistory(transactions, places);
      const found = contradictionInTime(new SessionDependencies(left));
      if (found) {
        const proof = reindexProof(minimalProofOf(left, found, contradictionInTime), places);
        return reindexProof(proof, positions);
      }
      const more = new Set(
        places.flatMap((place) => [place, ...dependencies.supportingTransactions(place)]),
      );
      if (more.size === members.size) return this.proofOfFlaw();
      members = more;
    }
  }

  /**
   * Builds the proof that the operation `read` was stale. The read came after the write `expected`,
   * but returned the value of the older write `returned`. `returned` is -1 for the initial value.
   */
  proofOfOld(read: number, returned: number, expected: number): ModelProof | null {
    const { positions, transactions, dependencies } = this.partOf(read);
    const { edges, transactionCount } = dependencies;
    const reader = positions.indexOf(read);
    const from = positions.indexOf(returned);
    const seen = positions.indexOf(expected);
    const graph = new OrderGraph(transactionCount, edges);
    const between = from === INITIAL_WRITER ? [] : shortestPath(graph, from, seen);
    // To prove the read stale, there must be a dependency path `returned` → `expected` → `read`. If
    // there is no such path, prove another anomaly instead, such as a value that was never written.
    if (!between || !shortestPath(graph, seen, reader)) return this.proofOfFlaw();
    const old = createOverwriteEdge(seen, from, reader, edges.length);
    const contradiction = { edges: [...edges, old], cycle: [old, ...between] };
    const judge = (fewer: SessionDependencies): EdgeCycle | null =>
      findCycleAtLevel('weak-causal', fewer);
    return reindexProof(minimalProofOf(transactions, contradiction, judge), positions);
  }

  /**
   * Checks the history against `model`. `few` lists the operations that violated a stronger model.
   * For speed, they are checked on their own first, because they may violate `model` too.
   */
  judge(model: WeakModel, few: readonly number[] = []): ModelVerdict {
    const judge = (fewer: SessionDependencies): EdgeCycle | null => {
      const left = contradictionOf(model, fewer, happensBeforeOrder(fewer), PROOF_BUDGET);
      return left === 'budget' ? null : left;
    };
    const violated = (proof: ModelProof): ModelVerdict => ({
      verdict: 'violated',
      why: null,
      proof,
    });
    const those = subHistory(this.transactions, few);
    const among = judge(new SessionDependencies(those));
    if (among) return violated(reindexProof(minimalProofOf(those, among, judge), few));
    let why: ModelVerdict['why'] = this.ambiguousReadCount > 0 ? 'undecided' : null;
    for (const { positions, transactions, dependencies, order } of this.parts) {
      const [flaw] = dependencies.invalidReads;
      if (flaw) return violated(reindexProof(proofOfInvalidRead(flaw), positions));
      const found = order && contradictionOf(model, dependencies, order, this.stepBudget);
      if (!order || found === 'budget') why = 'budget';
      else if (found)
        return violated(reindexProof(minimalProofOf(transactions, found, judge), positions));
    }
    return { verdict: why === null ? 'ok' : 'unknown', why, proof: null };
  }

  private partOf(position: number): HistoryPart {
    return this.parts.find(({ positions }) => positions.includes(position))!;
  }
}

/**
 * Looks for a cycle in the dependencies after adding the real-time order. This is slow, so use it
 * only for a few operations.
 */
function contradictionInTime(dependencies: SessionDependencies): EdgeCycle | null {
  const edges = [...dependencies.edges, ...dependencies.realTimeEdges()];
  const order = new PartialOrder(dependencies.transactionCount, dependencies, edges);
  const found = saturateEdges(dependencies, order, edges);
  return 'contradiction' in found ? found.contradiction : null;
}

function contradictionOf(
  model: WeakModel,
  dependencies: SessionDependencies,
  order: PartialOrder,
  budget: number,
): EdgeCycle | 'budget' | null {
  switch (model) {
    case 'causal':
    case 'pram':
      return findCycleInSessionViews(model, dependencies, order);
    case 'sequential':
      // Check causal convergence first: it is cheap, and sequential consistency cannot hold without it.
      return (
        findCycleAtLevel('causal-convergence', dependencies, order) ??
        noInterleaving(dependencies, order, budget)
      );
    case 'causal-convergence':
    case 'weak-causal':
    case 'read-atomic':
    case 'read-committed':
      return findCycleAtLevel(model, dependencies, order);
  }
}

function noInterleaving(
  dependencies: SessionDependencies,
  order: PartialOrder,
  budget: number,
): EdgeCycle | 'budget' | null {
  const { transactionCount, edges } = dependencies;
  // First try a short search for a valid order. If it finds one, as it usually does, the slower
  // `saturateEdges` is not needed.
  const quickBudget = Math.min(budget, transactionCount + QUICK_BUDGET);
  if (new InterleavingSearch(dependencies, edges).search(quickBudget) === true) return null;
  const found = saturateEdges(dependencies, order);
  if ('contradiction' in found) return found.contradiction;
  const isThere = new InterleavingSearch(dependencies, found.edges).search(budget);
  if (isThere === null) return 'budget';
  return isThere ? null : { edges, cycle: [] };
}
