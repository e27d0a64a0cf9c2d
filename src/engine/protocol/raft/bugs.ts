/**
 * Lists the bugs that can be deliberately injected into Raft, all of which the checkers must
 * detect. The lists are in their own file so that they can be lazy-loaded.
 */

/** Well-known Raft implementation bugs. Each is a one-line deviation, off by default. */
export const RAFT_BUGS = [
  'commit-old-term-by-counting',
  'vote-not-persisted',
  'log-not-persisted-before-reply',
  'leader-counts-before-sync',
  'read-without-read-index',
  'read-index-before-noop',
  'no-dedupe',
  'truncate-always',
  'majority-of-reachable',
  'snapshot-without-sessions',
  'lease-with-drifting-clock',
  'membership-before-own-term-commit',
  'direct-switch',
] as const;
export type RaftBug = (typeof RAFT_BUGS)[number];

/** Injectable bugs that lose or create money in payments across services. */
export const LEDGER_BUGS = [
  'gives-back-on-silence',
  'forgets-ids',
  'forgets-undos',
  'successor-asks-nobody',
] as const;
export type LedgerBug = (typeof LEDGER_BUGS)[number];
