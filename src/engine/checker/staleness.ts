/**
 * Measures how stale each read is. It uses only the values that reads return, so the results are
 * comparable between protocols.
 *
 * Suppose that a read returns the value of write A. The read is stale if it missed a write B,
 * meaning that B began after A had ended, and B ended before the read began.
 */
import { binarySearchFirst } from '../bisect.ts';
import { ServiceKeyMap } from '../history/by-key.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import type { ReadonlyChunkedList } from '../history/chunked-list.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { Micros, OperationId } from '../model.ts';

export interface Staleness {
  /** The number of newer acknowledged writes that the read missed. It is 0 for a fresh read. */
  readonly k: number;
  /** The time from the acknowledgement of the first missed write to the start of the read. */
  readonly t: Micros;
}

type Lookup = (id: OperationId) => OperationRecord | undefined;

export class StalenessMeter {
  private writes = new ServiceKeyMap<ChunkedList<OperationRecord>>();

  /** Returns the staleness of a successful read or declined update, and null for any other event. */
  push(event: HistoryEvent, record: OperationRecord, lookup: Lookup): Staleness | null {
    if (event.type !== 'ok') return null;
    const { service, key } = event;
    if (event.f !== 'read') {
      let list = this.writes.get(service, key);
      if (!list) this.writes.set(service, key, (list = new ChunkedList()));
      list.push(record);
      return null;
    }
    if (event.version === undefined) return null;
    return staleness(this.writes.get(service, key), record, finishOf(event.version, lookup));
  }

  /**
   * Returns the confirmed writes to the same key as the given operation, in the order of their
   * confirmation.
   */
  confirmedWrites({
    service,
    op,
  }: OperationRecord): ReadonlyChunkedList<OperationRecord> | undefined {
    return this.writes.get(service, op.key);
  }

  /** Returns the newest of the acknowledged writes that a stale read missed. */
  newestMissed(read: OperationRecord, lookup: Lookup): OperationRecord | undefined {
    const writes = this.writes.get(read.service, read.op.key);
    if (!writes || !read.seen) return undefined;
    // Writes are listed in order of completion. Find how many had ended when the read began.
    let ended = binarySearchFirst(
      0,
      writes.length,
      (at) => writes.at(at)!.finishedIndex >= read.invokedIndex,
    );
    const finish = finishOf(read.seen.id, lookup);
    while (ended-- > 0) if (writes.at(ended)!.invokedIndex > finish) return writes.at(ended);
    return undefined;
  }

  clone(): StalenessMeter {
    const copy = new StalenessMeter();
    copy.writes = this.writes.clone((list) => list.clone());
    return copy;
  }
}

/**
 * Returns the index of the event at which a version's write was acknowledged, or Infinity if it
 * never was.
 */
function finishOf(version: OperationId, lookup: Lookup): number {
  if (version === INITIAL_VERSION_ID) return -Infinity;
  const write = lookup(version);
  return write?.outcome === 'ok' ? write.finishedIndex : Infinity;
}

function staleness(
  writes: ChunkedList<OperationRecord> | undefined,
  read: OperationRecord,
  finish: number,
): Staleness {
  let k = 0;
  let earliest = Infinity;
  // Count the writes that the read missed. `finish` is when the write of the returned value ended.
  // A write was missed if it began after `finish` and was acknowledged before the read began.
  for (let i = (writes?.length ?? 0) - 1; i >= 0; i--) {
    const write = writes!.at(i)!;
    if (write.finishedIndex <= finish) break;
    if (write.finishedIndex > read.invokedIndex || write.invokedIndex <= finish) continue;
    k++;
    earliest = write.finishedAt;
  }
  return { k, t: k === 0 ? 0 : read.invokedAt - earliest };
}
