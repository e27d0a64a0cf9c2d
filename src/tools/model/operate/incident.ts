/**
 * Builds the incident report of a run. The report says which requests went unanswered or got
 * inconsistent answers, and why. It also lists the violated guarantees, the times at which faults
 * were detected, the alerts and the KPIs. The input is a `MonitoredSimulation`: a simulation
 * together with the observers that record those facts.
 */

import type { Measures } from '../../../engine/measure/measures.ts';
import { isSent } from '../../../engine/measure/outcomes/judge.ts';
import type { Micros } from '../../../engine/model.ts';
import { FAILOVER_MEASURES } from '../../../engine/reading/failover.ts';
import type { InvariantResult } from '../../../engine/run/invariants.ts';
import { outcomesForReport } from '../../../engine/analysis/outcomes.ts';
import type { OutcomesForReport } from '../../../engine/analysis/outcomes.ts';
import { resolveScenario } from '../../../engine/run/resolve.ts';
import type { Intervention, TimedRun } from '../../../engine/scenario/types.ts';
import { alertsOf } from './alerts.ts';
import type { Alert } from './alerts.ts';
import { anomaliesOf, relabelAnomaliesByOutcome } from './anomalies.ts';
import { beginsFault, repairsFault } from './classes.ts';
import { dueRequestsOf } from './demand.ts';
import type { DueRequest } from './demand.ts';
import { detectionTimeOf } from './detection.ts';
import { NO_QUORUM_REASONS, longestDowntime } from './downtime.ts';
import { guaranteesOf } from './guarantees.ts';
import type { Guarantees } from './guarantees.ts';
import { impactOf } from './impact.ts';
import type { IncidentImpact } from './impact.ts';
import type { SplitBrainPeriod } from './primaries.ts';
import type { RuleChange } from './rule-changes.ts';
import { stallsOf } from './stalls.ts';
import { DEFAULT_ALERT_THRESHOLDS, answeredShareOf } from './targets.ts';
import type { Kpis, AlertThresholds } from './targets.ts';
import { MonitoredSimulation } from './watch.ts';
import { playedInterventions } from '../../../engine/scenario/layout/absent.ts';

/**
 * A period in which host `observer` suspected that the hosts listed in `suspectedHosts` had failed. An empty list means
 * that `observer` lost its majority and stepped down as leader.
 */
export interface HostSuspicion {
  readonly observer: string;
  readonly suspectedHosts: string[];
  readonly since: Micros;
  readonly until: Micros | null;
  readonly faultSince: Micros | null;
}

interface HarmfulPromotion extends Omit<RuleChange, 'isPromotion'> {
  readonly harm: 'split-brain' | 'lost-writes';
}

/**
 * What a run actually tested. A run without requests, writes or checks cannot show that a system is
 * safe.
 */
interface IncidentCoverage {
  /**
   * The hosts that received requests during the latest fault, or at any time if there was no fault.
   */
  readonly askedHosts: readonly string[];
  readonly hasConfirmedWrite: boolean;
  /**
   * True if a consistency checker, an invariant or the audit of balances could have detected a
   * wrong answer.
   */
  readonly isChecked: boolean;
}

