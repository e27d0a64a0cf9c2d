/** Renames fields in unvalidated data, by a table that has the shape of the data. */
import { folded, isOverlong } from '../validation/spelling.ts';

/** What to rename at one place in a file, and below it. */
export interface Renames {
  /** This field's name today. */
  readonly to?: string;
  /** By old name. A string is short for `{ to }`. */
  readonly fields?: Readonly<Record<string, Renames | string>>;
  /** For each item of a list, or each value of a record whose keys the user chooses. */
  readonly each?: Renames;
  /** For each key of such a record. */
  readonly key?: (key: string) => string;
  /** For a string that names something, such as a setting's path. */
  readonly text?: (text: string) => string;
  /** For an object whose table depends on what it holds. */
  readonly choose?: (data: object) => Renames;
}

export interface Renaming {
  /** Where it is in the result, and where it was in the input. */
  readonly path: string;
  readonly writtenPath: string;
  readonly from: string;
  readonly to: string;
}

/** Files may write a name in any letter case. One that is already today's name stays as it was written. */
function lookUp({ fields = {}, each, key }: Renames, written: string): [string, Renames?] {
  if (each) return [key?.(written) ?? written, each];
  const typed = folded(written);
  for (const [old, field] of Object.entries(fields)) {
    const inner = typeof field === 'string' ? { to: field } : field;
    if (typed === old.toLowerCase()) return [inner.to ?? written, inner];
    if (typed === inner.to?.toLowerCase()) return [written, inner];
  }
  return [written];
}

export function renamedPath(root: Renames, path: string): string {
  let table = root;
  const names = path.split('.').map((written) => {
    const [name, inner = {}] = lookUp(table, written);
    table = inner;
    return name;
  });
  return names.join('.');
}

/**
 * Keeps the order of fields, which a run's hash covers, and returns the same object if nothing is renamed. A field that
 * is there under both names keeps its old one, so that validation refuses it.
 */
export function renamed<T>(data: T, root: Renames, report?: (renaming: Renaming) => void): T {
  function visit(value: unknown, given: Renames, path: string, writtenPath: string): unknown {
    if (typeof value === 'string') {
      const to = given.text?.(value) ?? value;
      if (to !== value) report?.({ path, writtenPath, from: value, to });
      return to;
    }
    if (typeof value !== 'object' || value === null || isOverlong(value)) return value;
    const table = given.choose?.(value) ?? given;
    let isChanged = false;
    const entries = Object.entries(value).map(([from, item]) => {
      const [to, inner] = lookUp(table, from);
      if (!inner || (to !== from && isTaken(value, table, to))) return [from, item] as const;
      const here = joined(path, to);
      const there = joined(writtenPath, from);
      if (to !== from) report?.({ path: here, writtenPath: there, from, to });
      const result = visit(item, inner, here, there);
      isChanged ||= to !== from || !Object.is(result, item);
      return [to, result] as const;
    });
    if (!isChanged) return value;
    return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
  }
  return visit(data, root, '', '') as T;
}

const isTaken = (data: object, table: Renames, name: string): boolean =>
  Object.hasOwn(data, name) && lookUp(table, name)[0] === name;

const joined = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);
