/**
 * A strict streaming parser for EDN (github.com/edn-format/edn), the format of Jepsen and Knossos.
 * Existing libraries report no positions, and accept `[1 2)` or truncated input.
 *
 * The output is JSON-like: keywords, characters and map keys become strings, lists and sets become
 * arrays, and tags are dropped. Symbols become `EdnSymbol`. A set's elements are sorted, so that
 * equal sets give equal arrays.
 *
 * That output loses some differences, such as that between `:a` and `"a"`. So the parser can also
 * produce a value's "exact form", in which strings, characters and floating-point numbers keep
 * their EDN notation, and sets are marked as sets.
 *
 * The input arrives in chunks. If a chunk ends inside a value, the parser rewinds to the start of
 * that value, and parses it again once more text has arrived.
 */
import { EXACT_SET_KEY, formatEdnCharacter, formatExactForm } from './exact-form.ts';
import { RECORD_LIMITS } from './limits.ts';
import { HistoryFileError, inputExcerpt } from './problem.ts';
import { withSortedKeys } from './raw-event.ts';

export type Edn =
  | null
  | boolean
  | number
  | string
  | EdnSymbol
  | readonly Edn[]
  | { readonly [name: string]: Edn };

/**
 * An EDN symbol (an unquoted word). Jepsen's error fields may contain symbols; anywhere else, one is probably a
 * corrupted `nil` or keyword.
 */
export class EdnSymbol {
  readonly word: string;

  constructor(word: string) {
    this.word = word;
  }
}

/** Thrown when the buffer ends inside a value and more input may follow. */
class NeedMoreInput extends Error {}

