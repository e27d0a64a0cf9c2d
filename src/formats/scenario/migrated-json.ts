/** Migrates a file's JSON, and still finds the line of each field. */
import type { Migration, Parsed, Problem, Renaming } from '../../engine/internal.ts';
import { readJson } from './json.ts';
import type { ParsedJson } from './json.ts';

export function migratedJson(json: ParsedJson, migrate: Migration): ParsedJson {
  const renamings: Renaming[] = [];
  const value = migrate(json.value, (renaming) => renamings.push(renaming));
  const lineOf = (path: string): number => {
    // A field is reported before those inside it, so the last that matches is the nearest.
    const found = renamings.findLast((renaming) => `${path}.`.startsWith(`${renaming.path}.`));
    return json.lineOf(found ? found.writtenPath + path.slice(found.path.length) : path);
  };
  return { ...json, value, lineOf };
}

export const withLine = (json: ParsedJson, problem: Problem): Problem => ({
  ...problem,
  parameters: { ...problem.parameters, line: json.lineOf(problem.path) },
});

/** Reads JSON text, migrates it, and validates it with `parse`. */
export function readMigrated<T>(
  text: string,
  migrate: Migration,
  parse: (data: unknown) => Parsed<T>,
): Parsed<T> {
  const read = readJson(text);
  if (!read.ok) return read;
  const json = migratedJson(read.value, migrate);
  const parsed = parse(json.value);
  return parsed.ok ? parsed : { ok: false, problem: withLine(json, parsed.problem) };
}
