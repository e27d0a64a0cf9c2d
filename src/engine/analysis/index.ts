/** Lists the exports of this folder that ../internal.ts passes on to the rest of the app. */
export { spansOf } from './fault-timeline.ts';
export { countLive, type LiveOutcomes, type RecentOutcomes } from './live.ts';
export type { FaultBand } from './fault-bands.ts';
export type { SideLane } from './side-lanes.ts';
export { lostWritesIn } from './lost-writes.ts';
export {
  delayRangeOf,
  scenarioModelCard,
  type DelayRange,
  type ModelCard,
  type ServiceModel,
} from './model-card.ts';
export {
  countOutcomes,
  expectedBalance,
  judgedRequestOf,
  lastRequestsOf,
  reportedOutcomes,
  type OutcomeScope,
  type ReportedOutcomes,
  type RunOutcomes,
} from './outcomes.ts';
export { effectOf, type PaymentEffect } from './payment-effect.ts';
export { promisesLinearizability } from './promises-linearizability.ts';
export {
  quorumAnalysisOf,
  type CutAbility,
  type HostGroupAbility,
  type QuorumAnalysis,
  type QuorumReplica,
  type SideAbility,
} from './quorum-analysis.ts';
export {
  listRequests,
  type ListedRequest,
  type RequestList,
  type RequestQuery,
} from './request-list.ts';
export { convergenceStatusOf, domainOfRun, valueRulesIn } from './run-report.ts';
export { skippedIn } from './skipped.ts';
export { typicalOf } from './typical.ts';
