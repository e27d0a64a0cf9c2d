/** Prints a history's values: as JSON, except for those that JSON would write like another. */

/** Stands for a value that only EDN's notation tells from another, such as `:a` beside `"a"`. */
export const asEdn = (text: string): unknown => ({ '#edn': text });

const AS_EDN = /\{"#edn":("(?:[^"\\]|\\.)*")\}/g;

export const withEdnShown = (json: string): string =>
  json.replace(AS_EDN, (_, text: string) => JSON.parse(text) as string);

export const notation = (value: unknown): string => withEdnShown(JSON.stringify(value) ?? 'null');
