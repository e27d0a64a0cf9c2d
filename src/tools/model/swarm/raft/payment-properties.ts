import type { OperationRecord } from '../../../../engine/history/history.ts';
import {
  moneyTotalsOf,
  openPaymentsIn,
  coordinatedPaymentsIn,
} from '../../../../engine/money/money.ts';
import type { Simulation } from '../../../../engine/simulation/simulation.ts';
import type { Scenario } from '../../../../engine/scenario/types.ts';
import type { SwarmProperty } from '../property.ts';

export const hasBankAccounts = ({ services }: Pick<Scenario, 'services'>): boolean =>
  Object.values(services).some(({ keys = {} }) =>
    Object.values(keys).some(({ kind }) => kind === 'account'),
  );

/**
 * Returns true if the client finally sees the payment as paid, false if it sees it as failed, and
 * null if the outcome is still unknown.
 */
function reportedPaid({ flows }: Simulation, { id, outcome }: OperationRecord): boolean | null {
  const reported = outcome === 'unknown' ? (flows?.inquiry(id)?.outcome ?? null) : outcome;
  return reported === null ? null : reported === 'ok';
}

/**
 * Returns true if services and clients agree on which payments succeeded, and the balances reflect
 * exactly those payments.
 */
function paidOnce(simulation: Simulation): boolean {
  const money = moneyTotalsOf(simulation);
  if (!money) return false;
  const paid = new Set(
    coordinatedPaymentsIn(simulation).flatMap(({ id, stage }) => (stage === 'paid' ? [id] : [])),
  );
  const changes = new Map<string, number>();
  const add = (key: string, amount: number) => changes.set(key, (changes.get(key) ?? 0) + amount);
  for (const record of simulation.history) {
    const { id, op } = record;
    if (op.f !== 'update' || op.change.kind !== 'act') continue;
    const isPaid = paid.has(id);
    const { taken, given, ready } = money.posted(id);
    const reported = reportedPaid(simulation, record) ?? isPaid;
    if (taken !== isPaid || given !== isPaid || reported !== isPaid || ready.length > 0)
      return false;
    const amount = isPaid ? Number(op.change.fields['amount']) : 0;
    add(op.key, -amount);
    add(String(op.change.fields['to']), amount);
  }
  return [...changes].every(([key, change]) => money.change(key) === change);
}

/** Builds a liveness property that is checked only at the end of the run. */
const atTheEnd = (name: string, holds: (simulation: Simulation) => boolean): SwarmProperty => ({
  name,
  protocol: 'raft',
  kind: 'liveness',
  paying: true,
  given: () => true,
  holds: ({ simulation }, { scenario }) => simulation.now < scenario.duration || holds(simulation),
});

export const PAYMENT_PROPERTIES: readonly SwarmProperty[] = [
  atTheEnd('no-payment-left-open', (simulation) => openPaymentsIn(simulation).length === 0),
  atTheEnd('no-rupee-made-or-gone', (simulation) => {
    const money = moneyTotalsOf(simulation);
    return money !== null && money.onAccounts === money.atFirst;
  }),
  atTheEnd('paid-once-or-not-at-all', paidOnce),
  atTheEnd('no-pending-left', (simulation) =>
    simulation.history.every((record) => reportedPaid(simulation, record) !== null),
  ),
];
