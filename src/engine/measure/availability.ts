import type { OperationRecord } from '../history/history.ts';
import { clientOf } from '../model.ts';
import type { OperationId } from '../model.ts';
import { MARK } from './measures.ts';
import type { Availability, Measures } from './measures.ts';

type Formal = 'total' | 'sticky' | 'majority';
type Count = { answered: number; closed: number };
const NO_OPERATION: OperationId = 0;
const none = (): Count => ({ answered: 0, closed: 0 });
const copied = (counts: readonly Count[]): Count[] => counts.map((count) => ({ ...count }));

export function isServed(record: OperationRecord): boolean {
  return record.outcome === 'ok' || record.outcome === 'declined';
}

export class AvailabilityMeter {
  private operations = { invoked: 0, ok: 0, declined: 0, failed: 0, unknown: 0 };
  private open = 0;
  private byPlace: Count[] = [];
  private formal: Record<Formal, Count> = { total: none(), sticky: none(), majority: none() };
  /**
   * Both arrays are indexed by client. `waiting` holds the client's pending operation. `holding` has one bit (`MARK`)
   * for each availability metric that counts that operation.
   */
  private waiting: OperationId[] = [];
  private holding: number[] = [];

  invoked(id: OperationId, ownReplicaLive: boolean): void {
    this.operations.invoked++;
    this.open++;
    const client = clientOf(id);
    while (this.waiting.length <= client) {
      this.waiting.push(NO_OPERATION);
      this.holding.push(0);
    }
    this.waiting[client] = id;
    this.holding[client] = ownReplicaLive ? MARK.sticky : 0;
  }

  /** Called when a live replica receives the request. `majority` is true if it can reach a majority. */
  received(id: OperationId, majority: boolean): void {
    const client = clientOf(id);
    // Ignore a request that its client is no longer waiting for, such as one that arrives after the client timed out.
    if (this.waiting[client] !== id) return;
    this.holding[client]! |= MARK.total | (majority ? MARK.majority : 0);
  }

  /** Counts a finished operation. Returns which availability metrics it counts towards, as `MARK` bits. */
  finished(record: OperationRecord): number {
    if (record.outcome === null) throw new Error(`operation ${record.id} is still open`);
    this.open--;
    this.operations[record.outcome]++;
    const yes = isServed(record);
    add(this.byPlace, record.place, yes);
    const all = this.holding[record.client]!;
    // Exclude a request that reached no live replica from all availability metrics: no system could have served it.
    const marks = (all & MARK.total) === 0 ? 0 : all;
    this.waiting[record.client] = NO_OPERATION;
    const { total, sticky, majority } = this.formal;
    if (marks & MARK.total) close(total, yes);
    if (marks & MARK.sticky) close(sticky, yes);
    if (marks & MARK.majority) close(majority, yes);
    return marks;
  }

  measures(places: number): Pick<Measures, 'operations' | 'byPlace' | 'formal'> {
    const all = (counts: readonly Count[]): Availability[] =>
      Array.from({ length: places }, (_, place) => ({ ...(counts[place] ?? none()) }));
    return {
      // Pending operations count as unknown, so that the outcomes add up to `invoked`.
      operations: { ...this.operations, unknown: this.operations.unknown + this.open },
      byPlace: all(this.byPlace),
      formal: {
        total: { ...this.formal.total },
        sticky: { ...this.formal.sticky },
        majority: { ...this.formal.majority },
      },
    };
  }

  clone(): AvailabilityMeter {
    const copy = new AvailabilityMeter();
    copy.operations = { ...this.operations };
    copy.open = this.open;
    copy.byPlace = copied(this.byPlace);
    const [total, sticky, majority] = copied([
      this.formal.total,
      this.formal.sticky,
      this.formal.majority,
    ]);
    copy.formal = { total: total!, sticky: sticky!, majority: majority! };
    copy.waiting = this.waiting.slice();
    copy.holding = this.holding.slice();
    return copy;
  }
}

function add(counts: Count[], place: number, yes: boolean): void {
  while (counts.length <= place) counts.push(none());
  close(counts[place]!, yes);
}

function close(count: Count, yes: boolean): void {
  count.closed++;
  if (yes) count.answered++;
}

export function worstPlace(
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

export function overall(byPlace: readonly Availability[]): number | null {
  let yes = 0;
  let closed = 0;
  for (const count of byPlace) {
    yes += count.answered;
    closed += count.closed;
  }
  return closed === 0 ? null : yes / closed;
}
