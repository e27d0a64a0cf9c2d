import type { OperationRecord } from '../history/history.ts';
import { isServed } from '../measure/availability.ts';
import type { Measures } from '../measure/measures.ts';
import { longestOutageOf } from '../measure/outages.ts';
import type { Micros, OperationId } from '../model.ts';
import type { InvariantResult } from '../scenario/invariants-of.ts';
import { reportedOutcomes } from '../scenario/outcomes.ts';
import type { ReportedOutcomes } from '../scenario/outcomes.ts';
import { resolveScenario } from '../scenario/settings.ts';
import { skippedIn } from '../scenario/skipped.ts';
import type { Intervention, Run } from '../scenario/types.ts';
import { alertsOf } from './alerts.ts';
import type { Alert } from './alerts.ts';
import { anomaliesOf, byOutcome } from './anomalies.ts';
import type { WrongAnswer } from './anomalies.ts';
import { INCIDENT_CLASSES, UNANSWERED, beginsFault, repairsFault } from './classes.ts';
import type { AnswerAnomaly, IncidentClass, UnansweredReason } from './classes.ts';
import { firstSignOf } from './detection.ts';
import { THRESHOLDS } from './targets.ts';
import type { Kpis, Thresholds } from './targets.ts';
import { whyWithinReach } from './unanswered.ts';
import { Watch } from './watch.ts';

/** A group of requests that were unanswered or inconsistent for the same reason. */
export interface Cause {
  readonly class: IncidentClass;
  readonly reason: UnansweredReason | AnswerAnomaly;
  readonly operations: OperationId[];
  /** `first` is when the earliest request with this cause was sent, and `client` is the client that sent it. */
  readonly first: Micros;
  readonly client: string;
  last: Micros;
  readonly sites: string[];
}

export interface SiteImpact {
  readonly site: string;
  readonly requests: number;
  readonly unanswered: readonly OperationId[];
  readonly inconsistent: readonly OperationId[];
  readonly longestOutage: Micros;
}

/**
 * A period in which host `by` suspected that the hosts listed in `of` had failed. An empty list means that `by` lost
 * its majority and stepped down as leader.
 */
export interface HostSuspicion {
  readonly by: string;
  readonly of: string[];
  readonly since: Micros;
  readonly until: Micros | null;
  readonly faultSince: Micros | null;
}

type Impact = Pick<
  Incident,
  'requests' | 'wrong' | 'unanswered' | 'inconsistent' | 'classes' | 'causes' | 'sites'
>;

/** An incident's totals by the run's outcomes: unsent requests are unanswered, and overwritten writes are not lost. */
export interface CountedImpact extends Impact, Pick<Incident, 'kpis'> {
  readonly sites: readonly (SiteImpact & { readonly notSent: number })[];
}

export interface Incident {
  readonly outcomes: ReportedOutcomes;
  /** What reports show. The fields of the same names below are those of `--json`, and decide the battery's verdicts. */
  readonly counted: CountedImpact;
  readonly at: Micros;
  /** Counts of finished requests. `wrong` counts those that were `unanswered` or `inconsistent`. */
  readonly requests: number;
  readonly wrong: number;
  readonly unanswered: number;
  readonly inconsistent: number;
  /**
   * `waiting` counts requests still in the admission queue. `skipped` counts those that a busy client never sent.
   * Neither is included in `requests`.
   */
  readonly waiting: number;
  readonly skipped: number;
  readonly classes: Readonly<Record<IncidentClass, number>>;
  /** The unanswered and inconsistent requests grouped by reason, most frequent first. */
  readonly causes: readonly Cause[];
  readonly sites: readonly SiteImpact[];
  readonly broken: readonly string[];
  /** The scenario's invariants that were violated, whether or not the run's mode guarantees them. */
  readonly breached: readonly InvariantResult[];
  /** The number of consistency violations. The same request may also count as a stale read or a lost write. */
  readonly violations: number;
  /** The first consistency violation: when it was detected, and the clients whose replies prove it. */
  readonly firstViolation: { at: Micros; isRace: boolean; clients: readonly string[] } | null;
  /** Faults, repairs and other interventions, except requests. `noticedAt` is when a fault was first detected. */
  readonly events: readonly { readonly what: Intervention; readonly noticedAt: Micros | null }[];
  readonly suspicions: readonly HostSuspicion[];
  readonly alerts: readonly Alert[];
  readonly kpis: Kpis;
  /** Number of writes lost to a crash rather than to a write conflict. */
  readonly lostInCrashes: number;
  readonly longestLeaderless: Micros | null;
  /** The longest outage, counting only requests whose replica could reach every peer that it needed. */
  readonly longestAvoidableOutage: Micros;
  /** The p99 latency of successful requests. */
  readonly p99: Micros | null;
}

