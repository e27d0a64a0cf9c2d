/** A toy data type, a purse of banknotes that gives no change. It shows that a new type needs only one `DataKind` object. */
import type { DataKind } from '../../../src/engine/datatypes/record.ts';
import type { Content } from '../../../src/engine/model.ts';

const VALUES = [500, 200, 100, 50] as const;

const notesIn = ({ is }: Content): readonly number[] => (is ?? []) as readonly number[];
const purse = (notes: readonly number[]): Content => ({
  data: notes.reduce((sum, note) => sum + note, 0),
  is: notes,
});

/** Splits an amount into banknotes, largest first, dropping any remainder. */
function inNotes(amount: number): readonly number[] {
  let left = amount;
  return VALUES.flatMap((value) => {
    const count = Math.floor(left / value);
    left -= count * value;
    return Array.from({ length: count }, () => value);
  });
}

/** Pays exactly `amount`, using the largest banknotes first. Returns the notes left, or null on failure. */
function without(notes: readonly number[], amount: number): readonly number[] | null {
  const left = [...notes];
  let open = amount;
  for (const value of VALUES) {
    while (open >= value && left.includes(value)) {
      left.splice(left.indexOf(value), 1);
      open -= value;
    }
  }
  return open === 0 ? left : null;
}

export const notes: DataKind = {
  name: 'notes',
  initial: (written) => purse(inNotes(written)),
  change: (seen, change) => {
    if (change.kind === 'act') return null;
    if (change.kind === 'add') return purse([...notesIn(seen), ...inNotes(change.amount)]);
    const left = without(notesIn(seen), change.amount);
    return left && purse(left);
  },
  show: (content) => ({ as: 'list', items: notesIn(content).map(String) }),
};
