/**
 * Returns whether the figure inside `box` has rendered its map or interactive diagram, and is no
 * longer loading.
 */
export const isFigureDrawn = (box: Element): boolean =>
  box.querySelector('.map-sign, .dial') !== null &&
  box.querySelector('[aria-busy="true"]') === null;
