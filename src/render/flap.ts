/** Splits a replica's value into digits and unit words for its map label, which looks like a split-flap board. */
import { textWidth } from './text-width.ts';

export interface Piece {
  readonly text: string;
  /** A value is drawn in a row of equal character cells. This piece starts at cell `at` and spans `cells` of them. */
  readonly at: number;
  readonly cells: number;
  readonly isWord: boolean;
}

/**
 * Relative to the digits' font size: `WORD` is the font size of words in a value, and `CELL` is the width of one
 * digit's cell.
 */
const WORD = 0.6;
const CELL = 0.6;

export function piecesOf(value: string): readonly Piece[] {
  let at = 0;
  return (value.match(/\s*[\p{L}\p{M}]+\s*|./gu) ?? []).map((text) => {
    const isWord = /\p{L}/u.test(text);
    const cells = isWord ? Math.ceil(textWidth(text, WORD) / CELL) : 1;
    const piece = { text, at, cells, isWord };
    at += cells;
    return piece;
  });
}

export const flapCellCount = (value: string): number =>
  piecesOf(value).reduce((sum, { cells }) => sum + cells, 0);
