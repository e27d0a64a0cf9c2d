/**
 * Computes the data of the `queue` view, which counts requests by their state: not sent yet,
 * waiting, rejected or answered.
 */
import type { OperationRecord } from '../history/history.ts';
import type { UnsentRequest } from '../history/request-log.ts';
import { SECOND, amountOf } from '../model.ts';
import type { Micros } from '../model.ts';
import { evaluateReading } from '../reading/evaluate.ts';
import { requestClassifierFor } from '../reading/results.ts';
import { matchesNamePattern, resolveSymbolicTime } from '../reading/select.ts';
import { valueKindOfKey } from '../scenario/value-kind.ts';
import { isUnanswered, selectRequests } from './source.ts';
import type { MechanismSource } from './source.ts';
import type { QueueMechanism } from './types.ts';

const NO_REQUESTS = {
  notAsked: 0,
  waitingRoom: 0,
  waiting: 0,
  retrying: 0,
  refused: 0,
  breaker: 0,
  timedOut: 0,
  notSent: 0,
  pending: 0,
  late: 0,
  ok: 0,
  stale: 0,
  declined: 0,
};
export type QueueRequestState = keyof typeof NO_REQUESTS;

export interface QueueSnapshot {
  readonly view: 'queue';
  /** The number of requests in each state. Each request is counted exactly once. */
  readonly counts: Readonly<Record<QueueRequestState, number>>;
  readonly isFull: boolean;
  /** How many requests per second the waiting room admits, or 0 if it sets no limit. */
  readonly admissionRate: number;
  readonly retried: number;
  /**
   * The number of retries that debited the account a second time. It is null unless the view's
   * configuration sets `repeatedDebits`.
   */
  readonly repeatedDebits: number | null;
  /**
   * The current request rate and its history. It is null if each client sends only one request,
   * because the view then shows the number of customers instead of a rate.
   */
  readonly load: {
    readonly requests: number;
    readonly statusChecks: number;
    /** The request counts in equal time intervals, from the first request until now. */
    readonly bars: readonly { answered: number; unanswered: number; waiting: number }[];
  } | null;
  /**
   * Each service's stock and the amount that it has confirmed as sold. The list is empty unless the
   * key holds seats or pieces.
   */
  readonly stock: readonly { host: string; size: number; sold: number }[];
}

const LOAD_BARS = 32;
/** How long a queue counts as full after it has rejected a request. */
const FULL_FOR: Micros = 250_000;

function stockOf(source: MechanismSource, { service = source.service }: QueueMechanism) {
  const { simulation, key } = source;
  return Object.entries(simulation.scenario.services).flatMap(([id, settings]) => {
    const initial = settings.initial[key];
    const isStock = ['seats', 'pieces'].includes(valueKindOfKey(settings, key));
    if (!initial || !isStock || !matchesNamePattern(service, id)) return [];
    const moved = { pay: 0, add: 0, act: 0 };
    for (const { op, outcome } of selectRequests(source, { service: id, key }))
      if (outcome === 'ok' && op.f === 'update') moved[op.change.kind] += amountOf(op.change);
    return { host: settings.hosts[0]!, size: initial + moved.add, sold: moved.pay };
  });
}

function loadOf({ simulation }: MechanismSource, requests: readonly OperationRecord[]) {
  const { now, flows } = simulation;
  const since = requests[0]?.invokedAt ?? now;
  let barLength = SECOND / 4;
  while (barLength * LOAD_BARS <= now - since) barLength *= 2;
  const bars = Array.from({ length: 1 + Math.floor((now - since) / barLength) }, () => ({
    answered: 0,
    unanswered: 0,
    waiting: 0,
  }));
  for (const request of requests) {
    const bar = bars[Math.floor((request.invokedAt - since) / barLength)]!;
    bar[isUnanswered(request) ? 'unanswered' : request.outcome ? 'answered' : 'waiting']++;
  }
  return {
    requests:
      requests.length - 1 - requests.findLastIndex((request) => now - request.invokedAt >= SECOND),
    statusChecks: flows?.checking().length ?? 0,
    bars,
  };
}

