/**
 * Chooses how the map draws a customer (a simulated client). The choice depends on the outcome of
 * the customer's last request.
 */
import type { State } from '../../../app/state/state.ts';
import { displayedDataOf } from '../../../app/run/focus.ts';
import type { RequestOutcome } from '../../../engine/internal.ts';
import type { ClientOutcome } from '../render/crowd.ts';
import { isBalanceCurrentButWrong } from '../../wording/expected-balance.ts';

const DRAWN_AS: Readonly<Record<RequestOutcome, ClientOutcome>> = {
  correct: 'right',
  agreed: 'agreed',
  staleRead: 'wrong',
  lostWrite: 'wrong',
  otherAnomaly: 'wrong',
  unchecked: 'answered',
  refused: 'refused',
  notSent: 'refused',
  timedOut: 'unknown',
};

/** Returns a function from a client's index to its outcome. */
export function createCustomerOutcomeLookup({
  scenario,
  summary,
}: Pick<State, 'scenario' | 'summary'>) {
  const isMoney = displayedDataOf(scenario).valueKind === 'rupees';
  const pending = new Set(summary.flows?.pending);
  const retrying = new Set(summary.congestion?.retrying);
  return (client: number): ClientOutcome => {
    const { id, host, workload } = scenario.clients[client]!;
    const key = workload?.keys[0];
    if (isMoney && key && summary.belowZero?.[host]?.includes(key)) return 'overdrawn';
    if (retrying.has(client)) return 'refused';
    if (pending.has(client)) return 'unknown';
    const last = summary.lastRequests?.[client];
    if (!last) return 'none';
    const phone = summary.phones.find(({ client: owner }) => owner === id);
    if (phone && isBalanceCurrentButWrong(phone, summary.expectedBalance)) return 'agreed';
    const drawn = DRAWN_AS[last.outcome];
    // In a flow (a multi-step payment), a client that times out stays in `pending` and polls until
    // it learns the outcome. This client has left `pending`, so it has received an answer.
    if (drawn === 'unknown' && summary.flows && !last.isRead) return 'answered';
    return last.isDeclined && (drawn === 'right' || drawn === 'answered') ? 'declined' : drawn;
  };
}
