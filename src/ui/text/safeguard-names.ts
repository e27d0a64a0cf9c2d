import type { SafeguardId } from '../../engine/internal.ts';

/** The technical names of the protocols' safeguards, which stay in English in every language. */
export const SAFEGUARD_NAMES: Readonly<Record<SafeguardId, string>> = {
  preVote: 'PreVote',
  checkQuorum: 'CheckQuorum',
  readIndex: 'ReadIndex',
  randomTimeouts: 'random timeouts',
  raisedTimestamps: 'raised timestamps',
  readRepair: 'read repair',
  hintedHandoff: 'hinted handoff',
  antiEntropy: 'anti-entropy',
  syncBeforeAck: 'fsync before ack',
  hedgedRequests: 'hedged requests',
};
