import { SECOND } from '../../model.ts';
import type { DataKindName } from '../../datatypes/index.ts';
import type { DynamoBug } from '../../protocol/dynamo/types.ts';
import { NO_FAULT_WEIGHTS, SLOW_DISK_MICROS } from '../bug.ts';
import type { BugProfileOverrides, Bug } from '../bug.ts';
import { DEFAULT_PROFILE } from '../profile.ts';
import type { RandomRunProfile } from '../profile.ts';

const dynamoBug = (
  name: DynamoBug,
  property: string,
  overrides: BugProfileOverrides = {},
): Bug => ({
  name,
  protocol: 'dynamo',
  property,
  profile: {
    ...DEFAULT_PROFILE,
    switches: 0,
    modes: ['tunable'],
    ...overrides,
    dynamo: { ...overrides.dynamo, bug: name },
  },
});

/**
 * The settings under which quorum reads must be fresh: overlapping quorums, no clock skew and no
 * retries.
 */
const QUORUMS = {
  service: { read: 'QUORUM', write: 'QUORUM', quorum: 'strict' },
  weather: { skew: 0 },
  clocks: false,
  retries: 0,
} as const satisfies BugProfileOverrides;

/**
 * Settings that write to ALL replicas and read from ONE, so that any replica that lacks an
 * acknowledged write causes a stale read.
 */
const ALL_AND_ONE = {
  ...QUORUMS,
  service: { read: 'ONE', write: 'ALL', quorum: 'strict' },
} as const satisfies BugProfileOverrides;

/** Settings for runs in which sites write to CRDTs independently while the network is often partitioned. */
const MERGING = {
  merging: true,
  service: { read: 'ONE', write: 'ONE' },
  weather: { cut: 30 },
} as const satisfies BugProfileOverrides;
const withDataType = (kind: DataKindName, bug: Bug): Bug => ({ ...bug, kind });

const SERIAL = {
  service: { read: 'SERIAL', write: 'SERIAL', quorum: 'strict' },
} as const satisfies BugProfileOverrides;

/**
 * A profile for random runs in which every operation goes through Paxos, under all kinds of fault.
 */
export const PAXOS_PROFILE: RandomRunProfile = {
  ...DEFAULT_PROFILE,
  ...SERIAL,
  modes: ['tunable'],
  switches: 0,
  weather: { crash: 10, cut: 10, skew: 4 },
};

/**
 * The bugs that can be injected into Dynamo, each with the settings of the random runs that expose
 * it.
 */
