import { moment } from '../format.ts';

export const en = {
  made: (p: { isNewerEngine: boolean }): string =>
    p.isNewerEngine ? 'Made with a newer engine.' : 'Made with an older engine.',
  migrated:
    'Its “shares” used last write wins, which could sell stock twice. Here they merge, as a CRDT.',
  sameSoFar: 'Up to this moment it runs as it did.',
  same: 'Here it runs exactly as it did.',
  /** `violationAt` and `was` are the first violation's time in microseconds, or null if there is none. */
  replayed: (p: { violationAt: number | null; originalViolationAt: number | null }) =>
    `Replayed here: ${p.violationAt === null ? 'no violation' : `first violation at ${moment(p.violationAt)}`}` +
    (p.violationAt === null && p.originalViolationAt === null
      ? ', as before.'
      : ` (was ${p.originalViolationAt === null ? 'none' : moment(p.originalViolationAt)}).`),
  since: (p: { engineChanges: readonly string[] }) =>
    `New since then: ${p.engineChanges.join('; ')}.`,
  differences: {
    'moved-phones': 'moving a client also moves its phone',
    'nearest-copies': 'reads ask the nearest replicas',
    'kept-notes': 'hints for an offline replica are kept until they are delivered',
    'repair-first': 'read repair finishes before a read is answered',
    'notes-in-turn':
      'as shipped, hinted handoff waits for its interval, even when the replica is back',
    'sent-again': 'a message that a cable loses is retransmitted',
    'lone-leader': 'a leader that is the only voter does not step down',
    'disks-together': 'leader and followers fsync in parallel',
    'disk-first': 'a CRDT update is on disk before it is sent',
    'merged-by-replica': 'a CRDT loses no update under client timestamps',
    'limits-fail': 'a refusal at a limit or a share is a failure, and no withdrawal gets past them',
    'size-limit': 'a write to a full key names the size limit',
    'two-phase-funds': 'two-phase commit says when funds are insufficient',
    'one-trial': 'a half-open circuit breaker waits for its trial',
    'like-etcd':
      'as shipped, requests wait for a leader, a follower that hears its leader ignores vote requests, and a stalled disk silences the leader',
    'bare-clock': 'as shipped, a coordinator takes timestamps from its own clock alone',
    'transaction-relay': 'longest-chain replicas relay and rebroadcast waiting payments',
    'paxos-contention':
      'as shipped, Paxos backs off for 0 to 99 ms, gives up after 1 s of contention, and answers “unknown” if only a minority accepts',
    'sole-voter-age': 'a leader that is the only voter reads data of age 0',
    'late-hint-loss': 'a write that disappears after a late hint counts as lost',
    'retracted-loss': 'a write does not count as lost if a later write builds on it',
    'switch-ancestry': 'lost writes and violations are counted correctly after a switch of mode',
    'hidden-loss': 'a write that a retry or a switch of mode erases counts as lost',
    'seen-before-switch':
      'after a switch from Raft, a write is not lost if a client that had seen it overwrites it',
    'queued-once': 'a repair no longer puts a message in a host’s queue twice',
    'retry-attempts': 'a payment that is retried through another coordinator hides no lost write',
    'rejected-retry':
      'a confirmed retry counts as lost if it had no effect in the log that wins after a takeover',
    'owners-lack-it':
      'a write that a key’s owners lack after a second switch of mode counts as lost',
    'led-throughout': 'the time in which an old primary still leads does not count as leaderless',
    'same-value':
      'replicas that hold the same value count as converged, even if its timestamps differ',
  },
};

export type RevisionMessages = typeof en;
