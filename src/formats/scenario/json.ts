/**
 * A lenient JSON parser for files that people write by hand or paste. It accepts comments, trailing
 * commas, Markdown code fences and Unicode spaces, and it never throws.
 *
 * Text that jsonc-parser would reject is first replaced with spaces of the same length. All offsets
 * therefore stay valid, and errors can name the right line and column.
 */
import { getLocation, getNodeValue, parseTree } from 'jsonc-parser';
import type { Node, ParseError } from 'jsonc-parser';
import { LIMITS, createLenientMatcher } from '../../engine/internal.ts';
import type { Parsed, Problem } from '../../engine/internal.ts';
import { firstSyntaxError } from './syntax-error.ts';

export interface ParsedJson {
  readonly value: unknown;
  /** Returns the 1-based line of the field at this path, or of its nearest existing ancestor. */
  readonly lineOf: (path: string) => number;
  /**
   * The paths of fields that appear more than once in an object, with different values. The last
   * value is used.
   */
  readonly duplicatePaths: readonly string[];
}

export const FILE_TOO_LONG_PROBLEM: Problem = {
  kind: 'too-large',
  path: '',
  parameters: { limit: LIMITS.text, of: 'characters' },
};

export function readJson(written: string): Parsed<ParsedJson> {
  const { text, tooDeepOffset } = blankIgnoredText(unfenced(written));
  const lineAt = (offset: number): number => text.slice(0, offset).split(/\r\n|\r|\n/).length;
  const refused = (problem: Problem): Parsed<ParsedJson> => ({ ok: false, problem });
  if (tooDeepOffset !== null) {
    const path = getLocation(text, tooDeepOffset).path.join('.');
    const parameters = { limit: LIMITS.depth, of: 'levels', line: lineAt(tooDeepOffset) };
    return refused({ kind: 'too-large', path, parameters });
  }
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true });
  const syntaxError = firstSyntaxError(text, errors);
  if (!root || syntaxError) {
    const { why, found, offset } = syntaxError ?? { why: 'empty', found: '', offset: 0 };
    const column =
      offset - Math.max(...['\r', '\n'].map((end) => text.lastIndexOf(end, offset - 1)));
    const parameters = { why, found, line: lineAt(offset), column };
    return refused({ kind: 'not-json', path: '', parameters });
  }
  const lineOf = (path: string): number => lineAt(offsetOf(root, path));
  // jsonc-parser's objects have no prototype, which confuses error messages, so clone them into ordinary objects.
  const value = structuredClone(getNodeValue(root)) as unknown;
  return {
    ok: true,
    value: { value, lineOf, duplicatePaths: [...new Set(duplicateFields(root))] },
  };
}

const blank = (text: string): string => text.replace(/[^\r\n]/g, ' ');

/** Blanks out a Markdown code fence and the prose around it, preserving offsets. */
function unfenced(text: string): string {
  const [first, last, ...others] = text.matchAll(/^[ \t]*(?:```|~~~).*$/gm);
  if (!first || others.length > 0) return text;
  const from = first.index + first[0].length;
  // If there is only one code fence marker, just blank it out. An incomplete copy and paste can
  // leave such a marker behind.
  if (!last) return text.slice(0, first.index) + blank(first[0]) + text.slice(from);
  return blank(text.slice(0, from)) + text.slice(from, last.index) + blank(text.slice(last.index));
}

/** Harmless text that the parser would reject: `#` comments and non-standard whitespace. */
const IGNORED = String.raw`(?:#.*|[^\S \r\n]|[\u200B\uFEFF])+`;
/** A quoted string, which may be unterminated. */
const STRING = String.raw`"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"?`;
const COMMENT = String.raw`//.*|/\*[^]*?(?:\*/|$)`;
/** Finds brackets and `IGNORED` text. Also matches whole strings and comments, to skip what is inside them. */
const MARK = new RegExp(String.raw`${STRING}|${COMMENT}|([{[])|([}\]])|(${IGNORED})`, 'g');

/**
 * Replaces `#` comments and non-standard whitespace with blanks, preserving offsets. `tooDeepOffset` is the offset at
 * which the text nests too deeply for the parser, or null.
 */
function blankIgnoredText(text: string): {
  readonly text: string;
  readonly tooDeepOffset: number | null;
} {
  const parts: string[] = [];
  let done = 0;
  let depth = 0;
  for (const { 1: opens, 2: closes, 3: ignored, index: at } of text.matchAll(MARK)) {
    if (opens && ++depth > LIMITS.depth) return { text, tooDeepOffset: at };
    if (closes) depth--;
    if (!ignored) continue;
    parts.push(text.slice(done, at), blank(ignored));
    done = at + ignored.length;
  }
  return { text: parts.join('') + text.slice(done), tooDeepOffset: null };
}

/**
 * Returns the offset in the text of the field at this path, or of its nearest existing ancestor.
 */
function offsetOf(root: Node, path: string): number {
  let node = root;
  let offset = root.offset;
  const steps = path.split('.');
  for (const [at, first] of steps.entries()) {
    const names = (node.children ?? []).map(({ type, children }, index) =>
      String(type === 'property' ? children?.[0]?.value : index),
    );
    // A field name may itself contain dots, so first try the rest of the path as one name.
    const rest = steps.slice(at).join('.');
    const step = names.includes(rest) ? rest : first;
    // Fall back to a loose match, because the path uses canonical field names and the text may
    // spell them differently.
    const name = names.includes(step) ? step : createLenientMatcher(names)(step);
    const part = node.children?.[names.lastIndexOf(name ?? step)];
    if (!part) break;
    ({ offset } = part);
    node = part.type === 'property' ? part.children![1]! : part;
  }
  return offset;
}

function duplicateFields(node: Node, path: readonly string[] = []): string[] {
  const seen = new Map<unknown, Node>();
  const serialized = (value: Node): string => JSON.stringify(getNodeValue(value));
  return (node.children ?? []).flatMap((part, index) => {
    if (part.type !== 'property') return duplicateFields(part, [...path, String(index)]);
    const [{ value: name }, value] = part.children as [Node, Node];
    const here = [...path, String(name)];
    const before = seen.get(name);
    seen.set(name, value);
    const within = duplicateFields(value, here);
    return before && serialized(before) !== serialized(value)
      ? [here.join('.'), ...within]
      : within;
  });
}
