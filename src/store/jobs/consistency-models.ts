/** Re-exports the lattice of consistency models for the UI. */
export { CONSISTENCY_MODELS, UNDER_CUT, WEAKER } from '../../engine/index.ts';
export type { ConsistencyModel } from '../../engine/index.ts';
export type {
  ExplainedModelReport,
  ExplainedModelResult,
} from '../../worker/check/explained-report.ts';
export type { HistoryReport } from '../../worker/check/messages.ts';
export type { DomainInvariantKey, InvariantReport } from '../../worker/check/invariant-results.ts';
