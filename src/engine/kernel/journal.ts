/** One record that a protocol has written to its replica's disk. */
export interface JournalRecord {
  readonly kind: string;
}

/**
 * A replica's append-only log of records on disk. Clones share one array, and each uses only its
 * first `length` records, so cloning is cheap.
 */
export class Journal {
  private records: JournalRecord[];
  length: number;

  constructor(records: JournalRecord[] = [], length = records.length) {
    this.records = records;
    this.length = length;
  }

  at(index: number): JournalRecord | undefined {
    return index < this.length ? this.records[index] : undefined;
  }

  push(record: JournalRecord): void {
    // Clones of a journal share the `records` array, and each uses only its first `length` items.
    // If another clone has appended to the array, copy this journal's items before appending.
    if (this.records.length !== this.length) this.records = this.slice();
    this.records.push(record);
    this.length++;
  }

  slice(from = 0, to = this.length): JournalRecord[] {
    return this.records.slice(from, to);
  }

  clone(): Journal {
    return new Journal(this.records, this.length);
  }
}
