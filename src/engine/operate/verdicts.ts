/** Derives the results of the failure tests and the readiness checklist from the runs' incident reports. */
import type { Micros } from '../model.ts';
import type { Incident, TimedRun } from './incident.ts';
import type { Targets } from './targets.ts';

export const BATTERY_TESTS = [
  'split-brain',
  'latency-spike',
  'isolation',
  'partial-partition',
  'cascade',
  'monsoon',
] as const;
export type BatteryTest = (typeof BATTERY_TESTS)[number];

export interface BatteryCase extends TimedRun {
  /** The failure that this test run injects, such as a one-way partition or a leader crash. */
  readonly test: BatteryTest | 'one-way' | 'leader-crash' | 'restart' | 'load';
  /** The places or hosts that the failure affects. For a `load` test, it holds the traffic multiplier instead. */
  readonly about: readonly string[];
}

export interface BatteryPlan {
  readonly cases: readonly BatteryCase[];
  /** When the injected failures begin (`from`) and are repaired (`to`). */
  readonly from: Micros;
  readonly to: Micros;
  readonly hasQueues: boolean;
  /** The shortest request deadline among the scenario's clients. */
  readonly deadline: Micros;
}

/** Fault injection verdicts, worst first. `untested`: the fault does not apply, or the run produced no reply to check. */
const VERDICTS = ['broken', 'not-promised', 'kept', 'untested'] as const;
export type BatteryVerdict = (typeof VERDICTS)[number];

export interface BatteryRun extends BatteryCase {
  readonly incident: Incident;
  readonly verdict: BatteryVerdict;
}

export function verdictOf(incident: Incident): BatteryVerdict {
  const { broken, inconsistent, breached, requests, unanswered } = incident;
  if (broken.length > 0) return 'broken';
  if (inconsistent > 0 || breached.length > 0) return 'not-promised';
  return requests > unanswered ? 'kept' : 'untested';
}

/** Pairs each planned failure test with its incident report and verdict. Omits tests with no report yet. */
export const batteryRunsOf = (
  { cases }: BatteryPlan,
  incidents: readonly (Incident | null | undefined)[],
): BatteryRun[] =>
  cases.flatMap((one, at) => {
    const incident = incidents[at];
    return incident ? [{ ...one, incident, verdict: verdictOf(incident) }] : [];
  });

export const testsOf = (all: readonly BatteryRun[]) =>
  BATTERY_TESTS.map((name) => {
    const runs = all.filter(
      ({ test }) => (test === 'one-way' ? 'partial-partition' : test) === name,
    );
    const worst = VERDICTS.find((verdict) => runs.some((one) => one.verdict === verdict));
    return { name, verdict: worst ?? 'untested', runs };
  });

export const ASKED_OF_RUNS = [
  'choice',
  'consensus',
  'quorum',
  'detection',
  'conflicts',
  'capacity',
  'recovery',
] as const;
export const ASKED_OF_TEAM = ['response', 'security', 'runbooks', 'on-call', 'budget'] as const;

export interface ChecklistAnswer {
  readonly name: (typeof ASKED_OF_RUNS)[number];
  readonly answer: 'yes' | 'no' | 'unknown';
  /** The fault test that this answer is based on. If several apply, the one with the worst result. */
  readonly run: BatteryRun | null;
  /** The value measured for this checklist item, to compare with `limit`. */
  readonly value: number | null;
  readonly limit: number;
}

/** The fraction of requests answered. Those still in the admission queue at the end count as unanswered. */
export const answeredShareOf = ({ requests, unanswered, waiting }: Incident): number =>
  (requests - unanswered) / (requests + waiting || 1);

/** Returns the site with the lowest availability, or the overall availability (`site: null`) if that is lower still. */
export const worstSiteOf = (incident: Incident) =>
  [
    ...incident.sites.map(({ site, requests, unanswered }) => ({
      site,
      share: (requests - unanswered.length) / requests,
    })),
    { site: null, share: answeredShareOf(incident) },
  ].sort((a, b) => a.share - b.share)[0]!;

export function checklistOf(
  plan: BatteryPlan,
  all: readonly BatteryRun[],
  targets: Targets,
): ChecklistAnswer[] {
  const of = (test: BatteryCase['test']): BatteryRun[] =>
    all.filter(
      (one) =>
        one.test === test &&
        (one.incident.requests + one.incident.waiting > 0 || one.verdict !== 'untested'),
    );
  /**
   * Answers one checklist question by comparing the worst run's measurement with `limit`. The answer is "no" if a
   * measurement is missing or a guarantee was broken.
   */
  const ask = (
    name: ChecklistAnswer['name'],
    runs: readonly BatteryRun[],
    measure: (incident: Incident) => number | null | undefined,
    limit: number,
    sign: 1 | -1 = 1,
  ): ChecklistAnswer => {
    const excess = ({ incident, verdict }: BatteryRun): number =>
      verdict === 'broken' ? Number.MAX_VALUE : sign * ((measure(incident) ?? sign * 1e15) - limit);
    const [run = null] = runs.toSorted((a, b) => excess(b) - excess(a));
    const answer = run ? (excess(run) > 0 ? 'no' : 'yes') : 'unknown';
    return { name, answer, run, value: (run && measure(run.incident)) ?? null, limit };
  };
  const onceConverged = ({ kpis }: Incident, lost: number | null) =>
    kpis.timeToConverge === null ? null : lost;
  const [isolated, split] = [of('isolation'), of('split-brain')];
  const twice = of('load').filter(({ about }) => about[0] === '2');
  return [
    ask('choice', isolated, (one) => worstSiteOf(one).share, targets.availability, -1),
    ask('consensus', of('leader-crash'), (one) => one.longestLeaderless, plan.deadline),
    ask('quorum', isolated, (one) => one.longestAvoidableOutage, targets.longestOutage),
    ask('detection', split, ({ kpis }) => kpis.timeToDetect, targets.timeToDetect),
    ask('conflicts', split, (one) => onceConverged(one, one.kpis.lostWrites), targets.lostWrites),
    ask('capacity', twice, answeredShareOf, targets.availability, -1),
    ask('recovery', of('restart'), (one) => onceConverged(one, one.lostInCrashes), 0),
  ];
}