export interface IncidentReport extends IncidentImpact {
  readonly outcomes: OutcomesForReport;
  readonly at: Micros;
  /**
   * The number of requests that are still queued in the waiting room. They are not counted in
   * `requests`.
   */
  readonly queuedRequests: number;
  /**
   * The number of requests that were never sent because their client was busy. They are counted in
   * `unanswered`.
   */
  readonly unsentRequests: number;
  /** The periods in which a site had requests due and got no answer from a service. */
  readonly stalls: readonly { site: string; service: string; since: Micros; until: Micros }[];
  readonly splitBrains: readonly SplitBrainPeriod[];
  /**
   * The recovery point (RPO) as a duration: from the start of the first lost write to the
   * acknowledgement of the last lost write.
   */
  readonly recoveryPoint: Micros;
  readonly coverage: IncidentCoverage;
  readonly guarantees: Guarantees;
  readonly violatedGuarantees: readonly string[];
  /** The scenario's invariants that were violated, whether or not the run's mode guarantees them. */
  readonly violatedInvariants: readonly InvariantResult[];
  /** The number of consistency violations. The same request may also count as a stale read or a lost write. */
  readonly violations: number;
  /** The first consistency violation: when it was detected, and the clients whose replies prove it. */
  readonly firstViolation: { at: Micros; isRace: boolean; clients: readonly string[] } | null;
  /** Faults, repairs and other interventions, except requests. `noticedAt` is when a fault was first detected. */
  readonly events: readonly {
    readonly intervention: Intervention;
    readonly noticedAt: Micros | null;
  }[];
  readonly ruleChanges: readonly RuleChange[];
  /**
   * The forced promotions that caused a split brain or lost writes. `ruleId` is null if an operator
   * made the promotion instead of a policy rule.
   */
  readonly harmfulPromotions: readonly HarmfulPromotion[];
  readonly suspicions: readonly HostSuspicion[];
  readonly alerts: readonly Alert[];
  readonly kpis: Kpis;
  /** Number of writes lost to a crash rather than to a write conflict. */
  readonly lostInCrashes: number;
  readonly longestLeaderless: Micros | null;
  /** The longest outage, counting only the time in which a request's replica could reach a quorum. */
  readonly longestAvoidableOutage: Micros;
  /** The longest outage, counting only the time in which a request's replica was running. */
  readonly longestLiveOutage: Micros;
  /** The p99 latency of successful requests. */
  readonly p99: Micros | null;
}

const greatest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);

/**
 * Faults within this many µs count as simultaneous. Faults that the user injects while paused are spaced 1 µs apart.
 */
const INSTANT: Micros = 1000;

function eventsOf(
  watch: MonitoredSimulation,
  measures: Measures,
  due: readonly DueRequest[],
  alerts: readonly Alert[],
  window: Micros,
): IncidentReport['events'] {
  const { scenario, played: run, now } = watch.simulation;
  const all = playedInterventions(scenario, run)
    .filter(({ kind, at }) => kind !== 'invoke' && at <= now)
    .sort((a, b) => a.at - b.at);
  return all.map((intervention) => {
    if (!beginsFault(intervention)) return { intervention, noticedAt: null };
    const later = all.filter(({ at }) => at > intervention.at);
    const repaired = later.find(repairsFault)?.at ?? Infinity;
    const next = later.find((event) => beginsFault(event) && event.at >= intervention.at + INSTANT);
    const until = Math.min(next?.at ?? Infinity, repaired + window);
    const { at } = all.find((event) => beginsFault(event) && event.at > intervention.at - INSTANT)!;
    return {
      intervention,
      noticedAt: detectionTimeOf(watch, measures, due, alerts, { ...intervention, at }, until),
    };
  });
}

function suspicionsOf({
  simulation,
  suspicions,
  connectivity,
}: MonitoredSimulation): HostSuspicion[] {
  const hostOf = (slot: number): string =>
    simulation.scenario.hosts[connectivity.world.slots[slot]!.host]!.id;
  const groups = new Map<string, HostSuspicion>();
  const rounded = (time: Micros | null) => time && Math.round(time / 100_000);
  for (const { observer: slot, suspect, since, until, faultSince } of suspicions.all) {
    const observer = hostOf(slot);
    const name = [observer, suspect === null, rounded(since), rounded(until), faultSince].join();
    const group = groups.get(name) ?? { observer, suspectedHosts: [], since, until, faultSince };
    if (suspect !== null && !group.suspectedHosts.includes(hostOf(suspect)))
      group.suspectedHosts.push(hostOf(suspect));
    groups.set(name, group);
  }
  return [...groups.values()];
}

/**
 * Returns the forced promotions that caused harm. There are two kinds of harm:
 * - A split brain is blamed on the last promotion before it.
 * - A rolled-back write is blamed on an earlier promotion that caused a split brain. If there is
 *   none, it is blamed on the first promotion after the write was confirmed.
 */
