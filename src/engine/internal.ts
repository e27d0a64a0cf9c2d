/** Engine exports for the UI and the CLI that, unlike index.ts, may change in any release. */
export { isMajority, majorityOf, quorumOverlap } from './quorum.ts';
export { promisesLinearizability } from './analysis/promises-linearizability.ts';
export { siteComponents } from './measure/world.ts';
export { COMMON_READINGS, FAILOVER_READINGS, simulationFor, valuesOf } from './reading/evaluate.ts';
export { lessonPayment, lessonRead } from './lesson/library/builders.ts';
export { DOUBLE_SPEND } from './lesson/library/double-spend.ts';
export { otherRun } from './reading/other-run.ts';
export type { ReadingValues } from './reading/conditions.ts';
export { ISOLATION_MODELS } from './checker/isolation-models.ts';
export type { IsolationModel } from './checker/isolation-models.ts';
export { judgePromised, needsRealTime } from './checker/promised-models.ts';
export type { PromisedJudgement } from './checker/promised-models.ts';
export type { Readings } from './reading/types.ts';
export type { FlowTable } from './datatypes/flow/table.ts';
export type { FlowsSeen, Trail, TrailCall } from './money/flows-seen.ts';
export * from './operate/index.ts';
export { casesOf } from './reading/cases.ts';
export type { Case, CaseGroup } from './reading/cases.ts';
export { resultsCountedBy, withResultParts } from './reading/results.ts';
export type { RequestResult, ResultCounts } from './reading/results.ts';
export { expectedBalance } from './analysis/outcomes.ts';
export type { AmountRange } from './measure/outcomes/balances.ts';
export { isMet } from './reading/conditions.ts';
export { valueAt } from './scenario/assign.ts';
export type { ScoreboardRow, View } from './systems/controls.ts';
export { expandCrowd } from './scenario/crowd.ts';
export { BUILT_IN_SYSTEMS, builtInSystem } from './systems/index.ts';
export { distinct, measureClaims, runName, runOf } from './systems/runs.ts';
export { borrowedSystem } from './systems/borrowed.ts';
export {
  fileOf,
  readCarriedSystem,
  scenarioCarrying,
  systemFieldOf,
  systemOf,
  withoutVariant,
  withRenamedInSystem,
} from './systems/carried.ts';
export {
  isSystem,
  judgeSystem,
  ownScenario,
  respelledSystem,
  systemSchema,
  writtenSystem,
} from './systems/schema.ts';
export {
  allColumns,
  chapterOf,
  chaptersOf,
  defaultColumns,
  invariantRowsOf,
  readingsOfColumns,
  unmetCondition,
  viewOf,
} from './systems/chapters.ts';
export { planDemo } from './systems/demo-plan.ts';
export type { DemoInput, DemoMoment, DemoPlan } from './systems/demo-plan.ts';
export { measureTrial } from './systems/exercise.ts';
export type { Trial, TrialInput } from './systems/exercise.ts';
export { freeRunOf } from './systems/free-run.ts';
export type { FreeRun } from './systems/free-run.ts';
export { playableRun } from './systems/playable-run.ts';
export { hostsDown, repairInterventions } from './simulation/repair-all.ts';
export { mainDemos, predictionAnsweredBy } from './systems/chapters.ts';
export { endingOf, readingsForEndings, rightOption } from './systems/story.ts';
export type { Action, Demo } from './systems/story.ts';
export { TOPICS, startingScenario } from './systems/system.ts';
export type { Claim, SystemRecord, Topic } from './systems/system.ts';
export {
  evaluate,
  isObserved,
  isOfOtherRun,
  measurementsIn,
  pickReadings,
  sharedRuns,
} from './reading/evaluate.ts';
export type { OtherRuns } from './reading/evaluate.ts';
export type { NamedReading, Reading } from './reading/types.ts';
export { PLACEHOLDER, loadText, readingsInTemplate, textIn } from './systems/text.ts';
export type { Language, SystemText } from './systems/text.ts';
export { mechanismTextKeys, mechanismTextPrefix } from './mechanism/text-keys.ts';
export { MechanismReader } from './mechanism/reader.ts';
export type { MechanismQuery, MechanismSnapshot } from './mechanism/reader.ts';
export type { LanesSnapshot, RequestLane } from './mechanism/lanes.ts';
export { blockTreeOf } from './mechanism/block-tree.ts';
export type { BlockTree, TreeBlock } from './mechanism/block-tree.ts';
export type { ChainSnapshot } from './mechanism/chain.ts';
export type { Load, LoadResult, LoadSnapshot } from './mechanism/load.ts';
export type { OrderSnapshot } from './mechanism/order.ts';
export type { SpreadSnapshot } from './mechanism/spread.ts';
export type { Wait, WaitsSnapshot } from './mechanism/waits.ts';
export type { CountSnapshot } from './mechanism/log/count.ts';
export type { TermsSnapshot } from './mechanism/log/terms.ts';
export type { CellState, LogCell, LogColumn, WriteColumn } from './mechanism/log/types.ts';
export type { WritesSnapshot } from './mechanism/log/writes.ts';
export type { QueuePlace, QueueSnapshot } from './mechanism/queue.ts';
export type { ShownRequest, ShownValue } from './mechanism/source.ts';
export type { LanesMechanism, Mechanism } from './mechanism/types.ts';
export type {
  SequenceArrow,
  SequenceDiagram,
  SequenceRow,
  SequenceSnapshot,
} from './mechanism/sequence/types.ts';
export { DIALS, dialAxes, dialKey } from './dial/dials.ts';
export type { AnyDialPosition, DialId, DialPosition } from './dial/dials.ts';
export type { DialRequest, DialResult } from './dial/measure.ts';
export { measureDial } from './dial/runs.ts';
export type { DialTable } from './dial/runs.ts';
export { CLASSIC_SCENES } from './lesson/classics/index.ts';
export type { ValueSide, ValuesSnapshot } from './mechanism/values.ts';
export type { TrackSettings } from './systems/track.ts';
export { SECOND, parentOperation } from './model.ts';
export { isSameRunPart } from './scenario/same.ts';
export { KINDS } from './datatypes/index.ts';
export { hedgeTimersOf } from './protocol/dynamo/hedging.ts';
export type { ReplayWatch } from './what-if/replay.ts';
export type { LeaderlessGap } from './measure/leadership.ts';
export { outcomeOf } from './analysis/outcomes.ts';
export { HEDGED_REQUESTS } from './scenario/presets.ts';
export { TRAFFIC, TRAFFIC_CROWDS, isTrafficName, trafficOf } from './scenario/traffic.ts';
export { raftTiming } from './protocol/raft/timing.ts';
export { isSerial } from './validation/level.ts';
export { modeAt } from './scenario/presets.ts';
export { allowsSerial, serialLevelIn } from './scenario/serial.ts';
export { asserted, shrinkBrokenInvariant, trySeedAsserted } from './swarm/broken-invariant.ts';
export type { AssertedFailure, BrokenInvariant } from './swarm/broken-invariant.ts';
export { SERIAL_PROFILE } from './swarm/dynamo/bugs.ts';
export { recordedEventsOf } from './history/recorded-events.ts';
export type { PaxosNote } from './protocol/dynamo/notes.ts';
export type { Ballot } from './protocol/dynamo/paxos/ballot.ts';
export type { PaxosMessage } from './protocol/dynamo/paxos/types.ts';
export { isServed } from './measure/availability.ts';
export * from './decision/decision.ts';
export * from './decision/cities.ts';
export * from './decision/grid.ts';
export * from './decision/year.ts';
export * from './decision/recommend.ts';
export * from './decision/cost.ts';
export * from './decision/ceiling.ts';
export * from './decision/layout-change.ts';
export * from './decision/timers.ts';
export * from './decision/survival.ts';
export * from './survival/table.ts';
export * from './survival/by-site.ts';
export { settingsText } from './survival/safer-settings.ts';
export { servingSitesOf, usesPaxos } from './decision/placement.ts';
export type { Remedy } from './decision/remedies.ts';
export type { ScenarioChange } from './survival/change.ts';
export { overallStatusOf } from './requirement.ts';
export type { RequirementStatus } from './requirement.ts';
export { twoFigures } from './decision/estimate.ts';
export type { Estimate } from './decision/estimate.ts';
export type { GridColumn } from './decision/failures.ts';
export type { LevelRanking } from './decision/standing.ts';
export { parseDecisionFile } from './decision/schema.ts';
export type { LoadPoint } from './decision/load.ts';
export { TaskRunner, serveTask, taskReplies } from './task-runner.ts';
export type {
  OpenTaskWorker,
  TaskInput,
  TaskReply,
  TaskRequest,
  TaskResult,
  TaskRunnerOptions,
  TaskTable,
} from './task-runner.ts';
export { SHARED_TASKS } from './tasks.ts';
export { fitsPolicy, hasPolicy } from './scenario/references/policies.ts';
export type { PolicyChange } from './event-log/policy-log.ts';
export type { HealthCheck, PolicyTimer, RuleInForce } from './protocol/policy/notes.ts';
export { ruleOf } from './protocol/policy/policy.ts';
export { branchOf } from './measure/branches.ts';
export { lagOf, rivalPrimaries } from './measure/replication.ts';
export type { ReplicationLag } from './measure/replication.ts';
export { activeRules } from './protocol/policy/config.ts';
export { agreesOnBlocks, runsUserCode } from './scenario/presets.ts';
export type { BlockNote } from './event-log/happenings.ts';
export type { VoteTally } from './protocol/blocks.ts';
export type { ChainInspection } from './protocol/state-machine/blocks.ts';
export type { NakamotoMessage, NakamotoTimer } from './protocol/nakamoto/messages.ts';
export { PROTOCOL_LIMITS } from './protocol/custom/limits.ts';
export { ProtocolError } from './protocol/custom/problem.ts';
export type { ProtocolProblem, ProtocolWarning } from './protocol/custom/problem.ts';
export type { CustomInspection } from './protocol/custom/record.ts';
export type { CustomMessage } from './protocol/custom/types.ts';
export { loadSandboxFor, needsSandbox } from './run/sandbox.ts';
export { protocolSourceOf, protocolSourcesIn, withProtocol } from './scenario/custom-protocol.ts';
export { valueRulesIn } from './analysis/run-report.ts';
export { customProfile } from './swarm/custom/properties.ts';
export { CHALLENGES } from './challenge/challenges.ts';
export type { ChallengeId } from './challenge/challenges.ts';
export { findSourceProblem, findSourceWarnings } from './protocol/custom/load.ts';
export { counterexampleIn } from './challenge/counterexample-in.ts';
export { searchProtocol, testChallenge } from './challenge/search.ts';
export type {
  ChallengeInput,
  ChallengeProgress,
  ChallengeResult,
  Counterexample,
  Coverage,
  FailingRun,
  SearchOptions,
} from './challenge/search.ts';
export type { CauseMessage, CauseStep } from './challenge/cause/types.ts';
export { RAFT_PROPERTIES } from './measure/raft-safety.ts';
export { timeLimitsOf } from './challenge/schedules.ts';
export { RULES as CHALLENGE_RULES } from './challenge/rules.ts';
export type { RaftViolation } from './measure/raft-safety.ts';
export type { NakamotoConfig } from './protocol/nakamoto/nakamoto.ts';
export type { NakamotoInspection } from './protocol/nakamoto/record.ts';
export type { TendermintMessage, TendermintTimer } from './protocol/tendermint/messages.ts';
export type { TendermintInspection } from './protocol/tendermint/record.ts';
export type { TendermintConfig } from './protocol/tendermint/state.ts';
export { SERVICE_MODES } from './protocol/modes.ts';
export type { InterventionCause, InterventionWarning } from './simulation/intervention-warning.ts';
export { keyGroupOf, valueKindOfKey } from './scenario/value-kind.ts';
export type { StoredValueKind } from './scenario/value-kind.ts';
export { DEFAULTED_FIELDS } from './scenario/defaults.ts';
export { replayedDifferences } from './run/replayed-differences.ts';
export { lostWritesIn } from './analysis/lost-writes.ts';
export * from './measure/outcomes/types.ts';
export { countOutcomes, reportedOutcomes } from './analysis/outcomes.ts';
export type { OutcomeScope, ReportedOutcomes, RunOutcomes } from './analysis/outcomes.ts';
export { listRequests } from './analysis/request-list.ts';
export type { ListedRequest, RequestList, RequestQuery } from './analysis/request-list.ts';
export { judgeAttempt, judgedMoments } from './lesson/attempt.ts';
export { canonicalJson, permissionFor } from './lesson/exercise-rules.ts';
export { breaches } from './measure/invariants.ts';
export { folded } from './validation/spelling.ts';
export { solutionScene } from './lesson/scenes.ts';
export {
  MAX_DRAFT_STEPS,
  isPlayableDemo,
  lessonOfDemo,
  parseRecordedDemo,
  scenesOfDemo,
} from './lesson/demo.ts';
export type { DemoQuestion, RecordedDemo, RecordedStep } from './lesson/demo.ts';
export { SeededRandom } from './swarm/dice.ts';
export { absentFrom, playedInterventions, withoutAbsent } from './scenario/layout/absent.ts';
export {
  isAllowedLayout,
  isUsualLayout,
  growingLayouts,
  layoutName,
  layoutValue,
  replicaLayoutOf,
  replicaTotal,
} from './scenario/layout/counts.ts';
export type { ReplicaLayout } from './scenario/layout/counts.ts';
export {
  FIRST_LEADER,
  LAYOUT_LIMITS,
  LAYOUT_MAPS,
  REPLICAS,
  replicasSettingOf,
} from './scenario/layout/maps.ts';
export { isReplicationFactor, settingsChangedByLayout } from './scenario/layout/settings.ts';
export { escapedFault } from './what-if/escaped-faults.ts';
export type { EscapedFault } from './what-if/escaped-faults.ts';
export { beforeFaults, replayRows } from './what-if/rows.ts';
export { Replayer, during, interventionsToAdd } from './what-if/replay.ts';
export { leaderOf } from './simulation/leader.ts';
export { PaymentWatch } from './simulation/payment-watch.ts';
export { effectOf } from './analysis/payment-effect.ts';
export type { PaymentEffect } from './analysis/payment-effect.ts';
export { resolvedRun } from './run/resolved.ts';
export { advanceSimulation } from './simulation/advance.ts';
export { withMeaning } from './simulation/record-meaning.ts';
export {
  AS_LISTED,
  PAYMENT_STOPS,
  asPlayed,
  latestMiss,
  playedRun,
  simulatedAlikeUntil,
  withoutStop,
} from './scenario/meaning.ts';
export type { MissedMeaning, Resolution } from './scenario/meaning.ts';
export type { Meaning, PaymentStop } from './scenario/types.ts';
export type { Replay, ReplayUpdate } from './what-if/replay.ts';
export { excessOf, worstFirst } from './safeguards/harm.ts';
export type { SafeguardHarm } from './safeguards/harm.ts';
export { isSafeguardBug, safeguardsOf } from './safeguards/list.ts';
export type { SafeguardId, SafeguardScope, SafeguardState } from './safeguards/list.ts';
export { createSafeguardMeasurer } from './safeguards/measure.ts';
export type { SafeguardRow } from './safeguards/measure.ts';
export type { SafeguardOutcome } from './safeguards/outcome.ts';
export { isScriptedBug, safeguardsOffFor } from './answers/bugs.ts';
export { DATABASE_MODELS } from './answers/database-models.ts';
export type { DatabaseModelId } from './answers/database-models.ts';
export { DATABASES, DATABASE_IDS } from './answers/databases.ts';
export type { DatabaseId } from './answers/databases.ts';
export {
  ANSWERS,
  answerAt,
  answerIdOf,
  answerOf,
  lessonIdOf,
  lessonOfAnswer,
  sceneNamed,
  secondsOfAnswer,
} from './answers/list.ts';
export type { Answer, AnswerSubject, SceneId } from './answers/list.ts';
export { ANSWER_PREFIX } from './answers/prefix.ts';
export { QUESTION_IDS } from './answers/questions.ts';
export type { QuestionId } from './answers/questions.ts';
export { eventsShown } from './lesson/figures/events/shown.ts';
export type {
  ElectionEvent,
  ReplicaPart,
  RequestEvent,
  RunEvent,
  RunEvents,
} from './lesson/figures/events/types.ts';
export { safeguardChanges, safeguardsOfRun, withSafeguards } from './safeguards/switch.ts';
export { remainingRepairs } from './what-if/remaining-repairs.ts';
export type { RunObserver } from './kernel/ports.ts';
export * from './measurements.ts';
export * from './task-cache.ts';
export { MARKS, marksOf } from './checker/marks.ts';
export { asEdn, notation, withEdnShown } from './history/notation.ts';
export type { AnomalyCounts, Mark } from './checker/marks.ts';
export { LANE_CELLS, lanesOf } from './checker/lanes.ts';
export type {
  LaneState,
  EventStamp,
  FaultSpan,
  HistoryTiming,
  Lane,
  LanePair,
  Lanes,
} from './checker/lanes.ts';
export { spansOf } from './analysis/fault-timeline.ts';
