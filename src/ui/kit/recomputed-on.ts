import { shallow } from 'zustand/vanilla/shallow';

/**
 * Creates a selector that calls `compute` again only when one of its `inputs` has changed. Without
 * this memoization, `compute` would run on every store update.
 */
export function memoizedSelector<From, Result>(
  inputs: (from: From) => readonly unknown[],
  compute: (from: From) => Result,
): (from: From) => Result {
  let last: { readonly inputs: readonly unknown[]; readonly result: Result } | undefined;
  return (from) => {
    const now = inputs(from);
    if (!last || !shallow(now, last.inputs)) last = { inputs: now, result: compute(from) };
    return last.result;
  };
}
