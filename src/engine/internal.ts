/**
 * Re-exports the parts of the engine that the page and the command line use. Unlike the public
 * library (src/library.ts), this list may change at any time.
 */

/** The engine as the page and the command line import it. Unlike the library (index.ts), it may change at any time. */
export * from './analysis/index.ts';
export * from './checker/index.ts';
export { CLEARING_INTERVAL } from './datatypes/clearing/record.ts';
export type { FlowTable } from './datatypes/flow/table.ts';
export { FLOOR_LIMIT } from './datatypes/flow/tables.ts';
export { KINDS } from './datatypes/index.ts';
export type { ActionSpec, DisplayValue } from './datatypes/record.ts';
export * from './scenario/cities.ts';
export type { TimedRun } from './scenario/types.ts';
export * from './scenario/board-run.ts';
export * from './safeguards/scripted-bugs.ts';
export * from './diagram/index.ts';
export type * from './event-log/happenings.ts';
export { lineOfNote } from './event-log/note-line.ts';
export type { PolicyChange } from './event-log/policy-log.ts';
export { asOf } from './history/as-of.ts';
export type * from './history/history.ts';
export { asEdn, notation, withEdnShown } from './history/notation.ts';
export { recordedEventsOf } from './history/recorded-events.ts';
export * from './history/recorded.ts';
export { beginningOf, followedBy, madeBy } from './kernel/chains.ts';
export { isRelayed, type ReplyMessage } from './kernel/envelopes.ts';
export type { Flight, Leg, LossReason, RunObserver } from './kernel/ports.ts';
export { firstWhere } from './bisect.ts';
export { overall, worstPlace } from './measure/availability.ts';
export { isServed } from './history/history.ts';
export { branchOf } from './measure/branches.ts';
export { firstElection } from './measure/first-election.ts';
export { breaches } from './measure/invariants.ts';
export { latencies, nearestRankQuantile } from './measure/latency.ts';
export { LeadershipMeter, type LeaderlessGap } from './measure/leadership.ts';
export { MARK } from './measure/measures.ts';
export type { AmountRange } from './measure/outcomes/balances.ts';
export type { LastRequest } from './measure/outcomes/last-requests.ts';
export * from './measure/outcomes/types.ts';
export { RAFT_PROPERTIES, type RaftViolation } from './measure/raft-safety.ts';
export { readBack } from './measure/read-back.ts';
export { lagOf, rivalPrimaries, type ReplicationLag } from './measure/replication.ts';
export { siteComponents } from './measure/world.ts';
export * from './mechanism/index.ts';
export * from './model.ts';
export { Audit, hasAccounts } from './money/audit.ts';
export { nameOfCall, stageIn } from './money/flow-state.ts';
export type { FlowsSeen, Trail, TrailCall } from './money/flows-seen.ts';
export type { SpentCredit } from './money/money.ts';
export { STORM_LOSS, STORM_SLOWER } from './network/conditions.ts';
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
export { MODES, SERVICE_MODES, type SwitchableMode } from './protocol/modes.ts';
export type { NakamotoMessage } from './protocol/nakamoto/messages.ts';
export type { NakamotoConfig } from './protocol/nakamoto/nakamoto.ts';
export type { NakamotoInspection } from './protocol/nakamoto/record.ts';
export { activeRules } from './protocol/policy/config.ts';
export type { HealthCheck, RuleInForce } from './protocol/policy/notes.ts';
export { ruleOf } from './protocol/policy/notes.ts';
export type { InspectedEntry, RaftInspection } from './protocol/raft/inspect.ts';
export type { CallNote, RaftMessage, RaftNote, RaftTimer } from './protocol/raft/messages.ts';
export type { RaftConfig } from './protocol/raft/settings.ts';
export { raftTiming } from './protocol/raft/timing.ts';
export type { ReadWriteAbility, ReplicaInspection } from './protocol/record.ts';
export type { ChainInspection } from './protocol/state-machine/blocks.ts';
export type { TendermintMessage } from './protocol/tendermint/messages.ts';
export type { TendermintInspection } from './protocol/tendermint/record.ts';
export type { TendermintConfig } from './protocol/tendermint/state.ts';
export { isMajority, majorityOf, quorumOverlap } from './quorum.ts';
export { casesOf, type Case, type CaseGroup } from './reading/cases.ts';
export {
  OUTCOMES,
  allMet,
  isMet,
  isNamed,
  readingsIn,
  type ReadingValues,
} from './reading/conditions.ts';
export {
  evaluate,
  isObserved,
  sharedRuns,
  simulationFor,
  valuesOf,
  type OtherRuns,
} from './reading/evaluate.ts';
export {
  pickReadings,
  isOfOtherRun,
  measurementsIn,
  FAILOVER_READINGS,
  COMMON_READINGS,
} from './reading/definitions.ts';
export { otherRun } from './reading/other-run.ts';
export {
  resultsCountedBy,
  withResultParts,
  type RequestResult,
  type ResultCounts,
} from './reading/results.ts';
export type { NamedReading, Reading, Readings } from './reading/types.ts';
export { builtIn, builtInSystem, builtInSystems, completeRegistration } from './run/built-in.ts';
export { createSimulation } from './run/create.ts';
export { invariantsOf, type InvariantResult } from './run/invariants.ts';
export {
  migratedDecision,
  migratedLesson,
  migratedRun,
  migratedScenario,
  migratedSystem,
  type Migration,
  type Renaming,
} from './migrations/index.ts';
export {
  asShippedExceptions,
  resolveScenario,
  unfitSetting,
  withPlainTimes,
  writtenScenario,
} from './run/resolve.ts';
export { resolvedRun } from './run/resolved.ts';
export { builtInName, respelledRun, respelledScenario } from './run/respell.ts';
export { loadSandboxFor, needsSandbox } from './run/sandbox.ts';
export { excessOf, worstFirst, type SafeguardHarm } from './safeguards/harm.ts';
export {
  isSafeguardBug,
  safeguardsOf,
  type SafeguardId,
  type SafeguardScope,
  type SafeguardState,
} from './safeguards/list.ts';
export { createSafeguardMeasurer, type SafeguardRow } from './safeguards/measure.ts';
export type { SafeguardOutcome } from './safeguards/outcome.ts';
export { safeguardChanges, safeguardsOfRun, withSafeguards } from './safeguards/switch.ts';
export * from './scenario/index.ts';
export { advanceSimulation } from './simulation/advance.ts';
export { composeSimulation } from './simulation/compose.ts';
export type { InterventionCause, InterventionWarning } from './simulation/intervention-warning.ts';
export { leaderOf } from './simulation/leader.ts';
export { kindOfMessage, nameOfMessage } from './simulation/message-name.ts';
export type { SimulationOptions } from './simulation/options.ts';
export { PaymentWatch } from './simulation/payment-watch.ts';
export { plainParts } from './simulation/plain-parts.ts';
export { interventionNeedsFullEngine, plainRaft } from './simulation/plain.ts';
export { withMeaning } from './simulation/record-meaning.ts';
export { hostsDown, repairInterventions } from './simulation/repair-all.ts';
export type * from './simulation/simulation.ts';
export type { Bug } from './bugs/bug.ts';
export { BUGS } from './bugs/bugs.ts';
export { SeededRandom } from './dice.ts';
export { SERIAL_PROFILE } from './bugs/dynamo/bugs.ts';
export { DEFAULT_PROFILE, withoutBug, type Profile } from './bugs/profile.ts';
export { borrowedSystem } from './systems/borrowed.ts';
export {
  fileOf,
  readCarriedSystem,
  scenarioCarrying,
  systemFieldOf,
  systemOf,
  withRenamedInSystem,
  withoutVariant,
} from './systems/carried.ts';
export {
  allColumns,
  chapterOf,
  chaptersOf,
  defaultColumns,
  invariantRowsOf,
  mainDemos,
  predictionAnsweredBy,
  readingsOfColumns,
  unmetCondition,
  viewOf,
} from './systems/chapters.ts';
export type { ScoreboardRow, View } from './systems/controls.ts';
export { planDemo, type DemoInput, type DemoMoment, type DemoPlan } from './systems/demo-plan.ts';
export { measureTrial, type Trial, type TrialInput } from './systems/exercise.ts';
export { freeRunOf, type FreeRun } from './systems/free-run.ts';
export { playableRun } from './systems/playable-run.ts';
export { runName, runOf } from './systems/runs.ts';
export {
  isSystem,
  judgeSystem,
  ownScenario,
  respelledSystem,
  systemSchema,
  writtenSystem,
} from './systems/schema.ts';
export {
  endingOf,
  readingsForEndings,
  rightOption,
  type Action,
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
  PLACEHOLDER,
  readingsInTemplate,
  textIn,
  type Language,
  type SystemText,
} from './systems/text.ts';
export type { TrackSettings } from './systems/track.ts';
export {
  TaskRunner,
  serveTask,
  taskReplies,
  type OpenTaskWorker,
  type TaskInput,
  type TaskReply,
  type TaskRequest,
  type TaskResult,
  type TaskRunnerOptions,
  type TaskTable,
} from './task-runner.ts';
export { isSerial } from './validation/level.ts';
export { LIMITS } from './validation/limits.ts';
export type { Parsed, Problem, ProblemKind } from './validation/problem.ts';
export { matcher } from './validation/spelling.ts';
export { TIME_TEXT, microsOf } from './validation/time-text.ts';
export { escapedFault, type EscapedFault } from './what-if/escaped-faults.ts';
export { remainingRepairs } from './what-if/remaining-repairs.ts';
export {
  Replayer,
  during,
  interventionsToAdd,
  type Replay,
  type ReplayUpdate,
  type ReplayWatch,
} from './what-if/replay.ts';
export { beforeFaults, replayRows } from './what-if/rows.ts';
export { manualOperation } from './workload/operations.ts';
export type { Condition, ReadingValue } from './reading/conditions.ts';
