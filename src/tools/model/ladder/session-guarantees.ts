/**
 * Checks a session guarantee (Terry et al. 1994) using only the clients' replies. The engine's
 * `SessionChecker` compares the servers' versions to learn which of two writes is older, but a
 * history that a user typed has no servers.
 *
 * This module therefore searches for an order of the writes, separately for each session. Each
 * guarantee requires a read to reflect certain writes. In a valid order, no read returns a write
 * that is older than one of those. The required writes are:
 * - Read your writes: the session's own earlier writes.
 * - Monotonic reads: the writes that the session has read.
 * - Monotonic writes: for each write that the session has read, the earlier writes of its author.
 * - Writes follow reads: for each write that the session has read, the writes that its author had
 *   read before.
 *
 * The order starts with the initial value, and keeps each author's writes in sequence. Under the
 * last two guarantees, a session must also not see a write first and one of its predecessors
 * afterwards.
 */
import type { SessionGuarantee } from '../../../engine/checker/verdict.ts';
import { OrderGraph } from '../../../engine/checker/weak/cycle.ts';
import type { OrderEdge } from '../../../engine/checker/weak/cycle.ts';
import { INITIAL_WRITER } from '../../../engine/checker/weak/dependencies.ts';
import type { SessionDependencies } from '../../../engine/checker/weak/dependencies.ts';
import type { WeakModelTransaction } from '../../../engine/checker/weak/transactions.ts';

/**
 * Returns an order of the writes under which the reads of `session` satisfy the guarantee, or null
 * if there is none.
 */
export function findSessionWriteOrder(
  guarantee: SessionGuarantee,
  transactions: readonly WeakModelTransaction[],
  { sessionPredecessor, sessionOf, reads, writtenKeys }: SessionDependencies,
  session: number,
): readonly number[] | null {
  const isWrite = (index: number): boolean =>
    sessionOf[index] !== -1 && writtenKeys[index]!.size > 0;
  const sourceOf = (index: number): number[] =>
    reads[index]!.flatMap(({ writer }) => (writer === INITIAL_WRITER ? [] : writer));
  const earlierThan = (index: number): number[] => {
    const earlier: number[] = [];
    for (let at = sessionPredecessor[index]!; at !== INITIAL_WRITER; at = sessionPredecessor[at]!)
      earlier.push(at);
    return earlier;
  };
  const writtenBefore = (index: number): number[] => earlierThan(index).filter(isWrite);
  const readBefore = (index: number): number[] => earlierThan(index).flatMap(sourceOf);
  const mustReflect = (reader: number, returned: number): number[] => {
    if (guarantee === 'read-your-writes') return writtenBefore(reader);
    if (guarantee === 'monotonic-reads') return readBefore(reader);
    return readBefore(reader).flatMap((write) => {
      const predecessors = (guarantee === 'monotonic-writes' ? writtenBefore : readBefore)(write);
      return predecessors.includes(returned) ? [...predecessors, write] : predecessors;
    });
  };

  const edges: OrderEdge[] = [];
  for (const [index, transaction] of transactions.entries()) {
    if (isWrite(index)) {
      const predecessors = [
        ...writtenBefore(index).slice(0, 1),
        ...sourceOf(index),
        ...(guarantee === 'writes-follow-reads' ? readBefore(index) : []),
      ];
      for (const from of predecessors) edges.push({ from, to: index, why: 'session' });
    }
    if (transaction.session !== session) continue;
    for (const { key, writer } of reads[index]!) {
      for (const from of mustReflect(index, writer)) {
        if (from === writer || !writtenKeys[from]!.has(key)) continue;
        if (writer === INITIAL_WRITER) return null;
        edges.push({ from, to: writer, why: 'overwrite' });
      }
    }
  }
  const order = new OrderGraph(transactions.length, edges).topologicalOrder();
  return order.length === transactions.length ? order.filter(isWrite) : null;
}
