/** The engine's released interface. Beyond it, the page and the command line use only internal.ts. */
export * from './model.ts';
export type { Unit } from './data/board/units.ts';
export type { ActField, ActForm, Shown } from './data/record.ts';
export { bankOf } from './data/record.ts';
export { actsOf, checkChange, isRegisterAt, mergesAt, needsLog, readAs } from './scenario/acts.ts';
export type * from './history/history.ts';
export * from './history/recorded.ts';
export { asOf } from './history/as-of.ts';
export type * from './checker/verdict.ts';
export type * from './checker/judgement.ts';
export type * from './scenario/simulation.ts';
export type * from './chronicle/happenings.ts';
export { lineOfNote, operationsIn } from './chronicle/note-line.ts';
export type { Death, Endpoint, Flight, Leg, Observer, ReplicaView } from './kernel/ports.ts';
export { isRelayed } from './kernel/letters.ts';
export { beginningOf, followedBy, madeBy } from './kernel/chains.ts';
export type { Beginning } from './kernel/chains.ts';
export type { DynamoInside, ShownVersion } from './protocol/dynamo/inside.ts';
export type { RaftInside, ShownEntry } from './protocol/raft/inside.ts';
export type { Inside, Powers } from './protocol/record.ts';
export type { DynamoNote } from './protocol/dynamo/notes.ts';
export type { DynamoMessage, DynamoTimer } from './protocol/dynamo/types.ts';
export type { DynamoConfig } from './protocol/dynamo/types.ts';
export type { DynamoWritten } from './protocol/dynamo/written.ts';
export type { RaftConfig } from './protocol/raft/settings.ts';
export type { RaftWritten } from './protocol/raft/written.ts';
export type { CallNote, RaftMessage, RaftNote, RaftTimer } from './protocol/raft/messages.ts';
export type { ReplyMessage } from './kernel/letters.ts';

// A run as data: what it is made of, how a stranger's is read, what the built-in ones are.
export * from './scenario/types.ts';
export { BUILT_IN, builtIn } from './scenario/library/index.ts';
export { mumbai } from './scenario/library/mumbai.ts';
export { LIMITS } from './format/limits.ts';
export type { Parsed, Problem, ProblemKind } from './format/problem.ts';
export {
  LEVELS,
  nameProblem,
  parseRun,
  parseRunOf,
  parseScenario,
  scenarioProblems,
  scenarioSchema,
  unfinishedScenario,
} from './scenario/schema.ts';
export { builtInName, respelledRun, respelledScenario } from './scenario/respell.ts';
export { matcher } from './format/spelling.ts';
export { checkRunReferences } from './scenario/references.ts';
export { isSame, isSameButHands, isSameRun, sameUntil, writtenOut } from './scenario/same.ts';
export { kindOfMessage, nameOfMessage, onTheWay } from './scenario/message-name.ts';
export { parseSetPath, setPath, SHARES } from './scenario/set-path.ts';
export type { SetTarget, SetWhat } from './scenario/set-path.ts';
export {
  AS_SHIPPED,
  isAsShipped,
  modeOf,
  modesOf,
  resolveService,
  ruleOf,
  saidOf,
  serviceUnder,
} from './scenario/presets.ts';
export { STRATEGY, strategyOf } from './scenario/strategies.ts';
export { MODES } from './protocol/modes.ts';
export { plainParts } from './scenario/plain-parts.ts';
export { needsWhole, plainRaft } from './scenario/plain.ts';
export { differencesSince } from './scenario/revisions.ts';
export type { Difference } from './scenario/revisions.ts';
export {
  keptAsShipped,
  resolveScenario,
  unfitSetting,
  withPlainTimes,
  writtenScenario,
} from './scenario/settings.ts';
export { TIME_TEXT, microsOf } from './format/time-text.ts';
export { ORIGINALS, ownNumbers } from './scenario/as-shipped.ts';
export type { NamedOriginal as Original, OriginalId, OwnNumber } from './scenario/as-shipped.ts';

