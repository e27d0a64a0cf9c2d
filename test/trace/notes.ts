import type { DynamoNote } from '../../src/engine/protocol/dynamo/notes.ts';
import type { CallNote, RaftNote } from '../../src/engine/protocol/raft/messages.ts';

/** All kinds of event that Raft reports. A test checks that each occurs in a recorded trace. */
export const RAFT_NOTES = [
  'became-pre-candidate',
  'became-candidate',
  'became-leader',
  'stepped-down',
  'lost-leader',
  'granted-vote',
  'refused-vote',
  'appended',
  'changed-members',
  'transfer',
  'took-over',
  'rejoined',
  'committed',
  'refused-entries',
  'truncated',
  'compacted',
  'sent-snapshot',
  'installed-snapshot',
  'read-index',
  'leased-read',
  'follower-read',
  'local-read',
  'forwarded',
  'gathering',
  'refused',
  'duplicate-answered',
] as const satisfies readonly RaftNote['kind'][];

export const CALL_NOTES = [
  'called',
  'call-returned',
  'breaker',
] as const satisfies readonly CallNote['kind'][];

/** All kinds of event that Dynamo reports. A test checks that each occurs in a recorded trace. */
export const DYNAMO_NOTES = [
  'coordinated',
  'unavailable',
  'acknowledged',
  'timed-out',
  'hint-stored',
  'hint-handed-off',
  'no-hint',
  'read-repaired',
  'superseded',
  'anti-entropy-round',
  'anti-entropy-found-difference',
  'suspected',
  'alive-again',
  'paxos-prepared',
  'paxos-promised',
  'paxos-finishing',
  'paxos-recognised',
  'paxos-proposed',
  'paxos-chosen',
  'paxos-lost',
] as const satisfies readonly DynamoNote['kind'][];
