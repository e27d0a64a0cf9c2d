/**
 * Describes Raft's messages to the kernel: their size, class and processing time, and the
 * operations and versions that they concern.
 */

import type { MessageClass, Micros, OperationId, VersionId } from '../../model.ts';
import type { RaftMessage } from './messages.ts';

// The modelled sizes, in bytes, of an RPC with its headers and of one small log entry.
const MESSAGE_BYTES = 96;
const ENTRY_BYTES = 64;
const NO_VERSIONS: readonly VersionId[] = [];

export function messageSizeInBytes(message: RaftMessage): number {
  let entries = 0;
  if (message.kind === 'append-entries') entries = message.entries.length;
  else if (message.kind === 'install-snapshot') entries = message.ids.length;
  return MESSAGE_BYTES + entries * ENTRY_BYTES;
}

/**
 * Returns a message's class. An AppendEntries without entries counts as a heartbeat, and so does
 * its reply.
 */
export function messageClassOf(message: RaftMessage): MessageClass {
  switch (message.kind) {
    case 'append-entries':
      return message.entries.length === 0 ? 'beat' : 'copy';
    case 'append-entries-reply':
      return message.copied ? 'answer' : 'beat';
    case 'install-snapshot':
      return 'copy';
    case 'forward':
      return 'request';
    case 'forward-reply':
    case 'read-index':
    case 'not-leader':
      return 'answer';
    case 'request-vote':
    case 'request-vote-reply':
    case 'pre-vote':
    case 'pre-vote-reply':
    case 'timeout-now':
      return 'vote';
  }
}

/**
 * Returns a message's processing time. Heartbeats and votes skip the host's queue, so that high
 * load alone cannot trigger elections.
 */
export function processingTimeOf(message: RaftMessage, unit: Micros): Micros {
  const kind = messageClassOf(message);
  return kind === 'beat' || kind === 'vote' ? 0 : unit;
}

/**
 * Returns the reply to send when a full queue rejects `message`. Only a forwarded request gets a
 * reply, and the result is null for other messages. The request was never logged, so the reply
 * reports a definite failure.
 */
export function overloadReplyTo(message: RaftMessage): RaftMessage | null {
  if (message.kind !== 'forward') return null;
  const reply = { outcome: 'failed', why: 'overload', answeredBy: [] } as const;
  return { kind: 'forward-reply', id: message.request.id, reply };
}

/**
 * Returns true for the messages that the network must not duplicate: forwarded client requests and
 * the replies to them. If a request were duplicated, one copy could be refused while the other is
 * applied.
 */
export const mustNotBeDuplicated = ({ kind }: RaftMessage): boolean =>
  kind === 'forward' || kind === 'forward-reply' || kind === 'not-leader';

/** Returns the ids of the data versions (client writes) that `message` carries. */
export function carriedVersionIds(message: RaftMessage): readonly VersionId[] {
  const { kind } = message;
  if (kind === 'install-snapshot') return message.ids;
  if (kind !== 'append-entries' || message.entries.length === 0) return NO_VERSIONS;
  const { entries } = message;
  // Allocate one slot per entry up front. Nearly all entries are commands, so the array seldom
  // needs trimming afterwards.
  const versions = new Array<VersionId>(entries.length);
  let count = 0;
  for (const entry of entries) if (entry.kind === 'command') versions[count++] = entry.request.id;
  return count === entries.length ? versions : versions.slice(0, count);
}

/**
 * Returns the id of the client operation on whose behalf `message` is sent, or 0 for background
 * traffic.
 */
export function operationIdOfMessage(message: RaftMessage): OperationId {
  switch (message.kind) {
    case 'append-entries':
    case 'append-entries-reply':
    case 'install-snapshot':
    case 'pre-vote':
    case 'pre-vote-reply':
      return message.serves;
    case 'forward':
      return message.request.id;
    case 'forward-reply':
    case 'read-index':
    case 'not-leader':
      return message.id;
    case 'request-vote':
    case 'request-vote-reply':
    case 'timeout-now':
      return 0;
  }
}

/**
 * Lists the numeric fields of an AppendEntries or its reply, to speed up trace hashing. Returns
 * null for other messages, which the hasher scans itself.
 */
export function numericFieldsOf(message: RaftMessage): readonly number[] | null {
  const { kind } = message;
  if (kind === 'append-entries') {
    const { term, prevLogIndex, prevLogTerm, leaderCommit, round } = message;
    return [term, prevLogIndex, prevLogTerm, leaderCommit, round, message.serves];
  }
  if (kind !== 'append-entries-reply') return null;
  const { term, round, index, copied } = message;
  return copied ? [term, round, index, 1, message.serves] : [term, round, index, message.serves];
}
