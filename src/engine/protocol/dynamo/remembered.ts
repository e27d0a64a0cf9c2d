/**
 * Whoever has made or held a version knows it by its id when the client asks again. A client asks again for its
 * latest alone: however late older ones come by, they never take its place.
 * Simplified: a real store remembers none and would stamp a retry anew.
 */
import { clientOf } from '../../model.ts';
import type { ClientId, OperationId } from '../../model.ts';
import type { Version } from './types.ts';

/** Writes remembered per client. */
const PER_CLIENT = 16;

/** Every replica notes every write, and next to none is asked for again: noting one reads no other. */
export class Remembered {
  /** By client, its number among those who were heard of. */
  private rows = new Map<ClientId, number>();
  /** By row: the greatest id, and how many there have been. */
  private heads: number[] = [];
  /** By row a ring, in the order of the ids. */
  private versions: (Version | undefined)[] = [];

  add(version: Version): void {
    const { id } = version.value;
    const { heads } = this;
    const row = this.rows.get(clientOf(id)) ?? this.begin(clientOf(id));
    if (id < heads[2 * row]!) return this.insert(row, version);
    if (id === heads[2 * row]) return;
    heads[2 * row] = id;
    this.versions[placeOf(row, heads[2 * row + 1]!++)] = version;
  }

  /** The version that an earlier attempt of this operation made, if it passed here. */
  of(id: OperationId): Version | undefined {
    const row = this.rows.get(clientOf(id));
    if (row === undefined || id > this.heads[2 * row]!) return undefined;
    return this.listed(row).find(({ value }) => value.id === id);
  }

  clone(): Remembered {
    const copy = new Remembered();
    copy.rows = new Map(this.rows);
    copy.heads = this.heads.slice();
    copy.versions = this.versions.slice();
    return copy;
  }

  private begin(client: ClientId): number {
    const row = this.rows.size;
    this.rows.set(client, row);
    this.heads.push(-Infinity, 0);
    for (let i = 0; i < PER_CLIENT; i++) this.versions.push(undefined);
    return row;
  }

  /** One that comes late. */
  private insert(row: number, version: Version): void {
    const { id } = version.value;
    const known = this.listed(row);
    const place = known.findIndex(({ value }) => value.id >= id);
    if (known[place]!.value.id === id) return;
    const all = known.toSpliced(place, 0, version).slice(-PER_CLIENT);
    all.forEach((each, i) => (this.versions[placeOf(row, i)] = each));
    this.heads[2 * row + 1] = all.length;
  }

  /** Oldest first. */
  private listed(row: number): Version[] {
    const count = this.heads[2 * row + 1]!;
    const listed: Version[] = [];
    for (let i = Math.max(0, count - PER_CLIENT); i < count; i++)
      listed.push(this.versions[placeOf(row, i)]!);
    return listed;
  }
}

const placeOf = (row: number, count: number): number => row * PER_CLIENT + (count % PER_CLIENT);
