import type { Person, RequestResult } from './types.ts';

/** The numbers on the two meters: `answered` of `asked`, and `right` of `answered`. */
export interface PeopleCounts {
  /** The number of people who have a finished request. */
  readonly asked: number;
  readonly answered: number;
  readonly right: number;
  readonly wrong: number;
}

/**
 * Counts each background client once, by their latest finished request. The clients that the user
 * controls are left out, because their phones show their answers.
 */
export function countPeople({ people }: { readonly people: readonly Person[] }): PeopleCounts {
  const results = people.flatMap(({ isBackground, latest }) =>
    isBackground && latest ? [latest.result] : [],
  );
  const countOf = (wanted: RequestResult): number =>
    results.filter((result) => result === wanted).length;
  return {
    asked: results.length,
    answered: results.length - countOf('unanswered'),
    right: countOf('right'),
    wrong: countOf('wrong'),
  };
}
