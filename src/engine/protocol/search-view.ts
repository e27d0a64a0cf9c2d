/**
 * Lets a protocol say which details of its states, messages and journal do not affect future
 * behaviour.
 *
 * The whiteboard's search tries many orders of events, and skips states that it has already
 * explored. By ignoring these details, it can treat two states with the same future as one. A field
 * that a protocol does not list is compared in full, which is always safe.
 */
import type { Micros } from '../model.ts';

/** The helpers and options that the search passes to the functions of a `SearchView`. */
export interface SearchViewContext {
  /**
   * Converts a time to its rank among the other times. Use it for a time that is only ever compared
   * with other times.
   */
  readonly order: (time: Micros) => number;
  /**
   * Reduces a time to whether a timer had already fired by then. Use it for a time from which a
   * timeout is measured.
   */
  readonly era: (time: Micros) => number | string;
  readonly text: (value: unknown) => string;
  readonly mayTimeOut: boolean;
  readonly mayResend: boolean;
}

/**
 * Returns the part of a field's value that matters when states are compared, or undefined if the
 * field can be ignored.
 */
type FieldView = (value: never, context: SearchViewContext) => unknown;

export interface SearchView {
  /**
   * The function to apply to each field, by field name. It applies to fields of that name at any
   * depth.
   */
  readonly fields: Readonly<Record<string, FieldView>>;
  /**
   * Functions that match messages with the replies that replicas are waiting for. `awaitedIn` lists
   * the replies that a replica can still use. `of` returns the reply that a message carries or asks
   * for, and which end of the message waits for it. Without timeouts and retries, a message whose
   * reply is not awaited can never have an effect.
   */
  readonly replies?: {
    readonly awaitedIn: (state: never) => readonly string[];
    readonly of: (message: never) => { readonly reply: string; readonly by: 'from' | 'to' } | null;
  };
}

/** Returns entries for `SearchView.fields` that make the search ignore the named fields. */
export const ignoreFields = (...names: readonly string[]): SearchView['fields'] =>
  Object.fromEntries(names.map((name) => [name, () => undefined]));

/**
 * Returns a collection's items as sorted text, so that their order does not matter when states are
 * compared.
 */
export const ignoreOrder = (items: Iterable<unknown>, { text }: SearchViewContext): string[] =>
  Array.from(items, text).sort();
