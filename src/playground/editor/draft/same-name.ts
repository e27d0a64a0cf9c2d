import { nameOrId } from '../../../ui/text/names.ts';

/** Maps ids to the names under which they are displayed. */
export type ShownNames = Readonly<Record<string, string>>;

const folded = (name: string): string => name.normalize('NFKC').toLowerCase().replace(/[_-]/g, ' ');

/**
 * Returns true if a reader would take two ids for the same name, as with `mumbai`, `Mumbai` and, in
 * Hindi, `मुंबई`.
 */
export function areConfusableIds(a: string, b: string, shownAs: ShownNames = {}): boolean {
  const formsOf = (id: string): string[] => [id, nameOrId(shownAs, id)].map(folded);
  return formsOf(a).some((form) => formsOf(b).includes(form));
}
