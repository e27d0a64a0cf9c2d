import { BREAKPOINTS } from '../../base/breakpoints.ts';

const STEP = 8;
const MARGIN = 4;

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

/**
 * Returns the [right, up] offset that moves `toast` within `area` so that it overlaps `obstacles` as little as
 * possible.
 */
export function toastOffset(
  toast: Box,
  area: Box,
  obstacles: readonly Box[],
): readonly [number, number] {
  const within = obstacles.filter((box) => overlap(box, area) > 0);
  let best: readonly [number, number] = [0, 0];
  let least = Infinity;
  for (let up = 0; toast.top - up >= area.top; up += STEP) {
    for (const x of [0, area.left - toast.left, area.right - toast.right]) {
      const moved = {
        left: toast.left + x,
        right: toast.right + x,
        top: toast.top - up,
        bottom: toast.bottom - up,
      };
      const covered = within.reduce((sum, box) => sum + overlap(moved, box), 0);
      if (covered < least) [best, least] = [[x, up], covered];
      if (least === 0) return best;
    }
  }
  return best;
}

export function positionToast(toast: HTMLElement): void {
  toast.style.translate = '';
  if (getComputedStyle(toast.parentElement!).position === 'static') return;
  if (!matchMedia(BREAKPOINTS.wide).matches) {
    // Keep the toast from covering a lesson's caption or the button in the share link's banner.
    const above = [...document.querySelectorAll('.lent, .lesson-said')];
    const minTop = Math.max(0, ...above.map((one) => one.getBoundingClientRect().bottom));
    const { top } = toast.getBoundingClientRect();
    if (top < minTop) toast.style.translate = `0 ${minTop - top}px`;
    return;
  }
  const place = toast.parentElement!.getBoundingClientRect();
  const mapBounds = document.querySelector('.map, .lanes')?.getBoundingClientRect();
  const obstacles = document.querySelectorAll('.map text, .map button, .map a, .map-snip');
  const area = { left: place.left + STEP, right: place.right - STEP, bottom: place.bottom };
  const [x, up] = toastOffset(
    toast.getBoundingClientRect(),
    { ...area, top: (mapBounds?.top ?? 0) + STEP },
    [...obstacles].map((one) => one.getBoundingClientRect()).filter(({ width }) => width > 0),
  );
  toast.style.translate = `${x}px ${-up}px`;
}
