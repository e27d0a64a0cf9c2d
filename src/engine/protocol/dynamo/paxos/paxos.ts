/**
 * Per-key Paxos (Lamport, "Paxos Made Simple", 2001), as Cassandra uses it for the levels SERIAL and LOCAL_SERIAL. A
 * key's replicas are its acceptors, and a request's coordinator is its proposer. This file holds the state and
 * dispatches the inputs.
 */
import type { ReplicaId } from '../../../model.ts';
import type { DynamoStep } from '../types.ts';
import { handleAcceptorRequest } from './acceptor.ts';
import { markCommitDelivered, onCommitDeliveryTimeout } from './delivery.ts';
import { abandonPaxosOperation, onAcceptorReply, onBackOffEnd } from './proposer.ts';
import type { PaxosMessage, PaxosState, PaxosTimer } from './types.ts';

export const emptyPaxosState = (): PaxosState => ({
  acceptors: new Map(),
  highestBallots: new Map(),
  proposers: new Map(),
  pendingCommits: new Map(),
});

export const clonePaxos = (paxos: PaxosState): PaxosState => ({
  acceptors: new Map(paxos.acceptors),
  highestBallots: new Map(paxos.highestBallots),
  proposers: new Map(paxos.proposers),
  pendingCommits: new Map(paxos.pendingCommits),
});

export function onPaxosMessage(step: DynamoStep, from: ReplicaId, message: PaxosMessage): void {
  switch (message.kind) {
    case 'paxos-prepare':
    case 'paxos-read':
    case 'paxos-propose':
    case 'paxos-commit':
      return step.out.send(from, handleAcceptorRequest(step, message));
    case 'paxos-commit-ack':
      markCommitDelivered(step, from, message.versionId);
      return onAcceptorReply(step, from, message);
    case 'paxos-promise':
    case 'paxos-reject':
    case 'paxos-read-reply':
    case 'paxos-accepted':
      return onAcceptorReply(step, from, message);
    default:
      message satisfies never;
  }
}

export const isPaxosTimer = (timer: string): timer is PaxosTimer => timer.startsWith('paxos/');

export function onPaxosTimer(step: DynamoStep, timer: PaxosTimer): void {
  const [, purpose, id] = timer.split('/');
  if (purpose === 'back-off') onBackOffEnd(step, Number(id));
  else if (purpose === 'deadline') abandonPaxosOperation(step, Number(id));
  else onCommitDeliveryTimeout(step, Number(id));
}
