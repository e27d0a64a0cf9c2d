/** Generates small histories with late, reordered or lost replication and non-sticky clients. */
import { History } from '../../../../src/engine/history/recorder.ts';
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import { INITIAL_VERSION_ID, packOperationId } from '../../../../src/engine/model.ts';
import type { Operation, OperationId, VersionId } from '../../../../src/engine/model.ts';
import { invocationOf } from '../../history/history-records.ts';

const KEYS = ['x', 'y'] as const;
type ReplicaStore = Record<(typeof KEYS)[number], VersionId>;

interface Open {
  readonly id: OperationId;
  readonly op: Operation;
  /** The version read when the operation took effect. Null until then. */
  saw: VersionId | null;
}

/**
 * Simulates a replicated store and returns its history. `numbers` supplies the random choices, and `lies` is the
 * percentage of replies that return a random version.
 */
export function storeHistory(
  numbers: readonly number[],
  { clients = 3, copies = 2, operations = 10, lies = 3 } = {},
): readonly OperationRecord[] {
  const history = new History();
  const stores = Array.from({ length: copies }, (): ReplicaStore => ({
    x: INITIAL_VERSION_ID,
    y: INITIAL_VERSION_ID,
  }));
  const travelling: {
    readonly key: keyof ReplicaStore;
    readonly version: VersionId;
    readonly to: number;
  }[] = [];
  const open: (Open | null)[] = Array.from({ length: clients }, () => null);
  const ordinals = open.map(() => 0);
  const versions: Record<string, VersionId[]> = {
    x: [INITIAL_VERSION_ID],
    y: [INITIAL_VERSION_ID],
  };
  let at = 0;
  const take = (below: number): number => (numbers[at++] ?? 0) % below;
  const home = (client: number): number => (take(8) === 0 ? take(copies) : client % copies);
  const takeEffect = (client: number, { id, op }: Open): VersionId => {
    const where = home(client);
    const key = op.key as keyof ReplicaStore;
    const saw = stores[where]![key];
    if (op.f === 'read' || (op.f === 'cas' && op.expected !== saw)) return saw;
    stores[where]![key] = id;
    stores.forEach((_, to) => to !== where && travelling.push({ key, version: id, to }));
    return saw;
  };
  while (at < numbers.length) {
    const client = take(clients + 1);
    if (client === clients) {
      const [message] = travelling.splice(take(travelling.length + 1), 1);
      if (message && take(6) > 0) stores[message.to]![message.key] = message.version;
      continue;
    }
    const doing = open[client]!;
    if (doing === null) {
      if (history.length >= operations) continue;
      const id = packOperationId(client, ordinals[client]!++);
      const key = KEYS[take(2)]!;
      const op = operationOf(take(7), key, stores[client % copies]![key]);
      history.invoke(invocationOf({ id, client, op, invokedAt: at }));
      if (op.f !== 'read') versions[key]!.push(id);
      open[client] = { id, op, saw: null };
      continue;
    }
    const choice = take(8);
    if (choice > 1 && doing.saw === null) doing.saw = takeEffect(client, doing);
    if (choice < 4 && choice > 0) continue;
    open[client] = null;
    const { id, op, saw } = doing;
    if (saw === null) {
      const outcome = take(2) === 0 ? 'unknown' : 'failed';
      history.complete(id, at, { outcome, answeredBy: [] });
      continue;
    }
    const known = versions[op.key]!.filter((version) => version !== id);
    const returned = take(100) < lies ? known[take(known.length)]! : saw;
    const seen = { id: returned, data: 0 };
    if (op.f === 'cas' && op.expected !== saw) {
      history.complete(id, at, { outcome: 'declined', why: 'mismatch', seen, answeredBy: [] });
    } else if (op.f === 'write') history.complete(id, at, { outcome: 'ok', answeredBy: [] });
    else history.complete(id, at, { outcome: 'ok', seen, answeredBy: [] });
  }
  return history.records;
}

function operationOf(draw: number, key: string, current: VersionId): Operation {
  if (draw < 3) return { f: 'read', key };
  if (draw === 3) return { f: 'cas', key, expected: current, data: 1 };
  if (draw === 4) return { f: 'update', key, change: { kind: 'add', amount: 1 } };
  return { f: 'write', key, data: 1 };
}
