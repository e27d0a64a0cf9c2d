/** A replica's journal. Clones share the append-only array, each up to its own length, so cloning is cheap. */
export interface JournalRecord {
  readonly kind: string;
}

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
    // Clones share the `records` array. If another clone has appended to it, copy this journal's part first.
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
