/**
 * Derives the results of the standard failure tests (the "battery") and of the readiness checklist
 * from the runs' incident reports.
 */
import type { Micros } from '../../../engine/model.ts';
import type { FailureOutcome, SurvivalTable } from '../survival/table.ts';
import type { IncidentReport } from './incident.ts';
import type { TimedRun } from '../../../engine/scenario/types.ts';
import type { MinorityPartition } from './minority.ts';
import { answeredShareOf } from './targets.ts';
import type { KpiTargets } from './targets.ts';

export const BATTERY_TESTS = [
  'split-brain',
  'latency-spike',
  'isolation',
  'partial-partition',
  'cascade',
  'monsoon',
] as const;
type BatteryTest = (typeof BATTERY_TESTS)[number];

/** One run of the battery, which is the standard set of failure tests. */
export interface BatteryCase extends TimedRun {
  /** The failure that this test run injects, such as a one-way partition or a leader crash. */
  readonly test: BatteryTest | 'one-way' | 'leader-crash' | 'restart' | 'load' | 'site-loss';
  /**
   * The data centres or hosts that the failure affects. For a `load` test, it holds the traffic
   * multiplier instead.
   */
  readonly failureTargets: readonly string[];
  readonly split?: MinorityPartition;
}

/** The runs that make up the battery, which is the standard set of failure tests. */
export interface BatteryPlan {
  readonly cases: readonly BatteryCase[];
  /** When the injected failures begin (`from`) and are repaired (`to`). */
  readonly from: Micros;
  readonly to: Micros;
  readonly hasQueues: boolean;
  /** The shortest request deadline among the scenario's clients. */
  readonly deadline: Micros;
}

/**
 * The safety verdicts, worst first:
 * - `broken`: a guarantee was violated.
 * - `not-promised`: there were anomalies, but the settings allow them.
 * - `kept`: there were no anomalies.
 * - `untested`: the fault does not apply, or the run could not have shown an anomaly.
 */
const VERDICTS = ['broken', 'not-promised', 'kept', 'untested'] as const;
export type BatteryVerdict = (typeof VERDICTS)[number];

/** A failure test's run together with its incident report and verdict. */
export interface BatteryRun extends BatteryCase {
  readonly incident: IncidentReport;
  readonly verdict: BatteryVerdict;
}

/** Returns why a run could not have shown an anomaly, or null if it could have. */
export function untestedReasonOf(
  { test, split }: BatteryCase,
  { coverage, splitBrains }: IncidentReport,
) {
  const { askedHosts, hasConfirmedWrite, isChecked } = coverage;
  // The restart test checks that earlier writes survive the restart, so it is valid even without
  // requests while the hosts are down.
  if (askedHosts.length === 0 && test !== 'restart') return 'no-requests';
  if (!hasConfirmedWrite) return 'no-writes';
  if (!isChecked) return 'no-checker';
  if (!split) return null;
  if (!split.othersKeepQuorum && splitBrains.length === 0) return 'no-quorum';
  return split.minorityHosts.some((host) => askedHosts.includes(host)) ? null : 'idle-minority';
}

function verdictOf(testCase: BatteryCase, incident: IncidentReport): BatteryVerdict {
  const { violatedGuarantees, inconsistent, violatedInvariants } = incident;
  if (violatedGuarantees.length > 0) return 'broken';
  if (inconsistent > 0 || violatedInvariants.length > 0) return 'not-promised';
  return untestedReasonOf(testCase, incident) ? 'untested' : 'kept';
}

const AVAILABILITY_VERDICTS = ['missed', 'met', 'untested'] as const;
export type AvailabilityVerdict = (typeof AVAILABILITY_VERDICTS)[number];

/**
 * Returns the availability without the requests to crashed replicas, which no system could have
 * answered.
 */
export function liveReplicaAvailability(incident: IncidentReport): number | null {
  const { requests, unanswered, outcomes } = incident;
  const { down } = outcomes.wholeRun;
  return answeredShareOf({ ...incident, requests: requests - down, unanswered: unanswered - down });
}

