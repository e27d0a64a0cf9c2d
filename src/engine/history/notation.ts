/**
 * Prints the values of an imported history. Values are printed as JSON, except where JSON would
 * make two different values look the same. Those are printed in EDN, the Clojure notation that
 * Jepsen uses.
 */

/**
 * Wraps a value's EDN text, so that the value is printed as EDN. Use it for values that JSON cannot
 * tell apart, such as the keyword `:a` and the string `"a"`.
 */
export const wrapEdnText = (text: string): unknown => ({ '#edn': text });

const AS_EDN = /\{"#edn":("(?:[^"\\]|\\.)*")\}/g;

/**
 * Finds the wrappers that `wrapEdnText` created in a JSON string, and replaces each with the EDN
 * text inside it.
 */
export const unwrapEdnInJson = (json: string): string =>
  json.replace(AS_EDN, (_, text: string) => JSON.parse(text) as string);

export const formatHistoryValue = (value: unknown): string =>
  unwrapEdnInJson(JSON.stringify(value) ?? 'null');
