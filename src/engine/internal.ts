/**
 * Re-exports the parts of the engine that the UI and the command line use. Unlike the public
 * library (src/library.ts), this list may change at any time.
 */

export * from './analysis/index.ts';
export * from './checker/index.ts';
export { CLEARING_INTERVAL } from './datatypes/clearing/record.ts';
export type { FlowTable } from './datatypes/flow/table.ts';
export { OFFLINE_SALE_LIMIT_RUPEES } from './datatypes/flow/tables.ts';
export { DATA_KINDS } from './datatypes/index.ts';
export type { ActionSpec, DisplayValue } from './datatypes/record.ts';
export * from './scenario/cities.ts';
export type { TimedRun } from './scenario/types.ts';
export * from './scenario/board-run.ts';
export * from './safeguards/scripted-bugs.ts';
export * from './diagram/index.ts';
export type * from './event-log/happenings.ts';
export { noteToEventLogLine } from './event-log/note-line.ts';
export type { PolicyChange } from './event-log/policy-log.ts';
export { freshnessTimeOf } from './history/as-of.ts';
export type * from './history/history.ts';
export { wrapEdnText, formatHistoryValue, unwrapEdnInJson } from './history/notation.ts';
export { recordedEventsOf } from './history/recorded-events.ts';
export * from './history/recorded.ts';
export { decodeChainOrigin, receivingStepId, sendingStepId } from './kernel/chains.ts';
export { isRelayed, type ReplyMessage } from './kernel/envelopes.ts';
export type { Flight, RouteLeg, LossReason, RunObserver } from './kernel/ports.ts';
export { binarySearchFirst } from './bisect.ts';
export { overall, leastAvailableSite } from './measure/availability.ts';
export { isAnswered } from './history/history.ts';
export { branchRankOf } from './measure/branches.ts';
export { firstElectionOf } from './measure/first-election.ts';
export { countInvariantBreaches } from './measure/invariants.ts';
export { latencies, nearestRankQuantile } from './measure/latency.ts';
export { LeadershipMeter, type LeaderlessGap } from './measure/leadership.ts';
export { OPERATION_FLAG } from './measure/measures.ts';
export type { LastRequest } from './measure/outcomes/last-requests.ts';
export * from './measure/outcomes/types.ts';
export { RAFT_PROPERTIES, type RaftViolation } from './measure/raft-safety.ts';
export { missedWritesByReadDelay } from './measure/read-back.ts';
export {
  replicationLagOf,
  splitBrainLeadersOf,
  type ReplicationLag,
} from './measure/replication.ts';
export { connectedComponentBySite } from './measure/world.ts';
export * from './mechanism/index.ts';
export * from './model.ts';
export { BalanceAudit, hasAccounts } from './money/audit.ts';
export { nameOfCall, paymentStageIn } from './money/flow-state.ts';
export type { FlowsSnapshot, PaymentSnapshot, PaymentCall } from './money/flows-seen.ts';
export type { SpentCancelledCredit } from './money/money.ts';
export { STORM_EXTRA_LOSS_RATE, STORM_DELAY_FACTOR } from './network/conditions.ts';
export type { VoteTally } from './protocol/blocks.ts';
export { PROTOCOL_LIMITS } from './protocol/custom/limits.ts';
export { findSourceProblem, findSourceWarnings } from './protocol/custom/load.ts';
export {
  ProtocolError,
  type ProtocolProblem,
  type ProtocolWarning,
} from './protocol/custom/problem.ts';
export type { CustomInspection } from './protocol/custom/record.ts';
export { dynamoConfig } from './protocol/dynamo/config.ts';
export type { DynamoInspection, InspectedVersion } from './protocol/dynamo/inspect.ts';
export type { DynamoNote, PaxosNote } from './protocol/dynamo/notes.ts';
export type { Ballot } from './protocol/dynamo/paxos/ballot.ts';
export type { PaxosMessage } from './protocol/dynamo/paxos/types.ts';
export type { DynamoConfig, DynamoMessage, DynamoTimer } from './protocol/dynamo/types.ts';
export { SWITCHABLE_MODES, ALL_MODES, type SwitchableMode } from './protocol/modes.ts';
export type { NakamotoMessage } from './protocol/nakamoto/messages.ts';
export type { NakamotoConfig } from './protocol/nakamoto/nakamoto.ts';
export type { NakamotoInspection } from './protocol/nakamoto/record.ts';
export { enabledPolicyRules } from './protocol/policy/config.ts';
export type { HealthCheck, ActivePolicyRule } from './protocol/policy/notes.ts';
export { activePolicyRuleOf } from './protocol/policy/notes.ts';
export type { InspectedEntry, RaftInspection } from './protocol/raft/inspect.ts';
export type { CallNote, RaftMessage, RaftNote, RaftTimer } from './protocol/raft/messages.ts';
export type { RaftConfig } from './protocol/raft/settings.ts';
export { raftTiming } from './protocol/raft/timing.ts';
export type { ReplicaInspection } from './protocol/record.ts';
export type { ChainInspection } from './protocol/state-machine/blocks.ts';
export type { TendermintMessage } from './protocol/tendermint/messages.ts';
export type { TendermintInspection } from './protocol/tendermint/record.ts';
export type { TendermintConfig } from './protocol/tendermint/state.ts';
export { isMajority, majorityThreshold, quorumOverlap } from './quorum.ts';
export { readingCasesOf, type ReadingCase, type ReadingCaseGroup } from './reading/cases.ts';
export {
  OUTCOME_LITERALS,
  areAllConditionsMet,
  isConditionMet,
  isReadingName,
  readingNamesIn,
  type ReadingValues,
} from './reading/conditions.ts';
export {
  evaluateReading,
  needsObservers,
  createCachedRerunProvider,
  createSimulationForReadings,
  evaluateReadings,
  type RerunProvider,
} from './reading/evaluate.ts';
export {
  pickReadings,
  needsRerun,
  measurementsIn,
  FAILOVER_READINGS,
  COMMON_READINGS,
} from './reading/definitions.ts';
export { runWithModeOrStrategy } from './reading/other-run.ts';
export {
  resultsCountedBy,
  withResultBreakdowns,
  type RequestResult,
  type ResultCounts,
} from './reading/results.ts';
export type { NamedReading, Reading, Readings } from './reading/types.ts';
export {
  builtIn,
  builtInScenarios,
  builtInSystem,
  builtInSystems,
  ensureScenariosRegistered,
} from './run/built-in.ts';
export { createSimulation } from './run/create.ts';
export { evaluateInvariants, type InvariantResult } from './run/invariants.ts';
export {
  migrateDecision,
  migrateLesson,
  migrateRun,
  migrateScenario,
  migrateSystem,
  type Migration,
  type AppliedRename,
} from './migrations/index.ts';
export {
  settingsOverridingUpstreamDefaults,
  resolveScenario,
  indexOfInvalidSetting,
  withTimeSettingsInMicros,
  scenarioAsSaved,
} from './run/resolve.ts';
export { runWithResolvedInterventions } from './run/resolved.ts';
export {
  matchBuiltInScenarioName,
  normalizeRunSpelling,
  respelledScenario,
} from './run/respell.ts';
export { loadSandboxFor, needsSandbox } from './run/sandbox.ts';
export { excessHarmOf, compareByHarmPrevented, type SafeguardHarm } from './safeguards/harm.ts';
export {
  isSafeguardBug,
  safeguardsOf,
  type SafeguardId,
  type SafeguardScope,
  type SafeguardState,
} from './safeguards/list.ts';
export { createSafeguardMeasurer, type SafeguardRow } from './safeguards/measure.ts';
export type { SafeguardOutcome } from './safeguards/outcome.ts';
export { settingsToSwitchSafeguard, safeguardsOfRun, withSafeguards } from './safeguards/switch.ts';
export * from './scenario/index.ts';
export { advanceSimulation } from './simulation/advance.ts';
export { composeSimulation } from './simulation/compose.ts';
export type {
  InterventionWarningCause,
  InterventionWarning,
} from './simulation/intervention-warning.ts';
export { leaderOf } from './simulation/leader.ts';
export { toMessageSelector, toUniqueMessageSelector } from './simulation/message-name.ts';
export type { SimulationOptions } from './simulation/options.ts';
export { PaymentTracker } from './simulation/payment-watch.ts';
export { raftOnlyEngineParts } from './simulation/plain-parts.ts';
export { measuringObservers } from './simulation/measuring.ts';
export { replicasOf } from './snapshot/replicas.ts';
export {
  interventionNeedsFullEngine,
  resolveDefaultScenario,
  scenarioForRaftOnlyEngine,
} from './simulation/plain.ts';
export { withRecordedIntent } from './simulation/record-meaning.ts';
export { crashedHostIds, repairsForActiveFaults } from './simulation/repair-all.ts';
export type * from './simulation/simulation.ts';
export type { Bug } from './bugs/bug.ts';
export { INJECTABLE_BUGS } from './bugs/bugs.ts';
export { PAXOS_PROFILE } from './bugs/dynamo/bugs.ts';
export { DEFAULT_PROFILE, profileWithoutBug, type RandomRunProfile } from './bugs/profile.ts';
export { closestBuiltInSystem } from './systems/borrowed.ts';
export {
  toSystemFile,
  readEmbeddedSystem,
  scenarioWithEmbeddedSystem,
  systemFieldOf,
  systemOf,
  withIdRenamedInSystem,
  baseScenarioOf,
} from './systems/carried.ts';
export {
  allScoreboardColumns,
  chapterOf,
  chaptersOf,
  defaultColumns,
  invariantColumnsOf,
  mainDemos,
  predictionAnsweredBy,
  readingsOfColumns,
  unmetConditionKindOf,
  systemViewFor,
} from './systems/chapters.ts';
export type { ScoreboardColumn, SystemView } from './systems/controls.ts';
export { planDemo, type DemoInput, type DemoMoment, type DemoPlan } from './systems/demo-plan.ts';
export {
  runExerciseTrial,
  type ExerciseTrial,
  type ExerciseTrialInput,
} from './systems/exercise.ts';
export { playableRun } from './systems/playable-run.ts';
export { setupName, runOfSystem } from './systems/runs.ts';
export {
  looksLikeSystemFile,
  validateSystem,
  systemScenarioSchema,
  normalizeSystemSpelling,
  systemSchema,
  serializeSystem,
} from './systems/schema.ts';
export {
  endingTextKeysOf,
  readingsForEndings,
  correctOptionIndex,
  type DemoAction,
  type Demo,
} from './systems/story.ts';
export {
  TOPICS,
  startingScenario,
  type Claim,
  type SystemRecord,
  type Topic,
} from './systems/system.ts';
export {
  PLACEHOLDER_PATTERN,
  readingsInTemplate,
  systemTextInLanguage,
  type Language,
  type SystemText,
} from './systems/text.ts';
export type { TrackSettings } from './systems/track.ts';
export {
  TaskRunner,
  serveTask,
  generateTaskReplies,
  type TaskWorkerFactory,
  type TaskInput,
  type TaskReply,
  type TaskRequest,
  type TaskResult,
  type TaskRunnerOptions,
  type TaskTable,
} from './task-runner.ts';
export { isSerialLevel } from './validation/level.ts';
export { LIMITS } from './validation/limits.ts';
export type { Parsed, Problem, ProblemKind } from './validation/problem.ts';
export { createLenientMatcher } from './validation/spelling.ts';
export { TIME_TEXT_PATTERN, parseMicros } from './validation/time-text.ts';
export { findFaultLayoutMismatch, type FaultLayoutMismatch } from './what-if/escaped-faults.ts';
export { remainingRepairs } from './what-if/remaining-repairs.ts';
export {
  Replayer,
  runWithProgress,
  interventionsToAdd,
  type WatchedReplay,
  type ReplayUpdate,
  type ReplayWatcher,
} from './what-if/replay.ts';
export { createPreFaultWatcher, replayRunsIntoRows } from './what-if/rows.ts';
export { operationOfManualRequest } from './workload/operations.ts';
export type { ReadingCondition, ReadingValue } from './reading/conditions.ts';
export { serviceQuorumSizesOf, type QuorumNeed } from './scenario/quorum-sizes.ts';
export { NO_COUNTS } from './snapshot/counts.ts';
export { createFlowStateQueries } from './money/flow-state.ts';
export { snapshotOf } from './snapshot/snapshot.ts';
export type * from './snapshot/types.ts';
