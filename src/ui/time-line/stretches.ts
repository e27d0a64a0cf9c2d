/**
 * Computes what to draw on one lane (a row) of the time line, from the lane's outcomes per second.
 * The result consists of stretches and marks. A stretch is a period with the same outcome. Marks
 * show lost writes and the user's requests.
 *
 * Each second (a "cell") is classified by its worst outcome, and adjacent seconds of the same class
 * form a stretch. Replication lag makes occasional answers stale, and each of those would become a
 * thin stripe. So two stretches with failures are joined, together with the correct answers between
 * them, if they are too close to tell apart on screen. The number of stretches therefore depends on
 * the time line's resolution, and not on the run's length.
 *
 * Every request is counted exactly once, either in a stretch or in a mark for lost writes. A
 * `right` stretch contains only correct answers.
 */
import { group as groupBy, sum } from 'd3-array';
import { SECOND } from '../../engine/internal.ts';
import type { ClientId, Micros, LaneOutcomes, OutcomesInSecond } from '../../engine/internal.ts';

/** The outcomes that a stretch can have, from worst to best. */
const STRETCH_KINDS = ['stale', 'refused', 'agreed', 'right'] as const;
export type StretchKind = (typeof STRETCH_KINDS)[number];
type Counts = Readonly<Record<StretchKind, number>>;

/** A period on a lane whose requests are drawn as having the same outcome. */
export interface OutcomeStretch {
  readonly from: Micros;
  readonly to: Micros;
  /** The worst outcome of any request in the stretch. */
  readonly kind: StretchKind;
  readonly counts: Counts;
  /**
   * The outcomes to draw, worst first. If nearly all requests had the worst outcome, it is the only
   * one listed.
   */
  readonly parts: readonly StretchKind[];
  /** True if at least one of the stretch's anomalies is a stale read. */
  readonly hasStaleRead: boolean;
  /** True if most of the unanswered requests were refused, and false if most timed out. */
  readonly isRefusal: boolean;
}

interface Loss {
  readonly at: Micros;
  readonly count: number;
  /**
   * True if this mark stands for all the lost writes of a `stale` stretch. It is then drawn at the
   * end of that stretch.
   */
  readonly endsStretch: boolean;
}

export interface LaneDrawing {
  readonly stretches: readonly OutcomeStretch[];
  readonly losses: readonly Loss[];
  readonly ownRequests: readonly { readonly at: Micros; readonly clients: readonly ClientId[] }[];
}

interface TimedCell extends LaneOutcomes {
  readonly from: Micros;
  readonly to: Micros;
}

/**
 * If at least this share of a stretch's requests had the worst outcome, only that outcome is drawn.
 */
const NEARLY_ALL = 0.9;

/**
 * Returns the time line's resolution when it covers the duration `span`. Stretches or marks that
 * are closer in time than the resolution are joined.
 */
export const timeLineResolution = (span: Micros): Micros => Math.max(3 * SECOND, span / 25);

export const floorToSecond = (time: Micros): Micros => time - (time % SECOND);

function countsOf(cells: readonly LaneOutcomes[]): Counts {
  const counts = { stale: 0, refused: 0, agreed: 0, right: 0 };
  for (const { marks } of cells) {
    counts.stale += (marks.wrong ?? 0) + (marks.violation ?? 0);
    counts.refused += marks.silent ?? 0;
    counts.agreed += marks.agreed ?? 0;
    counts.right += marks.answered ?? 0;
  }
  return counts;
}

const kindsIn = (counts: Counts): StretchKind[] => STRETCH_KINDS.filter((kind) => counts[kind] > 0);

function cellsOf(series: readonly OutcomesInSecond[], lane: number): TimedCell[] {
  return series.flatMap(({ at, lanes }, index) => {
    const cell = lanes[lane];
    const to = Math.min(series[index + 1]?.at ?? Infinity, floorToSecond(at) + SECOND);
    return cell ? { ...cell, from: at, to } : [];
  });
}

interface Group {
  readonly kind: StretchKind;
  readonly cells: TimedCell[];
}

const startOf = ({ cells }: Group): Micros => cells[0]!.from;
const endOf = ({ cells }: Group): Micros => cells.at(-1)!.to;
const isFailure = (kind: StretchKind): boolean => kind === 'stale' || kind === 'refused';

function groupsOf(
  cells: readonly TimedCell[],
  edges: readonly Micros[],
  resolution: Micros,
): Group[] {
  const groups: Group[] = [];
  for (const cell of cells) {
    const [kind] = kindsIn(countsOf([cell]));
    // Skip a second that has only lost writes. It is shown as a mark instead.
    if (!kind) continue;
    const isNear = (group: Group): boolean => cell.from - endOf(group) < resolution;
    const joins = (group: Group): boolean => {
      if (!isFailure(kind)) return group === groups.at(-1) && group.kind === kind;
      // Start a new stretch wherever a fault began or ended (`edges`), so that the failures of two
      // faults are not averaged.
      const isAcrossEdge = edges.some((edge) => startOf(group) < edge && edge <= cell.from);
      return group.kind === kind && !isAcrossEdge;
    };
    let index = groups.length - 1;
    while (index >= 0 && isNear(groups[index]!) && !joins(groups[index]!)) index--;
    const joined = groups[index];
    if (!joined || !isNear(joined)) {
      groups.push({ kind, cells: [cell] });
      continue;
    }
    joined.cells.push(...groups.splice(index + 1).flatMap((between) => between.cells), cell);
  }
  return groups.flatMap((group) => splitAtSolidPart(group, edges, resolution));
}