const greatest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);

/** Faults within this many µs count as simultaneous. Faults that the user injects while paused are spaced 1 µs apart. */
const INSTANT: Micros = 1000;

function eventsOf(
  watch: Watch,
  measures: Measures,
  alerts: readonly Alert[],
  window: Micros,
): Incident['events'] {
  const { scenario, run, now } = watch.simulation;
  const all = [...scenario.timeline, ...run.interventions]
    .filter(({ kind, at }) => kind !== 'invoke' && at <= now)
    .sort((a, b) => a.at - b.at);
  return all.map((what) => {
    if (!beginsFault(what)) return { what, noticedAt: null };
    const later = all.filter(({ at }) => at > what.at);
    const repaired = later.find(repairsFault)?.at ?? Infinity;
    const next = later.find((one) => beginsFault(one) && one.at >= what.at + INSTANT);
    const until = Math.min(next?.at ?? Infinity, repaired + window);
    const { at } = all.find((one) => beginsFault(one) && one.at > what.at - INSTANT)!;
    return { what, noticedAt: firstSignOf(watch, measures, alerts, { ...what, at }, until) };
  });
}

function suspicionsOf({ simulation, suspicions, connectivity }: Watch): HostSuspicion[] {
  const hostOf = (slot: number): string =>
    simulation.scenario.hosts[connectivity.world.slots[slot]!.host]!.id;
  const groups = new Map<string, HostSuspicion>();
  const rounded = (time: Micros | null) => time && Math.round(time / 100_000);
  for (const { by: slot, of, since, until, faultSince } of suspicions.all) {
    const by = hostOf(slot);
    const name = [by, of === null, rounded(since), rounded(until), faultSince].join();
    const group = groups.get(name) ?? { by, of: [], since, until, faultSince };
    if (of !== null && !group.of.includes(hostOf(of))) group.of.push(hostOf(of));
    groups.set(name, group);
  }
  return [...groups.values()];
}

function firstViolationOf({ simulation }: Watch, { violations: [first] }: Measures) {
  if (!first) return null;
  const isRace = first.kind === 'fork';
  const clients = (isRace ? first.versions : first.operations).flatMap(
    (id) => simulation.scenario.clients[simulation.operation(id)?.client ?? -1]?.id ?? [],
  );
  return { at: first.time, isRace, clients: [...new Set(clients)] };
}

function causesOf(
  watch: Watch,
  finished: readonly OperationRecord[],
  wrong: ReadonlyMap<number, WrongAnswer>,
): Cause[] {
  const {
    simulation: { scenario },
    outOfReach,
  } = watch;
  const causes = new Map<string, Cause>();
  for (const one of finished) {
    const found = wrong.get(one.id);
    if (!found && isServed(one)) continue;
    const isOfAnswer = found && (found.breaks !== null || isServed(one));
    const reason = isOfAnswer
      ? found.anomaly
      : (outOfReach.get(one.id) ?? whyWithinReach(watch, one));
    const ofAnswer = found?.breaks ? 'bug' : 'chosen-availability';
    const kind = isOfAnswer ? ofAnswer : UNANSWERED[reason as UnansweredReason];
    const cause = causes.get(`${kind} ${reason}`) ?? {
      class: kind,
      reason,
      operations: [],
      first: one.invokedAt,
      client: scenario.clients[one.client]!.id,
      last: 0,
      sites: [],
    };
    const site = scenario.sites[one.place]!.id;
    if (!cause.sites.includes(site)) cause.sites.push(site);
    cause.operations.push(one.id);
    cause.last = Math.max(cause.last, one.finishedAt);
    causes.set(`${kind} ${reason}`, cause);
  }
  return [...causes.values()].sort((a, b) => b.operations.length - a.operations.length);
}

function impactOf(
  watch: Watch,
  finished: readonly OperationRecord[],
  wrong: ReadonlyMap<number, WrongAnswer>,
): Impact {
  const { scenario } = watch.simulation;
  const causes = causesOf(watch, finished, wrong);
  const countOf = (kind: IncidentClass): number =>
    causes.reduce((sum, one) => sum + (one.class === kind ? one.operations.length : 0), 0);
  const impactOn = (records: readonly OperationRecord[]) => ({
    requests: records.length,
    unanswered: records.filter((one) => !isServed(one)).map(({ id }) => id),
    inconsistent: records.filter((one) => isServed(one) && wrong.has(one.id)).map(({ id }) => id),
    longestOutage: longestOutageOf(records).length,
  });
  const unanswered = finished.filter((one) => !isServed(one)).length;
  const inconsistent = finished.filter((one) => isServed(one) && wrong.has(one.id)).length;
  return {
    requests: finished.length,
    unanswered,
    inconsistent,
    wrong: unanswered + inconsistent,
    classes: Object.fromEntries(INCIDENT_CLASSES.map((kind) => [kind, countOf(kind)])) as never,
    causes,
    sites: scenario.sites.map(({ id }, at) => ({
      site: id,
      ...impactOn(finished.filter(({ place }) => place === at)),
    })),
  };
}

