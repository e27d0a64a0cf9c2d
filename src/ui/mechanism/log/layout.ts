/** Arranges a snapshot's rows, columns and labels for drawing. */
import type { Scenario, LogCell, WriteColumn, WritesSnapshot } from '../../../engine/internal.ts';
import { latitudeOf } from '../labels.ts';

/** With more rows than this, the neighbours of one region share a name, or a row. */
export const NAMED_ROWS = 5;
/** The least widths of a write, and of the sign for left-out writes, in em. */
const WRITE = 2.2;
const GAP = 1.5;

type Row = WritesSnapshot['rows'][number];

export interface PlacedRow extends Row {
  /** The places of its replicas in a column's `cells`. */
  readonly at: readonly number[];
  readonly side: number;
  readonly startsGroup: boolean;
  /** The host or region that is written beside it. */
  readonly label: string | null;
}

/** The newest write is still on its way, and a read stands only where it was answered, so neither counts. */
function holdSame({ columns }: WritesSnapshot, a: number, b: number): boolean {
  const writes = columns.filter(
    ({ cells }) => !cells.some((cell) => cell?.state === 'read' || cell?.state === 'stale'),
  );
  return writes
    .slice(0, -1)
    .every(({ cells }) => !cells[a] === !cells[b] && cells[a]?.term === cells[b]?.term);
}

/** By side, and from north to south as on the map. Among many, a region has one row until its replicas differ. */
export function placeRows(scenario: Scenario, snapshot: WritesSnapshot): PlacedRow[] {
  const { rows, sides } = snapshot;
  const all = rows.map((row, at) => ({
    ...row,
    at,
    side: sides.findIndex(({ hosts }) => hosts.includes(row.host)),
  }));
  const northOf = (row: (typeof all)[number], field: 'side' | 'region') =>
    Math.max(
      ...all
        .filter((one) => one[field] === row[field])
        .map(({ host }) => latitudeOf(scenario, host)),
    );
  const sorted = all.toSorted(
    (a, b) =>
      northOf(b, 'side') - northOf(a, 'side') ||
      a.side - b.side ||
      northOf(b, 'region') - northOf(a, 'region'),
  );
  return sorted.flatMap((row, index): PlacedRow | [] => {
    const startsGroup = index > 0 && sorted[index - 1]!.side !== row.side;
    const alone = { ...row, at: [row.at], startsGroup, label: row.host };
    const group = sorted.filter(({ side, region }) => side === row.side && region === row.region);
    if (rows.length <= NAMED_ROWS || group.length === 1) return alone;
    if (
      group.some(
        ({ at, role }) =>
          (role === 'down') !== (row.role === 'down') || !holdSame(snapshot, row.at, at),
      )
    )
      return {
        ...alone,
        startsGroup: index > 0 && group[0] === row,
        label: group[(group.length - 1) >> 1] === row ? row.region : null,
      };
    if (group[0] !== row) return [];
    const { role } = group.find((one) => one.role === 'leader') ?? row;
    return { ...alone, role, host: row.region, label: row.region, at: group.map(({ at }) => at) };
  });
}

export interface Slot extends Pick<WriteColumn, 'id' | 'marks' | 'skipped'> {
  /** Null for left-out writes, and for the room that the next ones will take. */
  readonly column: WriteColumn | null;
  readonly width: number;
}

/** Leaves a column out. The next one takes over its marks, and counts it among the skipped. */
function without(columns: readonly WriteColumn[], at: number): WriteColumn[] {
  const gone = columns[at]!;
  const next = columns[at + 1];
  const skipped = at === 0 ? 0 : gone.skipped + 1 + (next?.skipped ?? 0);
  const marks = [...new Set([...gone.marks, ...(next?.marks ?? [])])];
  return columns.toSpliced(at, 2, ...(next ? [{ ...next, skipped, marks }] : []));
}

/** Drops the least important columns until each of the others has room for its text. Widths are in em. */
export function placeColumns(
  snapshot: WritesSnapshot,
  capacity: number,
  availableWidth: number,
  widthOf: (cell: LogCell) => number,
): Slot[] {
  const blank = { column: null, marks: [], skipped: 0, width: WRITE };
  const widths = new Map(
    snapshot.columns.map(({ id, cells }) => [
      id,
      Math.max(WRITE, ...cells.map((cell) => (cell ? widthOf(cell) : 0))),
    ]),
  );
  for (let { columns } = snapshot; ;) {
    const written = columns.flatMap((column): Slot[] => {
      const { id, skipped, marks } = column;
      const slot = { ...blank, id, column, marks, width: widths.get(id)! };
      return skipped > 0 ? [{ ...blank, id: `gap ${id}`, skipped, width: GAP }, slot] : [slot];
    });
    const used = written.reduce((sum, { width }) => sum + width, 0);
    const ranks = columns.map(({ rank }) => rank);
    const last = Math.max(0, ...ranks);
    if (used + GAP > availableWidth && last > 0) {
      columns = without(columns, ranks.indexOf(last));
      continue;
    }
    // One is always free, for a mark after the last write.
    const length = Math.floor(Math.min(capacity + 1.5, availableWidth / WRITE) - used / WRITE);
    const free = Array.from({ length: Math.max(1, length) }, (_, at) => ({
      ...blank,
      id: `free ${at}`,
      marks: at === 0 ? snapshot.marks : [],
      width: length > 0 ? WRITE : GAP,
    }));
    return [...written, ...free];
  }
}
