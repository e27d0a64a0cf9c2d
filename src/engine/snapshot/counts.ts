/** Counts the answers for the two meters, either by person or by request. */
import type { RecentOutcomes } from '../analysis/live.ts';
import type { MeterCounts, Person, RequestResult } from './types.ts';

export const NO_COUNTS: MeterCounts = { asked: 0, answered: 0, right: 0, wrong: 0 };

/**
 * Counts each background client once, by their latest finished request. The clients that the user
 * controls are left out, because their phones show their answers.
 */
export function countPeople({ people }: { readonly people: readonly Person[] }): MeterCounts {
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

/**
 * Counts requests by the same rules as people: a request to a replica that was down got no answer,
 * and an answer that lacks a lost write is wrong.
 */
export function countRequests({ closed, down, answered, answers }: RecentOutcomes): MeterCounts {
  return {
    asked: closed + down,
    answered,
    right: answers.right,
    wrong: answers.agreed + answers.anomalous,
  };
}
