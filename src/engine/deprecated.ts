/** Old names, kept so that code for earlier releases compiles. In `A as B`, `B` is deprecated in favour of `A`. */
export {
  type OrderCycle as Contradiction,
  reindexCycle as placedIn,
} from './checker/contradiction.ts';
export type { ConvergenceBreach as Divergence } from './checker/domain/convergence.ts';
export {
  type ModelReport as Ladder,
  type ModelReportOptions as LadderOptions,
  type ModelResult as Rung,
  modelReportOf as ladderOf,
  modelReportOfRecorded as ladderOfRecorded,
  modelReportOfTransactions as ladderOfTransactions,
} from './checker/model-report.ts';
export type { ReadAnomaly as Flaw } from './checker/serial/anomalies.ts';
export type { ReplicaConvergence as Copies } from './checker/weak/agreement.ts';
export type { ModelVerdict as Judged } from './checker/weak/judged.ts';
export type { ModelProof as Proof } from './checker/weak/proof.ts';
export type { WeakModelTransaction as Transaction } from './checker/weak/transactions.ts';
export type { ValueUnit as Unit } from './datatypes/board/units.ts';
export { CLEARING_INTERVAL as BATCH } from './datatypes/clearing/record.ts';
export type { ActionSpec as ActForm, DisplayValue as Shown } from './datatypes/record.ts';
export type {
  RunFinding as Report,
  LogEvent as ChronicleLine,
  LogPolicy as Telling,
  logPolicyOf as tellingOf,
  NumberedLogPolicy as Numbered,
} from './event-log/happenings.ts';
export type { ChainOrigin as Beginning } from './kernel/chains.ts';
export type { LossReason as Death } from './kernel/ports.ts';
export {
  type CustomQuorumSystem as OwnSystem,
  MAX_CUSTOM_REPLICAS as MOST_COPIES,
  customExperiment as ownExperiment,
} from './laboratory/custom-system.ts';
export {
  type ExperimentFit as Fit,
  type ExperimentRow as Row,
  type ExperimentSample as Sample,
  estimateRows as measured,
} from './laboratory/experiment.ts';
export type { ProofReplies as Answers, ProofWorld as World } from './lesson/cap-proof.ts';
export {
  type ExerciseConduct as Conduct,
  settingCombinations as cellsOf,
} from './lesson/exercise-rules.ts';
export {
  type LessonReading as Reading,
  LESSON_READINGS as READINGS,
} from './lesson/reading-names.ts';
export type { RunMoment as Sitting } from './lesson/scenes.ts';
export type {
  LessonReadings as Readings,
  LessonIntervention as LessonDeed,
  TimedLessonIntervention as LessonAct,
} from './lesson/types.ts';
export {
  type SettingsOutcome as Cell,
  type ProofExercise as Desk,
  type StepResult as Marked,
  LessonEvaluator as Reader,
  walkLesson as walk,
} from './lesson/walk.ts';
export type { ServiceCallHop as Hop } from './measure/call-paths.ts';
export { nearestRankQuantile as quantile } from './measure/latency.ts';
export type { MeterSamples as Samples, TrafficCounts as Traffic } from './measure/measures.ts';
export { countOlderThanStated as olderThanTold } from './measure/read-back.ts';
export {
  type ChangeFields as Fields,
  type VoterGroups as Deciders,
  type ProtocolInfo as Answering,
  parentOperation as wishOf,
} from './model.ts';
export type {
  DynamoInspection as DynamoInside,
  InspectedVersion as ShownVersion,
} from './protocol/dynamo/inspect.ts';
export type { DynamoScenarioSettings as DynamoWritten } from './protocol/dynamo/settings-schema.ts';
export type {
  RaftInspection as RaftInside,
  InspectedEntry as ShownEntry,
} from './protocol/raft/inspect.ts';
export type { RaftScenarioSettings as RaftWritten } from './protocol/raft/settings-schema.ts';
export type { ReplicaInspection as Inside, ReadWriteAbility as Powers } from './protocol/record.ts';
export {
  type UpstreamDefaultId as OriginalId,
  UPSTREAM_DEFAULTS as ORIGINALS,
} from './scenario/as-shipped.ts';
export type { PaymentMethod as Way } from './money/balances.ts';
export type { SimulationOptions as Watching } from './simulation/options.ts';
export { keyActForms as actsOf, readResultOf as readAs } from './scenario/key-operations.ts';
export { messagesInFlight as onTheWay } from './simulation/message-name.ts';
export {
  type DelayRange as Span,
  scenarioModelCard as modelCard,
  delayRangeOf as spanOf,
} from './analysis/model-card.ts';
export { oneWayCutBlock as blockOf } from './scenario/one-way.ts';
export type {
  BankView as BankSeen,
  TrackedPayment as Followed,
  PaymentsView as PaymentsSeen,
  PaymentTally as Tally,
} from './money/payments-view.ts';
export { interventionNeedsFullEngine as needsWhole } from './simulation/plain.ts';
export {
  resolveServiceInMode as serviceUnder,
  modePreset as ruleOf,
  protocolSettingsOf as saidOf,
} from './scenario/presets.ts';
export {
  type QuorumAnalysis as Agreement,
  type LevelRequirement as Ask,
  type QuorumReplica as Copy,
  type CutAbility as CutPowers,
  type HostGroupAbility as Part,
  type SideAbility as SidePowers,
  quorumAnalysisOf as agreementOf,
} from './analysis/quorum-analysis.ts';
export type { ReplicaReadStatus as Look } from './simulation/read-availability.ts';
export type { Reconciliation as Bill } from './money/reconciliation.ts';
export type { EngineDifference as Difference } from './run/revisions.ts';
export {
  convergenceStatusOf as copiesOf,
  modelReportOfRun as ladderOfRun,
} from './analysis/run-report.ts';
export {
  isSameRunPart as isSame,
  isSameExceptInterventions as isSameButHands,
  cachedJson as writtenOut,
} from './scenario/same.ts';
export { CONSISTENCY_LEVEL_NAMES as LEVELS } from './scenario/schema.ts';
export { asShippedExceptions as keptAsShipped } from './run/resolve.ts';
export type { InterventionRefusal as Refusal } from './simulation/simulation.ts';
export type {
  ScenarioInvariant as Invariant,
  ClientRequest as Act,
  ScenarioFocus as Looked,
  MessageAction as MessageDeed,
} from './scenario/types.ts';
export type { TypicalLatency as Typical } from './analysis/typical.ts';
export { DEFAULT_PROFILE as ANYTHING, withoutBug as sound } from './swarm/profile.ts';
export { SWARM_PROPERTIES as PROMISES } from './swarm/properties.ts';
export type { SwarmProperty as SwarmPromise } from './swarm/property.ts';
export type { RaftEvidence as Evidence } from './swarm/raft/evidence.ts';
export {
  type SwarmFailure as Caught,
  type SwarmViolation as SwarmBreach,
  locateViolation as breachOf,
  shrinkFailure as shrunk,
} from './swarm/swarm.ts';
export type { LatencySpec as Latency } from './validation/latency.ts';
export type { ConsistencyLevelName as Level } from './validation/level.ts';
export type { BillSeen, Fared, PartMeasures } from './money/deprecated-bill.ts';
export type { ReleasedAction as Deed } from './systems/deprecated-story.ts';