const SPACE = /[\s,]+/y;
const COMMENT = /;[^\r\n]*/y;
const TOKEN = /[^\s,;"()[\]{}\\]+/y;
const PLAIN = /[^"\\]*/y;
const CHARACTER = /\\(?:[a-zA-Z0-9]+|\S)/uy;
const SMALL_INTEGER = /^[1-9]\d{0,14}$/;
const NUMBER = /^[+-]?(?:0|[1-9]\d*)(?:N|(?:\.\d*)?(?:[eE][+-]?\d+)?M?)$/;
/** Ratios, and the hex addresses in Clojure's printed objects. Both are kept as strings. */
const OTHER_NUMBER = /^[+-]?(?:\d+\/\d+|0x[\da-fA-F]+)$/;
const CLOSES: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' };
const ESCAPES = new Map(Object.entries({ t: '\t', r: '\r', n: '\n', b: '\b', f: '\f', '"': '"' }));
ESCAPES.set('\\', '\\');
const CHARACTERS = new Map(
  Object.entries({
    newline: '\n',
    return: '\r',
    space: ' ',
    tab: '\t',
    formfeed: '\f',
    backspace: '\b',
  }),
);

export class EdnParser {
  private text = '';
  private offset = 0;
  private ended = false;
  /** Line number of `text[linesCountedTo]`. */
  private line: number;
  private linesCountedTo = 0;
  /**
   * When the buffer ends inside a value, parsing is retried only once the buffer has reached this
   * length. The length doubles on each retry, to avoid quadratic work.
   */
  private retryAtLength = 0;
  /**
   * The items of all lists that are still being parsed, as one stack. Only the first `itemCount`
   * entries are valid. A file can have a million lists, and sharing one buffer avoids growing a new
   * array for each of them.
   */
  private readonly items: Edn[] = [];
  private itemCount = 0;
  /** Top-level comments skipped by `next` or `peek`. History metadata is read from these. */
  readonly comments: string[] = [];

  private readonly isExact: boolean;

  constructor(line = 1, isExact = false) {
    this.line = line;
    this.isExact = isExact;
  }

  push(text: string): void {
    this.lineAt(this.offset);
    // Use `join` instead of `+`. It creates a flat string instead of a rope, and a flat string is
    // faster to index.
    this.text = [this.text.slice(this.offset), text].join('');
    this.linesCountedTo = 0;
    this.offset = 0;
  }

  end(): void {
    this.ended = true;
  }

  get lineNumber(): number {
    return this.lineAt(this.offset);
  }

  get rest(): string {
    return this.text.slice(this.offset);
  }

  /** Returns the next value's first character, '' at the end, or null if more input is needed. */
  peek(): string | null {
    return this.parseOrRewind(() => {
      this.skip(0);
      if (!this.ended && this.offset === this.text.length) throw new NeedMoreInput();
      return this.text.charAt(this.offset);
    });
  }

  /**
   * If the next value is a list whose items are lists or maps, steps inside it and returns true. Otherwise returns
   * false, or null if more input is needed.
   */
  enterList(): boolean | null {
    return this.parseOrRewind(() => {
      const from = this.offset;
      if (!/[[(]/.test(this.text.charAt(from))) return false;
      this.offset++;
      this.skip(0);
      if (!this.ended && this.offset === this.text.length) throw new NeedMoreInput();
      if (/^[^[({#\])]/.test(this.text.slice(this.offset, this.offset + 1))) {
        this.offset = from;
        return false;
      }
      return true;
    });
  }

  /** Consumes the closing bracket of the list opened on line `since`. Call after `peek`. */
  leaveList(opener: string, since: number): void {
    if (this.text[this.offset] !== CLOSES[opener]) this.throwMismatchedBracket(opener, since);
    this.offset++;
  }

  private throwMismatchedBracket(opener: string, since: number): never {
    const closer = this.text.charAt(this.offset);
    throw new HistoryFileError('mismatched', this.lineNumber, { opener, closer, since });
  }

  /** Returns the next value and its text, or null if more input is needed. */
  next(): { readonly value: Edn; readonly source: string } | null {
    const from = this.offset;
    return this.parseOrRewind(() => ({
      value: this.readValue(0),
      source: this.text.slice(from, this.offset),
    }));
  }

  /** Runs the parser function `read`. If the input ends too early, rewinds for a later retry and returns null. */
  private parseOrRewind<T>(read: () => T): T | null {
    const { offset } = this;
    const size = this.text.length - offset;
    if (!this.ended && size < Math.min(this.retryAtLength, RECORD_LIMITS.event)) return null;
    const comments = this.comments.length;
    try {
      const found = read();
      this.retryAtLength = 0;
      return found;
    } catch (error) {
      if (!(error instanceof NeedMoreInput)) throw error;
      this.offset = offset;
      this.itemCount = 0;
      this.comments.length = comments;
    }
    if (size > RECORD_LIMITS.event) {
      throw new HistoryFileError('too-long', this.lineNumber, { limit: RECORD_LIMITS.event });
    }
    this.retryAtLength = size * 2;
    return null;
  }

  private lineAt(position: number): number {
    if (position < this.linesCountedTo) {
      // The position lies before the part that is already counted, so count backwards. This happens
      // only when an error points to an earlier opening bracket.
      return this.line - newlines(this.text, position, this.linesCountedTo);
    }
    this.line += newlines(this.text, this.linesCountedTo, position);
    this.linesCountedTo = position;
    return this.line;
  }

  private throwUnclosed(from: number): never {
    if (!this.ended) throw new NeedMoreInput();
    throw new HistoryFileError('unclosed', this.lineAt(from), { opener: this.text[from]! });
  }

  private match(pattern: RegExp): string | null {
    pattern.lastIndex = this.offset;
    if (!pattern.test(this.text)) return null;
    return this.text.slice(this.offset, (this.offset = pattern.lastIndex));
  }

  private skip(depth: number): void {
    for (;;) {
      let code = this.text.charCodeAt(this.offset);
      while (code === 32 || code === 44 || code === 10) code = this.text.charCodeAt(++this.offset);
      // Fast path: stop at ASCII that cannot start whitespace or a comment (34 is `"`, 35 `#`, 59 `;`).
      if (code === 34 || (code > 35 && code !== 59 && code < 128)) return;
      this.match(SPACE);
      if (this.text[this.offset] === ';') {
        const comment = this.match(COMMENT)!;
        if (this.offset === this.text.length && !this.ended) throw new NeedMoreInput();
        if (depth === 0) this.comments.push(comment);
      } else if (this.text.startsWith('#_', this.offset)) {
        this.offset += 2;
        this.readValue(depth + 1);
      } else return;
    }
  }

  private readValue(depth: number): Edn {
    if (depth > RECORD_LIMITS.depth) {
      throw new HistoryFileError('too-deep', this.lineAt(this.offset), {
        limit: RECORD_LIMITS.depth,
      });
    }
    this.skip(depth);
    const from = this.offset;
    const first = this.text[from];
    if (first === undefined) {
      if (!this.ended) throw new NeedMoreInput();
      throw new HistoryFileError('breaks-off', this.lineAt(from));
    }
    if (first === '{') return this.readMap(depth);
    if (first === '[' || first === '(') return this.readItems(depth);
    if (first === '"') return this.isExact ? JSON.stringify(this.string()) : this.string();
    if (first === '\\')
      return this.isExact ? formatEdnCharacter(this.readCharacter()) : this.readCharacter();
    if (first === '}' || first === ']' || first === ')') {
      throw new HistoryFileError('unopened', this.lineAt(from), { closer: first });
    }
    if (this.text.startsWith('#{', from)) {
      this.offset++;
      const elements = sortedElements(this.readItems(depth));
      return this.isExact ? { [EXACT_SET_KEY]: elements } : elements;
    }
    const token = this.match(TOKEN)!;
    if (this.offset === this.text.length && !this.ended) throw new NeedMoreInput();
    if (token.startsWith('#') && !token.startsWith('##')) return this.readValue(depth + 1);
    const known = atom(token);
    if (this.isExact && typeof known === 'number' && /[.eEM]/.test(token))
      return `${known}${Number.isInteger(known) ? '.0' : ''}${token.endsWith('M') ? 'M' : ''}`;
    return known === undefined ? this.throwBadToken(token, from) : known;
  }

  /**
   * Parses consecutive plain integers. This is a fast path for histories whose values are lists,
   * which consist mostly of integers. It stops at any other token, at an integer of over 15 digits,
   * and at an integer that may continue in the next chunk of input.
   */
  private readIntegers(): void {
    const { text, items } = this;
    // Never index past the end of the text, because V8 would then deoptimise `charCodeAt`.
    const end = text.length;
    let from = this.offset;
    let value = 0;
    for (let at = from; at < end; at++) {
      const code = text.charCodeAt(at);
      if (code >= 48 && code <= 57) {
        value = 10 * value + code - 48;
        if (value === 0 || at - from >= 15) break;
        continue;
      }
      if (at === from || (code !== 32 && code !== 44 && code !== 93)) break;
      items[this.itemCount++] = value;
      value = 0;
      from = code === 93 ? at : at + 1;
      if (code === 93) break;
    }
    this.offset = from;
  }

  private throwBadToken(token: string, from: number): never {
    throw new HistoryFileError('not-edn', this.lineAt(from), { text: inputExcerpt(token) });
  }

  private readItems(depth: number): Edn[] {
    const from = this.offset++;
    const first = this.itemCount;
    while (!this.consumeClosingBracket(from, depth)) {
      const { offset } = this;
      if (depth < RECORD_LIMITS.depth) this.readIntegers();
      if (this.offset > offset) continue;
      const value = this.readValue(depth + 1);
      this.items[this.itemCount++] = value;
    }
    const items = this.items.slice(first, this.itemCount);
    this.itemCount = first;
    return items;
  }

  private readMap(depth: number): Edn {
    const from = this.offset++;
    let fields: Record<string, Edn> = {};
    while (!this.consumeClosingBracket(from, depth)) {
      const key = this.readValue(depth + 1);
      const name = this.isExact && typeof key === 'object' ? formatExactForm(key) : ednKeyName(key);
      if (Object.hasOwn(fields, name)) {
        throw new HistoryFileError('twice', this.lineAt(this.offset), {
          field: inputExcerpt(name),
        });
      }
      if (this.consumeClosingBracket(from, depth)) {
        throw new HistoryFileError('odd-map', this.lineAt(this.offset), {
          field: inputExcerpt(name),
        });
      }
      const value = this.readValue(depth + 1);
      // Define `__proto__` through an object literal, because assigning to it would set the
      // prototype.
      if (name === '__proto__') fields = { ...fields, [name]: value };
      else fields[name] = value;
    }
    return fields;
  }

  /** Consumes a closing bracket if one is next. Throws unless it matches the opening bracket at position `from`. */
  private consumeClosingBracket(from: number, depth: number): boolean {
    this.skip(depth + 1);
    const here = this.text[this.offset];
    if (here === undefined) this.throwUnclosed(from);
    if (here !== '}' && here !== ']' && here !== ')') return false;
    const opener = this.text[from]!;
    if (here !== CLOSES[opener]) this.throwMismatchedBracket(opener, this.lineAt(from));
    this.offset++;
    return true;
  }

  private string(): string {
    const from = this.offset++;
    let text = '';
    for (;;) {
      text += this.match(PLAIN) ?? '';
      const next = this.text[this.offset++];
      if (next === '"') return text;
      const escape = next === undefined ? undefined : this.text[this.offset++];
      if (escape === undefined) this.throwUnclosed(from);
      if (escape === 'u') {
        if (this.text.length < this.offset + 4) this.throwUnclosed(from);
        const digits = this.text.slice(this.offset, (this.offset += 4));
        if (!/^[\da-fA-F]{4}$/.test(digits)) this.throwBadToken(`\\u${digits}`, from);
        text += String.fromCharCode(Number.parseInt(digits, 16));
      } else text += ESCAPES.get(escape) ?? this.throwBadToken(`\\${escape}`, from);
    }
  }

  private readCharacter(): string {
    const from = this.offset;
    const token = this.match(CHARACTER);
    if (this.offset === this.text.length && !this.ended) throw new NeedMoreInput();
    const name = token?.slice(1) ?? '';
    if (/^.$/su.test(name)) return name;
    const code = /^u([\da-fA-F]{4})$/.exec(name)?.[1];
    if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
    return CHARACTERS.get(name) ?? this.throwBadToken(`\\${name}`, from);
  }
}

function atom(token: string): Edn | undefined {
  if (token === 'nil') return null;
  if (token === 'true') return true;
  if (token === 'false') return false;
  if (token.startsWith(':')) return token.length > 1 ? token.slice(1) : undefined;
  if (SMALL_INTEGER.test(token)) return Number(token);
  if (NUMBER.test(token)) return number(token);
  if (/^[+-]?\d/.test(token)) return OTHER_NUMBER.test(token) ? token : undefined;
  return new EdnSymbol(token);
}

/** Converts an EDN map key, which can be any value, to a JavaScript property name. */
export function ednKeyName(key: Edn): string {
  if (key instanceof EdnSymbol) return key.word;
  return typeof key === 'string' ? key : JSON.stringify(withSortedKeys(key));
}

function sortedElements(elements: Edn[]): Edn[] {
  if (elements.every((element) => typeof element === 'number'))
    return elements.sort((a, b) => a - b);
  return elements
    .map((element) => ({ element, name: JSON.stringify(withSortedKeys(element)) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ element }) => element);
}

/** Parses a number. An integer outside the safe range is kept as a string of digits. */
function number(token: string): number | string {
  const digits = token.replace(/[NM]$/, '');
  const value = Number(digits);
  return Number.isSafeInteger(value) || !/^[+-]?\d+$/.test(digits) ? value : digits;
}

function newlines(text: string, from: number, to: number): number {
  let count = 0;
  const part = text.slice(from, to);
  for (let at = part.indexOf('\n'); at >= 0; at = part.indexOf('\n', at + 1)) count++;
  for (let at = part.indexOf('\r'); at >= 0; at = part.indexOf('\r', at + 1))
    if (text[from + at + 1] !== '\n') count++;
  return count;
}

/** Returns `value`, or throws if it contains an EDN symbol (a bare word), which could be mistaken for data. */
export function rejectSymbols<T extends Edn | undefined>(value: T, line: number): T {
  if (value instanceof EdnSymbol)
    throw new HistoryFileError('not-edn', line, { text: inputExcerpt(value.word) });
  if (Array.isArray(value)) {
    for (const part of value as readonly Edn[])
      if (typeof part === 'object') rejectSymbols(part, line);
  } else if (typeof value === 'object' && value !== null) {
    for (const part of Object.values(value)) rejectSymbols(part, line);
  }
  return value;
}

/** Parses the first value of a short text (null if there is none) and returns the remaining text. */
export function parseEdnValue(text: string, line: number): { value: Edn; rest: string } {
  const reader = new EdnParser(line);
  reader.push(text);
  reader.end();
  const value = reader.peek() === '' ? null : reader.next()!.value;
  return { value, rest: reader.rest.trim() };
}

const HAS_FLOAT = /\d[.eEM]/;
const HAS_EXACT_FORM = /["\\]|#\{|\d[.eEM]/;

/**
 * Parses the values of one history's operations a second time, in exact form (see the top of this
 * file).
 */
export class ExactFormParser {
  private isSet = false;

  /**
   * Returns the exact form of an event, or undefined if that form is not needed or would add
   * nothing. `source` is the event's text, which must be valid EDN. `f` and `value` are the event's
   * already parsed operation name and value.
   */
  of(f: unknown, value: unknown, source: string): Edn | undefined {
    this.isSet ||= f === 'add' || f === 'broadcast';
    // `parts` are the values that the checker will compare, so only they decide whether a second
    // parse is needed. For a read of a set, they are the set's elements. These are usually
    // integers, which need no exact form. Skipping the parse saves much time, because reads make up
    // most of a set's history.
    const parts: readonly unknown[] =
      this.isSet && f === 'read' && Array.isArray(value) ? value : [value];
    const areNumbers = parts.every((part) => typeof part === 'number');
    if (value === null || !(areNumbers ? HAS_FLOAT : HAS_EXACT_FORM).test(source)) return undefined;
    const reader = new EdnParser(1, true);
    reader.push(source);
    reader.end();
    return reader.next()?.value;
  }
}
