import { ByOperation } from '../history/by-operation.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import { INITIAL } from '../model.ts';
import type { Micros, ReplicaId, VersionId } from '../model.ts';

/** The position of the initial value, and of any version that the table does not know. */
const ROOT = -1;
/** The parent of a version that no replica has stored yet. */
const UNSTORED = -2;

const newColumns = () => ({
  id: new ChunkedList<VersionId>(),
  madeAt: new ChunkedList<Micros>(),
  parent: new ChunkedList<number>(),
  // Sets of replicas, with a bit for each.
  has: new ChunkedList<number>(),
  had: new ChunkedList<number>(),
  acknowledged: new ChunkedList<number>(),
  late: new ChunkedList<number>(),
});

type Columns = ReturnType<typeof newColumns>;

/**
 * A service's versions in the order in which they were made, and the replicas whose data is built on each. A long run
 * makes a great many, so they are kept as columns of numbers.
 */
export class VersionTable {
  /** A set of replicas must fit a small integer. */
  static readonly MAX_REPLICAS = 30;
  private readonly columns = newColumns();
  private positions = new ByOperation<number>();
  /** How many versions there were at the latest fault or repair. */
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

  /** Notes a fault or a repair, and returns the position of the first version after it. */
  mark(): number {
    return (this.marked = this.length);
  }

  /**
   * `has`: the replica's data is this version, or is built on it. `had`: it was so at some time. `late`: a fault or a
   * repair came between the making of the version and its arrival there.
   */
  is(
    relation: 'has' | 'had' | 'acknowledged' | 'late',
    position: number,
    replica: ReplicaId,
  ): boolean {
    return (this.columns[relation].at(position)! & (1 << replica)) !== 0;
  }

  /** True if any replica has it. */
  isHeld(position: number): boolean {
    return this.columns.has.at(position) !== 0;
  }

  /** Returns the version's position, which is a new one unless it is known. */
  add(id: VersionId, now: Micros): number {
    const known = id === INITIAL ? ROOT : this.positions.get(id);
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
    // A replica that holds a newer version acknowledges without storing, so this is the only sign of the arrival.
    if (position < this.marked) late.set(position, late.at(position)! | (all & ~had.at(position)!));
  }

  /**
   * Records that `replica` replaced `before` by the version at `position`, which is built on `base`. Takes time in
   * proportion to the versions that the replica gained or dropped.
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
