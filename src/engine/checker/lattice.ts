/**
 * The consistency models as a lattice: which asks for all that which other does, and whether any
 * system can keep it while the network is cut (Bailis et al., HAT, VLDB 2014).
 */
import type { Guarantee, Verdict } from './verdict.ts';

/** Strongest first: nothing weaker ever stands above what is stronger. */
export const CONSISTENCY_MODELS = [
  'linearizable',
  'sequential',
  'causal',
  'causal-convergence',
  'pram',
  'weak-causal',
  'read-atomic',
  'read-committed',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'bounded-staleness',
  'strong-eventual',
  'eventual',
] as const;
export type ConsistencyModel = (typeof CONSISTENCY_MODELS)[number];

const SESSIONS = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
] as const satisfies readonly Guarantee[];

/**
 * By model, the next weaker ones: whatever keeps the first keeps these. Eventual and strong eventual
 * are about what copies hold, not about what anybody was told, so nothing above leads to them: reads
 * of a majority can be linearizable over copies that never agree.
 */
export const WEAKER: Readonly<Record<ConsistencyModel, readonly ConsistencyModel[]>> = {
  linearizable: ['sequential', 'bounded-staleness'],
  sequential: ['causal', 'causal-convergence'],
  causal: ['pram', 'weak-causal'],
  'causal-convergence': ['weak-causal', 'read-atomic'],
  pram: SESSIONS,
  'weak-causal': [...SESSIONS, 'writes-follow-reads'],
  // With the session order in it, as Biswas & Enea have it.
  'read-atomic': ['read-committed', 'read-your-writes'],
  'read-committed': [],
  'read-your-writes': [],
  'monotonic-reads': [],
  'monotonic-writes': [],
  'writes-follow-reads': [],
  'bounded-staleness': [],
  'strong-eventual': ['eventual'],
  eventual: [],
};

/**
 * What can be kept while the network is cut. total: by whoever answers every request of every live
 * replica. sticky: only for clients who keep to their replica. unavailable: some must be refused.
 */
export const UNDER_CUT: Readonly<Record<ConsistencyModel, 'total' | 'sticky' | 'unavailable'>> = {
  linearizable: 'unavailable',
  sequential: 'unavailable',
  'bounded-staleness': 'unavailable',
  causal: 'sticky',
  'causal-convergence': 'sticky',
  'weak-causal': 'sticky',
  pram: 'sticky',
  // Monotonic atomic view by itself is totally available. What is judged here has session order in it,
  // too: whoever reads sees his own last transaction, and that takes a replica that has it.
  'read-atomic': 'sticky',
  'read-your-writes': 'sticky',
  'read-committed': 'total',
  'monotonic-reads': 'total',
  'monotonic-writes': 'total',
  'writes-follow-reads': 'total',
  'strong-eventual': 'total',
  eventual: 'total',
};

/** All that a model asks for, itself first. */
export function impliedBy(model: ConsistencyModel): readonly ConsistencyModel[] {
  const all = new Set([model]);
  for (const each of all) for (const weaker of WEAKER[each]) all.add(weaker);
  return [...all];
}

/** Whether no verdict contradicts another: what holds brings all weaker ones along. */
export function isConsistent(verdicts: Readonly<Record<ConsistencyModel, Verdict>>): boolean {
  return CONSISTENCY_MODELS.every(
    (model) =>
      verdicts[model] !== 'ok' || impliedBy(model).every((weaker) => verdicts[weaker] === 'ok'),
  );
}