function countedOf(impact: Impact, { wholeRun }: ReportedOutcomes, kpis: Kpis): CountedImpact {
  const { requests, notSent, lostWrite, unchecked, anomalies, availability, byPlace } = wholeRun;
  const { answered } = availability;
  // An answer that no checker covers counts only where the audit of the money has found fault with some.
  const checked = impact.inconsistent > anomalies ? answered : answered - unchecked;
  return {
    ...impact,
    requests,
    unanswered: impact.unanswered + notSent,
    wrong: impact.wrong + notSent,
    sites: impact.sites.flatMap((site, place) => {
      const due = byPlace[place]!.closed + byPlace[place]!.down;
      return due > 0 ? { ...site, requests: due, notSent: due - site.requests } : [];
    }),
    kpis: {
      ...kpis,
      // A target is about all clients, those of a crashed replica too.
      availability: requests > 0 ? answered / requests : null,
      consistentAnswers: checked > 0 ? 1 - impact.inconsistent / checked : null,
      lostWrites: lostWrite,
    },
  };
}

export function incidentOf(watch: Watch, thresholds: Thresholds = THRESHOLDS): Incident {
  const { simulation, outOfReach } = watch;
  const { scenario, now } = simulation;
  const measures = simulation.measures();
  const finished = simulation.history.filter(({ outcome }) => outcome !== null);
  const { wrong, breached } = anomaliesOf(watch, measures);
  const impact = impactOf(watch, finished, wrong);
  const outcomes = reportedOutcomes(simulation);
  const { requests, unanswered, inconsistent } = impact;
  const answered = requests - unanswered;
  const alerts = alertsOf(watch, measures, thresholds);
  const events = eventsOf(watch, measures, alerts, thresholds.window);
  const delays = events.flatMap(({ what, noticedAt }) => (noticedAt ? [noticedAt - what.at] : []));
  const repairedAt = events.findLast(({ what }) => repairsFault(what) && what.kind !== 'set')?.what
    .at;
  const { convergedAt, lostWrites, latency } = measures;
  const leaders = watch.leadership
    .until(now)
    .filter(({ service }) => scenario.services[service]!.hosts.length > 1);
  const latencies = [latency.read.p99, latency.write.p99].filter((time) => time !== null);
  const kpis: Kpis = {
    availability: requests > 0 ? answered / requests : null,
    consistentAnswers: answered > 0 ? 1 - inconsistent / answered : null,
    timeToDetect: delays.length > 0 ? greatest(delays) : null,
    longestOutage: longestOutageOf(finished).length,
    lostWrites: lostWrites.length,
    timeToConverge: repairedAt && convergedAt ? Math.max(0, convergedAt - repairedAt) : null,
    leaderChanges: leaders.length > 0 ? leaders.reduce((n, { changes }) => n + changes, 0) : null,
    falseAlarms: alerts.filter(({ isTrue }) => !isTrue).length,
  };
  const counted = wrong.size > 0 ? impactOf(watch, finished, byOutcome(simulation, wrong)) : impact;
  return {
    at: now,
    ...impact,
    sites: impact.sites.filter((site) => site.requests > 0),
    outcomes,
    counted: countedOf(counted, outcomes, kpis),
    kpis,
    waiting: simulation.congestion.waiting,
    skipped: simulation.congestion.skipped + skippedIn(simulation).length,
    broken: [
      ...new Set([
        ...breached.flatMap(({ name, promised }) => (promised ? [name] : [])),
        ...[...wrong.values()].flatMap(({ breaks }) => breaks ?? []),
      ]),
    ],
    breached,
    violations: measures.violations.length,
    firstViolation: firstViolationOf(watch, measures),
    events,
    suspicions: suspicionsOf(watch),
    alerts,
    lostInCrashes: lostWrites.filter(({ cause }) => cause === 'crash').length,
    longestLeaderless: leaders.length > 0 ? greatest(leaders.map(({ longest }) => longest)) : null,
    longestAvoidableOutage: longestOutageOf(
      finished,
      (one) => !isServed(one) && !outOfReach.has(one.id),
    ).length,
    p99: latencies.length > 0 ? greatest(latencies) : null,
  };
}

export interface TimedRun {
  readonly run: Run;
  readonly until: Micros;
}

/** Simulates `run` up to `until` and returns its incident report; null if the run is invalid. */
export const incidentIn = ({ run, until }: TimedRun): Incident | null =>
  resolveScenario(run).ok ? incidentOf(new Watch(run, until).runUntil(until)) : null;
