/**
 * Prints the values of an imported history. Values are printed as JSON, except where JSON would
 * make two different values look the same. Those are printed in EDN, the Clojure notation that
 * Jepsen uses.
 */

/**
 * Wraps the EDN text of a value that JSON cannot distinguish from another value, such as the
 * keyword `:a` and the string `"a"`.
 */
export const wrapEdnText = (text: string): unknown => ({ '#edn': text });

const AS_EDN = /\{"#edn":("(?:[^"\\]|\\.)*")\}/g;

/** Replaces each value that `wrapEdnText` wrapped with its EDN text, within a JSON string. */
export const unwrapEdnInJson = (json: string): string =>
  json.replace(AS_EDN, (_, text: string) => JSON.parse(text) as string);

export const formatHistoryValue = (value: unknown): string =>
  unwrapEdnInJson(JSON.stringify(value) ?? 'null');
