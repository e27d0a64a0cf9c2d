/**
 * JSON as people keep it: with comments, with a comma after the last item, from a chat with its fence,
 * with spaces that no keyboard has. What is none is refused by its first flaw, with its place. Never
 * throws.
 */
import { getLocation, getNodeValue, parseTree } from 'jsonc-parser';
import type { Node, ParseError } from 'jsonc-parser';
import { LIMITS, matcher } from '../engine/index.ts';
import type { Parsed, Problem } from '../engine/index.ts';
import { flawOf } from './flaw.ts';
import { STRING, strictTree } from './strict-tree.ts';

export interface Json {
  readonly value: unknown;
  /** The line, from 1, of the field at this path; of what it is missing from, if it is. */
  readonly lineOf: (path: string) => number;
  /** Paths of fields that stand in an object again with another value: the last one counts. */
  readonly twice: readonly string[];
}

export function readJson(written: string): Parsed<Json> {
  const { text, deepAt } = plain(unfenced(written));
  const lineAt = (offset: number): number => text.slice(0, offset).split(/\r\n|\r|\n/).length;
  const refused = (problem: Problem): Parsed<Json> => ({ ok: false, problem });
  if (deepAt !== null) {
    const path = getLocation(text, deepAt).path.join('.');
    const parameters = { limit: LIMITS.depth, of: 'levels', line: lineAt(deepAt) };
    return refused({ kind: 'too-large', path, parameters });
  }
  const errors: ParseError[] = [];
  const root = strictTree(text) ?? parseTree(text, errors, { allowTrailingComma: true });
  const flaw = flawOf(text, errors);
  if (!root || flaw) {
    const { why, found, offset } = flaw ?? { why: 'empty', found: '', offset: 0 };
    const column =
      offset - Math.max(...['\r', '\n'].map((end) => text.lastIndexOf(end, offset - 1)));
    const parameters = { why, found, line: lineAt(offset), column };
    return refused({ kind: 'not-json', path: '', parameters });
  }
  const lineOf = (path: string): number => lineAt(offsetOf(root, path));
  // The library's objects have no prototype, and would be told of as null.
  const value = structuredClone(getNodeValue(root)) as unknown;
  return { ok: true, value: { value, lineOf, twice: [...new Set(twiceIn(root))] } };
}

const blank = (text: string): string => text.replace(/[^\r\n]/g, ' ');

/** Without the fence that a chat or a README puts round it, and what they say before and after. */
function unfenced(text: string): string {
  const [first, last, ...others] = text.matchAll(/^[ \t]*(?:```|~~~).*$/gm);
  if (!first || others.length > 0) return text;
  const from = first.index + first[0].length;
  // Half a fence comes of copying one line too few.
  if (!last) return text.slice(0, first.index) + blank(first[0]) + text.slice(from);
  return blank(text.slice(0, from)) + text.slice(from, last.index) + blank(text.slice(last.index));
}

/** What the parser has no word for, and nobody means anything by: `#` comments, and spaces of the web. */
const UNMEANT = String.raw`(?:#.*|[^\S \r\n]|[\u200B\uFEFF])+`;
const COMMENT = String.raw`//.*|/\*[^]*?(?:\*/|$)`;
/** Texts and comments are matched only to be passed over. */
const MARK = new RegExp(String.raw`${STRING}|${COMMENT}|([{[])|([}\]])|(${UNMEANT})`, 'g');

/**
 * The same text for the parser, every letter at its place. It recurses: `deepAt` is where more is nested
 * than any scenario needs.
 */
function plain(text: string): { readonly text: string; readonly deepAt: number | null } {
  const parts: string[] = [];
  let [done, depth] = [0, 0];
  for (const { 1: opens, 2: closes, 3: unmeant, index: at } of text.matchAll(MARK)) {
    if (opens && ++depth > LIMITS.depth) return { text, deepAt: at };
    if (closes) depth--;
    if (!unmeant) continue;
    parts.push(text.slice(done, at), blank(unmeant));
    done = at + unmeant.length;
  }
  return { text: parts.join('') + text.slice(done), deepAt: null };
}

/** Where the field begins that this path leads to, or the last one on the way that is there. */
function offsetOf(root: Node, path: string): number {
  let [node, offset] = [root, root.offset];
  const steps = path.split('.');
  for (const [at, first] of steps.entries()) {
    const names = (node.children ?? []).map(({ type, children }, index) =>
      String(type === 'property' ? children?.[0]?.value : index),
    );
    // The key of a system's sentence has dots of its own.
    const rest = steps.slice(at).join('.');
    const step = names.includes(rest) ? rest : first;
    // A path has the clean spelling, which the text need not have.
    const name = names.includes(step) ? step : matcher(names)(step);
    const part = node.children?.[names.lastIndexOf(name ?? step)];
    if (!part) break;
    ({ offset } = part);
    node = part.type === 'property' ? part.children![1]! : part;
  }
  return offset;
}

function twiceIn(node: Node, path: readonly string[] = []): string[] {
  const seen = new Map<unknown, Node>();
  const said = (value: Node): string => JSON.stringify(getNodeValue(value));
  return (node.children ?? []).flatMap((part, index) => {
    if (part.type !== 'property') return twiceIn(part, [...path, String(index)]);
    const [{ value: name }, value] = part.children as [Node, Node];
    const here = [...path, String(name)];
    const before = seen.get(name);
    seen.set(name, value);
    const within = twiceIn(value, here);
    return before && said(before) !== said(value) ? [here.join('.'), ...within] : within;
  });
}
