/** Vocabulary for each kind of stored value, so that one sentence per language serves all data types. */

/** What a key stores: a quantity such as rupees or likes, or a structure such as a list. */
export type ValueKind =
  | 'rupees'
  | 'minutes'
  | 'platform'
  | 'score'
  | 'likes'
  | 'seats'
  | 'pieces'
  | 'count'
  | 'board'
  | 'list'
  | 'text';

/**
 * Templates with a system's own words for one kind of data. In a template, `#` is replaced by the
 * number, and `|` separates alternative forms:
 * - With two forms, they are the singular and the plural, as in "# seat|# seats".
 * - With three or more forms, they are the names of the values 0, 1, 2 and so on. The last form is
 *   also used for any other value.
 */
export type TermTemplates = Readonly<
  Partial<Record<'value' | 'write' | 'read' | 'noun', string | undefined>> & {
    /** Formats the number that replaces `#` in the `value` template. */
    format?: ((n: number) => string) | undefined;
  }
>;

/** The kind of value that a text describes, optionally with a system's own words for it. */
export type ValueSubject = ValueKind | (TermTemplates & { readonly kind: ValueKind });

/** A `T` for each kind of write that a client can request. */
export type ByWriteKind<T> = Readonly<Record<'pay' | 'add' | 'write', T>>;

export interface ValueNouns {
  /** Formats an amount, e.g. "₹400" or "4 minutes". */
  readonly formatAmount: (n: number) => string;
  /** Singular and plural noun for a change, e.g. "payment". */
  readonly changeSingular: string;
  readonly changePlural: string;
  /** Noun for the record that holds the value, e.g. "wallet" or "board". */
  readonly recordNoun: string;
}

export const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * Formats a match score that is stored as one number. The last digit is the second team's goals, so
 * 21 means 2–1.
 */
export const scoreText = (n: number): string => `${Math.trunc(n / 10)}–${Math.abs(n % 10)}`;
