/**
 * Something kept per operation (or version: the same ids), in tiles of a few clients by a few ordinals.
 * Clients ask at about the same pace, so the latest operations of a whole crowd lie in a few tiles: those stay
 * in the processor's cache, and only those are copied when a clone and its original go separate ways.
 */
import { clientOf, ordinalOf } from '../model.ts';
import type { ClientId, OperationId } from '../model.ts';

const CLIENT_BITS = 3;
const ORDINAL_BITS = 4;
const EMPTY = Array.from({ length: 1 << (CLIENT_BITS + ORDINAL_BITS) }, () => undefined);

interface Tile<T> {
  /** Who may write it; whoever else takes a copy first. */
  readonly pen: object;
  readonly items: (T | undefined)[];
}

const placeOf = (client: number, ordinal: number): number =>
  ((ordinal & ((1 << ORDINAL_BITS) - 1)) << CLIENT_BITS) | (client & ((1 << CLIENT_BITS) - 1));

export class ByOperation<T> {
  /** By clients (shifted by one: -1 is the initial value's), then by ordinals. */
  private rows: (Tile<T> | undefined)[][] = [];
  private pen = {};

  get(id: OperationId): T | undefined {
    const client = clientOf(id) + 1;
    const ordinal = ordinalOf(id);
    const tile = this.rows[client >> CLIENT_BITS]?.[ordinal >> ORDINAL_BITS];
    return tile?.items[placeOf(client, ordinal)];
  }

  /** All of one client, by ordinal. */
  ofClient(client: ClientId): T[] {
    const row = this.rows[(client + 1) >> CLIENT_BITS] ?? [];
    const isOwn = (item: T | undefined, place: number): item is T =>
      item !== undefined && place === placeOf(client + 1, place >> CLIENT_BITS);
    return row.flatMap((tile) => tile?.items.filter(isOwn) ?? []);
  }

  set(id: OperationId, item: T): void {
    const { pen } = this;
    const client = clientOf(id) + 1;
    const ordinal = ordinalOf(id);
    const row = (this.rows[client >> CLIENT_BITS] ??= []);
    let tile = row[ordinal >> ORDINAL_BITS];
    if (tile?.pen !== pen) {
      tile = row[ordinal >> ORDINAL_BITS] = { pen, items: (tile?.items ?? EMPTY).slice() };
    }
    tile.items[placeOf(client, ordinal)] = item;
  }

  clone(): ByOperation<T> {
    const copy = new ByOperation<T>();
    copy.rows = this.rows.map((row) => row.slice());
    this.pen = {};
    return copy;
  }
}
