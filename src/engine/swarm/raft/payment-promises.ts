/** What services promise that carry out payments together. */
import type { OperationRecord } from '../../history/history.ts';
import { moneyIn, openIn, paymentsIn } from '../../scenario/money.ts';
import type { Simulation } from '../../scenario/simulation.ts';
import type { Scenario } from '../../scenario/types.ts';
import type { SwarmPromise } from '../promise.ts';

export const isPaying = ({ services }: Pick<Scenario, 'services'>): boolean =>
  Object.values(services).some(({ keys = {} }) =>
    Object.values(keys).some(({ kind }) => kind === 'account'),
  );

/** Whether its phone says "paid" in the end; null: it does not know. */
function toldPaid({ flows }: Simulation, { id, outcome }: OperationRecord): boolean | null {
  const told = outcome === 'unknown' ? (flows?.inquiry(id)?.told ?? null) : outcome;
  return told === null ? null : told === 'ok';
}

/** Each account is what it began with and the payments that are paid; the books and the phones say which those are. */
function paidOnce(simulation: Simulation): boolean {
  const money = moneyIn(simulation);
  if (!money) return false;
  const paid = new Set(
    paymentsIn(simulation).flatMap(({ id, stage }) => (stage === 'paid' ? [id] : [])),
  );
  const changes = new Map<string, number>();
  const add = (key: string, amount: number) => changes.set(key, (changes.get(key) ?? 0) + amount);
  for (const record of simulation.history) {
    const { id, op } = record;
    if (op.f !== 'update' || op.change.kind !== 'act') continue;
    const isPaid = paid.has(id);
    const { taken, given, ready } = money.posted(id);
    const told = toldPaid(simulation, record) ?? isPaid;
    if (taken !== isPaid || given !== isPaid || told !== isPaid || ready.length > 0) return false;
    const amount = isPaid ? Number(op.change.fields['amount']) : 0;
    add(op.key, -amount);
    add(String(op.change.fields['to']), amount);
  }
  return [...changes].every(([key, change]) => money.change(key) === change);
}

/** Each is owed once all is repaired, and there was time to ask again. */
const atTheEnd = (name: string, kept: (simulation: Simulation) => boolean): SwarmPromise => ({
  name,
  protocol: 'raft',
  kind: 'liveness',
  paying: true,
  given: () => true,
  kept: ({ simulation }, { scenario }) => simulation.now < scenario.duration || kept(simulation),
});

export const PAYMENT_PROMISES: readonly SwarmPromise[] = [
  atTheEnd('no-payment-left-open', (simulation) => openIn(simulation).length === 0),
  atTheEnd('no-rupee-made-or-gone', (simulation) => {
    const money = moneyIn(simulation);
    return money !== null && money.onAccounts === money.atFirst;
  }),
  atTheEnd('paid-once-or-not-at-all', paidOnce),
  atTheEnd('no-pending-left', (simulation) =>
    simulation.history.every((record) => toldPaid(simulation, record) !== null),
  ),
];
