/** Renames fields in unvalidated data, guided by a table that has the same shape as the data. */
import { normalizeForMatching, hasTooManyItems } from '../validation/spelling.ts';

/** The renames for one field of a stored file, including those for the fields nested inside it. */
export interface RenameTable {
  /** The field's current name. */
  readonly to?: string;
  /** The renames for an object's fields, keyed by old name. A string is short for `{ to }`. */
  readonly fields?: Readonly<Record<string, RenameTable | string>>;
  /**
   * The renames for each item of a list, or for each value of a record whose keys the user chooses.
   */
  readonly each?: RenameTable;
  /** Renames each key of a record whose keys the user chooses. */
  readonly key?: (key: string) => string;
  /** Rewrites a string value that names something, such as a setting's path. */
  readonly text?: (text: string) => string;
  /** Chooses the table for an object whose renames depend on its contents. */
  readonly choose?: (data: object) => RenameTable;
}

/** A report of one name that was changed. */
export interface AppliedRename {
  /** The path of the renamed item in the result. */
  readonly path: string;
  /** The path of the renamed item in the input. */
  readonly writtenPath: string;
  readonly from: string;
  readonly to: string;
}

/**
 * Returns a field's current name, and the table for its value. Names match in any letter case. A
 * name that is already current is returned as it was written.
 */
function lookUp({ fields = {}, each, key }: RenameTable, written: string): [string, RenameTable?] {
  if (each) return [key?.(written) ?? written, each];
  const typed = normalizeForMatching(written);
  for (const [old, field] of Object.entries(fields)) {
    const inner = typeof field === 'string' ? { to: field } : field;
    if (typed === old.toLowerCase()) return [inner.to ?? written, inner];
    if (typed === inner.to?.toLowerCase()) return [written, inner];
  }
  return [written];
}

/** Replaces the old field names in a dot-separated path with their current names. */
export function applyRenamesToPath(root: RenameTable, path: string): string {
  let table = root;
  const names = path.split('.').map((written) => {
    const [name, inner = {}] = lookUp(table, written);
    table = inner;
    return name;
  });
  return names.join('.');
}

/**
 * Returns `data` with its old names replaced, or the same object if nothing is renamed. The order
 * of fields is kept, because a run's hash depends on it. If an object has a field under both its
 * old and its new name, the old name is kept, so that validation rejects it.
 */
export function applyRenames<T>(
  data: T,
  root: RenameTable,
  report?: (renaming: AppliedRename) => void,
): T {
  function visit(value: unknown, given: RenameTable, path: string, writtenPath: string): unknown {
    if (typeof value === 'string') {
      const to = given.text?.(value) ?? value;
      if (to !== value) report?.({ path, writtenPath, from: value, to });
      return to;
    }
    if (typeof value !== 'object' || value === null || hasTooManyItems(value)) return value;
    const table = given.choose?.(value) ?? given;
    let isChanged = false;
    const entries = Object.entries(value).map(([from, item]) => {
      const [to, inner] = lookUp(table, from);
      if (!inner || (to !== from && isTaken(value, table, to))) return [from, item] as const;
      const here = joinPath(path, to);
      const there = joinPath(writtenPath, from);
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

const isTaken = (data: object, table: RenameTable, name: string): boolean =>
  Object.hasOwn(data, name) && lookUp(table, name)[0] === name;

const joinPath = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);