function harmfulPromotionsOf(
  { simulation, rules, primaries, elections, connectivity }: MonitoredSimulation,
  events: IncidentReport['events'],
  { lostWrites }: Measures,
): HarmfulPromotion[] {
  const asked = [
    ...rules.changes.flatMap(({ isPromotion, ...change }) => (isPromotion ? change : [])),
    ...events.flatMap(({ intervention: event }) =>
      event.kind === 'takeover'
        ? { at: event.at, service: event.service, host: event.host, ruleId: null }
        : [],
    ),
  ].sort((a, b) => a.at - b.at);
  // Keep only the promotions that took effect. A replica can ignore a promotion, for example while
  // it is down.
  const done = elections.takeovers.map(({ at, slot }) => {
    const { service, host } = connectivity.world.slots[slot]!;
    return asked.findLast(
      (promotion) =>
        promotion.at <= at &&
        promotion.service === connectivity.world.services[service]!.name &&
        promotion.host === simulation.scenario.hosts[host]!.id,
    );
  });
  const all = asked.filter((promotion) => done.includes(promotion));
  const splitting = primaries.splitBrains.map(({ service, hosts, since }) =>
    all.findLast(
      (promotion) =>
        promotion.service === service && hosts.includes(promotion.host) && promotion.at <= since,
    ),
  );
  const losing = new Set(
    lostWrites
      .filter(({ cause }) => cause === 'rollback')
      .map(({ version }) => {
        const write = simulation.operation(version);
        const own = all.filter(({ service }) => service === write?.service);
        // Find the promotion to blame for this lost write. Prefer one that came before the write
        // and caused a split brain, because the old primary then kept confirming writes. Otherwise
        // take the first promotion after the write.
        const during = own.findLast(
          (promotion) => splitting.includes(promotion) && promotion.at <= write!.finishedAt,
        );
        return during ?? own.find(({ at }) => at >= write!.finishedAt);
      }),
  );
  return all.flatMap((promotion): HarmfulPromotion[] => {
    if (splitting.includes(promotion)) return [{ ...promotion, harm: 'split-brain' }];
    return losing.has(promotion) ? [{ ...promotion, harm: 'lost-writes' }] : [];
  });
}

function firstViolationOf({ simulation }: MonitoredSimulation, { violations: [first] }: Measures) {
  if (!first) return null;
  const isRace = first.kind === 'fork';
  const clients = (isRace ? first.versions : first.operations).flatMap(
    (id) => simulation.scenario.clients[simulation.operation(id)?.client ?? -1]?.id ?? [],
  );
  return { at: first.time, isRace, clients: [...new Set(clients)] };
}

function coverageOf(
  { simulation: { scenario, history, replicas }, evidence, audit }: MonitoredSimulation,
  due: readonly DueRequest[],
  { wholeRun, latestFault }: OutcomesForReport,
): IncidentCoverage {
  const { since, until } = (latestFault ?? wholeRun).window;
  const asked = new Set<string>();
  for (const { request, dueAt, settledAt } of due) {
    if (settledAt < since || dueAt >= (until ?? Infinity)) continue;
    asked.add(scenario.services[request.service]!.hosts[request.replica]!);
    for (const [, callee] of isSent(request) ? evidence.forRequest(request.id).calls : [])
      asked.add(scenario.hosts[replicas[callee]!.host]!.id);
  }
  return {
    askedHosts: [...asked],
    hasConfirmedWrite: history.some(({ op, outcome }) => op.f !== 'read' && outcome === 'ok'),
    isChecked:
      wholeRun.verdict !== 'unchecked' || audit !== null || (scenario.invariants ?? []).length > 0,
  };
}

