/**
 * Parses a URL that may have been altered on its way through a chat app, an email or a sentence.
 * Both the web page and the CLI read all share links through this module.
 */

/**
 * Matches the punctuation and whitespace that can end up after a URL in running text, whether
 * literal or percent-encoded. `।` is the Hindi full stop.
 */
const TRAILING = /(?:[\s.,;:!)\]>'"*।”’…]|%(?:0[AD]|2[0279CE]|3E|5D|E0%A5%A4|E2%80%..)){1,9}$/i;
/**
 * Matches the valid start of a fragment: either an encoded run (`1.…`), or the short name of a
 * lesson step, such as `pending-4`.
 */
const FRAGMENT = /^\d+\.[\w-]*|^[\w-]+/;
/**
 * Matches a `#` that a mail filter has percent-encoded. It matches only if an encoded run or the
 * short name of a lesson step follows.
 */
const ESCAPED_HASH = /%(?:25)?23(?=\d+\.[\w-]{4}|[a-z-]+-\d)/i;

/** A URL, split into its parts. */
export interface UrlParts {
  /** The part of the URL before the query. */
  readonly page: string;
  /** The query string, without the leading `?`. */
  readonly query: string;
  /** The fragment without the leading `#`, or null if the URL has no fragment. */
  readonly fragment: string | null;
}

/** Splits a URL into its parts, undoing damage such as trailing punctuation or an escaped `#`. */
export function parseUrlParts(text: string): UrlParts {
  const unescaped = text.includes('#') ? text : text.replace(ESCAPED_HASH, '#');
  const [before = '', fragment] = unescaped.trim().split(/#+/);
  const [page = '', ...queries] = before.split('?');
  const parts = queries.flatMap((query) => query.split(/&(?:amp;)?/));
  return {
    page,
    query: parts.map((part) => part.replace(TRAILING, '')).join('&'),
    fragment: fragment === undefined ? null : (FRAGMENT.exec(fragment)?.[0] ?? fragment),
  };
}

/**
 * Returns the fragment of a URL. If the text has no `#`, the whole text is treated as a fragment.
 */
export const fragmentIn = (text: string): string =>
  parseUrlParts(text).fragment ?? parseUrlParts(`#${text.trim()}`).fragment!;

export const queryIn = (text: string): URLSearchParams =>
  new URLSearchParams(parseUrlParts(text).query);
