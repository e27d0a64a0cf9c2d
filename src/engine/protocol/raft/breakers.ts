/**
 * Implements circuit breakers (Nygard, "Release It!", 2007). After several calls to a service time
 * out in a row, the service's breaker opens. New requests that need the service are then refused,
 * but requests already in progress still call it. After a pause, the breaker becomes half-open and
 * admits one trial request. If the trial gets a reply, the breaker closes. If the trial times out,
 * the breaker opens again.
 */
import type { Micros, OperationId } from '../../model.ts';
import type { PendingServiceCalls } from '../record.ts';

export interface BreakerSettings {
  /** Number of consecutive timeouts that open the breaker. */
  readonly after: number;
  /** How long the breaker stays open before it admits a trial request, in microseconds. */
  readonly pause: Micros;
}

interface Breaker {
  readonly consecutiveTimeouts: number;
  /** When the next trial request is admitted; null if the breaker is closed. */
  readonly nextTrialAt: Micros | null;
  /** The id of the trial request that the half-open breaker admitted. Cleared if the trial times out. */
  readonly trialRequest?: OperationId;
}
/** Circuit breakers by service. A service has no entry if its last call got a reply. */
export type CircuitBreakers = ReadonlyMap<string, Breaker>;

export const NO_BREAKERS: CircuitBreakers = new Map();

const isOpen = ({ nextTrialAt }: Breaker, now: Micros): boolean =>
  nextTrialAt !== null && now < nextTrialAt;

export function breakerStateOf(
  breakers: CircuitBreakers,
  service: string,
  now: Micros,
): PendingServiceCalls['breaker'] {
  const noted = recordedBreakerState(breakers, service);
  return noted === 'open' && !isOpen(breakers.get(service)!, now) ? 'half-open' : noted;
}

/**
 * Returns a circuit breaker's state without checking the clock. An open breaker whose pause has
 * ended therefore still counts as `open`, until it admits a trial request. `breakerStateOf` does
 * check the clock, and reports such a breaker as `half-open`.
 */
export function recordedBreakerState(
  breakers: CircuitBreakers,
  service: string,
): PendingServiceCalls['breaker'] {
  const breaker = breakers.get(service);
  if (!breaker || breaker.nextTrialAt === null) return 'closed';
  return breaker.trialRequest !== undefined ? 'half-open' : 'open';
}

/** A client request that asks to be admitted, with the services that it will need to call. */
export interface AdmissionRequest {
  readonly id: OperationId;
  readonly requiredServices: readonly string[];
}

/**
 * Returns the updated circuit breakers if they admit the request, otherwise null. A half-open breaker admits a single
 * trial request.
 */
export function admitThroughBreakers(
  breakers: CircuitBreakers,
  { id, requiredServices }: AdmissionRequest,
  { pause }: BreakerSettings,
  now: Micros,
  isUnderWay: (trial: OperationId) => boolean,
): CircuitBreakers | null {
  const known = requiredServices.flatMap((service) => {
    const breaker = breakers.get(service);
    return breaker && breaker.nextTrialAt !== null ? [[service, breaker] as const] : [];
  });
  const blocksRequests = (breaker: Breaker): boolean =>
    isOpen(breaker, now) ||
    (breaker.trialRequest !== undefined && isUnderWay(breaker.trialRequest));
  if (known.some(([, breaker]) => blocksRequests(breaker))) return null;
  if (known.length === 0) return breakers;
  // The breakers are half-open, so let this request through as a trial. Block other requests until
  // the trial gets a reply, or another `pause` has passed.
  const tried = known.map(
    ([service, breaker]) =>
      [service, { ...breaker, nextTrialAt: now + pause, trialRequest: id }] as const,
  );
  return new Map([...breakers, ...tried]);
}

export function closeBreaker(breakers: CircuitBreakers, service: string): CircuitBreakers {
  if (!breakers.has(service)) return breakers;
  return new Map([...breakers].filter(([name]) => name !== service));
}

/** Counts a timed-out call against the service's circuit breaker, which opens after `after` timeouts in a row. */
export function recordBreakerTimeout(
  breakers: CircuitBreakers,
  service: string,
  operation: OperationId,
  { after, pause }: BreakerSettings,
  now: Micros,
): CircuitBreakers {
  const { consecutiveTimeouts = 0, nextTrialAt = null, trialRequest } = breakers.get(service) ?? {};
  const opens = consecutiveTimeouts + 1 >= after;
  const next = {
    consecutiveTimeouts: consecutiveTimeouts + 1,
    nextTrialAt: opens ? Math.max(nextTrialAt ?? 0, now + pause) : null,
    ...(trialRequest !== undefined && trialRequest !== operation && { trialRequest }),
  };
  return new Map([...breakers, [service, next]]);
}
