/**
 * The public exports of the tools, for their own views, for the command line and for the other
 * products. None of them depends on React.
 */
export { savedDrafts } from './code/protocol-draft.ts';
export type { CauseMessage, CauseStep } from './model/challenge/cause/types.ts';
export { CHALLENGES, type ChallengeId } from './model/challenge/challenges.ts';
export { counterexampleIn } from './model/challenge/counterexample-in.ts';
export { RULES as CHALLENGE_RULES } from './model/challenge/rules.ts';
export { timeLimitsOf } from './model/challenge/schedules.ts';
export {
  type ChallengeInput,
  type ChallengeProgress,
  type ChallengeResult,
  type Counterexample,
  type Coverage,
  type FailingRun,
  type SearchOptions,
  searchProtocol,
  testChallenge,
} from './model/challenge/search.ts';
export { ceilingOf } from './model/decision/ceiling.ts';
export { isInIndia } from './model/decision/cities.ts';
export { hourCostOf, totalOf, yearCostsOf } from './model/decision/cost.ts';
export {
  DECISION_DATA,
  DECISION_LEVELS,
  DECISION_LIMITS,
  DECISION_RUNS,
  DEFAULT_DECISION,
  DEFAULT_PRICES,
  DEFAULT_SITE,
  type DecisionFile,
  type DecisionInput,
  type DecisionLevel,
  type DecisionSite,
  FAILURE_SPAN,
  type FailureKind,
  HOURS_A_YEAR,
  LOCAL_ROUND_TRIP_MS,
  type Prices,
  SERVED,
  type TroubleKind,
  WITHIN_SITE_MS,
  hasOwnCosts,
  hasPairs,
  isGiven,
  serviceMicrosOf,
  totalRateOf,
} from './model/decision/decision.ts';
export { type Estimate, twoFigures } from './model/decision/estimate.ts';
export type { GridColumn } from './model/decision/failures.ts';
export {
  type CellSummary,
  type GridCells,
  type GridPlan,
  type Percentiles,
  gridTask,
  hasLateP99,
  planGrid,
  realKeysOf,
  summariseCell,
} from './model/decision/grid.ts';
export {
  type LayoutChange,
  layoutChangeOf,
  layoutChangesFor,
  planLayoutChange,
} from './model/decision/layout-change.ts';
export type { LoadPoint } from './model/decision/load.ts';
export { servingSitesOf, usesPaxos } from './model/decision/placement.ts';
export { type Recommendation, nearestFirst, recommend } from './model/decision/recommend.ts';
export type { Remedy } from './model/decision/remedies.ts';
export { parseDecisionFile } from './model/decision/schema.ts';
export type { LevelRanking } from './model/decision/standing.ts';
export { survivalSubjectOf } from './model/decision/survival.ts';
export { dynamoTimersOf, raftTimersOf } from './model/decision/timers.ts';
export { TROUBLES, columnHoursOf, hoursOfLayout, layoutSizeOf } from './model/decision/year.ts';
export {
  type CustomQuorumSystem,
  MAX_CUSTOM_REPLICAS,
  customExperiment,
} from './model/laboratory/custom-system.ts';
export {
  type Experiment,
  type ExperimentFit,
  type ExperimentRow,
  type ExperimentSample,
  type Measured,
  type Published,
  estimateRows,
  fitOf,
  runExperiment,
} from './model/laboratory/experiment.ts';
export { EXPERIMENTS } from './model/laboratory/experiments.ts';
export { measureBattery, measureDecision, measureWithCosts } from './model/measurements.ts';
export { isAbandoned } from './model/operate/abandoned.ts';
export { type Advice, type Rerun, adviceOf, alternativesTo } from './model/operate/advice.ts';
export type { Alert } from './model/operate/alerts.ts';
export { INCIDENT_CLASSES, beginsFault, repairsFault } from './model/operate/classes.ts';
export {
  BREAK_RUNS,
  type BreakFinding,
  type BreakGoal,
  type BreakProgress,
  GOALS,
  OUTAGE,
} from './model/operate/goals.ts';
export type { ImpactCause } from './model/operate/impact.ts';
export {
  type HostSuspicion,
  type Incident,
  incidentIn,
  incidentOf,
} from './model/operate/incident.ts';
export {
  ALERTS,
  type AlertName,
  KPIS,
  type KpiName,
  TARGETS,
  THRESHOLDS,
  type TargetPreset,
  type Targets,
  type Thresholds,
  meetsTarget,
} from './model/operate/targets.ts';
export {
  ASKED_OF_RUNS,
  ASKED_OF_TEAM,
  type AvailabilityVerdict,
  BATTERY_TESTS,
  type BatteryCase,
  type BatteryPlan,
  type BatteryRun,
  type BatteryVerdict,
  type ChecklistAnswer,
  availabilityVerdictOf,
  batteryRunsOf,
  checklistOf,
  isAboutSafety,
  liveShareOf,
  mostHarmfulOf,
  testsOf,
  whyUntested,
  worstSiteOf,
} from './model/operate/verdicts.ts';
export { Watch } from './model/operate/watch.ts';
export { type RequirementStatus, overallStatusOf } from './model/requirement.ts';
export { type SiteStop, stopsOf, worstLeaderFor } from './model/survival/by-site.ts';
export type { ScenarioChange } from './model/survival/change.ts';
export { settingsText } from './model/survival/safer-settings.ts';
export {
  DEFAULT_GOAL,
  FAILURE_FAMILIES,
  type Failure,
  type FailureFamily,
  type FailureOutcome,
  type SurvivalRow,
  type SurvivalTable,
  familiesOfGoal,
  familyStatusOf,
  firstMissOf,
  gainsOver,
  goalStatusOf,
  losesWrites,
  restsOnLeader,
  stopsWrites,
  survivalStatusOf,
  survivalTasks,
} from './model/survival/table.ts';
export {
  type AssertedFailure,
  type BrokenInvariant,
  asserted,
  shrinkBrokenInvariant,
  trySeedAsserted,
} from './model/swarm/broken-invariant.ts';
export { customProfile } from './model/swarm/custom/properties.ts';
export { SWARM_PROPERTIES } from './model/swarm/properties.ts';
export { shrinkFailure } from './model/swarm/swarm.ts';
export { type Need, createTaskCache } from './model/task-cache.ts';
export { SHARED_TASKS } from './model/tasks.ts';
export {
  type TextbookHistory,
  type TextbookOperation,
  assumedZeroKeys,
  initialValueOf,
  keysOf,
  precedes,
  valueOf,
} from './model/textbook/history.ts';
export {
  TEXTBOOK_LIMITS,
  type TextbookProblem,
  parseTextbookHistory,
} from './model/textbook/parse.ts';
export { type Grip, type Move, textAfterMove, textWithRealTime } from './model/textbook/edit.ts';
export { ladderOfTextbook } from './model/textbook/ladder.ts';
export { ladderOfRecords } from './model/ladder/of-records.ts';
export { LADDER_MODELS, type Ladder, type LadderModel, type Rung } from './model/ladder/types.ts';
export {
  marginOf,
  operationText,
  printTextbookHistory,
  textWithoutGaps,
} from './model/textbook/print.ts';
export { withExample } from './model/textbook/examples.ts';
