/**
 * Computes the data of the `order` view. It shows the user's latest two writes, and whether any
 * replicas decided which of the two comes first.
 */
import { amountOf } from '../model.ts';
import { coordinatorContactsOf } from './round-trips.ts';
import type { CoordinatorContacts } from './round-trips.ts';
import { regionOfHost, selectRequests, toShownRequest } from './source.ts';
import type { MechanismSource, ShownRequest } from './source.ts';

export interface WriteOrderSnapshot {
  readonly view: 'order';
  readonly writers: readonly (CoordinatorContacts & {
    readonly request: ShownRequest;
    readonly place: string;
    /** The amount that was confirmed to this writer as paid. */
    readonly paid: number;
  })[];
  /**
   * Which replicas decide the order of the two writes:
   * - `nobody`: no replica orders them.
   * - `together`: the same set of replicas orders both writes.
   * - `apart`: each write is ordered by its own set of replicas, and the two sets do not overlap.
   *
   * The field is null until a replica has been contacted.
   */
  readonly orderedBy: 'nobody' | 'together' | 'apart' | null;
  /**
   * The highest balance that a payer read. It is null if no payer has read the balance yet, or if a
   * write is not a payment.
   */
  readonly balance: number | null;
}

export function writeOrderSnapshotOf(source: MechanismSource): WriteOrderSnapshot {
  const { simulation, service, key } = source;
  const writes = selectRequests(source, { key, operation: 'write', manual: true })
    .slice(-2)
    .toSorted((a, b) => a.client - b.client);
  const amounts = writes.map(({ op }) =>
    op.f === 'update' && op.change.kind === 'pay' ? amountOf(op.change) : null,
  );
  const writers = writes.map((write, at) => {
    const request = toShownRequest(simulation, write);
    const paid = write.outcome === 'ok' ? (amounts[at] ?? 0) : 0;
    return {
      ...coordinatorContactsOf(source, write),
      request,
      paid,
      place: regionOfHost(simulation, request.host),
    };
  });
  const orderedBy = (): WriteOrderSnapshot['orderedBy'] => {
    if (writers.every(({ hasAsked }) => !hasAsked)) return null;
    if (['cp', 'bft'].includes(simulation.mode(service))) return 'together';
    const [first, second = first] = writers
      .map(({ askedForTurn }) => askedForTurn)
      .filter(({ length }) => length > 0);
    if (!first) return 'nobody';
    return first.some((host) => second!.includes(host)) ? 'together' : 'apart';
  };
  const seen = amounts.includes(null) ? [] : writes.flatMap((write) => write.seen?.data ?? []);
  return {
    view: 'order',
    writers,
    orderedBy: orderedBy(),
    balance: seen.length > 0 ? Math.max(...seen) : null,
  };
}