// What follows from it without running it.
export { agreementOf } from './scenario/agreement.ts';
export type { Agreement, Ask, Copy, CutPowers, Part, SidePowers } from './scenario/agreement.ts';
export { modelCard, spanOf } from './scenario/model-card.ts';
export type { ModelCard, ServiceModel, Span } from './scenario/model-card.ts';
export { typicalOf } from './scenario/typical.ts';
export type { Typical } from './scenario/typical.ts';
export { blockOf } from './scenario/one-way.ts';
export { latestPartition, namedPeriods, sidesOf, strandedSites } from './scenario/sides.ts';
export type { NamedPeriod, NamedSide, Side } from './scenario/sides.ts';
export { dynamoConfig } from './protocol/dynamo/config.ts';
export { STORM_BANDWIDTH, STORM_LOSS, STORM_SLOWER } from './network/conditions.ts';

// Running it, and what the command line counts over many runs.
export { composeSimulation } from './scenario/compose.ts';
export type { Watching } from './scenario/compose.ts';
export { createSimulation } from './scenario/create.ts';
export { overall, worstPlace } from './measure/availability.ts';
export type { BankSeen, Followed, PaymentsSeen, Tally } from './scenario/payments-seen.ts';
export type { Hop } from './measure/ways.ts';
export { MARK } from './measure/measures.ts';
export { lostIn, missingIn } from './scenario/missing.ts';
export { breaches } from './measure/invariants.ts';
export { invariantsOf } from './scenario/invariants-of.ts';
export type { InvariantResult } from './scenario/invariants-of.ts';
export { Audit, hasAccounts } from './scenario/audit.ts';
export type { SpentCredit } from './scenario/money.ts';
export { Leadership } from './measure/leadership.ts';
export { migratedRun } from './scenario/migrate.ts';
export { skippedIn } from './scenario/skipped.ts';
export { latencies, quantile } from './measure/latency.ts';

// What others have published, beside what this engine measures.
export { EXPERIMENTS } from './laboratory/experiments.ts';
export { fitOf, measured, runExperiment } from './laboratory/experiment.ts';
export type { Experiment, Fit, Measured, Published, Row, Sample } from './laboratory/experiment.ts';
export { MOST_COPIES, READ_AFTER, ownExperiment } from './laboratory/own.ts';
export type { OwnSystem } from './laboratory/own.ts';
export type { Estimate, Statistic } from './laboratory/statistic.ts';
export type { Subject } from './laboratory/subject.ts';
export { firstElection } from './measure/first-election.ts';
export { olderThanTold, readBack } from './measure/read-back.ts';

// What a history says for itself, whoever recorded it.
export { judgeTransactions } from './checker/weak/transactional.ts';
export type { TransactionsJudged } from './checker/weak/transactional.ts';
export { transactionsOf } from './checker/weak/transactions.ts';
export type { RecordedSessions, Transaction } from './checker/weak/transactions.ts';
export type { Judged } from './checker/weak/judged.ts';
export {
  contradictionOf,
  explainAmong,
  explainViolation,
  placedIn,
} from './checker/contradiction.ts';
export type { Contradiction, Explained } from './checker/contradiction.ts';
export type { JudgedEdge as Because } from './checker/judgement.ts';
export type { Proof } from './checker/weak/proof.ts';
export { isTransactional, judgeIsolation } from './checker/transactional.ts';
export type { IsolationJudgement } from './checker/transactional.ts';
export { isEventual, judgeConvergence } from './checker/domain/convergence.ts';
export type { ConvergenceJudgement, Divergence } from './checker/domain/convergence.ts';
export { ISOLATION } from './checker/serial/anomalies.ts';
export type { AnomalyName, Flaw, Isolation } from './checker/serial/anomalies.ts';
export type { Anomaly } from './checker/serial/judge.ts';
export { LinearizabilityChecker } from './checker/linearizability.ts';
export { judgeLinearizable, LinearizabilityJudge } from './checker/search/judge.ts';
export type { JudgeOptions } from './checker/search/judge.ts';
export { CONSISTENCY_MODELS, UNDER_CUT, WEAKER } from './checker/lattice.ts';
export type { ConsistencyModel } from './checker/lattice.ts';
export { copiesOf, domainOfRun, ladderOfRun } from './scenario/ladder.ts';
export {
  judgeRecorded,
  ladderOf,
  ladderOfRecorded,
  ladderOfTransactions,
} from './checker/ladder.ts';
export type { Ladder, LadderOptions, Rung } from './checker/ladder.ts';
export type { Copies } from './checker/weak/agreement.ts';
export { judgeRecordedDomain } from './checker/domain/judge.ts';
export type { DomainJudged } from './checker/domain/judge.ts';
export type { Breach, Invariant as InvariantJudged } from './checker/domain/invariant.ts';

