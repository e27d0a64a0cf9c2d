import { scaleLinear } from 'd3';
import type { Band } from './bands.ts';
import type { Columns } from './buckets.ts';

/** `LEFT` and `FOOT` are the chart's left and bottom margins. Sizes are in pixels and assume 12 to 13 px text. */
const LEFT = 38;
const FOOT = 22;
const ROW_HEIGHT = 18;
const LETTER = 6.6;
/** Estimates a text's width in pixels, erring on the wide side. */
export const widthOf = (text: string): number => text.length * LETTER;
const LABEL_GAP = 15;

export interface Plot {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly column: number;
  readonly x: (at: number) => number;
  readonly middle: (column: number) => number;
  readonly ticks: readonly { readonly x: number; readonly seconds: number }[];
}

/** Computes a chart's geometry. `size.label` is the length in characters of the label to the right of the plot. */
export function plotOf(
  columns: Columns,
  size: { readonly width: number; readonly plot: number; readonly label: number },
  rows: number,
): Plot {
  const top = 8 + rows * ROW_HEIGHT;
  const right = Math.max(LEFT + 40, size.width - Math.max(14, size.label * LETTER + 10));
  const seconds = (columns.drawn * columns.step) / 1_000_000;
  const scale = scaleLinear([0, seconds], [LEFT, right]);
  const x = (at: number): number => scale(at / 1_000_000);
  return {
    width: size.width,
    height: top + size.plot + FOOT,
    left: LEFT,
    right,
    top,
    bottom: top + size.plot,
    column: (right - LEFT) / columns.drawn,
    x,
    middle: (column) => x((column + 0.5) * columns.step),
    ticks: scale
      .ticks(Math.max(2, Math.round((right - LEFT) / 70)))
      .filter((tick) => Number.isInteger(tick))
      .map((tick) => ({ x: scale(tick), seconds: tick })),
  };
}

export interface Heights {
  readonly y: (value: number) => number;
  readonly ticks: readonly number[];
}

/** The y scale, from zero to above the greatest value. If `whole`, ticks are integers only. */
export function heightsOf(plot: Plot, greatest: number, whole: boolean): Heights {
  const top = Math.max(greatest, whole ? 2 : 1);
  const scale = scaleLinear([0, top], [plot.bottom, plot.top + 4]).nice(3);
  const ticks = scale.ticks(3).filter((tick) => !whole || Number.isInteger(tick));
  return { y: (value) => scale(value), ticks };
}

/** Moves label y positions apart so that no two overlap and none is below `bottom`. */
export function spread(wanted: readonly number[], bottom: number): readonly number[] {
  const order = wanted.map((y, index) => ({ y, index })).toSorted((a, b) => a.y - b.y);
  const placed: number[] = [];
  order.forEach(({ y }, rank) => {
    placed.push(Math.max(y, rank === 0 ? -Infinity : placed[rank - 1]! + LABEL_GAP));
  });
  // Move back up any labels pushed past `bottom`, keeping the gap between neighbours.
  for (let rank = placed.length - 1, limit = bottom; rank >= 0; rank--, limit -= LABEL_GAP) {
    placed[rank] = Math.min(placed[rank]!, limit);
  }
  const found = wanted.slice();
  order.forEach(({ index }, rank) => (found[index] = placed[rank]!));
  return found;
}

export interface FaultStripRow {
  readonly y: number;
  readonly name: string;
  readonly bars: readonly { readonly x: number; readonly width: number; readonly open: boolean }[];
  readonly label: { readonly x: number; readonly anchor: 'start' | 'end' };
}

export const stripRowY = (row: number): number => 4 + row * ROW_HEIGHT;

/** Lays out the fault bars above a chart, in one labelled row for each kind of fault. */
export function faultStripRows(
  plot: Plot,
  bands: readonly Band[],
  nameOf: (kind: Band['kind']) => string,
): readonly FaultStripRow[] {
  return [...new Set(bands.map(({ kind }) => kind))].map((kind, row) => {
    const bars = bands
      .filter((band) => band.kind === kind)
      .map(({ from, to, open }) => {
        const x = plot.x(from);
        return { x, width: Math.max(3, plot.x(to) - x), open };
      });
    const name = nameOf(kind);
    const first = bars[0]!;
    const room = widthOf(name) + 8;
    const after = first.x + (first.width > room ? 5 : first.width + 5);
    const label =
      after + room <= plot.right + 30
        ? ({ x: after, anchor: 'start' } as const)
        : ({ x: first.x - 5, anchor: 'end' } as const);
    return { y: stripRowY(row), name, bars, label };
  });
}
