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
    // Find the most specific renaming that covers this path. A parent field's renaming is listed
    // before its children's, so the last match is the most specific.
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
