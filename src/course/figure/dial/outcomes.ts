/**
 * Helpers for dials (figures with a slider). They look up requests and balances in a dial's
 * precomputed result, and build the verdicts that the figure displays.
 */
import type { DialRequest, DialResult } from '../../model.ts';
import { rupees } from '../../../ui/text/format.ts';
import { resultName } from '../../../ui/text/scoreboard.ts';
import type { DialOutcome } from './dial.ts';
import type { DialServices } from './host.ts';

type Replica = DialResult['replicas'][number];

export const firstRequestOfClient = ({ requests }: DialResult, client: string): DialRequest =>
  requests.find((request) => request.client === client)!;

export const balanceAt = ({ values }: Replica, time = Infinity): number =>
  values.findLast(({ at }) => at <= time)!.balance;

/** Returns the wallet's balance at the start of the run. */
export const initialBalanceOf = ({ replicas }: DialResult): number =>
  replicas[0]!.values[0]!.balance;

/** Formats the balance that a request's reply reported, or returns "?" if it reported none. */
export const replyBalanceText = ({ seen }: DialRequest): string =>
  seen === null ? '?' : rupees(seen);

export function requestOutcomeLabel(
  { words, text, dialText }: DialServices,
  request: DialRequest,
): DialOutcome {
  const { amount, result, isViolation } = request;
  if (result === 'waiting') return { grade: 'none', text: '?' };
  if (result === 'declined') return { grade: 'none', text: text.tags.declined };
  if (result !== 'ok' && result !== 'stale')
    return { grade: result === 'atRisk' ? 'partial' : 'bad', text: resultName(words, result) };
  if (amount > 0) return { grade: 'good', text: dialText.confirmed };
  return { grade: isViolation ? 'bad' : 'good', text: replyBalanceText(request) };
}

/**
 * Returns the linearizability verdict, which is final because the run is complete. A linearizable
 * run is graded as good (green) only if the settings guarantee linearizability in every run.
 */
export const consistencyVerdict = (
  { words }: DialServices,
  { isLinearizable, promisesLinearizability }: DialResult,
): DialOutcome =>
  isLinearizable
    ? {
        grade: promisesLinearizability ? 'good' : 'none',
        text: words.outcomes.verdict.linearizable,
      }
    : { grade: 'bad', text: words.outcomes.verdict.notLinearizable };

export const availabilityVerdict = (
  { text }: DialServices,
  { isAvailable }: DialResult,
): DialOutcome =>
  isAvailable ? { grade: 'good', text: text.available } : { grade: 'bad', text: text.notAvailable };

/**
 * Returns a verdict on C (consistency) and A (availability). It names each property that any of the
 * runs violated. If both properties held, the verdict is "C, A".
 */
export function capVerdict(
  { dialText }: DialServices,
  results: readonly DialResult[],
): DialOutcome {
  const letters = [
    ...(results.every((result) => result.isLinearizable) ? [] : ['C']),
    ...(results.every((result) => result.isAvailable) ? [] : ['A']),
  ].join(', ');
  return letters
    ? { grade: 'bad', text: dialText.loses({ letters }) }
    : {
        grade: results.every((result) => result.promisesLinearizability) ? 'good' : 'none',
        text: 'C, A',
      };
}
