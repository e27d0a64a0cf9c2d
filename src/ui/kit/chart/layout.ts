import { scaleLinear } from 'd3';
import type { ScaleContinuousNumeric } from 'd3';

export interface Axis {
  readonly scale: ScaleContinuousNumeric<number, number>;
  readonly ticks?: readonly number[];
  readonly format?: (tick: number) => string;
}

export interface ChartLayout {
  readonly width: number;
  readonly height: number;
  readonly x: Axis & { readonly title?: string };
  readonly y: Axis;
}

/** The space around the plot. All sizes here are in pixels, and assume text of 12 to 13 px. */
const MARGIN = { left: 38, top: 8, right: 14, bottom: 22 };
const CHARACTER_WIDTH = 6.6;
const LABEL_GAP = 15;

/** Estimates a text's width in pixels, erring on the wide side. */
export const estimateLabelWidth = (text: string): number => text.length * CHARACTER_WIDTH;

export interface LinearLayoutOptions {
  readonly width: number;
  readonly plotHeight: number;
  /** Height left free above the plot. */
  readonly topPadding?: number;
  /** The series' labels, which need space to the right of the plot. */
  readonly labels?: readonly string[];
  readonly xMax: number;
  readonly yMax: number;
  readonly hasWholeValues: boolean;
  readonly formatValue: (value: number) => string;
}

/**
 * Lays out a chart with two linear axes that start at zero. Returns the axes and the edges of the
 * plot area.
 */
export function linearChartLayout(options: LinearLayoutOptions) {
  const { width, topPadding = 0, labels = [], hasWholeValues } = options;
  const { left } = MARGIN;
  const labelWidth = Math.max(
    MARGIN.right,
    ...labels.map((label) => estimateLabelWidth(label) + 10),
  );
  const right = Math.max(left + 40, width - labelWidth);
  const top = MARGIN.top + topPadding;
  const bottom = top + options.plotHeight;
  const x = scaleLinear([0, options.xMax], [left, right]);
  const yMax = Math.max(options.yMax, hasWholeValues ? 2 : 1);
  const y = scaleLinear([0, yMax], [bottom, top + 4]).nice(3);
  const xTicks = x.ticks(Math.max(2, Math.round((right - left) / 70))).filter(Number.isInteger);
  const yTicks = y.ticks(3).filter((tick) => !hasWholeValues || Number.isInteger(tick));
  return {
    width,
    height: bottom + MARGIN.bottom,
    left,
    right,
    top,
    bottom,
    x: { scale: x, ticks: xTicks },
    y: { scale: y, ticks: yTicks, format: options.formatValue },
  };
}

/** Moves label y positions apart so that no two overlap and none is below `bottom`. */
export function spreadLabels(wanted: readonly number[], bottom: number): readonly number[] {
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
