/**
 * Prepares a user's protocol for the sandbox, without running it. It parses the source, removes any
 * TypeScript types, and rejects what the sandbox cannot support: imports, async functions and
 * top-level variables other than constants. It then wraps the code in a function that returns the
 * top-level declarations.
 *
 * Every transformation keeps the code on its original lines, so that errors are reported with the
 * user's line numbers.
 */
import { parse } from 'acorn';
import type { Identifier, Pattern, Program } from 'acorn';
import { ProtocolError } from '../problem.ts';
import type { ProtocolWarning } from '../problem.ts';
import { RAFT_STATE_FUNCTION_NAME, HANDLER_NAMES } from '../types.ts';
import { startLineOf, listSyntaxNodes, lintProgram } from './lint.ts';

/**
 * The directive that is prepended to the source. It has no line break, so that line numbers do not
 * change.
 */
const STRICT = "'use strict';";

const syntaxError = (message: string, line: number): ProtocolError =>
  new ProtocolError({ cause: 'syntax', detail: message.replace(/ \(\d+:\d+\)$/, ''), line });

function parseSource(source: string): Program {
  try {
    const options = {
      ecmaVersion: 2023,
      locations: true,
      allowImportExportEverywhere: true,
    } as const;
    return parse(STRICT + source, options);
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } };
    throw syntaxError(message, loc?.line ?? 1);
  }
}

let stripTypes: ((source: string) => string) | undefined;

/**
 * Returns true if the source can be parsed without loading another parser. That is the case if the
 * source is plain JavaScript, or if the TypeScript parser is already loaded.
 */
export function hasParserFor(source: string): boolean {
  try {
    return Boolean(stripTypes ?? parseSource(source));
  } catch {
    return false;
  }
}

/**
 * Loads the TypeScript parser, unless `source` is plain JavaScript or the parser is already loaded.
 */
export async function loadParserFor(source: string): Promise<void> {
  if (!hasParserFor(source)) ({ stripTypes } = await import('./strip-types.ts'));
}

/** Parses the source, removing its TypeScript types only if it does not parse as JavaScript. */
function asJavaScript(source: string): { readonly text: string; readonly parsed: Program } {
  try {
    return { text: source, parsed: parseSource(source) };
  } catch (error) {
    if (!stripTypes) throw error;
    const text = withoutTypes(source, error as ProtocolError);
    return { text, parsed: parseSource(text) };
  }
}

/**
 * Removes the TypeScript types from a source that is not valid JavaScript. If the source is not
 * valid TypeScript either, there are two syntax errors to choose from. The error that is later in
 * the source is thrown, because it is more likely to be the real mistake.
 */
function withoutTypes(source: string, javaScriptError: ProtocolError): string {
  try {
    return stripTypes!(source);
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } };
    if (!loc || loc.line <= javaScriptError.problem.line!) throw javaScriptError;
    throw syntaxError(message, loc.line);
  }
}

/**
 * Throws if the program uses `async`, `import` or an unsupported `export`. A handler must finish
 * within its event, and the sandbox has no modules.
 */
function refuseUnavailable(program: Program): void {
  for (const node of listSyntaxNodes(program)) {
    const keyword = 'async' in node && node.async ? 'async' : /^(Im|Ex)port/.exec(node.type)?.[0];
    if (keyword)
      throw new ProtocolError({
        cause: 'unavailable',
        detail: keyword.toLowerCase(),
        line: startLineOf(node),
      });
  }
}

function namesIn(pattern: Pattern | null): string[] {
  if (pattern?.type === 'Identifier') return [pattern.name];
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap(namesIn);
  if (pattern?.type === 'RestElement') return namesIn(pattern.argument);
  if (pattern?.type === 'AssignmentPattern') return namesIn(pattern.left);
  if (pattern?.type !== 'ObjectPattern') return [];
  return pattern.properties.flatMap((property) =>
    namesIn('value' in property ? property.value : property),
  );
}

/**
 * Replaces each `export` keyword with spaces, so that lines and columns do not change, and returns
 * the exported names.
 *
 * The names are needed because a function called `raftState` has a special meaning only if it is
 * exported. Protocols saved by earlier releases contain no `export`, so a helper of theirs with
 * that name stays an ordinary function.
 */
function withoutExports(program: Program, text: string) {
  const exported = new Set<string>();
  let plain = text;
  const blank = (from: number, to: number): void => {
    plain = plain.slice(0, from) + plain.slice(from, to).replaceAll(/./g, ' ') + plain.slice(to);
  };
  const body = program.body.flatMap((statement): Program['body'] => {
    if (statement.type !== 'ExportNamedDeclaration' || statement.source) return [statement];
    const { start, end, declaration, specifiers } = statement;
    const names = specifiers.map(({ local }) => (local as Identifier).name);
    // Leave a renaming export (`export { a as b }`) in place, so that it is rejected later. The
    // code does not run as a module, so the name `b` would not exist.
    if (specifiers.some((specifier, at) => (specifier.exported as Identifier).name !== names[at]))
      return [statement];
    blank(start, declaration?.start ?? end);
    if (declaration?.type === 'VariableDeclaration')
      names.push(...declaration.declarations.flatMap(({ id }) => namesIn(id)));
    else if (declaration) names.push(declaration.id.name);
    for (const name of names) exported.add(name);
    return declaration ? [declaration] : [];
  });
  return { program: { ...program, body }, plain, exported };
}

/** A user's protocol, checked and converted into code that the sandbox can run. */
export interface PreparedSource {
  readonly code: string;
  /** The line number of each top-level declaration, by name. */
  readonly lines: ReadonlyMap<string, number>;
  /** True if the source exports a `raftState` function. */
  readonly declares: boolean;
  readonly warnings: readonly ProtocolWarning[];
}

/**
 * Checks a user's protocol and converts it into code that the sandbox can run. Throws a
 * `ProtocolError` if the source is invalid.
 */
export function prepareSource(source: string): PreparedSource {
  const { text, parsed } = asJavaScript(source);
  const { program, plain, exported } = withoutExports(parsed, STRICT + text);
  refuseUnavailable(program);
  const lines = new Map<string, number>();
  const functions: string[] = [];
  const constants: string[] = [];
  const classes: string[] = [];
  for (const statement of program.body) {
    const line = startLineOf(statement);
    const declare = (list: string[], name: string): void => {
      list.push(name);
      lines.set(name, line);
    };
    if (statement.type === 'FunctionDeclaration') declare(functions, statement.id.name);
    if (statement.type === 'ClassDeclaration') declare(classes, statement.id.name);
    if (statement.type !== 'VariableDeclaration') continue;
    for (const name of statement.declarations.flatMap(({ id }) => namesIn(id))) {
      const { kind } = statement;
      if (kind !== 'const')
        throw new ProtocolError({ cause: 'shared-variable', detail: `${kind} ${name}`, line });
      declare(constants, name);
    }
  }
  if (!lines.has('onRequest'))
    throw new ProtocolError({ cause: 'no-handler', detail: 'onRequest' });
  const handlers = HANDLER_NAMES.filter((name) => lines.has(name));
  const lists = [functions, constants, classes].map((names) => `[${names.join()}]`);
  const declares = exported.has(RAFT_STATE_FUNCTION_NAME) && lines.has(RAFT_STATE_FUNCTION_NAME);
  if (declares) lists.push(RAFT_STATE_FUNCTION_NAME);
  const code = `(() => {${plain}\n;return [{${handlers.join()}},${lists.join()}]})`;
  return { code, lines, declares, warnings: lintProgram(program) };
}
