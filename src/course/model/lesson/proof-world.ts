/**
 * The types and helpers of the CAP proof exercise that the page needs. They are separate from
 * cap-proof.ts, so that the page does not import the simulator.
 */
import type { Micros } from '../../../engine/model.ts';
import type { Run } from '../../../engine/scenario/types.ts';

/** One of the two executions that the CAP proof compares: with a payment (`pays`) or without. */
export interface ProofExecution {
  readonly pays: boolean;
  readonly run: Run;
  readonly from: Micros;
  readonly until: Micros;
  /** Clients whose request a running replica refused. Any entry violates CAP availability. */
  readonly refused: readonly string[];
  /** True if the execution's history is linearizable. */
  readonly oneStory: boolean;
}

/** Returns the run's first scripted payment, its amount, and the first read after it. Null if there is no such pair. */
export function findProofRequests({ interventions }: Run) {
  const asked = interventions.filter((intervention) => intervention.kind === 'invoke');
  for (const payment of asked) {
    const { request, at } = payment;
    if (request.kind !== 'change' || request.change.kind !== 'pay') continue;
    const check = asked.find(
      (candidate) => candidate.request.kind === 'check' && candidate.at > at,
    );
    return check ? { payment, check, amount: request.change.amount } : null;
  }
  return null;
}

export const isConsistentAndAvailable = ({
  refused,
  oneStory: linearizable,
}: ProofExecution): boolean => linearizable && refused.length === 0;
