/**
 * Remembers each client's latest writes, so that a retry is not applied twice. Older writes can be
 * forgotten, because clients never retry them. Real Dynamo-style stores do not deduplicate: they
 * apply a retry again, with a new timestamp.
 */
import { clientOf } from '../../model.ts';
import type { ClientId, OperationId } from '../../model.ts';
import type { DynamoVersion } from './types.ts';

const WRITES_PER_CLIENT = 16;

/**
 * Stores each client's recent writes to recognise retries. Retries are rare, so fast inserts matter more than fast
 * lookups.
 */
export class RecentWrites {
  /**
   * `rowHeaders` and `versions` are flat arrays with one row per client. This maps each client to
   * its row number. Rows are assigned in the order in which clients first appear.
   */
  private rowOfClient = new Map<ClientId, number>();
  /** Two numbers per client: its highest write id at `2 * row`, and its write count at `2 * row + 1`. */
  private rowHeaders: number[] = [];
  /**
   * One ring buffer per client, all in one flat array. Each holds the client's last `WRITES_PER_CLIENT` writes in id order.
   */
  private versions: (DynamoVersion | undefined)[] = [];

  add(version: DynamoVersion): void {
    const { id } = version.value;
    const { rowHeaders } = this;
    const row = this.rowOfClient.get(clientOf(id)) ?? this.addClient(clientOf(id));
    if (id < rowHeaders[2 * row]!) return this.insert(row, version);
    if (id === rowHeaders[2 * row]) return;
    rowHeaders[2 * row] = id;
    this.versions[placeOf(row, rowHeaders[2 * row + 1]!++)] = version;
  }

  /**
   * Returns the version that an earlier attempt of operation `id` created, if this replica has seen
   * it.
   */
  versionOf(id: OperationId): DynamoVersion | undefined {
    const row = this.rowOfClient.get(clientOf(id));
    if (row === undefined || id > this.rowHeaders[2 * row]!) return undefined;
    return this.versionsInRow(row).find(({ value }) => value.id === id);
  }

  clone(): RecentWrites {
    const copy = new RecentWrites();
    copy.rowOfClient = new Map(this.rowOfClient);
    copy.rowHeaders = this.rowHeaders.slice();
    copy.versions = this.versions.slice();
    return copy;
  }

  private addClient(client: ClientId): number {
    const row = this.rowOfClient.size;
    this.rowOfClient.set(client, row);
    this.rowHeaders.push(-Infinity, 0);
    for (let i = 0; i < WRITES_PER_CLIENT; i++) this.versions.push(undefined);
    return row;
  }

  private insert(row: number, version: DynamoVersion): void {
    const { id } = version.value;
    const known = this.versionsInRow(row);
    const place = known.findIndex(({ value }) => value.id >= id);
    if (known[place]!.value.id === id) return;
    const all = known.toSpliced(place, 0, version).slice(-WRITES_PER_CLIENT);
    all.forEach((recent, i) => (this.versions[placeOf(row, i)] = recent));
    this.rowHeaders[2 * row + 1] = all.length;
  }

  private versionsInRow(row: number): DynamoVersion[] {
    const count = this.rowHeaders[2 * row + 1]!;
    const listed: DynamoVersion[] = [];
    for (let i = Math.max(0, count - WRITES_PER_CLIENT); i < count; i++)
      listed.push(this.versions[placeOf(row, i)]!);
    return listed;
  }
}

const placeOf = (row: number, count: number): number =>
  row * WRITES_PER_CLIENT + (count % WRITES_PER_CLIENT);
