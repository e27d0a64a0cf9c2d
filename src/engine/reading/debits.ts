/**
 * Finds out which payments a balance reflects, by following its chain of versions back to the
 * initial version.
 */
import type { OperationRecord } from '../history/history.ts';
import { INITIAL_VERSION_ID, amountOf } from '../model.ts';
import type { Value } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { ScenarioFocus } from '../scenario/types.ts';
import { runningReplicas } from './replica-view.ts';
import { selectOperations } from './select.ts';

/**
 * The maximum number of steps in the search for the debited payments. The search branches at each
 * payment whose outcome is unknown.
 */
const MAX_SEARCH_STEPS = 20_000;

export const walletPaymentAmount = ({ op }: OperationRecord): number =>
  op.f === 'update' && op.change.kind === 'pay' ? op.change.amount : 0;

const changeBy = (record: OperationRecord): number =>
  record.op.f === 'update' && record.op.change.kind === 'add'
    ? amountOf(record.op.change)
    : -walletPaymentAmount(record);

/**
 * Returns how many rupees the payments of `client` took from a wallet, or null if the history is
 * ambiguous. `first` is the wallet's initial balance, and `newest` is its latest version.
 */
function takenFrom(
  client: number,
  updates: readonly OperationRecord[],
  first: number,
  newest: Value,
): number | null {
  const byId = new Map(updates.map((update) => [update.id, update]));
  const possible = updates.filter(({ outcome }) => outcome !== 'failed' && outcome !== 'declined');
  const found = new Set<number>();
  const open = [{ id: newest.id, balance: newest.data ?? 0, taken: 0, guessed: [] as number[] }];
  for (let steps = 0; open.length > 0; steps++) {
    if (steps > MAX_SEARCH_STEPS) return null;
    const { id, balance, taken, guessed } = open.pop()!;
    const writer = byId.get(id);
    if (id === INITIAL_VERSION_ID && balance === first) found.add(taken);
    if (!writer || (writer.data !== undefined && writer.data !== balance)) continue;
    const back = {
      balance: balance - changeBy(writer),
      taken: taken + (writer.client === client ? walletPaymentAmount(writer) : 0),
    };
    if (writer.seen) open.push({ ...back, id: writer.seen.id, guessed });
    else {
      const used = [...guessed, id];
      const parents = [INITIAL_VERSION_ID, ...possible.map((candidate) => candidate.id)];
      for (const parent of parents.filter((candidate) => !used.includes(candidate)))
        open.push({ ...back, id: parent, guessed: used });
    }
  }
  return found.size === 1 ? [...found][0]! : null;
}

/**
 * Returns how many rupees this client's payments took from the key, judged by the newest version on
 * any running replica.
 */
export function amountDebitedByClient(
  run: Simulation,
  { service, key, client }: ScenarioFocus & { client: string },
) {
  if (!Object.hasOwn(run.scenario.services, service)) return null;
  const first = run.initialContent(service, key);
  const newest = runningReplicas(run, service)
    .flatMap(({ replica: { protocol, state } }) => protocol.versions(state!))
    .filter((version) => version.key === key)
    .toSorted((a, b) => b.stamp[0] - a.stamp[0] || b.stamp[1] - a.stamp[1])[0];
  return takenFrom(
    run.scenario.clients.findIndex(({ id }) => id === client),
    selectOperations(run, { service, key }).filter(({ op }) => op.f === 'update'),
    first.data ?? 0,
    newest?.value ?? { ...first, id: INITIAL_VERSION_ID },
  );
}
