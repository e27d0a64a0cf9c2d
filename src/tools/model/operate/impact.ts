/** Groups a run's unanswered and inconsistent requests by cause and by site. */
import { group } from 'd3-array';
import { isSent } from '../../../engine/measure/outcomes/judge.ts';
import type { Micros, OperationId } from '../../../engine/model.ts';
import type { WrongAnswer } from './anomalies.ts';
import { INCIDENT_CLASSES, CLASS_BY_UNANSWERED_REASON } from './classes.ts';
import type { AnswerAnomaly, IncidentClass, UnansweredReason } from './classes.ts';
import { isAnsweredLate, isSkipped } from './demand.ts';
import type { DueRequest } from './demand.ts';
import { longestDowntime } from './downtime.ts';
import { createDuringStallTest } from './stalls.ts';
import type { Stall } from './stalls.ts';
import { reasonWhenReachable } from './unanswered.ts';
import type { MonitoredSimulation } from './watch.ts';

/** A group of requests that were unanswered or inconsistent for the same reason. */
export interface ImpactCause {
  readonly class: IncidentClass;
  readonly reason: UnansweredReason | AnswerAnomaly;
  readonly operations: OperationId[];
  /**
   * The number of requests in this group that were never sent. They are not listed in `operations`.
   */
  notSent: number;
  /** `firstAt` is when the earliest request with this cause was due, and `client` is its client. */
  readonly firstAt: Micros;
  readonly client: string;
  lastAt: Micros;
  readonly sites: string[];
}

interface SiteImpact {
  readonly site: string;
  readonly requests: number;
  readonly unanswered: readonly OperationId[];
  readonly notSent: number;
  readonly inconsistent: readonly OperationId[];
  readonly stalled: number;
  readonly overdue: number;
  readonly longestOutage: Micros;
}

export interface IncidentImpact {
  /** The number of requests that are no longer waiting, whether or not they were sent. */
  readonly requests: number;
  readonly unansweredOrInconsistent: number;
  readonly unanswered: number;
  readonly inconsistent: number;
  /** The number of answers that came after their deadline. */
  readonly lateAnswers: number;
  /**
   * The number of late answers that were delayed by a stall, which is a period in which the
   * client's site got no answers at all.
   */
  readonly stalled: number;
  /**
   * The number of requests that are still waiting past their deadline. They are not counted in
   * `requests`.
   */
  readonly overdue: number;
  readonly countsByClass: Readonly<Record<IncidentClass, number>>;
  /** The unanswered and inconsistent requests grouped by reason, most frequent first. */
  readonly causes: readonly ImpactCause[];
  readonly sites: readonly SiteImpact[];
}

type WrongAnswers = ReadonlyMap<OperationId, WrongAnswer>;

const sizeOf = ({ operations, notSent }: ImpactCause): number => operations.length + notSent;

function classify(
  watch: MonitoredSimulation,
  { request, state }: DueRequest,
  wrong: WrongAnswers,
): [IncidentClass, ImpactCause['reason']] | null {
  if (state === 'waiting') return null;
  const found = isSent(request) && wrong.get(request.id);
  if (found && found.violatedGuarantee) return ['bug', found.anomaly];
  if (state === 'answered') return found ? ['chosen-availability', found.anomaly] : null;
  const reason = isSent(request)
    ? (watch.outOfReach.get(request.id) ?? reasonWhenReachable(watch, request))
    : watch.skippedRequests.get(request)!;
  return [CLASS_BY_UNANSWERED_REASON[reason], reason];
}

function causesOf(
  watch: MonitoredSimulation,
  due: readonly DueRequest[],
  wrong: WrongAnswers,
): ImpactCause[] {
  const { scenario } = watch.simulation;
  const causes = new Map<string, ImpactCause>();
  for (const dueRequest of due) {
    const found = classify(watch, dueRequest, wrong);
    if (!found) continue;
    const [kind, reason] = found;
    const { request, dueAt, settledAt } = dueRequest;
    const cause = causes.get(found.join()) ?? {
      class: kind,
      reason,
      operations: [],
      notSent: 0,
      firstAt: dueAt,
      client: scenario.clients[request.client]!.id,
      lastAt: 0,
      sites: [],
    };
    const site = scenario.sites[request.place]!.id;
    if (!cause.sites.includes(site)) cause.sites.push(site);
    if (isSent(request)) cause.operations.push(request.id);
    else cause.notSent++;
    cause.lastAt = Math.max(cause.lastAt, settledAt);
    causes.set(found.join(), cause);
  }
  return [...causes.values()].sort((a, b) => sizeOf(b) - sizeOf(a));
}

export function impactOf(
  watch: MonitoredSimulation,
  due: readonly DueRequest[],
  stalls: readonly Stall[],
  wrong: WrongAnswers,
): IncidentImpact {
  const causes = causesOf(watch, due, wrong);
  const byPlace = group(due, ({ request }) => request.place);
  const isInStall = createDuringStallTest(stalls);
  const sites = watch.simulation.scenario.sites
    .map(({ id: site }, place): SiteImpact => {
      const own = byPlace.get(place) ?? [];
      const idsOf = (wanted: DueRequest['state']): OperationId[] =>
        own.flatMap(({ request, state }) =>
          state === wanted && isSent(request) ? request.id : [],
        );
      const waiting = own.filter(({ state }) => state === 'waiting');
      return {
        site,
        requests: own.length - waiting.length,
        unanswered: idsOf('unanswered'),
        notSent: own.filter(isSkipped).length,
        inconsistent: idsOf('answered').filter((id) => wrong.has(id)),
        stalled: own.filter((dueRequest) => isAnsweredLate(dueRequest) && isInStall(dueRequest))
          .length,
        overdue: waiting.filter(({ failedOrOverdueAt }) => failedOrOverdueAt !== null).length,
        longestOutage: Math.max(
          longestDowntime(watch, own, stalls),
          ...stalls.map(({ request, since, until }) =>
            request.place === place ? until - since : 0,
          ),
        ),
      };
    })
    .filter(({ requests, overdue, longestOutage }) => requests + overdue + longestOutage > 0);
  const total = (of: (site: SiteImpact) => number) =>
    sites.reduce((sum, site) => sum + of(site), 0);
  const countOf = (kind: IncidentClass): number =>
    causes.reduce((sum, cause) => sum + (cause.class === kind ? sizeOf(cause) : 0), 0);
  const unanswered = total((site) => site.unanswered.length + site.notSent);
  const inconsistent = total((site) => site.inconsistent.length);
  return {
    requests: total((site) => site.requests),
    unanswered,
    inconsistent,
    unansweredOrInconsistent: unanswered + inconsistent,
    lateAnswers: due.filter(isAnsweredLate).length,
    stalled: total((site) => site.stalled),
    overdue: total((site) => site.overdue),
    countsByClass: Object.fromEntries(
      INCIDENT_CLASSES.map((kind) => [kind, countOf(kind)]),
    ) as never,
    causes,
    sites,
  };
}