export function queueSnapshotOf(source: MechanismSource, mechanism: QueueMechanism): QueueSnapshot {
  const { simulation } = source;
  const { scenario, congestion, flows, now } = simulation;
  const { service = source.service, operation } = mechanism;
  const requests = selectRequests(source, mechanism);
  const from = resolveSymbolicTime(mechanism.from ?? 0, simulation);
  const retrying = new Set(congestion.retrying);
  // Find the latest request of each retrying client, whether it is open or not. A client that
  // retries under a new id has no open request between its attempts.
  const latest = new Map(
    requests
      .filter(({ client }) => retrying.has(client))
      .map((request) => [request.client, request]),
  );
  const { resultOf } = requestClassifierFor(simulation);
  const placeOf = (request: OperationRecord): QueueRequestState => {
    if (latest.get(request.client) === request && (!request.outcome || isUnanswered(request)))
      return 'retrying';
    if (request.outcome === null) return 'waiting';
    if (request.outcome === 'failed') return request.why === 'breaker-open' ? 'breaker' : 'refused';
    if (request.outcome !== 'unknown')
      return resultOf(request) === 'stale' ? 'stale' : request.outcome;
    const inquiry = flows?.inquiry(request.id);
    return inquiry ? (inquiry.outcome === null ? 'pending' : 'late') : 'timedOut';
  };
  const isSelected = scenario.clients.map(
    (client) =>
      matchesNamePattern(service, client.service) &&
      matchesNamePattern(mechanism.site, client.site) &&
      matchesNamePattern(mechanism.client, client.id) &&
      mechanism.manual !== Boolean(client.workload),
  );
  const isShown = ({ client, op, dueAt }: UnsentRequest) =>
    isSelected[client] &&
    dueAt >= from &&
    matchesNamePattern(mechanism.key, op.key) &&
    matchesNamePattern(operation, op.f === 'read' ? 'read' : 'write');
  const queued = simulation.requests.queued.filter(isShown);
  const crowd = scenario.clients.flatMap(({ workload }, client) =>
    workload && isSelected[client] ? { ...workload, client } : [],
  );
  const asksOnce =
    crowd.length > 0 &&
    crowd.every(({ start, end = Infinity, gapMin, rush }) => !rush && end - start <= gapMin) &&
    scenario.services[source.service]!.retry?.id !== 'new';
  const counts = { ...NO_REQUESTS, waitingRoom: queued.length };
  const { skipped } = simulation.requests.log;
  for (let at = 0; at < skipped.length; at++) if (isShown(skipped.at(at)!)) counts.notSent++;
  // Count only the latest attempt of each request, because a retry under a new id is not another
  // customer.
  const latestTries = new Map(
    requests.map((request) => [simulation.firstTry(request.id) ?? request.id, request]),
  );
  for (const attempt of latestTries.values()) counts[placeOf(attempt)]++;
  if (asksOnce) {
    const asked = new Set([...simulation.history, ...queued].map(({ client }) => client));
    counts.notAsked = crowd.filter(({ client }) => !asked.has(client)).length;
  }
  const services = Object.keys(scenario.services);
  return {
    view: 'queue',
    counts,
    isFull: simulation.replicas.some((replica) => {
      const { count = 0, lastAt = 0 } = congestion.rejections[replica.host] ?? {};
      return (
        matchesNamePattern(service, services[replica.service]) &&
        count > 0 &&
        now - lastAt < FULL_FOR
      );
    }),
    admissionRate: congestion.rate,
    retried: requests.filter(({ id }) => simulation.firstTry(id) === id).length,
    repeatedDebits: mechanism.repeatedDebits
      ? evaluateReading({ ...mechanism, service, measure: 'repeatedDebits' }, simulation).value
      : null,
    load: asksOnce ? null : loadOf(source, requests),
    stock: stockOf(source, mechanism),
  };
}
