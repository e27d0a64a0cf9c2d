import { SECOND } from '../../model.ts';
import type { RaftBug } from '../../protocol/raft/bugs.ts';
import type { RaftScenarioSettings } from '../../protocol/raft/settings-schema.ts';
import { NO_FAULT_WEIGHTS, SLOW_DISK_MICROS } from '../bug.ts';
import type { BugProfileOverrides, Bug } from '../bug.ts';
import { DEFAULT_PROFILE } from '../profile.ts';

const raftBug = (name: RaftBug, property: string, overrides: BugProfileOverrides = {}): Bug => ({
  name,
  protocol: 'raft',
  property,
  profile: {
    ...DEFAULT_PROFILE,
    switches: 0,
    modes: ['cp'],
    ...overrides,
    raft: { ...overrides.raft, bug: name },
  },
});

/**
 * Settings that start Raft with the logs of Figure 8 in the Raft paper: 900 unreplicated entries of
 * term 2 conflict with one entry of term 3.
 */
const FIGURE_8: RaftScenarioSettings = {
  preVote: false,
  checkQuorum: false,
  reads: 'read-index',
  start: {
    'place-1': { term: 3, log: [1, ...Array.from({ length: 900 }, () => 2)], elapsed: 150_000 },
    'place-3': { log: [1, 3] },
  },
};

/**
 * The bugs that can be injected into Raft, each with the settings of the random runs that expose
 * it.
 */
export const RAFT_BUG_CASES: readonly Bug[] = [
  raftBug('commit-old-term-by-counting', 'leader-completeness', {
    raft: FIGURE_8,
    places: 3,
    calm: SECOND / 10,
    pace: SECOND / 10,
    changes: 0,
    disk: SLOW_DISK_MICROS,
    weather: { ...NO_FAULT_WEIGHTS, cut: 30, crash: 30 },
  }),
  raftBug('vote-not-persisted', 'election-safety', {
    // Make the election timeouts nearly equal, so that two candidates often stand in the same term.
    // A replica that forgot its vote in a crash can then vote for both.
    raft: {
      preVote: false,
      electionTimeoutMin: 150_000,
      electionTimeoutMax: 170_000,
      heartbeat: 100_000,
      // Use ReadIndex reads: with leases a restarted replica waits before it votes, which would hide this bug.
      reads: 'read-index',
    },
    changes: 0,
    places: 3,
    disk: 0,
    weather: { ...NO_FAULT_WEIGHTS, crash: 80 },
    pace: SECOND / 10,
  }),
  raftBug('log-not-persisted-before-reply', 'leader-completeness', {
    changes: 0,
    places: 3,
    weather: { crash: 80 },
    disk: 2 * SLOW_DISK_MICROS,
    pace: SECOND / 2,
  }),
  raftBug('leader-counts-before-sync', 'leader-completeness', {
    changes: 0,
    places: 3,
    weather: { crash: 80 },
    disk: 5 * SLOW_DISK_MICROS,
    pace: SECOND / 2,
  }),
  raftBug('read-without-read-index', 'linearizable', { raft: { checkQuorum: false } }),
  raftBug('read-index-before-noop', 'linearizable', { weather: { crash: 40 } }),
  raftBug('no-dedupe', 'exactly-once', { retries: 3 }),
  raftBug('truncate-always', 'leader-completeness', { weather: { hold: 20, delay: 20 } }),
  raftBug('majority-of-reachable', 'leader-completeness', { weather: { cut: 40 } }),
  raftBug('snapshot-without-sessions', 'exactly-once', {
    // Snapshot after every entry so that snapshots are sent often. Pauses delay and reorder messages.
    raft: { snapshotAfter: 1 },
    weather: { pause: 60, crash: 0, loss: 20 },
    pace: SECOND,
    retries: 3,
  }),
  raftBug('lease-with-drifting-clock', 'linearizable', {
    // This bug needs clocks that disagree, so `drifts` below slows the leader's clock and speeds up
    // the followers' clocks. A 2 s timer then really takes 2.9 s on the leader and 1.5 s on a
    // follower.
    raft: {
      reads: 'lease',
      driftBound: 300_000,
      electionTimeoutMin: 2 * SECOND,
      electionTimeoutMax: 2.1 * SECOND,
      start: { 'place-1': { elapsed: 1.8 * SECOND } },
    },
    places: 3,
    drifts: [-300_000, 300_000, 300_000],
    weather: { cut: 60 },
  }),
  raftBug('membership-before-own-term-commit', 'leader-completeness', {
    // This bug shows when two successive leaders each remove a different one of the four voters.
    // The two resulting sets of voters have majorities that do not overlap. For that to happen, a
    // partition must follow right after each election.
    raft: {
      membership: 'single-server',
      preVote: true,
      checkQuorum: false,
      reads: 'read-index',
      heartbeat: 75_000,
    },
    places: 4,
    disk: 0,
    weather: NO_FAULT_WEIGHTS,
    nemesis: 0.3 * SECOND,
    rolling: true,
    changes: SECOND / 5,
  }),
  raftBug('direct-switch', 'leader-completeness', {
    places: 5,
    weather: { cut: 40 },
    pace: SECOND / 2,
    changes: SECOND / 2,
  }),
];
