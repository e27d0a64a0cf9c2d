/**
 * Lists every request that a client was due to send, including those that it skipped or still has
 * queued. Each entry has the times that are needed to compute alerts and outages.
 */
import { isAnswered } from '../../../engine/history/history.ts';
import { isSent, finishOrDueTimeOf } from '../../../engine/measure/outcomes/judge.ts';
import type { AnyRequest } from '../../../engine/measure/outcomes/judge.ts';
import type { ClientId, Micros, OperationId } from '../../../engine/model.ts';
import { outcomeCounterFor } from '../../../engine/analysis/outcomes.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';

/** A request that a client was scheduled to send, whether or not it was sent. */
export interface DueRequest {
  readonly request: AnyRequest;
  readonly state: 'answered' | 'unanswered' | 'waiting';
  readonly dueAt: Micros;
  /**
   * The time at which the request was answered or failed, or the current time if it is still
   * waiting.
   */
  readonly settledAt: Micros;
  /**
   * The time until which the client waited. It equals `settledAt`, unless the client retries the
   * request under a new id. It then includes the backoff before the retry.
   */
  readonly waitedUntil: Micros;
  /**
   * The time at which the request failed, was skipped or passed its deadline, whichever came first.
   * An overdue request may still be answered later.
   */
  readonly failedOrOverdueAt: Micros | null;
}

/**
 * Returns, for each operation that is retried under a new id, the time at which its backoff ended.
 * That is the current time if the client is still backing off.
 */
function backoffEnds(simulation: Simulation): Map<OperationId, Micros> {
  const ends = new Map<OperationId, Micros>();
  const latest = new Map<ClientId, OperationId>();
  for (const operation of simulation.history) {
    const isRetry = (simulation.firstTry(operation.id) ?? operation.id) !== operation.id;
    if (isRetry) ends.set(latest.get(operation.client)!, operation.invokedAt);
    latest.set(operation.client, operation.id);
  }
  for (const client of simulation.congestion.retrying)
    ends.set(latest.get(client)!, simulation.now);
  return ends;
}

/**
 * Returns all requests that have been due so far, whether sent, skipped or queued, in the order in
 * which they were due.
 */
export function dueRequestsOf(simulation: Simulation): DueRequest[] {
  const { judge } = outcomeCounterFor(simulation);
  const { log, queued, now } = judge.source;
  const backoffs = backoffEnds(simulation);
  const timed = (request: AnyRequest, state: DueRequest['state']): DueRequest => {
    const dueAt = judge.dueAt(request);
    const until = state === 'waiting' ? now : finishOrDueTimeOf(request);
    const deadline = judge.deadlineOf(request);
    const isMissed = state === 'unanswered' || until > deadline;
    const waitedUntil = (isSent(request) && backoffs.get(request.id)) || until;
    return {
      request,
      state,
      dueAt,
      settledAt: until,
      waitedUntil,
      failedOrOverdueAt: isMissed ? Math.min(until, deadline) : null,
    };
  };
  return [
    ...simulation.history.map((operation) =>
      timed(
        operation,
        operation.outcome === null ? 'waiting' : isAnswered(operation) ? 'answered' : 'unanswered',
      ),
    ),
    ...Array.from({ length: log.skipped.length }, (_, at) =>
      timed(log.skipped.at(at)!, 'unanswered'),
    ),
    ...queued.map((request) => timed(request, 'waiting')),
  ].sort((a, b) => a.dueAt - b.dueAt);
}

export const isSkipped = ({ request, state }: DueRequest): boolean =>
  state === 'unanswered' && !isSent(request);

export const isAnsweredLate = ({ state, failedOrOverdueAt }: DueRequest): boolean =>
  state === 'answered' && failedOrOverdueAt !== null;

/**
 * Returns a key for the request's site and service. Requests are monitored separately for each key,
 * so that answers at other sites cannot hide an outage.
 */
export const siteServiceKeyOf = ({ place, service }: AnyRequest): string => `${place} ${service}`;