export function availabilityVerdictOf(
  { incident }: BatteryRun,
  targets: KpiTargets,
): AvailabilityVerdict {
  const share = liveReplicaAvailability(incident);
  if ((share ?? 1) < targets.availability || incident.longestLiveOutage > targets.longestOutage)
    return 'missed';
  const { requests, down, waiting } = incident.outcomes.latestFault ?? incident.outcomes.wholeRun;
  return share === null || requests + waiting === down ? 'untested' : 'met';
}

/** Pairs each planned failure test with its incident report and verdict. Omits tests with no report yet. */
export const batteryRunsOf = (
  { cases }: BatteryPlan,
  incidents: readonly (IncidentReport | null | undefined)[],
): BatteryRun[] =>
  cases.flatMap((testCase, at) => {
    const incident = incidents[at];
    return incident ? [{ ...testCase, incident, verdict: verdictOf(testCase, incident) }] : [];
  });

function worstVerdictsOf(runs: readonly BatteryRun[], targets: KpiTargets) {
  const worst = VERDICTS.find((verdict) => runs.some((run) => run.verdict === verdict));
  const availability = AVAILABILITY_VERDICTS.find((verdict) =>
    runs.some((run) => availabilityVerdictOf(run, targets) === verdict),
  );
  return { verdict: worst ?? 'untested', availability: availability ?? 'untested' };
}

/** Groups the runs by failure test, and gives each test the worst verdicts of its runs. */
export const summariseBatteryTests = (all: readonly BatteryRun[], targets: KpiTargets) =>
  BATTERY_TESTS.map((name) => {
    const runs = all.filter(
      ({ test }) => (test === 'one-way' ? 'partial-partition' : test) === name,
    );
    return { name, ...worstVerdictsOf(runs, targets), runs };
  });

/**
 * Returns the run that the report's headline names: the first run that violated a guarantee, or
 * else the run that lost the most confirmed writes.
 */
export const mostHarmfulRun = (all: readonly BatteryRun[]): BatteryRun | undefined =>
  all.find(({ verdict }) => verdict === 'broken') ??
  all
    .filter(({ incident }) => incident.kpis.lostWrites)
    .sort((a, b) => b.incident.kpis.lostWrites! - a.incident.kpis.lostWrites!)[0];

/** The checklist questions that simulated runs answer. */
export const SIMULATED_CHECKLIST_ITEMS = [
  'choice',
  'consensus',
  'quorum',
  'detection',
  'conflicts',
  'capacity',
  'recovery',
  'safety',
  'site-loss',
] as const;

/**
 * Returns true for the checklist questions whose answer is "no" if a guarantee was violated. The
 * other questions are about time and availability.
 */
export const isAboutSafety = (name: ChecklistAnswer['name']): boolean =>
  name === 'conflicts' || name === 'recovery' || name === 'safety';

/** The checklist questions that no simulation can answer, and that the user's team must answer. */
export const TEAM_CHECKLIST_ITEMS = [
  'response',
  'security',
  'runbooks',
  'on-call',
  'budget',
] as const;

export interface ChecklistAnswer {
  readonly name: (typeof SIMULATED_CHECKLIST_ITEMS)[number];
  readonly answer: 'yes' | 'no' | 'unknown';
  /**
   * The run on which this answer is based. If several runs apply, it is the run with the worst
   * result.
   */
  readonly run: BatteryRun | null;
  /** The value measured for this checklist item, to compare with `limit`. */
  readonly value: number | null;
  readonly limit: number;
}

/** Returns the site with the lowest availability, or undefined if no site had requests. */
export const lowestAvailabilitySite = ({ sites }: IncidentReport) =>
  sites
    .map((site) => ({
      site: site.site,
      share: answeredShareOf({ ...site, unanswered: site.unanswered.length + site.notSent }) ?? 0,
    }))
    .sort((a, b) => a.share - b.share)[0];

/**
 * Answers the checklist question about losing a site. The answer is based on `table`, which says
 * what failures the system survives. The `run` in the result is only an illustration: it shows the
 * loss of the worst site under the scenario's own traffic.
 */
