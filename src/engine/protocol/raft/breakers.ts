/**
 * Circuit breakers (Nygard, "Release It!", 2007): a service that did not answer several times running is not
 * asked for a while. closed: all is asked. open: what needs it is refused at the door, before anything has been
 * done. half-open: one wish is let in; its answer closes the breaker, silence opens it again.
 */
import type { Micros } from '../../model.ts';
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
  /** One was let in, and no silence has been noticed since. */
  readonly trying?: true;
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
  return breaker.trying ? 'half-open' : 'open';
}

/** Whether a wish that needs these services is let in, and what the breakers are then. */
export function admitted(
  breakers: Breakers,
  needs: readonly string[],
  { pause }: BreakerSettings,
  now: Micros,
): Breakers | null {
  const known = needs.flatMap((service) => {
    const breaker = breakers.get(service);
    return breaker && breaker.triesAt !== null ? [[service, breaker] as const] : [];
  });
  if (known.some(([, breaker]) => isOpen(breaker, now))) return null;
  if (known.length === 0) return breakers;
  // Nobody else for another pause, unless this one is answered.
  const tried = known.map(
    ([service, one]) => [service, { ...one, triesAt: now + pause, trying: true }] as const,
  );
  return new Map([...breakers, ...tried]);
}

export function heard(breakers: Breakers, service: string): Breakers {
  if (!breakers.has(service)) return breakers;
  return new Map([...breakers].filter(([name]) => name !== service));
}

export function silent(
  breakers: Breakers,
  service: string,
  { after, pause }: BreakerSettings,
  now: Micros,
): Breakers {
  const { silences, triesAt } = breakers.get(service) ?? { silences: 0, triesAt: null };
  const opens = silences + 1 >= after;
  const next = {
    silences: silences + 1,
    triesAt: opens ? Math.max(triesAt ?? 0, now + pause) : null,
  };
  return new Map([...breakers, [service, next]]);
}
