/** The size of a test. Its tier is a tag, which runner/tiers.mjs reads. */

/** `small` in `npm test` and CI, and `full` in `npm run prove`. */
export const sized = <Small, Full = Small>(small: Small, full: Full): Small | Full =>
  process.env['PROVE'] ? full : small;

/** The cases of a repeated check: those that `isPicked` chooses, or all of them in `npm run prove`. */
export const sample = <Case>(
  cases: readonly Case[],
  isPicked: (one: Case, index: number) => boolean,
): readonly Case[] => sized(cases.filter(isPicked), cases);

/** Picks the first case and every `n`th after it. */
export const oneIn =
  (n: number) =>
  (_: unknown, index: number): boolean =>
    index % n === 0;

/** Picks the scenarios with few clients. The others take ten times as long to validate. */
export const isSmall = ({ clients }: { readonly clients: readonly unknown[] }): boolean =>
  clients.length < 50;
