/** Lists the exports of this folder that ../internal.ts passes on to the rest of the app. */
export {
  contradictionOf,
  explainAmong,
  explainViolation,
  reindexCycle,
  type Explained,
  type OrderCycle,
} from './contradiction.ts';
export {
  isEventualModel,
  judgeConvergence,
  type ConvergenceBreach,
  type ConvergenceJudgement,
} from './domain/convergence.ts';
export { judgeRecordedDomain, type DomainJudged } from './domain/judge.ts';
export { ISOLATION_MODELS, type IsolationModel } from './isolation-models.ts';
export type * from './judgement.ts';
export {
  LANE_CELLS,
  lanesOf,
  type EventStamp,
  type FaultSpan,
  type HistoryTiming,
  type Lane,
  type LanePair,
  type LaneState,
  type Lanes,
} from './lanes.ts';
export { CONSISTENCY_MODELS, UNDER_CUT, WEAKER, type ConsistencyModel } from './lattice.ts';
export { MARKS, marksOf, type AnomalyCounts, type Mark } from './marks.ts';
export {
  judgeRecorded,
  modelReportOf,
  modelReportOfRecorded,
  modelReportOfTransactions,
  type ModelReport,
  type ModelResult,
} from './model-report.ts';
export { judgePromised, needsRealTime, type PromisedJudgement } from './promised-models.ts';
export { judgeLinearizable, type JudgeOptions } from './search/judge.ts';
export type { AnomalyName, ReadAnomaly } from './serial/anomalies.ts';
export { isTransactional, judgeIsolation, type IsolationJudgement } from './transactional.ts';
export type * from './verdict.ts';
export type { ReplicaConvergence } from './weak/agreement.ts';
export type { ModelVerdict } from './weak/judged.ts';
export type { ModelProof } from './weak/proof.ts';
export { judgeTransactions } from './weak/transactional.ts';
export { transactionsOf, type WeakModelTransaction } from './weak/transactions.ts';
