/**
 * Lets a file use a plain name in place of a field's released name. Aliases are resolved as the file is read, so
 * validation, links and output see released names only. The names are listed in alias-tables.ts.
 */
import { folded } from '../../engine/internal.ts';
import type { Parsed, Problem } from '../../engine/internal.ts';
import { readJson } from './json.ts';
import type { ParsedJson } from './json.ts';

/** The aliases at one place in a file, and below it. */
export interface Aliases {
  /** The plain name of this field. */
  readonly alias?: string;
  /** By released name. */
  readonly fields?: Readonly<Record<string, Aliases>>;
  /** Applies to each item of a list, or each value of a record whose keys the user chooses. */
  readonly itemAliases?: Aliases;
  /** For a string that names something, such as a setting's path: returns its released spelling. */
  readonly resolveText?: (text: string) => string;
  /** The same for each key of a record. */
  readonly resolveKey?: (key: string) => string;
}

/** Finds the field that `written` names, in any letter case. `name` is `written` unless that is an alias. */
function lookUp({ fields = {}, itemAliases, resolveKey }: Aliases, written: string) {
  if (itemAliases) return { name: resolveKey?.(written) ?? written, aliases: itemAliases };
  const typed = folded(written);
  for (const [name, aliases] of Object.entries(fields)) {
    if (typed === name.toLowerCase()) return { name: written, aliases };
    if (typed === aliases.alias?.toLowerCase()) return { name, aliases };
  }
  return { name: written, aliases: undefined };
}

/** Replaces the aliases in a dotted path with released names. */
export function resolvePath(root: Aliases, path: string): string {
  let aliases = root;
  const names = path.split('.').map((written) => {
    const field = lookUp(aliases, written);
    aliases = field.aliases ?? {};
    return field.name;
  });
  return names.join('.');
}

/** Rewrites a problem or warning, so that it names fields as the user wrote them. */
export type AsWritten = <T extends Pick<Problem, 'path' | 'parameters'> & { kind: string }>(
  problem: T,
) => T;

const joined = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);
const withParent = (names: readonly string[], index: number): string =>
  joined(names[index - 1] ?? '', names[index]!);

/** Resolves the aliases of one input, and remembers how the user spelled them. */
export class AliasResolver {
  /** The first field that was given under both of its names. */
  conflict: Problem | null = null;
  private readonly root: Aliases;
  private readonly writtenPaths = new Map<string, string>();
  /** By `name` and by `parent.name`, for paths that do not start at the file's root, such as that of a setting. */
  private readonly spellingsInFile = new Map<string, string>();
  private readonly writtenTexts = new Map<string, string>();

  constructor(root: Aliases) {
    this.root = root;
  }

  resolve(value: unknown, aliases = this.root, path = '', writtenPath = ''): unknown {
    if (typeof value === 'string') return this.resolveText(value, aliases);
    if (typeof value !== 'object' || value === null) return value;
    const seen = new Map<string, string>();
    const entries = Object.entries(value).map(([written, item]): [string, unknown] => {
      const { name, aliases: inner } = lookUp(aliases, written);
      if (!inner) return [written, item];
      const [here, writtenHere] = [joined(path, name), joined(writtenPath, written)];
      if (inner.alias !== undefined || aliases.resolveKey) {
        const other = seen.get(inner.alias ?? name);
        if (other !== undefined) {
          const parameters = { with: other, how: 'either' };
          this.conflict ??= { kind: 'contradicts', path: writtenHere, parameters };
        }
        seen.set(inner.alias ?? name, written);
        this.writtenPaths.set(here, writtenHere);
        this.rememberNames(here, writtenHere);
      }
      return [name, this.resolve(item, inner, here, writtenHere)];
    });
    return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
  }

  private resolveText(written: string, { resolveText }: Aliases): string {
    const text = resolveText?.(written) ?? written;
    if (text === written) return text;
    this.writtenTexts.set(text, written);
    this.rememberNames(text, written);
    return text;
  }

  private rememberNames(path: string, writtenPath: string): void {
    const names = path.split('.');
    for (const [index, written] of writtenPath.split('.').entries()) {
      if (written !== names[index])
        this.spellingsInFile.set(names[index]!, written).set(withParent(names, index), written);
    }
  }

  writtenPath(path: string): string {
    const names = path.split('.');
    const prefix = (last: number): string => names.slice(0, last + 1).join('.');
    const last = names.findLastIndex((_, index) => this.writtenPaths.has(prefix(index)));
    const rest = names
      .map((name, index) => this.spellingsInFile.get(withParent(names, index)) ?? name)
      .slice(last + 1);
    return rest.reduce(joined, this.writtenPaths.get(prefix(last)) ?? '');
  }

  /** A missing field was not written at all, so it gets the name that the manual uses. */
  private pathForMissingField(path: string): string {
    const { alias } = path
      .split('.')
      .reduce((aliases, name) => lookUp(aliases, name).aliases ?? {}, this.root);
    return this.writtenPath(path).replace(/[^.]+$/, (name) => alias ?? name);
  }

  readonly asWritten: AsWritten = (problem) => {
    const { kind, path } = problem;
    const parameters = { ...problem.parameters };
    const id = this.writtenTexts.get(String(parameters['id']));
    if (id !== undefined) parameters['id'] = id;
    // A warning's `name` is either its own field or one of the user's ids.
    const namesField = path.endsWith(String(parameters['name']));
    for (const key of ['with', 'setting', ...(namesField ? ['name'] : [])]) {
      const text = parameters[key];
      if (typeof text === 'string')
        parameters[key] = text.replace(/\w[\w.-]*/g, (field) => this.writtenPath(field));
    }
    return {
      ...problem,
      path: kind === 'missing' ? this.pathForMissingField(path) : this.writtenPath(path),
      parameters,
    };
  };
}

/** A file's JSON under its released names, which `lineOf` takes too. */
export interface ResolvedJson extends ParsedJson {
  readonly asWritten: AsWritten;
}

const withLine = (problem: Problem, line: number): Problem => ({
  ...problem,
  parameters: { ...problem.parameters, line },
});

export function resolveAliases(json: ParsedJson, aliases: Aliases): Parsed<ResolvedJson> {
  const resolver = new AliasResolver(aliases);
  const value = resolver.resolve(json.value);
  const { conflict, asWritten } = resolver;
  if (conflict) return { ok: false, problem: withLine(conflict, json.lineOf(conflict.path)) };
  const lineOf = (path: string): number => json.lineOf(resolver.writtenPath(path));
  return { ok: true, value: { ...json, value, lineOf, asWritten } };
}

/** The problem with its line in the file, and in the file's spelling. */
export const located = (json: ResolvedJson, problem: Problem): Problem =>
  withLine(json.asWritten(problem), json.lineOf(problem.path));

/** Reads JSON text, resolves its aliases, and validates it with `parse`. */
export function readWithAliases<T>(
  text: string,
  aliases: Aliases,
  parse: (data: unknown) => Parsed<T>,
): Parsed<T> {
  const read = readJson(text);
  const json = read.ok ? resolveAliases(read.value, aliases) : read;
  if (!json.ok) return json;
  const parsed = parse(json.value.value);
  return parsed.ok ? parsed : { ok: false, problem: located(json.value, parsed.problem) };
}
