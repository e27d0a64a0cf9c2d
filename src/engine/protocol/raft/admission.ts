/**
 * Implements admission control for a service that calls other services. A request is refused if it
 * needs a service whose circuit breaker is open, or whose rate limit has been reached.
 */
import type { ServiceCall, CallResult } from '../../datatypes/record.ts';
import { parentOperationId } from '../../model.ts';
import type { Micros, OperationId, StepEffects } from '../../model.ts';
import {
  admitThroughBreakers,
  closeBreaker,
  recordedBreakerState,
  recordBreakerTimeout,
} from './breakers.ts';
import type { BreakerSettings, CircuitBreakers, AdmissionRequest } from './breakers.ts';
import { takeTokens } from './token-bucket.ts';
import type { TokenBuckets } from './token-bucket.ts';
import type { RaftTypes } from './state.ts';

export interface AdmissionState {
  breakers: CircuitBreakers;
  buckets: TokenBuckets;
}

interface AdmissionGuards {
  readonly breaker: BreakerSettings | undefined;
  /** The rate limit for each called service, in requests per second. */
  readonly rateLimits: Readonly<Record<string, number>> | undefined;
  /** Returns true if an admitted operation may still get a reply or time out. */
  readonly isUnderWay: (operation: OperationId) => boolean;
}

function setBreakers(
  admission: AdmissionState,
  breakers: CircuitBreakers,
  services: readonly string[],
  out: StepEffects<RaftTypes>,
): void {
  for (const callee of new Set(services)) {
    const was = recordedBreakerState(admission.breakers, callee);
    const is = recordedBreakerState(breakers, callee);
    if (was !== is) out.note({ kind: 'breaker', callee, state: is });
  }
  admission.breakers = breakers;
}

/**
 * Admits a request, updates the circuit breakers and rate limits, and returns null. If the request
 * must be refused, returns the reason instead.
 */
export function admitOrRefuse(
  admission: AdmissionState,
  request: AdmissionRequest,
  { breaker, rateLimits, isUnderWay }: AdmissionGuards,
  now: Micros,
  out: StepEffects<RaftTypes>,
): 'breaker-open' | 'overload' | null {
  const { requiredServices } = request;
  const breakers = breaker
    ? admitThroughBreakers(admission.breakers, request, breaker, now, isUnderWay)
    : admission.breakers;
  if (!breakers) return 'breaker-open';
  const buckets = rateLimits
    ? takeTokens(admission.buckets, requiredServices, rateLimits, now)
    : admission.buckets;
  if (!buckets) return 'overload';
  setBreakers(admission, breakers, requiredServices, out);
  admission.buckets = buckets;
  return null;
}

/** Updates the called service's circuit breaker with the result of one call. */
export function recordCallResult(
  admission: AdmissionState,
  { id, service }: ServiceCall,
  answer: CallResult,
  breaker: BreakerSettings,
  now: Micros,
  out: StepEffects<RaftTypes>,
): void {
  const { breakers } = admission;
  const next =
    answer === 'silent'
      ? recordBreakerTimeout(breakers, service, parentOperationId(id), breaker, now)
      : closeBreaker(breakers, service);
  setBreakers(admission, next, [service], out);
}
