/**
 * Tracks the reads that a Raft replica served from its local state, without consulting the leader.
 * Such reads may be stale by design.
 */
import { OperationMap } from '../history/by-operation.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Slot } from '../kernel/ports.ts';
import type { Micros, OperationId } from '../model.ts';
import type { CutIntervals } from './cut-intervals.ts';
import type { FaultInterval } from './fault-intervals.ts';
import type { ViolationCause } from './measures.ts';
import type { IndexedScenario } from './world.ts';

interface Faults {
  readonly cutIntervals: CutIntervals;
  blockBetween(a: Slot, b: Slot, from: Micros, to: Micros): FaultInterval | undefined;
  wasDown(slot: Slot, from: Micros, to: Micros): boolean;
}

/** How long after a fault a replica may still be catching up. */
const CATCH_UP_DURATION: Micros = 1_000_000;

export class LocalReadTracker {
  private reads = new OperationMap<{ readonly slot: Slot; readonly at: Micros }>();

  clone(): LocalReadTracker {
    const copy = new LocalReadTracker();
    copy.reads = this.reads.clone();
    return copy;
  }

  recordLocalRead(id: OperationId, slot: Slot, at: Micros): void {
    this.reads.set(id, { slot, at });
  }

  wasServedLocally(id: OperationId): boolean {
    return this.reads.get(id) !== undefined;
  }

  /**
   * Explains a stale read that a replica served from its local state, by finding why the replica
   * had not applied `write` yet. Returns null if the read was not served locally.
   */
  staleReadCause(
    reader: OperationRecord,
    write: OperationRecord,
    { services }: IndexedScenario,
    faults: Faults,
  ): ViolationCause | null {
    const read = this.reads.get(reader.id);
    if (!read) return null;
    const { slot, at } = read;
    const about = { missed: write.id, reader: reader.id, replica: reader.replica, at };
    const holder = write.reply?.answeredBy[0] ?? write.replica;
    const source = services.find(({ name }) => name === write.service)!.slots[holder]!;
    const since = Math.max(write.invokedAt, at - CATCH_UP_DURATION);
    const interval = faults.cutIntervals.partitionBetween(source, slot, since, at);
    if (interval) return { kind: 'cut', cut: interval.cutLinks, holder, ...about };
    const block = faults.blockBetween(source, slot, since, at);
    if (block) return { kind: 'cut', pair: [block.from, block.to], holder, ...about };
    // Blame a crash if the replica that accepted the write (`source`) or the replica that served
    // the read (`slot`) was down. A replica that has just restarted serves stale reads until it has
    // replayed its log.
    const wasDown = faults.wasDown(slot, since, at) || faults.wasDown(source, write.invokedAt, at);
    return { kind: wasDown ? 'crash' : 'lag', ...about };
  }
}
