import { count, duration, plural } from '../../../../ui/text/format.ts';
import {
  spellOutNumber,
  cutOffSentence,
  withQuorumLocation,
} from '../../../../ui/text/grammar/en.ts';
import type { PossibleOperations, QuorumLocation } from '../../../../ui/text/grammar/en.ts';

/** How to word the overlap of the read and write quorums: all replicas, exactly n, or at least n. */
export type OverlapQualifier = 'every' | 'just' | 'atLeast';

export const en = {
  whatIf: {
    tabs: { 'r-and-w': 'R and W', replicas: 'Replicas', safeguards: 'Safeguards', more: 'More' },
    replaying: 'Replaying your run',
    replayed: 'The replays are done, and their results can be read.',
    failed: 'The replays stopped. Open this tab again to retry.',
  },
  tabs: {
    sliders: 'This system',
    tunable: 'Quorums',
    elections: 'Timeouts',
    crowd: 'Service time',
    switch: 'Switch mid-run',
    mistakes: 'Injected bugs',
    model: 'Model and limits',
  },
  notOn: (p: { mode: string }) =>
    `The mode now is ${p.mode}. Change a number here and the same requests and cuts are replayed in Tunable mode.`,
  locked:
    'This system’s mode is fixed: it always uses a majority quorum, so R and W cannot be set.',
  elections: {
    lead: 'A short election timeout replaces a lost leader sooner, but may also replace one that is only slow. Keep the heartbeat well below it.',
    timeout: 'Election timeout',
    timeoutMeans: 'how long a follower waits for the leader',
    range: (p: { minTimeout: number; maxTimeout: number }) =>
      `${duration(p.minTimeout)} to ${duration(p.maxTimeout)}`,
    heartbeat: 'Heartbeat',
    heartbeatMeans: 'how often the leader says that it is alive',
    replays: 'A change replays the run from the start. Your faults meet the same leader.',
    leaderless: 'Time without a leader',
    stillLeaderless: (p: { duration: number }) => `${duration(p.duration)} so far`,
    notRaft: 'This mode has no leader. These settings apply under CP.',
  },
  presetsTitle: 'Presets for five replicas',
  presets: {
    profiles: {
      name: 'Profiles',
      guarantee:
        'A read sees the latest acknowledged write, if clocks agree. Often recommended for payments, and not safe for them: two can start from the same balance.',
    },
    feeds: {
      name: 'Feeds',
      guarantee:
        'An acknowledged write is on two replicas. The quorums do not overlap, so a read can be stale.',
    },
    logs: {
      name: 'Logs',
      guarantee:
        'Any replica answers alone, even in a partition. Reads can be stale, and writes can be lost.',
    },
    payments: {
      name: 'Payments',
      guarantee:
        'Conditional writes: no payment is lost, and no two start from the same balance. A read sees every acknowledged payment, but one that timed out may appear later. A minority refuses, and payments from a busy wallet can time out.',
    },
  },
  replicationFactor: { anywhere: 'Replicas (N)', 'every-region': 'Replicas per region' },
  replicasOfKey: (p: { key: string }) =>
    `Each key has its own N replicas. The lines below are about “${p.key}”.`,
  policy:
    'This holds only while no policy acts. This service has one, so replicas may be at other levels or refuse.',
  numbers:
    'A consistency level, such as QUORUM, follows the number of replicas. Under Tunable, − and + make it a number.',
  replays:
    'A change replays the same requests and cuts from the start, so earlier answers may change.',
  waits: (p: { need: number; where: QuorumLocation }) =>
    withQuorumLocation(plural(p.need, 'replica', 'replicas'), p.where),
  asks: (p: { need: number; where: QuorumLocation }) => withQuorumLocation(count(p.need), p.where),
  shares: (p: {
    writeQuorum: string;
    readQuorum: string;
    overlapSize: number;
    overlapQualifier: OverlapQualifier;
  }) => {
    const some = spellOutNumber(p.overlapSize).toLowerCase();
    const shared = { every: 'every replica', just: some, atLeast: `at least ${some}` }[
      p.overlapQualifier
    ];
    return `A write waits for ${p.writeQuorum}, a read asks ${p.readQuorum}: the quorums overlap in ${shared}.`;
  },
  sharesAtHome: (p: { writeQuorum: string; readQuorum: string; overlapSize: number }) =>
    `A write waits for ${p.writeQuorum}, a read asks ${p.readQuorum}: within a region the quorums overlap in at least ${spellOutNumber(p.overlapSize).toLowerCase()}; across regions they may not overlap.`,
  misses: (p: { writeQuorum: string; readQuorum: string }) =>
    `A write waits for ${p.writeQuorum}, a read asks ${p.readQuorum}: the quorums may not overlap.`,
  standInsMiss: (p: { writeQuorum: string; readQuorum: string }) =>
    `A write waits for ${p.writeQuorum}, a read asks ${p.readQuorum}: in a sloppy quorum a fallback may take the write, so they may not overlap.`,
  serial: {
    SERIAL:
      'SERIAL is linearizable: every read and write goes through Paxos, so two payments never start from the same balance.',
    LOCAL_SERIAL:
      'LOCAL_SERIAL runs a separate Paxos in each region. It is linearizable only if one region uses the key: payments in two regions can start from the same balance.',
    writes: {
      SERIAL:
        'Writes go through Paxos, so two payments never start from the same balance. Reads do not use it.',
      LOCAL_SERIAL:
        'Writes go through a separate Paxos in each region, so payments in two regions can start from the same balance. Reads do not use it.',
    },
    rounds:
      'A write takes four round trips and a SERIAL read three; one that meets a rival may have to start again. Plain reads take one and do not compete.',
    fixed:
      'Paxos always uses strict quorums, needs no read repair, and takes its timestamps from its ballots.',
  },
  notYet: 'Overlap alone does not give linearizability:',
  notEven: 'Even an overlap would not give linearizability:',
  seeRun: 'see a run that violates it.',
  watch:
    'No partition, and read repair is asynchronous. Meera pays, and both tills read while her write is still reaching the replicas.',
  comeBack: 'Your browser’s Back brings this run back.',

  whileCut: 'During a network partition',
  noticed: 'once it is detected',
  ifCut: {
    'island-city': 'If South Mumbai is cut off',
    'western-suburbs': 'If the western suburbs are cut off',
    'navi-mumbai': 'If Navi Mumbai is cut off',
  },
  ifCutOther: (p: { cutName: string }) => `If ${cutOffSentence(p.cutName).slice(0, -1)}`,
  cutLine: (p: { conditionText: string; sideAbilitiesText: string }) =>
    `${p.conditionText}: ${p.sideAbilitiesText}.`,
  others: 'everybody else',
  goesRound: 'messages are rerouted, so there is no partition',
  side: (p: {
    sideName: string;
    replicaCount: number;
    totalReplicas: number;
    fallbackCount: number;
  }) =>
    p.fallbackCount === 0
      ? `${p.sideName} (${p.replicaCount} of ${p.totalReplicas})`
      : `${p.sideName} (${p.replicaCount} of ${p.totalReplicas}, ${plural(p.fallbackCount, 'fallback', 'fallbacks')})`,
  can: (p: {
    sideNames: string;
    allowedOperations: PossibleOperations;
    isPlural: boolean;
    isRepeatedPhrase: boolean;
  }) =>
    `${p.sideNames} can ${p.allowedOperations === 'both' && p.isRepeatedPhrase ? 'do both' : { both: 'write and read', read: 'read, but not write', write: 'write, but not read', neither: 'neither write nor read' }[p.allowedOperations]}`,
  payNeedsBoth: 'A payment reads, then writes: it needs both quorums.',
  storiesPart: 'If more than one side accepts payments, the replicas can diverge.',
  tooFew: (p: { writeQuorum: number; readQuorum: number }) =>
    `A side with fewer than ${plural(p.writeQuorum, 'replica', 'replicas')} cannot write; with fewer than ${count(p.readQuorum)} it cannot read.`,

  stands: 'who counts when a replica is unreachable',
  quorumTerm: 'Quorum type',
  strict: 'only the key’s own replicas',
  strictTerm: 'Strict quorum',
  sloppy: 'fallbacks count too',
  sloppyTerm: 'Sloppy quorum',
  sloppyIdle:
    'Every machine here is a replica already, so there is no fallback: sloppy and strict behave alike.',
  repair: 'when a read finds a stale replica',
  repairTerm: 'Read repair',
  repairs: {
    off: 'Off',
    async: 'Async: answer, then repair',
    blocking: 'Blocking: repair, then answer',
  },
  every: (p: { interval: number }) => `Every ${duration(p.interval)}`,
  stamp: 'whose clock gives the timestamp',
  stampTerm: 'Last write wins',
  stamps: { coordinator: 'The coordinator’s', client: 'The client’s' },
  stampMeans: {
    coordinator:
      'The coordinator is the replica that takes the write. Its timestamp is later than any it has seen for the key, so the write replaces those versions even under clock skew.',
    client:
      'Under clock skew, a write from a slow clock can lose to an older value. Here a client has the clock of the replica it talks to.',
  },
  patience: 'Timeouts and retries of the named phones',
  deadline: 'how long a phone waits for its answer',
  deadlineTerm: 'Timeout',
  retries: 'after a refusal, within the timeout',
  retriesTerm: 'Retries',
  atMost: (p: { maxDuration: number }) => `at most ${duration(p.maxDuration)}`,
  times: (p: { retryCount: number }) =>
    p.retryCount === 0 ? 'never' : plural(p.retryCount, 'time', 'times'),
  differs: 'differs by phone',
  byHand: (p: { defaultValue: string }) => `Set by you. The mode’s default: ${p.defaultValue}.`,
  byService: (p: { defaultValue: string }) =>
    `Set by this service. The mode’s default: ${p.defaultValue}.`,
  asShipped: (p: { defaultValue: string }) => `The real system’s default. Ours: ${p.defaultValue}.`,
  reset: 'Reset to the mode’s defaults',
  upkeep: 'Sloppy quorum, repair and clocks',
};

export type TunableMessages = typeof en;