export const DYNAMO_BUG_CASES: readonly Bug[] = [
  dynamoBug('hints-count-towards-quorum', 'quorum-reads-are-fresh', {
    ...ALL_AND_ONE,
    dynamo: { hintedHandoff: true },
  }),
  dynamoBug('quorum-of-reachable', 'quorum-reads-are-fresh', QUORUMS),
  dynamoBug('ack-before-apply', 'quorum-reads-are-fresh', {
    ...ALL_AND_ONE,
    weather: { ...NO_FAULT_WEIGHTS, crash: 80 },
    places: 3,
    pace: SECOND / 2,
    disk: 2 * SLOW_DISK_MICROS,
  }),
  dynamoBug('hint-dropped-before-ack', 'copies-agree', {
    dynamo: { antiEntropyInterval: 0, hintedHandoff: true },
    service: { read: 'ONE', write: 'ONE', readRepair: 'off' },
    weather: { crash: 0, loss: 20, cut: 30 },
    stops: true,
  }),
  dynamoBug('lww-keeps-older', 'quorum-reads-are-fresh', QUORUMS),
  dynamoBug('read-repair-writes-new-stamp', 'quorum-reads-are-fresh', {
    ...QUORUMS,
    service: { ...QUORUMS.service, readRepair: 'async' },
  }),
  dynamoBug('repair-writes-older', 'quorum-reads-are-fresh', {
    ...QUORUMS,
    weather: { ...QUORUMS.weather, loss: 20, delay: 20 },
    service: { ...QUORUMS.service, readRepair: 'async' },
  }),
  dynamoBug('stamp-of-send-time', 'changes-replace-what-they-saw', {
    ...QUORUMS,
    dynamo: { timestampSource: 'coordinator' },
    weather: { skew: 10 },
    clocks: true,
  }),
  dynamoBug('tombstone-dropped', 'quorum-reads-are-fresh', { ...QUORUMS, removes: true }),
  dynamoBug('merkle-skips-range', 'copies-agree', {
    dynamo: { antiEntropyInterval: SECOND / 4, hintedHandoff: false },
    service: { read: 'ONE', write: 'ONE', readRepair: 'off' },
    weather: { loss: 20, cut: 30 },
    stops: true,
  }),
  dynamoBug('retry-without-dedupe', 'changes-happen-once', {
    weather: { crash: 0, delay: 20 },
    retries: 2,
    retryAfter: SECOND / 20,
  }),
  dynamoBug('hint-for-wrong-copy', 'copies-agree', {
    dynamo: { antiEntropyInterval: 0, hintedHandoff: true },
    service: { read: 'ONE', write: 'ONE', readRepair: 'off' },
    weather: { crash: 0, cut: 30 },
    stops: true,
  }),
  dynamoBug('coordinator-counts-twice', 'quorum-reads-are-fresh', {
    ...ALL_AND_ONE,
    weather: { ...QUORUMS.weather, loss: 20 },
  }),
  dynamoBug('first-answer-wins', 'quorum-reads-are-fresh', QUORUMS),
  dynamoBug('time-out-called-refusal', 'refused-had-no-effect', {
    // Keep the write timeout below the client's deadline, so that the client is still waiting when the write times out.
    dynamo: { writeTimeout: SECOND / 5 },
    weather: { loss: 20, cut: 30 },
    retries: 0,
    retryAfter: 0,
  }),
  dynamoBug('repair-not-awaited', 'reads-never-go-back', {
    // Turn off anti-entropy and hinted handoff, so that read repair is the only way for a replica to catch up.
    dynamo: { antiEntropyInterval: 0, hintedHandoff: false },
    service: { ...QUORUMS.service, readRepair: 'blocking' },
    weather: { ...NO_FAULT_WEIGHTS, loss: 60, block: 30 },
    pace: (3 * SECOND) / 10,
    places: 3,
    gap: SECOND / 8,
  }),
  dynamoBug('debts-not-counted', 'no-older-than-told', {
    dynamo: { reportsStaleness: true, n: 4 },
    places: 4,
    service: { read: 'ONE', write: 'ONE' },
    weather: { cut: 30, loss: 20 },
  }),
  withDataType('counter', dynamoBug('adds-when-merging', 'same-knowledge-same-answer', MERGING)),
  withDataType('set', dynamoBug('tags-by-clock', 'nothing-lost', MERGING)),
  withDataType('text', dynamoBug('replays-positions', 'same-knowledge-same-answer', MERGING)),
  dynamoBug('promise-not-synced', 'serial-is-linearizable', {
    ...SERIAL,
    // Make crashes frequent and brief. The bug shows only if a Paxos acceptor restarts between one
    // proposer's Prepare and another proposer's Propose.
    weather: { ...NO_FAULT_WEIGHTS, crash: 60, block: 3 },
    downtime: SECOND / 1000,
    pace: SECOND / 10,
    gap: SECOND / 5,
    places: 3,
    dynamo: { n: 3 },
    disk: 0,
    removes: false,
  }),
  dynamoBug('ballot-used-twice', 'serial-is-linearizable', {
    ...SERIAL,
    // With this bug, a Paxos ballot is just a clock time with no proposer id. Add clock skew to make ballots collide.
    weather: { ...NO_FAULT_WEIGHTS, skew: 10 },
  }),
  dynamoBug('accepted-value-ignored', 'serial-is-linearizable', SERIAL),
];
