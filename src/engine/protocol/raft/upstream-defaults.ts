/** How this simulator's Raft defaults differ from etcd's. */
import type { UpstreamDefault } from '../record.ts';

/**
 * The settings whose defaults here differ from etcd's, each with the values that reproduce etcd's
 * default.
 */
export const RAFT_UPSTREAM_DEFAULTS = [
  {
    // etcd randomizes its election timeout between 1x and 2x the setting (raft.go; etcd.io/docs/v3.6/tuning).
    id: 'election',
    modes: ['cp'],
    whose: 'etcd',
    flatters: 'this',
    sets: {
      own: { electionTimeoutMin: 1_000_000, electionTimeoutMax: 2_000_000, heartbeat: 100_000 },
    },
  },
  {
    // As in etcd (v3_server.go, linearizableReadLoop), any member can serve a read using ReadIndex.
    id: 'reads',
    modes: ['cp'],
    whose: 'etcd',
    flatters: 'this',
    sets: { own: { reads: 'follower' } },
  },
  {
    // etcd's default `--snapshot-count`: 10,000 in v3.6, 100,000 before (etcd.io/docs/v3.6/op-guide/configuration).
    id: 'snapshots',
    modes: ['cp'],
    whose: 'etcd',
    flatters: 'nobody',
    sets: { own: { snapshotAfter: 10_000 } },
  },
  {
    // etcd's request timeout is 5 s plus two election timeouts, 7 s in all (config.go, ReqTimeout).
    id: 'leaderless',
    modes: ['cp'],
    whose: 'etcd',
    flatters: 'nobody',
    sets: { own: { requestTimeout: 7_000_000 } },
  },
  {
    // With CheckQuorum, etcd ignores vote requests if it recently heard from a leader (`inLease` in `Step`, raft.go).
    id: 'votes',
    modes: ['cp'],
    whose: 'etcd',
    flatters: 'others',
    sets: { own: { stickyLeader: true } },
  },
  {
    // etcd sends messages and writes to disk in one loop, so a slow disk stalls it (etcdserver/raft.go, start).
    id: 'disk',
    modes: ['cp'],
    whose: 'etcd',
    flatters: 'this',
    sets: { own: { diskStallsLeader: true } },
  },
  {
    // etcd does not deduplicate requests, so its client retries only writes that were never sent (client/v3/retry.go).
    // This simulator deduplicates retries.
    id: 'retries',
    modes: ['cp'],
    whose: 'etcd',
    flatters: 'this',
    sets: null,
  },
] as const satisfies readonly UpstreamDefault[];
