/** Checks a protocol's source without running it, and wraps it as a function that returns its declarations. */
import { parse } from 'acorn';
import type { AnyNode, Pattern, Program } from 'acorn';
import { ProtocolError } from '../problem.ts';
import { HANDLERS } from '../types.ts';

/** On the source's first line, so that line numbers stay. */
const STRICT = "'use strict';";

const lineOf = ({ loc }: AnyNode): number => loc!.start.line;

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
    const detail = message.replace(/ \(\d+:\d+\)$/, '');
    throw new ProtocolError({ cause: 'syntax', detail, line: loc?.line ?? 1 });
  }
}

/** A handler must finish within its event, and there are no modules. */
function refuseUnavailable(program: Program): void {
  const pending: unknown[] = [program];
  for (const value of pending) {
    if (typeof value !== 'object' || value === null) continue;
    const node = value as AnyNode;
    const keyword = 'async' in node && node.async ? 'async' : /^(Im|Ex)port/.exec(node.type)?.[0];
    if (keyword)
      throw new ProtocolError({
        cause: 'unavailable',
        detail: keyword.toLowerCase(),
        line: lineOf(node),
      });
    pending.push(...Object.values(node));
  }
}

function namesIn(pattern: Pattern | null): string[] {
  if (pattern?.type === 'Identifier') return [pattern.name];
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap(namesIn);
  if (pattern?.type === 'RestElement') return namesIn(pattern.argument);
  if (pattern?.type === 'AssignmentPattern') return namesIn(pattern.left);
  if (pattern?.type !== 'ObjectPattern') return [];
  return pattern.properties.flatMap((each) => namesIn('value' in each ? each.value : each));
}

export interface PreparedSource {
  readonly code: string;
  /** The line of each top-level declaration. */
  readonly lines: ReadonlyMap<string, number>;
}

export function prepareSource(source: string): PreparedSource {
  const program = parseSource(source);
  refuseUnavailable(program);
  const lines = new Map<string, number>();
  const [functions, constants, classes]: [string[], string[], string[]] = [[], [], []];
  for (const statement of program.body) {
    const line = lineOf(statement);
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
  const handlers = HANDLERS.filter((name) => lines.has(name));
  const lists = [functions, constants, classes].map((names) => `[${names.join()}]`);
  const code = `(() => {${STRICT}${source}\n;return [{${handlers.join()}},${lists.join()}]})`;
  return { code, lines };
}
