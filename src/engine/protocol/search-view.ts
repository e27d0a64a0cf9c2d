/**
 * What the whiteboard's search may ignore in a protocol's states, messages and journal, so that two orders of events
 * with the same future count as one state. A field that is not listed counts as it is, which is always safe.
 */
import type { Micros } from '../model.ts';

export interface ViewContext {
  /** Replaces a time that is only ever compared with other times by its place among them. */
  readonly order: (time: Micros) => number;
  /** Replaces a time from which a timeout is measured by whether a timer had fired by then. */
  readonly era: (time: Micros) => number | string;
  readonly text: (value: unknown) => string;
  readonly mayTimeOut: boolean;
  readonly mayResend: boolean;
}

/** Returns what counts of a field's value; undefined if nothing does. */
type FieldView = (value: never, context: ViewContext) => unknown;

export interface SearchView {
  /** By the name of a field, at any depth. */
  readonly fields: Readonly<Record<string, FieldView>>;
  /**
   * The replies that a replica can still use, and those that a message is or asks for. Without timeouts and retries, a
   * message whose reply is not awaited can never have an effect.
   */
  readonly replies?: {
    readonly awaitedIn: (state: never) => readonly string[];
    readonly of: (message: never) => { readonly reply: string; readonly by: 'from' | 'to' } | null;
  };
}

export const ignored = (...names: readonly string[]): SearchView['fields'] =>
  Object.fromEntries(names.map((name) => [name, () => undefined]));

export const unordered = (items: Iterable<unknown>, { text }: ViewContext): string[] =>
  Array.from(items, text).sort();
