/** The cache is cleared when the total length of its keys exceeds this many characters. */
const SIZE_MAX = 8_000_000;

/** Wraps a function of a string with a bounded cache of its results. */
export function memoizeByString<Result>(
  compute: (text: string) => Result,
): (text: string) => Result {
  const results = new Map<string, Result>();
  let size = 0;
  return (text) => {
    let result = results.get(text);
    if (result !== undefined) return result;
    if ((size += text.length) > SIZE_MAX) {
      results.clear();
      size = 0;
    }
    results.set(text, (result = compute(text)));
    return result;
  };
}