export function buildIncidentReport(
  watch: MonitoredSimulation,
  thresholds: AlertThresholds = DEFAULT_ALERT_THRESHOLDS,
): IncidentReport {
  const { simulation } = watch;
  const { scenario, now } = simulation;
  const measures = simulation.measures();
  const outcomes = outcomesForReport(simulation);
  const due = dueRequestsOf(simulation);
  const stalls = stallsOf(due, watch.baseline, DEFAULT_ALERT_THRESHOLDS.outage);
  const { wrong, breached: violatedInvariants } = anomaliesOf(watch, measures);
  const impact = impactOf(watch, due, stalls, relabelAnomaliesByOutcome(simulation, wrong));
  const { availability, anomalies, unchecked, lostWrite, notSent } = outcomes.wholeRun;
  // Count the answers whose consistency was checked. No consistency checker covers the `unchecked`
  // answers, so they are normally subtracted. They do count if the audit of balances found errors
  // among them, which shows as `impact.inconsistent` exceeding `anomalies`.
  const checked = availability.answered - (impact.inconsistent > anomalies ? 0 : unchecked);
  const alerts = alertsOf(watch, measures, due, thresholds);
  const events = eventsOf(watch, measures, due, alerts, thresholds.window);
  const delays = events.flatMap(({ intervention, noticedAt }) =>
    noticedAt ? [noticedAt - intervention.at] : [],
  );
  const repairedAt = events.findLast(
    ({ intervention }) => repairsFault(intervention) && intervention.kind !== 'set',
  )?.intervention.at;
  const { convergedAt, lostWrites, latency } = measures;
  const leaders = watch.leadership
    .until(now)
    .filter(({ service }) => scenario.services[service]!.hosts.length > 1);
  const latencies = [latency.read.p99, latency.write.p99].filter((time) => time !== null);
  const kpis: Kpis = {
    availability: answeredShareOf(impact),
    consistentAnswers: checked > 0 ? 1 - impact.inconsistent / checked : null,
    timeToDetect: delays.length > 0 ? greatest(delays) : null,
    longestOutage: greatest(impact.sites.map(({ longestOutage }) => longestOutage)),
    lostWrites: lostWrite,
    timeToConverge: repairedAt && convergedAt ? Math.max(0, convergedAt - repairedAt) : null,
    leaderChanges: leaders.length > 0 ? leaders.reduce((n, { changes }) => n + changes, 0) : null,
    falseAlarms: alerts.filter(({ isTruePositive }) => !isTruePositive).length,
  };
  return {
    at: now,
    ...impact,
    outcomes,
    kpis,
    queuedRequests: simulation.congestion.waiting,
    unsentRequests: notSent,
    stalls: stalls.map(({ request: { place, service }, since, until }) => ({
      site: scenario.sites[place]!.id,
      service,
      since,
      until,
    })),
    splitBrains: watch.primaries.splitBrains,
    recoveryPoint:
      lostWrite > 0 ? Math.round(FAILOVER_MEASURES.recoveryPoint(simulation, {}).value! * 1000) : 0,
    coverage: coverageOf(watch, due, outcomes),
    guarantees: guaranteesOf(simulation),
    violatedGuarantees: [
      ...new Set([
        ...violatedInvariants.flatMap(({ name, promised }) => (promised ? [name] : [])),
        ...[...wrong.values()].flatMap(({ violatedGuarantee }) => violatedGuarantee ?? []),
      ]),
    ],
    violatedInvariants,
    violations: measures.violations.length,
    firstViolation: firstViolationOf(watch, measures),
    events,
    ruleChanges: [...watch.rules.changes],
    harmfulPromotions: harmfulPromotionsOf(watch, events, measures),
    suspicions: suspicionsOf(watch),
    alerts,
    lostInCrashes: lostWrites.filter(({ cause }) => cause === 'crash').length,
    longestLeaderless: leaders.length > 0 ? greatest(leaders.map(({ longest }) => longest)) : null,
    longestAvoidableOutage: longestDowntime(watch, due, stalls, NO_QUORUM_REASONS),
    longestLiveOutage: longestDowntime(watch, due, stalls, ['replica-down']),
    p99: latencies.length > 0 ? greatest(latencies) : null,
  };
}

/** Simulates `run` up to `until` and returns its incident report, or null if the run is invalid. */
export const simulateIncident = ({ run, until }: TimedRun): IncidentReport | null =>
  resolveScenario(run).ok
    ? buildIncidentReport(new MonitoredSimulation(run, until).runUntil(until))
    : null;
