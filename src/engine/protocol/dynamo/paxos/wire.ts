import type { MessageClass } from '../../../model.ts';
import type { DynamoVersion } from '../types.ts';
import type { PaxosMessage, Proposal } from './types.ts';

export const PAXOS_MESSAGE_CLASSES: Readonly<Record<PaxosMessage['kind'], MessageClass>> = {
  'paxos-prepare': 'request',
  'paxos-promise': 'answer',
  'paxos-reject': 'answer',
  'paxos-read': 'request',
  'paxos-read-reply': 'answer',
  'paxos-propose': 'copy',
  'paxos-accepted': 'answer',
  'paxos-commit': 'copy',
  'paxos-commit-ack': 'answer',
};

function proposalIn(message: PaxosMessage): Proposal | null {
  if (message.kind === 'paxos-promise') return message.accepted;
  if (message.kind === 'paxos-read') return message.missed;
  return 'proposal' in message ? message.proposal : null;
}

/** Returns the data versions that a Paxos message carries. */
export function paxosVersionsIn(message: PaxosMessage): readonly DynamoVersion[] {
  const version =
    message.kind === 'paxos-read-reply' ? message.version : proposalIn(message)?.version;
  return version ? [version] : [];
}

/**
 * Returns true if this kind of message can carry a committed value, which the receiver then stores.
 */
export const mayCarryCommittedValue = ({ kind }: PaxosMessage): boolean =>
  kind === 'paxos-commit' || kind === 'paxos-read';

/**
 * Returns the modelled size of a Paxos message in words, not counting the data version that it
 * carries. The ballot takes two words, and each client result in the proposal takes three.
 */
export const paxosMessageSizeInWords = (message: PaxosMessage): number =>
  2 + 3 * (proposalIn(message)?.results.length ?? 0);
