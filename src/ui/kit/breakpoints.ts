/**
 * Named media queries. Use `@media (--wide)` in a stylesheet, and `matchMedia(BREAKPOINTS.wide)` in
 * a script.
 */
export const BREAKPOINTS = {
  /** The side column and panels fit beside the map. */
  wide: '(min-width: 56.25em) and (min-height: 37.5em)',
  compact: '(width < 56.25em), (height < 37.5em)',
  narrow: '(width < 56.25em)',
  short: '(height < 37.5em)',
  /**
   * A very small viewport, such as at 400 % zoom. No element may have a fixed position, and the
   * whole page scrolls.
   */
  tiny: '(height < 18.75em) and (width < 35em)',
  'small-laptop': '(56.25em <= width < 70em) and (height >= 37.5em)',
  'landscape-phone': '(orientation: landscape) and (width >= 35em) and (height < 37.5em)',
} as const;
