/** The engine's public API. The UI and the CLI may import only this file and internal.ts. */
export * from './model.ts';
export type { ValueUnit } from './datatypes/board/units.ts';
export type { ActField, ActionSpec, DisplayValue } from './datatypes/record.ts';
export { bankOf } from './datatypes/record.ts';
export {
  keyActForms,
  checkChange,
  isRegisterAt,
  mergesAt,
  needsLog,
  readResultOf,
} from './scenario/key-operations.ts';
export type * from './history/history.ts';
export * from './history/recorded.ts';
export { asOf } from './history/as-of.ts';
export type * from './checker/verdict.ts';
export type * from './checker/judgement.ts';
export type * from './simulation/simulation.ts';
export type * from './event-log/happenings.ts';
export { lineOfNote, operationsIn } from './event-log/note-line.ts';
export type { LossReason, Endpoint, Flight, Leg, Observer, ReplicaView } from './kernel/ports.ts';
export { isRelayed } from './kernel/envelopes.ts';
export { beginningOf, followedBy, madeBy } from './kernel/chains.ts';
export type { ChainOrigin } from './kernel/chains.ts';
export type { DynamoInspection, InspectedVersion } from './protocol/dynamo/inspect.ts';
export type { RaftInspection, InspectedEntry } from './protocol/raft/inspect.ts';
export type { ReplicaInspection, ReadWriteAbility } from './protocol/record.ts';
export type { DynamoNote } from './protocol/dynamo/notes.ts';
export type { DynamoMessage, DynamoTimer } from './protocol/dynamo/types.ts';
export type { DynamoConfig } from './protocol/dynamo/types.ts';
export type { DynamoScenarioSettings } from './protocol/dynamo/settings-schema.ts';
export type { RaftConfig } from './protocol/raft/settings.ts';
export type { RaftScenarioSettings } from './protocol/raft/settings-schema.ts';
export type { CallNote, RaftMessage, RaftNote, RaftTimer } from './protocol/raft/messages.ts';
export type { ReplyMessage } from './kernel/envelopes.ts';

export * from './scenario/types.ts';
export { BUILT_IN, builtIn } from './run/built-in.ts';
export { mumbai } from './scenario/library/mumbai.ts';
export { LIMITS } from './validation/limits.ts';
export type { Parsed, Problem, ProblemKind } from './validation/problem.ts';
export {
  CONSISTENCY_LEVEL_NAMES,
  nameProblem,
  parseRun,
  parseRunOf,
  parseScenario,
  scenarioProblems,
  scenarioSchema,
  unfinishedScenario,
} from './scenario/schema.ts';
export { builtInName, respelledRun, respelledScenario } from './run/respell.ts';
export { matcher } from './validation/spelling.ts';
export { checkRunReferences } from './scenario/references/check.ts';
export {
  isSameRunPart,
  isSameExceptInterventions,
  isSameRun,
  sameUntil,
  cachedJson,
} from './scenario/same.ts';
export { kindOfMessage, nameOfMessage, messagesInFlight } from './simulation/message-name.ts';
export { parseSetPath, setPath, SHARES } from './scenario/set-path.ts';
export type { SetTarget, SetWhat } from './scenario/set-path.ts';
export {
  AS_SHIPPED,
  isAsShipped,
  modeOf,
  modesOf,
  resolveService,
  modePreset,
  protocolSettingsOf,
  resolveServiceInMode,
} from './scenario/presets.ts';
export { STRATEGY, strategyOf } from './scenario/strategies.ts';
export { loadSandbox } from './protocol/custom/load.ts';
export { ProtocolError } from './protocol/custom/problem.ts';
export { withProtocol } from './scenario/custom-protocol.ts';
export { MODES } from './protocol/modes.ts';
export { plainParts } from './simulation/plain-parts.ts';
export { interventionNeedsFullEngine, plainRaft } from './simulation/plain.ts';
export { differencesSince } from './run/revisions.ts';
export type { EngineDifference } from './run/revisions.ts';
export {
  asShippedExceptions,
  resolveScenario,
  unfitSetting,
  withPlainTimes,
  writtenScenario,
} from './run/resolve.ts';
export { TIME_TEXT, microsOf } from './validation/time-text.ts';
export { UPSTREAM_DEFAULTS, ownNumbers } from './scenario/as-shipped.ts';
export type { NamedUpstreamDefault, UpstreamDefaultId, OwnNumber } from './scenario/as-shipped.ts';

