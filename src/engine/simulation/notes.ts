import { ChunkedList } from '../history/chunked-list.ts';
import type { CloneableObserver } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';
import type { NoteRecord } from './simulation.ts';

/**
 * An observer that records every note, which is an event that a protocol reports to explain what it
 * did.
 */
export class NoteRecorder implements CloneableObserver {
  readonly records: ChunkedList<NoteRecord>;

  constructor(records = new ChunkedList<NoteRecord>()) {
    this.records = records;
  }

  noted(time: Micros, slot: number, note: { readonly kind: string }): void {
    this.records.push({ time, slot, note });
  }

  clone(): NoteRecorder {
    return new NoteRecorder(this.records.clone());
  }
}