function siteLossAnswerOf(
  table: SurvivalTable,
  runs: readonly BatteryRun[],
  limit: Micros,
): ChecklistAnswer {
  const row = table.find(({ family }) => family === 'site');
  const outageOf = (outcome: FailureOutcome): number =>
    outcome.writing === 'continues' ? outcome.resumesAfter : Number.MAX_VALUE;
  const [worst] = (row?.outcomes ?? [])
    .filter(({ failure }) => failure.kind === 'lost')
    .sort((a, b) => outageOf(b) - outageOf(a));
  const answer =
    worst && outageOf(worst) > limit ? 'no' : worst && row!.coversAllData ? 'yes' : 'unknown';
  const run =
    runs.find((candidate) => candidate.failureTargets[0] === worst?.failure.sites[0]) ?? null;
  const value = worst?.writing === 'continues' ? worst.resumesAfter : null;
  return { name: 'site-loss', answer, run, value, limit };
}

export function checklistAnswersOf(
  plan: BatteryPlan,
  all: readonly BatteryRun[],
  targets: KpiTargets,
  table: SurvivalTable = [],
): ChecklistAnswer[] {
  const of = (...tests: BatteryCase['test'][]) => all.filter(({ test }) => tests.includes(test));
  const hasRequests = ({ incident }: BatteryRun): boolean =>
    incident.coverage.askedHosts.length > 0 && incident.sites.length > 0;
  const hasWrites = ({ incident }: BatteryRun): boolean => incident.coverage.hasConfirmedWrite;
  /**
   * Answers one checklist question by comparing the worst run's measurement with `limit`. The answer is "no" if a
   * measurement is missing.
   */
  const ask = (
    name: ChecklistAnswer['name'],
    runs: readonly BatteryRun[],
    measure: (incident: IncidentReport) => number | null | undefined,
    limit: number,
    sign: 1 | -1 = 1,
  ): ChecklistAnswer => {
    const excess = ({ incident, verdict }: BatteryRun): number =>
      verdict === 'broken' && isAboutSafety(name)
        ? Number.MAX_VALUE
        : sign * ((measure(incident) ?? sign * 1e15) - limit);
    const [run = null] = runs.toSorted((a, b) => excess(b) - excess(a));
    const answer = run ? (excess(run) > 0 ? 'no' : 'yes') : 'unknown';
    return { name, answer, run, value: (run && measure(run.incident)) ?? null, limit };
  };
  const onceConverged = ({ kpis }: IncidentReport, lost: number | null) =>
    kpis.timeToConverge === null ? null : lost;
  const isolated = of('isolation').filter(hasRequests);
  const partitions = of('split-brain', 'isolation', 'partial-partition', 'one-way');
  // Leave out partitions that had no effect, such as between hosts that never communicate, because
  // there is nothing to detect.
  const noticeable = partitions.filter(
    ({ test, incident: { unansweredOrInconsistent, kpis } }) =>
      test === 'split-brain' ||
      kpis.timeToDetect !== null ||
      unansweredOrInconsistent + kpis.longestOutage! > 0,
  );
  const atNormalLoad = all.filter(
    ({ test, failureTargets }) =>
      test !== 'site-loss' && (test !== 'load' || failureTargets[0] === '1'),
  );
  const twice = of('load').filter(({ failureTargets }) => failureTargets[0] === '2');
  return [
    ask(
      'choice',
      isolated,
      (incident) => lowestAvailabilitySite(incident)?.share,
      targets.availability,
      -1,
    ),
    ask('consensus', of('leader-crash'), (incident) => incident.longestLeaderless, plan.deadline),
    ask(
      'quorum',
      atNormalLoad.filter(hasRequests),
      (incident) => incident.longestAvoidableOutage,
      targets.longestOutage,
    ),
    ask('detection', noticeable, ({ kpis }) => kpis.timeToDetect, targets.timeToDetect),
    ask(
      'conflicts',
      partitions.filter(hasRequests).filter(hasWrites),
      (incident) => onceConverged(incident, incident.kpis.lostWrites),
      targets.lostWrites,
    ),
    ask('capacity', twice.filter(hasRequests), answeredShareOf, targets.availability, -1),
    ask(
      'recovery',
      of('restart').filter(hasWrites),
      (incident) => onceConverged(incident, incident.lostInCrashes),
      0,
    ),
    ask(
      'safety',
      all.filter(({ verdict }) => verdict !== 'untested'),
      ({ violatedGuarantees }) => violatedGuarantees.length,
      0,
    ),
    siteLossAnswerOf(table, of('site-loss'), targets.longestOutage),
  ];
}
