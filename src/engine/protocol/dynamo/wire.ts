/**
 * Describes Dynamo's messages to the kernel: their size, class and processing time, and the
 * operations and versions that they concern.
 */

import type { MessageClass, Micros, OperationId, VersionId } from '../../model.ts';
import { isPaxosMessage } from './paxos/types.ts';
import {
  PAXOS_MESSAGE_CLASSES,
  mayCarryCommittedValue,
  paxosVersionsIn,
  paxosMessageSizeInWords,
} from './paxos/wire.ts';
import type { DynamoMessage, DynamoVersion } from './types.ts';

const HEADER_BYTES = 24;
const VERSION_BYTES = 48;
const WORD_BYTES = 8;
const NO_VERSIONS: readonly DynamoVersion[] = [];
const NO_IDS: readonly VersionId[] = [];

export function messageSizeInBytes(message: DynamoMessage): number {
  return versionsIn(message).reduce(
    (sum, { key, vector }) => sum + VERSION_BYTES + key.length + vector.length * WORD_BYTES,
    HEADER_BYTES + extraWords(message) * WORD_BYTES,
  );
}

function extraWords(message: DynamoMessage): number {
  if (message.kind === 'merkle') return message.nodes.length;
  return isPaxosMessage(message) ? paxosMessageSizeInWords(message) : 0;
}

export function messageClassOf(message: DynamoMessage): MessageClass {
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- the rest are Paxos messages
  switch (message.kind) {
    case 'heartbeat':
      return 'beat';
    case 'read-request':
    case 'pass-on':
      return 'request';
    case 'copy':
      return 'copy';
    case 'read-reply':
    case 'copy-ack':
    case 'pass-back':
      return 'answer';
    case 'read-repair':
    case 'read-repair-ack':
    case 'handoff':
    case 'handoff-ack':
    case 'merkle':
    case 'merkle-versions':
      return 'repair';
    default:
      return PAXOS_MESSAGE_CLASSES[message.kind];
  }
}

/**
 * Returns a message's processing time. Heartbeats skip the host's queue, because otherwise high
 * load alone would look like a failure.
 */
export function processingTimeOf(message: DynamoMessage, unit: Micros): Micros {
  return message.kind === 'heartbeat' ? 0 : unit;
}

/**
 * Returns the reply to send when a full queue rejects `message`. Only a forwarded request gets a
 * reply, and the result is null for other messages. The request never ran, so the reply reports a
 * definite failure.
 */
export function overloadReplyTo(message: DynamoMessage): DynamoMessage | null {
  if (message.kind !== 'pass-on') return null;
  const reply = { outcome: 'failed', why: 'overload', answeredBy: [] } as const;
  return { kind: 'pass-back', id: message.request.id, reply };
}

/**
 * Returns true for the messages that the network must not duplicate: a forwarded request and its
 * reply. If a request were duplicated, one copy could be refused while the other is executed.
 */
export const mustNotBeDuplicated = ({ kind }: DynamoMessage): boolean =>
  kind === 'pass-on' || kind === 'pass-back';

/**
 * Returns the ids of the versions in `message` that its receiver may store. The list is empty for a
 * read reply, whose version is not stored.
 */
export function carriedVersionIds(message: DynamoMessage): readonly VersionId[] {
  const { kind } = message;
  if (kind === 'copy') return [message.version.value.id];
  if (kind === 'heartbeat' || kind === 'read-reply') return NO_IDS;
  const versions = versionsIn(message);
  if (versions.length === 0 || (isPaxosMessage(message) && !mayCarryCommittedValue(message)))
    return NO_IDS;
  return versions.map(({ value }) => value.id);
}

/**
 * Returns the id of the client operation on whose behalf `message` is sent, or 0 for background
 * traffic.
 */
export function operationIdOfMessage(message: DynamoMessage): OperationId {
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- the rest are Paxos messages
  switch (message.kind) {
    case 'read-request':
    case 'read-reply':
    case 'copy-ack':
    case 'read-repair':
    case 'read-repair-ack':
      return message.operation;
    case 'copy':
      return message.version.value.id;
    case 'pass-on':
      return message.request.id;
    case 'pass-back':
      return message.id;
    case 'heartbeat':
    case 'handoff':
    case 'handoff-ack':
    case 'merkle':
    case 'merkle-versions':
      return 0;
    default:
      return message.operation;
  }
}

/**
 * Lists a message's numeric fields, to speed up trace hashing. Returns null if the hasher must scan
 * the message itself.
 */
export function numericFieldsOf(message: DynamoMessage): readonly number[] | null {
  const { kind } = message;
  if (kind === 'heartbeat') {
    const { sentAt, echo, held, upTo } = message;
    return echo === null || upTo !== undefined ? null : [sentAt, echo, held];
  }
  if (kind === 'copy') return [message.owner];
  if (kind === 'copy-ack' || kind === 'read-request') return [message.operation];
  return kind === 'read-reply' && message.age === undefined ? [message.operation] : null;
}

export function versionsIn(message: DynamoMessage): readonly DynamoVersion[] {
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- the rest are Paxos messages
  switch (message.kind) {
    case 'read-reply':
    case 'copy':
    case 'read-repair':
      return [message.version];
    case 'handoff':
    case 'merkle-versions':
      return message.versions;
    case 'heartbeat':
    case 'pass-on':
    case 'pass-back':
    case 'read-request':
    case 'copy-ack':
    case 'read-repair-ack':
    case 'handoff-ack':
    case 'merkle':
      return NO_VERSIONS;
    default:
      return paxosVersionsIn(message);
  }
}
