import { expect, test } from 'vitest';
import type { WriteColumn, WritesSnapshot } from '../../src/engine/internal.ts';
import { placeColumns } from '../../src/views/mechanism/log/layout.ts';

const column = (id: string, rank: number, more: Partial<WriteColumn> = {}): WriteColumn => ({
  id,
  rank,
  count: 1,
  index: null,
  terms: [],
  skipped: 0,
  marks: [],
  cells: [{ state: 'confirmed', clients: [] }],
  ...more,
});

test('writes too wide for their room give way by rank, and leave their count and marks to the next', () => {
  const columns = [column('a', 1), column('b', 2, { skipped: 4, marks: ['cut'] }), column('c', 0)];
  const snapshot: WritesSnapshot = { view: 'writes', rows: [], sides: [], marks: [], columns };
  const placed = (availableWidth: number) => placeColumns(snapshot, 3, availableWidth, () => 4);
  expect(placed(20).flatMap((slot) => slot.column?.id ?? [])).toEqual(['a', 'b', 'c']);
  const narrow = placed(12);
  expect(narrow.slice(0, 3)).toMatchObject([
    { id: 'a' },
    { skipped: 5 },
    { id: 'c', marks: ['cut'] },
  ]);
  expect(narrow.reduce((sum, { width }) => sum + width, 0)).toBeLessThanOrEqual(12);
});
