/**
 * Migrates a file's JSON to the current field names, while keeping track of each field's line in
 * the original text.
 */
import type { Migration, Parsed, Problem, AppliedRename } from '../../engine/internal.ts';
import { readJson } from './json.ts';
import type { ParsedJson } from './json.ts';

export function migrateParsedJson(json: ParsedJson, migrate: Migration): ParsedJson {
  const renamings: AppliedRename[] = [];
  const value = migrate(json.value, (renaming) => renamings.push(renaming));
  const lineOf = (path: string): number => {
    // The file may use an older name for this field or for one of its ancestors. Find the renaming
    // of the deepest such field. Parents are listed before their children, so that is the last
    // match.
    const found = renamings.findLast((renaming) => `${path}.`.startsWith(`${renaming.path}.`));
    return json.lineOf(found ? found.writtenPath + path.slice(found.path.length) : path);
  };
  return { ...json, value, lineOf };
}

export const withLineNumber = (json: ParsedJson, problem: Problem): Problem => ({
  ...problem,
  parameters: { ...problem.parameters, line: json.lineOf(problem.path) },
});

/** Reads JSON text, migrates it, and validates it with `parse`. */
export function parseMigratedJson<T>(
  text: string,
  migrate: Migration,
  parse: (data: unknown) => Parsed<T>,
): Parsed<T> {
  const read = readJson(text);
  if (!read.ok) return read;
  const json = migrateParsedJson(read.value, migrate);
  const parsed = parse(json.value);
  return parsed.ok ? parsed : { ok: false, problem: withLineNumber(json, parsed.problem) };
}
