import { OperationMap } from '../history/by-operation.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { Micros, ReplicaId, VersionId } from '../model.ts';

/** The position that stands for the initial value, and for any version that is not in the table. */
const ROOT = -1;
/** The placeholder for the parent of a version that no replica has stored yet. */
const UNSTORED = -2;

const newColumns = () => ({
  id: new ChunkedList<VersionId>(),
  madeAt: new ChunkedList<Micros>(),
  parent: new ChunkedList<number>(),
  // Each of these columns holds sets of replicas, as bit masks.
  has: new ChunkedList<number>(),
  had: new ChunkedList<number>(),
  acknowledged: new ChunkedList<number>(),
  late: new ChunkedList<number>(),
});

type Columns = ReturnType<typeof newColumns>;

/**
 * A table of the versions (written values) of a service, in order of creation. For each version, it
 * records which replicas hold that version or one derived from it. A long run creates very many
 * versions, so they are stored as columns of numbers.
 */
export class VersionTable {
  /** The maximum number of replicas. A bit mask of replicas must fit in a small integer. */
  static readonly MAX_REPLICAS = 30;
  private readonly columns = newColumns();
  private positions = new OperationMap<number>();
  /** The number of versions that existed when a fault last began or was repaired. */
  private marked = 0;

  clone(): VersionTable {
    const copy = new VersionTable();
    for (const name of Object.keys(this.columns) as (keyof Columns)[])
      copy.columns[name] = this.columns[name].clone();
    copy.positions = this.positions.clone();
    copy.marked = this.marked;
    return copy;
  }

  get length(): number {
    return this.columns.id.length;
  }

  positionOf(id: VersionId): number | undefined {
    return this.positions.get(id);
  }

  at(position: number): { readonly id: VersionId; readonly madeAt: Micros } {
    return { id: this.columns.id.at(position)!, madeAt: this.columns.madeAt.at(position)! };
  }

  /**
   * Records that a fault or a repair has happened, and returns the position of the first version
   * after it.
   */
  mark(): number {
    return (this.marked = this.length);
  }

  /**
   * Returns true if a replica has the given relation to the version at `position`:
   * - `has`: the replica's data is this version, or is built on it.
   * - `had`: `has` was true at some time.
   * - `acknowledged`: the replica acknowledged the write.
   * - `late`: a fault or a repair happened between the version's creation and its arrival at the
   *   replica.
   */
  is(
    relation: 'has' | 'had' | 'acknowledged' | 'late',
    position: number,
    replica: ReplicaId,
  ): boolean {
    return (this.columns[relation].at(position)! & (1 << replica)) !== 0;
  }

  /** Returns true if any replica's data is the version at `position`, or is built on it. */
  isHeld(position: number): boolean {
    return this.columns.has.at(position) !== 0;
  }

  /** Adds a version unless it is already in the table, and returns its position. */
  add(id: VersionId, now: Micros): number {
    const known = id === INITIAL_VERSION_ID ? ROOT : this.positions.get(id);
    if (known !== undefined) return known;
    const { columns, length } = this;
    this.positions.set(id, length);
    columns.id.push(id);
    columns.madeAt.push(now);
    columns.parent.push(UNSTORED);
    columns.has.push(0);
    columns.had.push(0);
    columns.acknowledged.push(0);
    columns.late.push(0);
    return length;
  }

  acknowledge(id: VersionId, by: readonly ReplicaId[]): void {
    const position = this.positions.get(id);
    const { acknowledged, had, late } = this.columns;
    if (position === undefined || acknowledged.at(position) !== 0) return;
    const all = by.reduce((set, replica) => set | (1 << replica), 0);
    acknowledged.set(position, all);
    // If a fault began or was repaired after this version was created, mark the version as `late`
    // for each replica that acknowledged it without ever having it. `store` never sees this case: a
    // replica that holds a newer version acknowledges a write without storing it.
    if (position < this.marked) late.set(position, late.at(position)! | (all & ~had.at(position)!));
  }

  /**
   * Records that `replica` has stored the version at `position` in place of the version `before`.
   * `base` is the version that the new version is built on. The running time is proportional to the
   * number of versions that the replica gained or dropped.
   */
  store(replica: ReplicaId, position: number, base: VersionId, before: VersionId): void {
    const { parent, has, had, late } = this.columns;
    const bit = 1 << replica;
    if (position !== ROOT && parent.at(position) === UNSTORED)
      parent.set(position, this.positions.get(base) ?? ROOT);
    let common = position;
    for (; common >= 0 && !this.is('has', common, replica); common = parent.at(common)!) {
      has.set(common, has.at(common)! | bit);
      if (common < this.marked) late.set(common, late.at(common)! | (bit & ~had.at(common)!));
      had.set(common, had.at(common)! | bit);
    }
    let old = this.positions.get(before) ?? ROOT;
    for (; old >= 0 && old !== common && this.is('has', old, replica); old = parent.at(old)!)
      has.set(old, has.at(old)! & ~bit);
  }
}
