/** What sentences count in a run of payments between banks. */
import type { PaymentsSeen } from '../../scenario/payments-seen.ts';
import type { Simulation } from '../../scenario/simulation.ts';

export const seenIn = ({ flows }: Simulation): PaymentsSeen => flows!.payments()!;

/** Of the payments that were made, in ms; 0 while none was. */
export function median({ history }: Simulation): number {
  const times = history
    .filter(({ outcome, op }) => outcome === 'ok' && op.f === 'update')
    .map(({ invokedAt, finishedAt }) => finishedAt - invokedAt)
    .sort((a, b) => a - b);
  return (times[Math.floor(times.length / 2)] ?? 0) / 1000;
}