/**
 * If a group of seconds contains a long period in which every request failed, makes that period a
 * group of its own. The partly failed second at each end of the period goes with it.
 *
 * For example, one stale answer shortly before a partition is grouped with the partition's stale
 * answers, and with the correct answers in between. Without the split, the whole partition would
 * appear as only "some stale".
 */
function splitAtSolidPart(group: Group, edges: readonly Micros[], resolution: Micros): Group[] {
  const { kind, cells } = group;
  if (!isFailure(kind)) return [group];
  const kinds = cells.map((cell) => kindsIn(countsOf([cell])));
  for (let first = 0, last = 0; first < cells.length; first = ++last) {
    while (kinds[last]?.join() === kind) last++;
    if (last === first || cells[last - 1]!.to - cells[first]!.from < resolution) continue;
    const start = kinds[first - 1]?.includes(kind) ? first - 1 : first;
    const end = kinds[last]?.includes(kind) ? last + 1 : last;
    return [
      ...groupsOf(cells.slice(0, start), edges, resolution),
      { kind, cells: cells.slice(start, end) },
      ...groupsOf(cells.slice(end), edges, resolution),
    ];
  }
  return [group];
}

/**
 * Returns the outcomes to draw for a stretch, worst first. The first and last seconds are ignored
 * when computing the shares, because the outcome changed during them.
 */
function partsOf(cells: readonly TimedCell[]): StretchKind[] {
  const hasInterior = cells.length > 2;
  const [worst] = kindsIn(countsOf(cells));
  const counts = countsOf(hasInterior ? cells.slice(1, -1) : cells);
  const total = sum(STRETCH_KINDS, (kind) => counts[kind]);
  if (counts[worst!] >= (hasInterior ? NEARLY_ALL : 0.5) * total) return [worst!];
  return STRETCH_KINDS.filter((kind) => kind === worst || counts[kind] > (1 - NEARLY_ALL) * total);
}

function stretchOf(group: Group, next: Group | undefined, resolution: Micros): OutcomeStretch {
  const { cells } = group;
  const counts = countsOf(cells);
  const refusals = sum(cells, (cell) => cell.refusals);
  // Extend the stretch to the next one if the gap is short, so that a pause in the requests leaves
  // no hole.
  const isFollowed = next && startOf(next) - endOf(group) < resolution;
  return {
    from: startOf(group),
    to: isFollowed ? startOf(next) : endOf(group),
    kind: kindsIn(counts)[0]!,
    counts,
    parts: partsOf(cells),
    hasStaleRead: cells.some(({ marks }) => marks.wrong),
    isRefusal: 2 * refusals >= counts.refused,
  };
}

/**
 * Groups the cells that are close enough to share a mark. The mark is placed at the middle of the
 * group's first cell.
 */
function clustersOf(cells: readonly TimedCell[], resolution: Micros) {
  const clusters: { readonly at: Micros; readonly cells: TimedCell[] }[] = [];
  for (const cell of cells) {
    const at = (cell.from + cell.to) / 2;
    const last = clusters.at(-1);
    if (last && at - last.at < resolution) last.cells.push(cell);
    else clusters.push({ at, cells: [cell] });
  }
  return clusters;
}

const lostIn = (cells: readonly TimedCell[]): number => sum(cells, ({ marks }) => marks.lost);

/**
 * Returns the marks for lost writes. All lost writes in a long stale stretch share one mark, at the
 * end of the stretch. A partition loses many writes, and separate marks for them would hide the
 * stretch's label.
 */
function lossesOf(
  cells: readonly TimedCell[],
  stretches: readonly OutcomeStretch[],
  resolution: Micros,
) {
  const stale = stretches.filter(
    ({ parts, from, to }) => parts.join() === 'stale' && to - from >= resolution,
  );
  const byStretch = groupBy(
    cells.filter(({ marks }) => marks.lost),
    (cell) => stale.find(({ from, to }) => from <= cell.from && cell.from < to),
  );
  return [...byStretch].flatMap(([stretch, lost]): Loss[] =>
    stretch
      ? [{ at: stretch.to, count: lostIn(lost), endsStretch: true }]
      : clustersOf(lost, resolution).map((cluster) => ({
          at: cluster.at,
          count: lostIn(cluster.cells),
          endsStretch: false,
        })),
  );
}

/**
 * Computes the stretches and marks of one lane. `edges` are the times at which a fault began or
 * ended. `markDistance` is the width of a mark in simulated time, which can exceed `resolution` on
 * a narrow screen.
 */
export function computeLaneDrawing(
  series: readonly OutcomesInSecond[],
  lane: number,
  edges: readonly Micros[],
  resolution: Micros,
  markDistance = resolution,
): LaneDrawing {
  const cells = cellsOf(series, lane);
  const groups = groupsOf(cells, edges, resolution);
  const stretches = groups.map((group, index) => stretchOf(group, groups[index + 1], resolution));
  const withOwnRequests = cells.filter(({ own }) => own.length > 0);
  const markResolution = Math.max(resolution, markDistance);
  return {
    stretches,
    losses: lossesOf(cells, stretches, markResolution),
    ownRequests: clustersOf(withOwnRequests, markResolution).map((cluster) => ({
      at: cluster.at,
      clients: [...new Set(cluster.cells.flatMap(({ own }) => own))],
    })),
  };
}