// Random runs held against what they promise, and protocols broken on purpose.
export { BUGS } from './swarm/bugs.ts';
export type { Bug } from './swarm/bug.ts';
export { ANYTHING, sound } from './swarm/profile.ts';
export type { Profile } from './swarm/profile.ts';
export { PROMISES } from './swarm/promises.ts';
export type { SwarmPromise } from './swarm/promise.ts';
export { breachOf, shrunk, trySeed } from './swarm/swarm.ts';
export type { SwarmRun } from './swarm/draw.ts';
export type { Caught, SwarmBreach } from './swarm/swarm.ts';
export type { Evidence } from './swarm/raft/evidence.ts';

// Systems, and what each claims to show.
export { BREAKER, CHECKS } from './systems/upi/scenario.ts';
export { borneOut } from './systems/borne-out.ts';
export type { Borne } from './systems/borne-out.ts';
export type { Deed, Try } from './systems/deprecated-story.ts';

// Ways to pay that say yes first, and their bill.
export { BATCH } from './data/clearing/record.ts';
export { FLOOR_LIMIT } from './data/flow/tables.ts';
export type { Bill, Conflict } from './scenario/bill.ts';
export type { Way } from './scenario/books.ts';

// Lessons: data whose bets and goals are marked from runs.
export { LESSON_LIMITS } from './lesson/types.ts';
export type * from './lesson/types.ts';
export { LESSONS } from './lesson/library/index.ts';
export { parseLesson, wordsOf } from './lesson/schema.ts';
export { isLessonDraft } from './lesson/draft.ts';
export type { DraftGoal, LessonDraft } from './lesson/draft.ts';
export { scenesOf, withSeed } from './lesson/scenes.ts';
export type { LessonPart, Scene, Sitting } from './lesson/scenes.ts';
export { READINGS, readingOf } from './lesson/names.ts';
export type { Reading, ReadingKind, ReadingUnit } from './lesson/names.ts';
export { OUTCOMES, allMet, isMet, isNamed, readingsIn } from './reading/conditions.ts';
export { isReached, readingsFor } from './lesson/goals.ts';
export { cellsOf, conductIn, isAlike, withSettings } from './lesson/rules.ts';
export type { Conduct } from './lesson/rules.ts';
export { Reader, markStep, trySpace, walk } from './lesson/walk.ts';
export type { Cell, Desk, Marked } from './lesson/walk.ts';
export type { BoxRow, Drawing, FigureBox, QuorumRow } from './lesson/figures.ts';
export { isSound } from './lesson/worlds.ts';
export type { Answers, World } from './lesson/worlds.ts';

// Deprecated: kept for programs written against an earlier release.
export { decide, isUnfinishedScenario, isWhole, storingHosts } from './scenario/deprecated.ts';
export { SYSTEMS } from './systems/deprecated.ts';
export type { Claim, Claimed, System } from './systems/deprecated.ts';
