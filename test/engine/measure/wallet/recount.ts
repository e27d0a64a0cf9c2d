/**
 * A slow, plain recount of a drawn run's answers. It reads only the history, and shares no code with
 * the wallet audit. A set of payments is a bit mask, which is also the sum of their amounts.
 */
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import type { Simulation } from '../../../../src/engine/simulation/simulation.ts';

export const amountOf = ({ op }: OperationRecord): number =>
  op.f === 'update' && op.change.kind === 'pay' ? op.change.amount : 0;

const isConfirmedPayment = ({ op, outcome }: OperationRecord): boolean =>
  op.f === 'update' && outcome === 'ok';

export class AnswerRecount {
  readonly opening: number;
  /** The answered requests, in the order in which they finished. */
  readonly answers: readonly OperationRecord[];
  private readonly merges: boolean;

  constructor({ history, scenario }: Simulation) {
    const { initial, keys } = scenario.services['main']!;
    this.opening = initial['wallet']!;
    this.merges = keys !== undefined;
    this.answers = history
      .filter(({ outcome }) => outcome === 'ok' || outcome === 'declined')
      .toSorted((a, b) => a.finishedIndex - b.finishedIndex);
  }

  toldIn(answer: OperationRecord): number {
    return (isConfirmedPayment(answer) ? answer.data : answer.seen!.data)!;
  }

  paymentsIn(answer: OperationRecord): number {
    return this.opening - this.toldIn(answer);
  }

  /** Returns the payments that were confirmed or shown before the given event. */
  knownBefore(eventIndex: number): number {
    return this.answers
      .filter(({ finishedIndex }) => finishedIndex < eventIndex)
      .reduce((known, answer) => known | this.paymentsIn(answer), 0);
  }

  /** Returns the payments that an answer should have included, and does not. */
  missedBy(answer: OperationRecord): number {
    const isRival = (other: OperationRecord): boolean =>
      this.merges
        ? (this.paymentsIn(other) & amountOf(answer)) === 0
        : other.seen!.data === answer.seen!.data;
    const rivals = this.answers
      .filter((other) => isConfirmedPayment(answer) && isConfirmedPayment(other))
      .filter((other) => other.finishedIndex < answer.finishedIndex && isRival(other))
      .reduce((all, other) => all | amountOf(other), 0);
    return (this.knownBefore(answer.invokedIndex) | rivals) & ~this.paymentsIn(answer);
  }
}
