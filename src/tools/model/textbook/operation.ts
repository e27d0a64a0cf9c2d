/**
 * Parses a single read or write in any of the notations that textbooks and exams use, such as
 * `W(x)a` or `read x -> 1`.
 */

export interface ParsedOperation {
  readonly kind: 'read' | 'write';
  /** The number of the process, if the operation includes it, as `w1(x, a)` does. */
  readonly processNumber: string | undefined;
  readonly key: string;
  /** The value as it was typed, or undefined if the text has none. */
  readonly value: string | undefined;
  readonly length: number;
}

const WORD = String.raw`[\p{L}\p{M}\p{N}_]+`;
const VALUE = String.raw`(?<value>"[^"]*"|'[^']*'|“[^”]*”|‘[^’]*’|[⊥∅]|-?\d+\.\d+|-?${WORD})`;
const KEY = String.raw`(?<key>\p{L}[\p{L}\p{M}\p{N}_]*)`;
const LONG_VERB = 'write|read|put|get|set';
const VERB = String.raw`(?<verb>${LONG_VERB}|wr|rd|w|r)(?:_?(?<process>\d+))?`;
const ARROW = String.raw` ?(?:->|=>|<-|:=|==|[→⇒←=:]|returns?\b) ?`;
/**
 * Matches the start of the next operation. A word after a space is taken as a value only if it does
 * not match this.
 */
const NEXT_OPERATION = String.raw`(?:${LONG_VERB}|wr|rd|w|r)(?:_?\d+)? ?[([]|(?:${LONG_VERB})\b|[wr][xyz]\d`;
const AFTER_BRACKET = String.raw`(?:${ARROW}| (?!${NEXT_OPERATION}))?`;
const ACKNOWLEDGED = String.raw`(?:${ARROW}(?:ok|ack|done)\b)?`;

/** The supported notations. They are tried in order, and the first match is used. */
const SPELLINGS = [
  // w(x, 1) and W[x=1]
  String.raw`${VERB} ?[([] *${KEY} *(?:,|${ARROW}) *${VALUE} *[)\]]${ACKNOWLEDGED}`,
  // W(x)1 and R(x) -> 1
  String.raw`${VERB} ?[([] *${KEY} *[)\]](?:${AFTER_BRACKET}${VALUE})?`,
  // write(1) and read() -> 1, which name no key because there is only one register
  String.raw`${VERB} ?\( *${VALUE} *\)${ACKNOWLEDGED}`,
  String.raw`${VERB} ?\( *\)(?:${AFTER_BRACKET}${VALUE})?`,
  // write x=1, read x -> 1 and W X,1
  String.raw`${VERB} ${KEY}(?:(?:${ARROW}|,(?=\d)| (?!${NEXT_OPERATION}))${VALUE})?`,
  // Rx=1 and Wx1
  String.raw`(?<verb>[wr])(?<key>[a-z])${ARROW}${VALUE}`,
  String.raw`(?<verb>[wr])(?<key>[a-z])(?<value>\d+|nil\b)`,
].map((pattern) => new RegExp(pattern, 'iuy'));

const REPLY = /^(?:ok|ack|done)$/i;
const DEFAULT_KEY = 'x';

/** Parses the operation that starts at `column`, or returns null if there is none. */
export function parseOperationAt(line: string, column: number): ParsedOperation | null {
  for (const spelling of SPELLINGS) {
    spelling.lastIndex = column;
    const match = spelling.exec(line);
    if (!match) continue;
    const { verb, process, key = DEFAULT_KEY, value } = match.groups!;
    const kind = /^(?:r|get)/i.test(verb!) ? 'read' : 'write';
    // In `write(x) -> ok`, `ok` is the reply and not the written value, which is missing.
    const isReply = kind === 'write' && REPLY.test(value ?? '');
    return {
      kind,
      processNumber: process,
      key,
      value: isReply ? undefined : value,
      length: match[0].length,
    };
  }
  return null;
}

/**
 * Returns the value without its quotes, or null if it is a word for no value, such as NIL or null.
 */
export function parseTextbookValue(spelled: string): string | null {
  if (/^["'“‘]/.test(spelled)) return spelled.slice(1, -1);
  return /^(?:nil|null|none|undefined|[⊥∅])$/i.test(spelled) ? null : spelled;
}

/** Formats a value, with quotes if necessary, so that `parseOperationAt` parses it back unchanged. */
export function formatTextbookValue(value: string | null): string {
  if (value === null) return 'NIL';
  const isPlain = new RegExp(`^-?${WORD}$`, 'u').test(value) && parseTextbookValue(value) === value;
  if (isPlain && !REPLY.test(value)) return value;
  return value.includes('"') ? `'${value}'` : `"${value}"`;
}

/** Parses an assignment such as `x = 0` or `x = y = 0`. Returns null for any other text. */
export function parseAssignment(text: string): { keys: string[]; value: string } | null {
  const pattern = new RegExp(String.raw`^(?<keys>(?:${WORD} *:?= *)+)${VALUE}$`, 'u');
  const { keys, value } = pattern.exec(text)?.groups ?? {};
  return keys && value ? { keys: keys.split(/[ :=]+/).filter(Boolean), value } : null;
}
