export type {
  ExplainedModelReport,
  ExplainedModelResult,
} from '../../worker/check/explained-report.ts';
export type { InvariantReport } from '../../worker/check/invariant-results.ts';
