/**
 * A map whose keys are operation ids or version ids, and that is cheap to clone. Clones share their
 * storage, which is copied on write. Nearby ids are stored together in fixed-size tiles, to limit
 * both copying and CPU cache misses.
 */
import { clientOf, ordinalOf } from '../model.ts';
import type { ClientId, OperationId } from '../model.ts';

const CLIENT_BITS = 3;
const ORDINAL_BITS = 4;
const EMPTY = Array.from({ length: 1 << (CLIENT_BITS + ORDINAL_BITS) }, () => undefined);

interface Tile<T> {
  /**
   * A token that identifies the map that owns this tile. Any other map must copy the tile before
   * writing to it.
   */
  readonly ownerToken: object;
  readonly items: (T | undefined)[];
}

const placeOf = (client: number, ordinal: number): number =>
  ((ordinal & ((1 << ORDINAL_BITS) - 1)) << CLIENT_BITS) | (client & ((1 << CLIENT_BITS) - 1));

export class OperationMap<T> {
  /**
   * The entries, in a 2D grid of tiles. One axis is the client id plus 1, and the other is the
   * operation's number within that client. The 1 is added because the id of a key's initial version
   * counts as belonging to client -1.
   */
  private tiles: (Tile<T> | undefined)[][] = [];
  private ownerToken = {};

  get(id: OperationId): T | undefined {
    const client = clientOf(id) + 1;
    const ordinal = ordinalOf(id);
    const tile = this.tiles[client >> CLIENT_BITS]?.[ordinal >> ORDINAL_BITS];
    return tile?.items[placeOf(client, ordinal)];
  }

  ofClient(client: ClientId): T[] {
    const row = this.tiles[(client + 1) >> CLIENT_BITS] ?? [];
    const isOwn = (item: T | undefined, place: number): item is T =>
      item !== undefined && place === placeOf(client + 1, place >> CLIENT_BITS);
    return row.flatMap((tile) => tile?.items.filter(isOwn) ?? []);
  }

  set(id: OperationId, item: T): void {
    const { ownerToken } = this;
    const client = clientOf(id) + 1;
    const ordinal = ordinalOf(id);
    const row = (this.tiles[client >> CLIENT_BITS] ??= []);
    let tile = row[ordinal >> ORDINAL_BITS];
    if (tile?.ownerToken !== ownerToken) {
      tile = row[ordinal >> ORDINAL_BITS] = { ownerToken, items: (tile?.items ?? EMPTY).slice() };
    }
    tile.items[placeOf(client, ordinal)] = item;
  }

  clone(): OperationMap<T> {
    const copy = new OperationMap<T>();
    copy.tiles = this.tiles.map((row) => row.slice());
    this.ownerToken = {};
    return copy;
  }
}
