/** Finds likely mistakes in a user's protocol that do not prevent it from running. */
import type { AnyNode, Program } from 'acorn';
import type { ProtocolWarning } from '../problem.ts';

/** Returns every syntax node under `root`, including `root`, outermost first. */
export function listSyntaxNodes(root: AnyNode): AnyNode[] {
  const values: object[] = [root];
  for (const value of values)
    for (const part of Object.values(value))
      if (typeof part === 'object' && part !== null) values.push(part);
  return values.filter((value): value is AnyNode => 'type' in value);
}

export const startLineOf = ({ loc }: AnyNode): number => loc!.start.line;

const nameOf = (node?: AnyNode | null): string | undefined =>
  node && 'name' in node ? node.name : undefined;

function assignedIn(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left;
  return node.type === 'UpdateExpression' ? node.argument : undefined;
}

/** Maps each top-level name to the syntax node of its function, class or value. */
const definitionsIn = ({ body }: Program) =>
  new Map(
    body.flatMap((statement): [string | undefined, AnyNode][] => {
      if (statement.type === 'FunctionDeclaration' || statement.type === 'ClassDeclaration')
        return [[statement.id.name, statement]];
      if (statement.type !== 'VariableDeclaration') return [];
      return statement.declarations.flatMap(({ id, init }) => (init ? [[nameOf(id), init]] : []));
    }),
  );

/**
 * Warns about a handler declared as `onMessage(node, message)`. The second parameter is really the
 * sender's number, so such a handler would treat that number as the message.
 */
function missingSender(handler?: AnyNode): ProtocolWarning[] {
  if (!handler || !('params' in handler) || handler.params.length !== 2) return [];
  const second = handler.params[1]!;
  const name = nameOf(second);
  const isUsedAsMessage =
    name === undefined
      ? second.type === 'ObjectPattern' || second.type === 'ArrayPattern'
      : /^(m|msg|message)$/.test(name) ||
        listSyntaxNodes(handler).some(
          (node) => node.type === 'MemberExpression' && nameOf(node.object) === name,
        );
  return isUsedAsMessage ? [{ kind: 'no-sender', detail: '', line: startLineOf(handler) }] : [];
}

/**
 * Returns true if `maker`, a class or factory function, creates objects that change a private field
 * or a captured variable.
 *
 * The sandbox evaluates the top level of the source afresh for each event, so any change to a
 * top-level object is lost. To expose that mistake, it freezes top-level objects. But freezing does
 * not cover private fields or captured variables, so changes to them would be lost silently.
 */
function hidesState(maker: AnyNode): boolean {
  const nodes = listSyntaxNodes(maker);
  const changedIn = (inner: AnyNode) =>
    listSyntaxNodes(inner).flatMap((node) => assignedIn(node) ?? []);
  if (maker.type === 'ClassDeclaration' || maker.type === 'ClassExpression')
    return nodes
      .filter((node) => node.type === 'MethodDefinition' && node.kind !== 'constructor')
      .flatMap(changedIn)
      .some(
        (target) =>
          target.type === 'MemberExpression' && target.property.type === 'PrivateIdentifier',
      );
  if (!('params' in maker)) return false;
  const { body, params } = maker;
  const statements = body.type === 'BlockStatement' ? body.body : [];
  const variables = statements.flatMap((statement) =>
    statement.type === 'VariableDeclaration' ? statement.declarations.map(({ id }) => id) : [],
  );
  const captured = new Set([...params, ...variables].flatMap((pattern) => nameOf(pattern) ?? []));
  const results =
    body.type === 'BlockStatement'
      ? statements.filter(({ type }) => type === 'ReturnStatement')
      : [body];
  return results
    .flatMap(listSyntaxNodes)
    .filter((node) => 'params' in node)
    .flatMap(changedIn)
    .some((target) => target.type === 'Identifier' && captured.has(target.name));
}

/**
 * Warns if the user's code builds its own version object (a value of a key, with its timestamp) by
 * copying another. It looks for two patterns: `{ ...version, value, time }` anywhere, and `{
 * ...version, value }` as a direct argument of `put` or `reply`.
 */
function ownVersions(program: Program): ProtocolWarning[] {
  const nodes = listSyntaxNodes(program);
  const stored = new Set<AnyNode>(
    nodes.flatMap((node) =>
      node.type === 'CallExpression' &&
      node.callee.type === 'MemberExpression' &&
      ['put', 'reply'].includes(nameOf(node.callee.property) ?? '')
        ? node.arguments
        : [],
    ),
  );
  return nodes.flatMap((node) => {
    if (node.type !== 'ObjectExpression') return [];
    const keys = node.properties.map((property) =>
      'key' in property ? nameOf(property.key) : '...',
    );
    const isVersion =
      keys.includes('...') && keys.includes('value') && (keys.includes('time') || stored.has(node));
    return isVersion ? { kind: 'own-version' as const, detail: '', line: startLineOf(node) } : [];
  });
}

export function lintProgram(program: Program): ProtocolWarning[] {
  const definitions = definitionsIn(program);
  const resets = [...definitions].flatMap(([name, value]): ProtocolWarning[] => {
    if (!name || !('callee' in value)) return [];
    const callee = nameOf(value.callee);
    const maker = callee === undefined ? value.callee : definitions.get(callee);
    return maker && hidesState(maker)
      ? [{ kind: 'reset', detail: name, line: startLineOf(value) }]
      : [];
  });
  return [...resets, ...missingSender(definitions.get('onMessage')), ...ownVersions(program)];
}
