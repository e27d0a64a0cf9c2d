/**
 * Divides the cases of a test that repeats one check over many inputs. `npm test` runs those that `isEveryday`
 * picks, and `.ci/run` the others too. Each group comes with the tag that ends its tests' titles.
 */
export const byTier = <Case>(
  cases: readonly Case[],
  isEveryday: (one: Case, index: number) => boolean,
): [tag: string, cases: Case[]][] => [
  ['', cases.filter(isEveryday)],
  [' @ci', cases.filter((one, index) => !isEveryday(one, index))],
];

/** Picks the first case and every `n`th after it. */
export const oneIn =
  (n: number) =>
  (_: unknown, index: number): boolean =>
    index % n === 0;
