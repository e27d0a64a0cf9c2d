/**
 * Counts how many requests were answered, for each site and under three definitions of
 * availability:
 * - `total` counts the requests that a live replica received.
 * - `sticky` also requires that the client's own replica was live.
 * - `majority` also requires that the receiving replica could reach a majority.
 */

import { isAnswered } from '../history/history.ts';
import type { OperationRecord } from '../history/history.ts';
import { clientOf } from '../model.ts';
import type { OperationId } from '../model.ts';
import { OPERATION_FLAG } from './measures.ts';
import type { Availability, Measures } from './measures.ts';

type AvailabilityDefinition = 'total' | 'sticky' | 'majority';
type RequestCount = { answered: number; closed: number };
const NO_OPERATION: OperationId = 0;
const none = (): RequestCount => ({ answered: 0, closed: 0 });
const copied = (counts: readonly RequestCount[]): RequestCount[] =>
  counts.map((count) => ({ ...count }));

export class AvailabilityMeter {
  private operations = { invoked: 0, ok: 0, declined: 0, failed: 0, unknown: 0 };
  private pendingCount = 0;
  private bySite: RequestCount[] = [];
  private byDefinition: Record<AvailabilityDefinition, RequestCount> = {
    total: none(),
    sticky: none(),
    majority: none(),
  };
  /**
   * Both arrays are indexed by client. `pendingByClient` holds the client's pending operation.
   * `marksByClient` holds `OPERATION_FLAG` bits, which say under which definitions of availability
   * that operation counts.
   */
  private pendingByClient: OperationId[] = [];
  private marksByClient: number[] = [];

  invoked(id: OperationId, ownReplicaLive: boolean): void {
    this.operations.invoked++;
    this.pendingCount++;
    const client = clientOf(id);
    while (this.pendingByClient.length <= client) {
      this.pendingByClient.push(NO_OPERATION);
      this.marksByClient.push(0);
    }
    this.pendingByClient[client] = id;
    this.marksByClient[client] = ownReplicaLive ? OPERATION_FLAG.sticky : 0;
  }

  /**
   * Records that a live replica has received the request. `majority` is true if that replica can
   * reach a majority.
   */
  onRequest(id: OperationId, majority: boolean): void {
    const client = clientOf(id);
    // Ignore a request that its client is no longer waiting for, such as one that arrives after the client timed out.
    if (this.pendingByClient[client] !== id) return;
    this.marksByClient[client]! |= OPERATION_FLAG.total | (majority ? OPERATION_FLAG.majority : 0);
  }

  /**
   * Counts a finished operation. Returns `OPERATION_FLAG` bits that say under which definitions of
   * availability it counts.
   */
  countFinished(record: OperationRecord): number {
    if (record.outcome === null) throw new Error(`operation ${record.id} is still open`);
    this.pendingCount--;
    this.operations[record.outcome]++;
    const yes = isAnswered(record);
    add(this.bySite, record.place, yes);
    const all = this.marksByClient[record.client]!;
    // Exclude a request that reached no live replica from all availability metrics: no system could have served it.
    const marks = (all & OPERATION_FLAG.total) === 0 ? 0 : all;
    this.pendingByClient[record.client] = NO_OPERATION;
    const { total, sticky, majority } = this.byDefinition;
    if (marks & OPERATION_FLAG.total) close(total, yes);
    if (marks & OPERATION_FLAG.sticky) close(sticky, yes);
    if (marks & OPERATION_FLAG.majority) close(majority, yes);
    return marks;
  }

  measures(places: number): Pick<Measures, 'operations' | 'byPlace' | 'formal'> {
    const all = (counts: readonly RequestCount[]): Availability[] =>
      Array.from({ length: places }, (_, place) => ({ ...(counts[place] ?? none()) }));
    return {
      // Pending operations count as unknown, so that the outcomes add up to `invoked`.
      operations: { ...this.operations, unknown: this.operations.unknown + this.pendingCount },
      byPlace: all(this.bySite),
      formal: {
        total: { ...this.byDefinition.total },
        sticky: { ...this.byDefinition.sticky },
        majority: { ...this.byDefinition.majority },
      },
    };
  }

  clone(): AvailabilityMeter {
    const copy = new AvailabilityMeter();
    copy.operations = { ...this.operations };
    copy.pendingCount = this.pendingCount;
    copy.bySite = copied(this.bySite);
    const [total, sticky, majority] = copied([
      this.byDefinition.total,
      this.byDefinition.sticky,
      this.byDefinition.majority,
    ]);
    copy.byDefinition = { total: total!, sticky: sticky!, majority: majority! };
    copy.pendingByClient = this.pendingByClient.slice();
    copy.marksByClient = this.marksByClient.slice();
    return copy;
  }
}

function add(counts: RequestCount[], place: number, yes: boolean): void {
  while (counts.length <= place) counts.push(none());
  close(counts[place]!, yes);
}

function close(count: RequestCount, yes: boolean): void {
  count.closed++;
  if (yes) count.answered++;
}

/**
 * Returns the site with the lowest share of answered requests, or null if no request has finished.
 * `byPlace` has one entry per site, and `place` is an index into it.
 */
export function leastAvailableSite(
  byPlace: readonly Availability[],
): { readonly place: number; readonly share: number } | null {
  let worst: { place: number; share: number } | null = null;
  byPlace.forEach((count, place) => {
    if (count.closed === 0) return;
    const share = count.answered / count.closed;
    if (!worst || share < worst.share) worst = { place, share };
  });
  return worst;
}

/**
 * Returns the share of finished requests that were answered at all sites together, or null if no
 * request has finished. `byPlace` has one entry per site.
 */
export function overall(byPlace: readonly Availability[]): number | null {
  let yes = 0;
  let closed = 0;
  for (const count of byPlace) {
    yes += count.answered;
    closed += count.closed;
  }
  return closed === 0 ? null : yes / closed;
}
