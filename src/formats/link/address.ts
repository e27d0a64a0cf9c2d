/** Reads an address as chat apps, mail and people pass it on. The page and the commands all read links through this. */

/** What a sentence, a bracket or a chat app leaves after an address, also escaped. The last is Hindi's full stop. */
const TRAILING = /(?:[\s.,;:!)\]>'"*।”’…]|%(?:0[AD]|2[0279CE]|3E|5D|E0%A5%A4|E2%80%..)){1,9}$/i;
/** A run's link, or the short address of a lesson's step. */
const FRAGMENT = /^\d+\.[\w-]*|^[\w-]+/;
/** Where a mail filter has escaped the `#` of either. */
const ESCAPED_HASH = /%(?:25)?23(?=\d+\.[\w-]{4}|[a-z-]+-\d)/i;

export interface Address {
  /** Everything before the query. */
  readonly page: string;
  /** Without `?`. */
  readonly query: string;
  /** Without `#`. Null if the address has none. */
  readonly fragment: string | null;
}

export function readAddress(text: string): Address {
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

/** The fragment of an address. A text without `#` is taken as a fragment. */
export const fragmentIn = (text: string): string =>
  readAddress(text).fragment ?? readAddress(`#${text.trim()}`).fragment!;

export const queryIn = (text: string): URLSearchParams =>
  new URLSearchParams(readAddress(text).query);
