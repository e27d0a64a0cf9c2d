/** Helpers that drive Paxos message by message on the bare Dynamo cluster. */
import type { OperationId, ReplicaId } from '../../src/engine/model.ts';
import type { DynamoConfig, DynamoMessage } from '../../src/engine/protocol/dynamo/types.ts';
import { cluster, deliver, deliverAll, invoke, pay, read } from '../trace/dynamo/cluster.ts';
import type { Cluster, Flight } from '../trace/dynamo/cluster.ts';

export type Given = Partial<Omit<DynamoConfig, 'members'>>;
type Kind = DynamoMessage['kind'];

export const serial = (replicas = 3, given: Given = {}, clocks: readonly number[] = []): Cluster =>
  cluster(replicas, { read: 'SERIAL', write: 'SERIAL', antiEntropyInterval: 0, ...given }, clocks);

export const inFlight = (nodes: Cluster, kind: Kind): Flight[] =>
  nodes.flights.filter(({ message }) => message.kind === kind);

/** Removes all messages in flight and returns them, so that a test can lose them or deliver them late. */
export const withhold = (nodes: Cluster): Flight[] => nodes.flights.splice(0);

/** Delivers the proposer's request of this kind to one acceptor, and that acceptor's answer. */
export function exchange(nodes: Cluster, from: ReplicaId, to: ReplicaId, kind: Kind): void {
  deliver(nodes, from, to, kind);
  deliver(nodes, to, from);
}

/** Of three replicas, `at` starts a payment and gets as far as sending Propose, with the help of n1 alone. */
export function proposePayment(nodes: Cluster, at: ReplicaId, amount: number): OperationId {
  const id = invoke(nodes, at, pay(amount));
  exchange(nodes, at, 1, 'paxos-prepare');
  exchange(nodes, at, 1, 'paxos-read');
  return id;
}

export function balanceAt(
  nodes: Cluster,
  at: ReplicaId,
  joined?: Parameters<typeof deliverAll>[1],
) {
  const id = invoke(nodes, at, read());
  deliverAll(nodes, joined);
  return nodes.replies.get(id)?.seen?.data;
}

/** n0 and n2 both propose a payment from the balance of 600. Returns true if at most one is confirmed. */
export function onlyOneRivalPays(nodes: Cluster, afterBothPropose = (): void => {}): boolean {
  const first = proposePayment(nodes, 0, 400);
  const delayed = withhold(nodes);
  const second = proposePayment(nodes, 2, 300);
  afterBothPropose();
  nodes.flights.unshift(...delayed.filter(({ message }) => message.kind === 'paxos-propose'));
  deliverAll(nodes, (a, b) => a === 1 || b === 1);
  return [first, second].filter((id) => nodes.replies.get(id)?.outcome === 'ok').length === 1;
}

/** n0's payment is chosen, but n0 is cut off before its Commit leaves. Returns true if n2 then reads it. */
export function chosenValueSurvives(nodes: Cluster): boolean {
  proposePayment(nodes, 0, 400);
  exchange(nodes, 0, 1, 'paxos-propose');
  withhold(nodes);
  return balanceAt(nodes, 2, (a, b) => a !== 0 && b !== 0) === 200;
}
