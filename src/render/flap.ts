/** Part of a replica's value as drawn on its split-flap display: one digit, or a unit word. */
import { textWidth } from './text-width.ts';

export interface Piece {
  readonly text: string;
  /** The piece's first cell; `cells` is the number of cells it spans. */
  readonly at: number;
  readonly cells: number;
  readonly isWord: boolean;
}

/** Font size of words (WORD) and width of a cell (CELL), relative to the digits' font size. */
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