export { quorumAnalysisOf } from './analysis/quorum-analysis.ts';
export type {
  QuorumAnalysis,
  LevelRequirement,
  QuorumReplica,
  CutAbility,
  HostGroupAbility,
  SideAbility,
} from './analysis/quorum-analysis.ts';
export { scenarioModelCard, delayRangeOf } from './analysis/model-card.ts';
export type { ModelCard, ServiceModel, DelayRange } from './analysis/model-card.ts';
export { typicalOf } from './analysis/typical.ts';
export type { TypicalLatency } from './analysis/typical.ts';
export { oneWayCutBlock } from './scenario/one-way.ts';
export { latestPartition, namedPeriods, sidesOf, strandedSites } from './scenario/sides.ts';
export type { NamedPeriod, NamedSide, Side } from './scenario/sides.ts';
export { dynamoConfig } from './protocol/dynamo/config.ts';
export { STORM_BANDWIDTH, STORM_LOSS, STORM_SLOWER } from './network/conditions.ts';

export { composeSimulation } from './simulation/compose.ts';
export type { SimulationOptions } from './simulation/options.ts';
export { createSimulation } from './run/create.ts';
export { overall, worstPlace } from './measure/availability.ts';
export type {
  BankView,
  TrackedPayment,
  PaymentsView,
  PaymentTally,
} from './money/payments-view.ts';
export type { ServiceCallHop } from './measure/call-paths.ts';
export { MARK } from './measure/measures.ts';
export { lostIn, missingIn } from './money/missing.ts';
export { breaches } from './measure/invariants.ts';
export { invariantsOf } from './run/invariants.ts';
export type { InvariantResult } from './run/invariants.ts';
export { Audit, hasAccounts } from './money/audit.ts';
export type { SpentCredit } from './money/money.ts';
export { LeadershipMeter } from './measure/leadership.ts';
export { migratedRun } from './run/migrate.ts';
export { skippedIn } from './analysis/skipped.ts';
export { latencies, nearestRankQuantile } from './measure/latency.ts';

export { EXPERIMENTS } from './laboratory/experiments.ts';
export { fitOf, estimateRows, runExperiment } from './laboratory/experiment.ts';
export type {
  Experiment,
  ExperimentFit,
  Measured,
  Published,
  ExperimentRow,
  ExperimentSample,
} from './laboratory/experiment.ts';
export { MAX_CUSTOM_REPLICAS, READ_AFTER, customExperiment } from './laboratory/custom-system.ts';
export type { CustomQuorumSystem } from './laboratory/custom-system.ts';
export type { SampleEstimate, Statistic } from './laboratory/statistic.ts';
export type { Subject } from './laboratory/subject.ts';
export { firstElection } from './measure/first-election.ts';
export { countOlderThanStated, readBack } from './measure/read-back.ts';

