/**
 * Computes the "readings" of the guided opening. A reading is a named value measured in the run,
 * for use in captions and step conditions. Lessons use readings with the same names.
 *
 * Normally the worker evaluates readings. But its code for that is not part of the first page load,
 * and the opening must play without it. This module therefore takes the values from the run's
 * summary.
 */
import type { OperationRecord, ReadingValues } from '../../engine/internal.ts';
import type { Frame } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import { requestedAmountOf } from '../../ui/wording/phone-text.ts';

export const numericReading = (readings: ReadingValues, name: string): number | null =>
  typeof readings[name] === 'number' ? readings[name] : null;

/**
 * Returns the opening's readings: the named values of the run that its captions and step conditions
 * use.
 */
export function openingReadings(
  { scenario, summary }: Pick<State, 'scenario' | 'summary'>,
  { replicas }: Pick<Frame, 'replicas'>,
  previous: ReadingValues,
): ReadingValues {
  const { operations, groups, lostWrites } = summary;
  const clientOf = (operation?: OperationRecord) => operation && scenario.clients[operation.client];
  const latest = (client: string, kind: 'read' | 'update') =>
    operations.findLast(
      (operation) => clientOf(operation)?.id === client && operation.op.f === kind,
    );
  const payment = latest('asha', 'update');
  const lostWrite = operations.find(({ id }) => id === lostWrites[0]?.version);
  const isWhole = groups.length < 2;
  const balances = [...new Set(replicas.map(({ value }) => value))];
  return {
    'asha.outcome': payment?.outcome ?? null,
    'ravi.outcome': latest('ravi', 'update')?.outcome ?? null,
    'ravi.lastRead': latest('ravi', 'read')?.seen?.data ?? null,
    waiting: operations.filter(({ outcome }) => outcome === null).length,
    largestSide: Math.max(...groups.map(({ replicaCount }) => replicaCount)),
    // The remaining readings exist only in the opening, and not in lessons.
    violationCount: summary.violations.length,
    leaderBeforeCut: isWhole ? summary.leader : (previous['leaderBeforeCut'] ?? null),
    agreedBalance: isWhole && summary.agree && balances.length === 1 ? balances[0]! : null,
    'lostWrite.client': clientOf(lostWrite)?.id ?? null,
    'lostWrite.amount': lostWrite ? requestedAmountOf(lostWrite) : null,
    'missedQuorum.host': clientOf(payment)?.host ?? null,
    'missedQuorum.reached': payment?.reply?.gathered?.have ?? null,
    'missedQuorum.replicas': payment?.reply?.gathered?.of ?? null,
  };
}
