import { useState } from 'react';
import type { KeyboardEvent } from 'react';
import type { WriteCell, WriteColumn } from '../../../engine/internal.ts';
import { useActions } from '../../../kit/context.ts';
import type { PlacedRow } from './layout.ts';

/** The cell that the keyboard is on, at column `x` and row `y`. It stays with its write while the columns move. */
export function useCursor(columns: readonly WriteColumn[], rows: readonly PlacedRow[]) {
  const { openPanel } = useActions();
  const [cursor, setCursor] = useState({ row: 0, id: '' });
  const known = columns.findIndex(({ id }) => id === cursor.id);
  const [x, y] = [known < 0 ? columns.length - 1 : known, Math.min(cursor.row, rows.length - 1)];
  const open = (cell: WriteCell | null | undefined) => {
    if (cell && cell.request !== null) openPanel('operations', [cell.request]);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const moves: Record<string, readonly [number, number]> = {
      ArrowLeft: [x - 1, y],
      ArrowRight: [x + 1, y],
      ArrowUp: [x, y - 1],
      ArrowDown: [x, y + 1],
      Home: [0, y],
      End: [columns.length - 1, y],
    };
    const move = moves[event.key];
    if (event.altKey || x < 0 || (!move && event.key !== 'Enter')) return;
    event.preventDefault();
    if (!move) open(columns[x]!.cells[rows[y]!.at]);
    else if (columns[move[0]] && rows[move[1]])
      setCursor({ row: move[1], id: columns[move[0]]!.id });
  };

  const choose = (row: number, { id, cells }: WriteColumn) => {
    setCursor({ row, id });
    open(cells[rows[row]!.at]);
  };
  return { x, y, onKeyDown, choose };
}
