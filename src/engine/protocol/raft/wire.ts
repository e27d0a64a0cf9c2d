/** What the network and the map may know of a message: its size, its class, what it is for. */
import type { MessageClass, Micros, OperationId, VersionId } from '../../model.ts';
import type { RaftMessage } from './messages.ts';

// Modelled sizes: an RPC with its headers, and one small entry of a wallet.
const MESSAGE_BYTES = 96;
const ENTRY_BYTES = 64;
const NO_VERSIONS: readonly VersionId[] = [];

export function bytes(message: RaftMessage): number {
  let entries = 0;
  if (message.kind === 'append-entries') entries = message.entries.length;
  else if (message.kind === 'install-snapshot') entries = message.ids.length;
  return MESSAGE_BYTES + entries * ENTRY_BYTES;
}

/** Appends without entries, and their replies, are heartbeats. */
export function messageClass(message: RaftMessage): MessageClass {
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
      return 'vote';
  }
}

/** Beats and votes have a lane of their own, or load alone would depose leaders. */
export function serviceMicros(message: RaftMessage, unit: Micros): Micros {
  const kind = messageClass(message);
  return kind === 'beat' || kind === 'vote' ? 0 : unit;
}

/** Definite: a forward that found the queue full has reached nobody's log. */
export function refusal(message: RaftMessage): RaftMessage | null {
  if (message.kind !== 'forward') return null;
  const reply = { outcome: 'failed', why: 'overload', answeredBy: [] } as const;
  return { kind: 'forward-reply', id: message.request.id, reply };
}

/** A forward and its answers: refusals of forwards are definite. */
export const once = ({ kind }: RaftMessage): boolean =>
  kind === 'forward' || kind === 'forward-reply' || kind === 'not-leader';

/** Versions travel to followers inside log entries and snapshots, and nowhere else. */
export function carries(message: RaftMessage): readonly VersionId[] {
  if (message.kind === 'install-snapshot') return message.ids;
  if (message.kind !== 'append-entries' || message.entries.length === 0) return NO_VERSIONS;
  const { entries } = message;
  // Nearly all entries are commands: an array of the right size need not grow.
  const versions = new Array<VersionId>(entries.length);
  let count = 0;
  for (const entry of entries) if (entry.kind === 'command') versions[count++] = entry.request.id;
  return count === entries.length ? versions : versions.slice(0, count);
}

export function serves(message: RaftMessage): OperationId {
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
      return 0;
  }
}

/** Nine messages in ten are these. */
export function numbers(message: RaftMessage): readonly number[] | null {
  if (message.kind === 'append-entries') {
    const { term, prevLogIndex, prevLogTerm, leaderCommit, round } = message;
    return [term, prevLogIndex, prevLogTerm, leaderCommit, round, message.serves];
  }
  if (message.kind !== 'append-entries-reply') return null;
  const { term, round, index, copied } = message;
  return copied ? [term, round, index, 1, message.serves] : [term, round, index, message.serves];
}
