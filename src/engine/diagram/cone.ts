/**
 * Finds an event's causal past and future (Lamport's happens-before relation, 1978). One pass over
 * the messages suffices for each direction, because the kernel's event order respects causality.
 */
import type { Endpoint } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';

/** The position of an event: its index in the global event order, and its time. */
export interface EventPosition {
  readonly eventIndex: number;
  readonly at: Micros;
}

/** A message, reduced to its two endpoints and the positions of its send and delivery events. */
export interface CausalHop {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly sent: EventPosition;
  /** The delivery event, or null if the message was never delivered. */
  readonly delivered: EventPosition | null;
}

/**
 * An event's causal past or future, stored as one boundary event per process. For a causal past,
 * the boundary is the process's last event in that past. For a causal future, it is the process's
 * first event in that future.
 */
export type CausalCone = ReadonlyMap<Endpoint, EventPosition>;

/** Returns the causal past of the event at position `event` on the process `endpoint`. */
export function causalPastOf(
  hops: readonly CausalHop[],
  endpoint: Endpoint,
  event: EventPosition,
): CausalCone {
  const cone = new Map([[endpoint, event]]);
  const arrived = hops
    .filter(({ delivered }) => delivered !== null && delivered.eventIndex <= event.eventIndex)
    .toSorted((a, b) => b.delivered!.eventIndex - a.delivered!.eventIndex);
  // If a message was delivered in the causal past, add its sending to the causal past too. Go from
  // the latest delivery to the earliest, so that one pass follows every chain of messages
  // backwards.
  for (const hop of arrived) {
    if (!isInCausalPast(cone, hop)) continue;
    const known = cone.get(hop.from);
    if (!known || known.eventIndex < hop.sent.eventIndex) cone.set(hop.from, hop.sent);
  }
  return cone;
}

/** Returns the causal future of the event at position `event` on the process `endpoint`. */
export function causalFutureOf(
  hops: readonly CausalHop[],
  endpoint: Endpoint,
  event: EventPosition,
): CausalCone {
  const cone = new Map([[endpoint, event]]);
  for (const hop of hops.toSorted((a, b) => a.sent.eventIndex - b.sent.eventIndex)) {
    if (!hop.delivered || !isInCausalFuture(cone, hop)) continue;
    const known = cone.get(hop.to);
    if (!known || known.eventIndex > hop.delivered.eventIndex) cone.set(hop.to, hop.delivered);
  }
  return cone;
}

/**
 * Returns true if the message could have influenced an event, because it was delivered in that
 * event's causal past (`cone`).
 */
export const isInCausalPast = (cone: CausalCone, { to, delivered }: CausalHop): boolean =>
  delivered !== null && delivered.eventIndex <= (cone.get(to)?.eventIndex ?? -1);

/** Returns true if the message was sent within `cone`, the causal future of an event. */
export const isInCausalFuture = (cone: CausalCone, { from, sent }: CausalHop): boolean =>
  sent.eventIndex >= (cone.get(from)?.eventIndex ?? Infinity);
