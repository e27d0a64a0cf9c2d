/**
 * Circuit breakers (Nygard, "Release It!", 2007): once a service has timed out several times running, new
 * requests that need it are refused for a while; those under way still call it.
 * closed: all is asked. open: what needs it is refused at the door, before anything has been
 * done. half-open: one wish is let in as a trial, and no other while that is under way; its answer closes the
 * breaker, silence opens it again.
 */
import type { Micros, OperationId } from '../../model.ts';
import type { Awaited } from '../record.ts';

export interface BreakerSettings {
  /** Silences in a row that open it. */
  readonly after: number;
  /** How long it stays open before one is let in, in micros. */
  readonly pause: Micros;
}

interface Breaker {
  readonly silences: number;
  /** When the next one is let in; null = it is closed. */
  readonly triesAt: Micros | null;
  /** The wish that was let in as a trial, until a call for it meets silence. */
  readonly trial?: OperationId;
}
/** By service; absent: it has always answered. Never changed, only replaced. */
export type Breakers = ReadonlyMap<string, Breaker>;

export const NO_BREAKERS: Breakers = new Map();

const isOpen = ({ triesAt }: Breaker, now: Micros): boolean => triesAt !== null && now < triesAt;

export function stateOf(breakers: Breakers, service: string, now: Micros): Awaited['breaker'] {
  const noted = notedOf(breakers, service);
  return noted === 'open' && !isOpen(breakers.get(service)!, now) ? 'half-open' : noted;
}

/** The same as it was when it last changed: a pause that is over shows only once a wish is let in. */
export function notedOf(breakers: Breakers, service: string): Awaited['breaker'] {
  const breaker = breakers.get(service);
  if (!breaker || breaker.triesAt === null) return 'closed';
  return breaker.trial !== undefined ? 'half-open' : 'open';
}

/** A wish at the door, and the services that it needs. */
export interface Entrant {
  readonly id: OperationId;
  readonly needs: readonly string[];
}

/**
 * Whether a wish is let in, and what the breakers are then. `isUnderWay`: whether a trial may still lead to an
 * answer or to silence; one that ends without asking the service makes room for the next.
 */
export function admitted(
  breakers: Breakers,
  { id, needs }: Entrant,
  { pause }: BreakerSettings,
  now: Micros,
  isUnderWay: (trial: OperationId) => boolean,
): Breakers | null {
  const known = needs.flatMap((service) => {
    const breaker = breakers.get(service);
    return breaker && breaker.triesAt !== null ? [[service, breaker] as const] : [];
  });
  const bars = (breaker: Breaker): boolean =>
    isOpen(breaker, now) || (breaker.trial !== undefined && isUnderWay(breaker.trial));
  if (known.some(([, breaker]) => bars(breaker))) return null;
  if (known.length === 0) return breakers;
  // Nobody else for another pause, unless this one is answered.
  const tried = known.map(
    ([service, one]) => [service, { ...one, triesAt: now + pause, trial: id }] as const,
  );
  return new Map([...breakers, ...tried]);
}

export function heard(breakers: Breakers, service: string): Breakers {
  if (!breakers.has(service)) return breakers;
  return new Map([...breakers].filter(([name]) => name !== service));
}

/** A call for `wish` has met silence. Calls of earlier wishes may do so during a trial, and do not end it. */
export function silent(
  breakers: Breakers,
  service: string,
  wish: OperationId,
  { after, pause }: BreakerSettings,
  now: Micros,
): Breakers {
  const { silences = 0, triesAt = null, trial } = breakers.get(service) ?? {};
  const opens = silences + 1 >= after;
  const next = {
    silences: silences + 1,
    triesAt: opens ? Math.max(triesAt ?? 0, now + pause) : null,
    ...(trial !== undefined && trial !== wish && { trial }),
  };
  return new Map([...breakers, [service, next]]);
}
