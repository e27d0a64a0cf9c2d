/** Generates a well-formed history on two keys from random numbers. Most operation results are arbitrary values. */
import { History } from '../../../src/engine/history/recorder.ts';
import type { OperationInvocation } from '../../../src/engine/history/recorder.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import { packOperationId } from '../../../src/engine/model.ts';
import type { Operation, Reply } from '../../../src/engine/model.ts';

/**
 * Builds an invocation. By default, `process` is the client's id, `place` and `replica` are 0, and the deadline is 1 ms
 * later.
 */
export const invocationOf = (
  given: Pick<OperationInvocation, 'id' | 'client' | 'op' | 'invokedAt'> &
    Partial<OperationInvocation>,
): OperationInvocation => ({
  process: given.client,
  service: 'main',
  deadline: given.invokedAt + 1000,
  place: 0,
  byHand: false,
  replica: 0,
  ...given,
});

export function historyOf(numbers: readonly number[], clients = 3): History {
  const history = new History();
  const ordinals = Array.from({ length: clients }, () => 0);
  const open: (number | null)[] = ordinals.map(() => null);
  const versions: Record<string, number[]> = { a: [0], b: [0] };
  let next = 0;
  let now = 0;
  const take = (below: number): number => (numbers[next++] ?? 0) % below;
  while (next < numbers.length) {
    const client = take(clients);
    // Advances by 0 to 2, so that some events share a timestamp.
    now += take(3);
    const id = open[client] ?? null;
    if (id === null) {
      const key = take(2) === 0 ? 'a' : 'b';
      const read = take(2) === 0;
      const made = packOperationId(client, ordinals[client]!++);
      const op: Operation = read
        ? { f: 'read', key }
        : { f: 'update', key, change: { kind: 'pay', amount: 1 } };
      const own = { deadline: now + 100, place: client % 2, replica: client };
      history.invoke(invocationOf({ id: made, client, op, invokedAt: now, ...own }));
      open[client] = made;
      continue;
    }
    const { op } = history.operation(id)!;
    const list = versions[op.key]!;
    const seen = { id: list[Math.max(0, list.length - 1 - take(4))]!, data: 1 };
    const outcome = (['ok', 'ok', 'ok', 'ok', 'declined', 'failed', 'unknown'] as const)[take(7)]!;
    const definite = outcome === 'ok' || (outcome === 'declined' && op.f === 'update');
    const reply: Reply = definite
      ? { outcome, seen, answeredBy: [client] }
      : { outcome: outcome === 'declined' ? 'failed' : outcome, why: 'timed-out', answeredBy: [] };
    if (op.f !== 'read' && reply.outcome !== 'failed') list.push(id);
    history.complete(id, now, reply);
    open[client] = null;
  }
  return history;
}

export function recordsFrom(numbers: readonly number[]): readonly OperationRecord[] {
  return historyOf(numbers).records;
}
