/**
 * A parser for strict JSON that builds jsonc-parser's syntax tree several times faster, by leaving validation to
 * JSON.parse.
 */
import type { Node, NodeType } from 'jsonc-parser';

/** Pattern for a quoted string, which may be unterminated. */
export const STRING = String.raw`"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"?`;
const TOKEN = new RegExp(String.raw`${STRING}|[{}[\]]|[^\s,:{}[\]"]+`, 'g');

interface OpenNode extends Node {
  readonly children: Node[];
}

function isStrict(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function leaf(token: string, offset: number): Node {
  const value: unknown = JSON.parse(token);
  return { type: (value === null ? 'null' : typeof value) as NodeType, offset, length: 0, value };
}

/** Parses strict JSON into a syntax tree, or returns null. Nodes have offsets but no lengths or parents. */
export function strictTree(text: string): Node | null {
  if (!isStrict(text)) return null;
  const top: OpenNode = { type: 'array', offset: 0, length: 0, children: [] };
  const open = [top];
  for (const { 0: token, index: offset } of text.matchAll(TOKEN)) {
    const parent = open.at(-1)!;
    if (token === '}' || token === ']') {
      open.pop();
    } else if (parent.type === 'object') {
      const property: OpenNode = {
        type: 'property',
        offset,
        length: 0,
        children: [leaf(token, offset)],
      };
      parent.children.push(property);
      open.push(property);
    } else {
      if (parent.type === 'property') open.pop();
      const type = token === '{' ? 'object' : token === '[' ? 'array' : null;
      const group: OpenNode | null = type && { type, offset, length: 0, children: [] };
      parent.children.push(group ?? leaf(token, offset));
      if (group) open.push(group);
    }
  }
  return top.children[0]!;
}
