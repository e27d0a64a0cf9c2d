import { useLayoutEffect, useRef } from 'react';
import type { RefObject, UIEvent } from 'react';
import { useMeasured } from '../../../ui/kit/use-measured.ts';

/**
 * The maximum height of the table's body. Browsers limit the height of an element: Firefox allows
 * about 17 million pixels. A list that would be taller is capped at `MAX_HEIGHT_PX`, and scrolls
 * more rows per pixel.
 */
const MAX_HEIGHT_PX = 8_000_000;
/**
 * The number of rows rendered beyond each edge of the viewport, because the browser can scroll
 * faster than React renders.
 */
const OVERSCAN = 6;

/**
 * Measures the heights of a row and of the table's visible body, in pixels. The stylesheet sets the
 * table's line height to the height of a row.
 */
function measure(table: HTMLElement) {
  const row = Number.parseFloat(getComputedStyle(table).lineHeight);
  const view = table.clientHeight - (table.firstElementChild?.clientHeight ?? 0);
  return row > 0 && view > 0 ? { row, view } : null;
}

export interface ScrollPosition {
  /**
   * The fractional index of the row at the top. Null keeps the table scrolled to the end as the
   * list grows.
   */
  readonly row: number | null;
  /**
   * Set if the user scrolled to this position. The table is then already there, so the hook need
   * not scroll it.
   */
  readonly isScrolled?: true;
}

/**
 * Virtualizes a long table whose body scrolls below a fixed header. Returns the few rows to render,
 * with their offsets. Also scrolls the table to `position`.
 */
export function useVirtualRows(
  table: RefObject<HTMLElement | null>,
  total: number,
  position: ScrollPosition,
) {
  const size = useMeasured(table, measure, { row: 32, view: 256 });
  const visible = size.view / size.row;
  const height = Math.min(MAX_HEIGHT_PX, total * size.row);
  const lastTop = Math.max(0, total - visible);
  const step = lastTop > 0 ? (height - size.view) / lastTop : size.row;
  const top = Math.max(0, Math.min(position.row ?? lastTop, lastTop));
  // Change the range of rendered rows only every `OVERSCAN` rows, not on every row scrolled. Each
  // insertion of rows is costly, because the browser evaluates the page's `:has()` rules again.
  const batch = Math.floor(top / OVERSCAN) * OVERSCAN;
  const first = Math.max(0, batch - OVERSCAN);
  const end = Math.min(total, batch + Math.ceil(visible) + 2 * OVERSCAN);
  const lastStep = useRef(step);
  useLayoutEffect(() => {
    // If the user scrolled to this position, the table is already there. Scroll it anyway if the
    // row height has changed, as it does when a phone is rotated.
    const isRescaled = Math.abs(step - lastStep.current) * top >= 1;
    if (position.isScrolled && !isRescaled) return;
    lastStep.current = step;
    table.current?.scrollTo({ top: top * step });
  }, [table, position, top, step]);
  return {
    rows: Array.from({ length: end - first }, (_, index) => first + index),
    top,
    height,
    perPage: Math.max(1, Math.floor(visible)),
    offsetOf: (row: number): number => Math.round(row * size.row + top * (step - size.row)),
    /** Returns the nearest scroll position at which `row` is in view. */
    showing: (row: number): ScrollPosition => ({
      row: Math.min(row, Math.max(top, row + 1 - visible)),
    }),
    scrolled: ({
      currentTarget: { scrollTop, scrollHeight, clientHeight },
    }: UIEvent): ScrollPosition => {
      const expected = position.row === null ? scrollHeight - clientHeight : top * step;
      return Math.abs(scrollTop - expected) < 2
        ? position
        : { row: scrollTop / step, isScrolled: true };
    },
  };
}

export type VirtualRows = ReturnType<typeof useVirtualRows>;
