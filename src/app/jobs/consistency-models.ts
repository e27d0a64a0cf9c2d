export type {
  ExplainedModelReport,
  ExplainedModelResult,
} from '../../worker/check/explained-report.ts';
export type { HistoryReport } from '../../worker/check/messages.ts';
export type { DomainInvariantKey, InvariantReport } from '../../worker/check/invariant-results.ts';
