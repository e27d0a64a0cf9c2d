import { BREAKPOINTS } from '../../kit/breakpoints.ts';

const STEP = 8;
const MARGIN = 4;
/** Covering a control is this many times worse than covering as much text. */
const CONTROL_WEIGHT = 1000;
const CONTROLS =
  ':is(a[href], button, input, select, summary, .map-snip):not(.toast *, [inert] *, details:not([open]) > * *)';

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Overlap of two boxes including a margin, in square pixels. */
const overlap = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left) + 2 * MARGIN) *
  Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) + 2 * MARGIN);

const coveredBy = (toast: Box, boxes: readonly Box[]): number =>
  boxes.reduce((sum, box) => sum + overlap(toast, box), 0);

/** Returns the [right, up] offset that moves `toast` within `area` clear of `controls` and, if it can, of `texts`. */
export function toastOffset(
  toast: Box,
  area: Box,
  texts: readonly Box[],
  controls: readonly Box[] = [],
): readonly [number, number] {
  const rises = [0];
  for (let up = STEP; toast.top - up >= area.top; up += STEP) rises.push(up);
  for (let down = STEP; toast.bottom + down <= area.bottom; down += STEP) rises.push(-down);
  let best: readonly [number, number] = [0, 0];
  let least = Infinity;
  for (const up of rises) {
    for (const x of [0, area.left - toast.left, area.right - toast.right]) {
      const moved = {
        left: toast.left + x,
        right: toast.right + x,
        top: toast.top - up,
        bottom: toast.bottom - up,
      };
      const covered = coveredBy(moved, texts) + CONTROL_WEIGHT * coveredBy(moved, controls);
      if (covered < least) [best, least] = [[x, up], covered];
      if (least === 0) return best;
    }
  }
  return best;
}

const boxesOf = (selector: string): Box[] =>
  [...document.querySelectorAll(selector)]
    .map((one) => one.getBoundingClientRect())
    .filter(({ width }) => width > 1);

export function positionToast(toast: HTMLElement): void {
  toast.style.translate = '';
  if (getComputedStyle(toast.parentElement!).position === 'static') return;
  const box = toast.getBoundingClientRect();
  const place = toast.parentElement!.getBoundingClientRect();
  const [map = place] = boxesOf('.map, .lanes');
  const area = matchMedia(BREAKPOINTS.wide).matches
    ? {
        left: place.left + STEP,
        right: place.right - STEP,
        top: map.top + STEP,
        bottom: map.bottom - STEP,
      }
    : { left: box.left, right: box.right, top: box.top, bottom: innerHeight };
  const texts = boxesOf('.map text, .lent, .lesson-said, .panel');
  const [x, up] = toastOffset(box, area, texts, boxesOf(CONTROLS));
  toast.style.translate = `${x}px ${-up}px`;
}