export { judgeTransactions } from './checker/weak/transactional.ts';
export type { TransactionsJudged } from './checker/weak/transactional.ts';
export { transactionsOf } from './checker/weak/transactions.ts';
export type { RecordedSessions, WeakModelTransaction } from './checker/weak/transactions.ts';
export type { ModelVerdict } from './checker/weak/judged.ts';
export {
  contradictionOf,
  explainAmong,
  explainViolation,
  reindexCycle,
} from './checker/contradiction.ts';
export type { OrderCycle, Explained } from './checker/contradiction.ts';
export type { JudgedEdge } from './checker/judgement.ts';
export type { ModelProof } from './checker/weak/proof.ts';
export { isTransactional, judgeIsolation } from './checker/transactional.ts';
export type { IsolationJudgement } from './checker/transactional.ts';
export { isEventualModel, judgeConvergence } from './checker/domain/convergence.ts';
export type { ConvergenceJudgement, ConvergenceBreach } from './checker/domain/convergence.ts';
export { ISOLATION } from './checker/serial/anomalies.ts';
export type { AnomalyName, ReadAnomaly, Isolation } from './checker/serial/anomalies.ts';
export type { Anomaly } from './checker/serial/judge.ts';
export { LinearizabilityChecker } from './checker/linearizability.ts';
export { judgeLinearizable, LinearizabilityJudge } from './checker/search/judge.ts';
export type { JudgeOptions } from './checker/search/judge.ts';
export { CONSISTENCY_MODELS, UNDER_CUT, WEAKER } from './checker/lattice.ts';
export type { ConsistencyModel } from './checker/lattice.ts';
export { convergenceStatusOf, domainOfRun, modelReportOfRun } from './analysis/run-report.ts';
export {
  judgeRecorded,
  modelReportOf,
  modelReportOfRecorded,
  modelReportOfTransactions,
} from './checker/model-report.ts';
export type { ModelReport, ModelReportOptions, ModelResult } from './checker/model-report.ts';
export type { ReplicaConvergence } from './checker/weak/agreement.ts';
export { judgeRecordedDomain } from './checker/domain/judge.ts';
export type { DomainJudged } from './checker/domain/judge.ts';
export type { Breach, InvariantJudgement as InvariantJudged } from './checker/domain/invariant.ts';

export { BUGS } from './swarm/bugs.ts';
export type { Bug } from './swarm/bug.ts';
export { DEFAULT_PROFILE, withoutBug } from './swarm/profile.ts';
export type { Profile } from './swarm/profile.ts';
export { SWARM_PROPERTIES } from './swarm/properties.ts';
export type { SwarmProperty } from './swarm/property.ts';
export { locateViolation, shrinkFailure, trySeed } from './swarm/swarm.ts';
export type { SwarmRun } from './swarm/draw.ts';
export type { SwarmFailure, SwarmViolation } from './swarm/swarm.ts';
export type { RaftEvidence } from './swarm/raft/evidence.ts';

export { BREAKER, CHECKS } from './systems/upi/scenario.ts';
export { borneOut } from './systems/borne-out.ts';
export type { Borne } from './systems/borne-out.ts';

export { CLEARING_INTERVAL } from './datatypes/clearing/record.ts';
export { FLOOR_LIMIT } from './datatypes/flow/tables.ts';
export type { Reconciliation, Conflict } from './money/reconciliation.ts';
export type { PaymentMethod } from './money/balances.ts';

export { LESSON_LIMITS } from './lesson/types.ts';
export type * from './lesson/types.ts';
export { LESSONS } from './lesson/library/index.ts';
export { parseLesson, wordsOf } from './lesson/schema.ts';
export { isLessonDraft } from './lesson/draft.ts';
export type { DraftGoal, LessonDraft } from './lesson/draft.ts';
export { scenesOf, withSeed } from './lesson/scenes.ts';
export type { LessonPart, Scene, RunMoment } from './lesson/scenes.ts';
export { LESSON_READINGS, readingOf } from './lesson/reading-names.ts';
export type { LessonReading, ReadingKind, ReadingUnit } from './lesson/reading-names.ts';
export { OUTCOMES, allMet, isMet, isNamed, readingsIn } from './reading/conditions.ts';
export { isReached, readingsFor } from './lesson/goals.ts';
export { settingCombinations, conductIn, isAlike, withSettings } from './lesson/exercise-rules.ts';
export type { ExerciseConduct } from './lesson/exercise-rules.ts';
export { LessonEvaluator, markStep, trySpace, walkLesson } from './lesson/walk.ts';
export type { SettingsOutcome, ProofExercise, StepResult } from './lesson/walk.ts';
export type { BoxRow, FigureData, FigureBox, QuorumRow } from './lesson/figures.ts';
export { isSound } from './lesson/cap-proof.ts';
export type { ProofReplies, ProofWorld } from './lesson/cap-proof.ts';
