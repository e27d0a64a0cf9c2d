import { count, duration, durationRange } from '../../format.ts';

export const realDefaultsText = {
  title: 'Compared with the original systems',
  lead: 'Some of our defaults differ from those that etcd, Cassandra or Amazon’s Dynamo ship with. That can make a mode look better than it is.',
  /** Labels for the "As shipped" option, which applies the real systems' default settings. */
  set: 'As shipped',
  back: 'Ours again',
  replays: 'Replays the same interventions.',
  on: 'As shipped is on: the run uses the originals’ defaults.',
  none: 'In this mode nothing differs.',
  setByScenario: (p: { settingNames: string }) =>
    `This system sets some itself, and keeps them: ${p.settingNames}.`,
  what: 'What',
  ours: 'Ours',
  shipped: 'As shipped',
  /**
   * A column heading in the table that compares our default settings with those of real systems.
   * The column shows the run's current settings.
   */
  now: (p: { presetName: string }) => `${p.presetName}, now`,
  whose: { etcd: 'etcd', cassandra: 'Cassandra', dynamo: 'Dynamo' },
  /** The label for a behaviour of the real system that the simulator describes but cannot reproduce. */
  notSimulated: 'not run here',
  flatters: {
    this: 'Our defaults make this mode look better',
    others: 'Our defaults make the other modes look better',
    nobody: 'No mode gains',
  },
  names: {
    election: 'Election timeout; heartbeat',
    reads: 'Who serves a read',
    snapshots: 'Log entries before a snapshot',
    leaderless: 'A request while there is no leader',
    votes: 'A vote request while the leader is heard',
    disk: 'A leader whose disk stalls',
    clock: 'A slow coordinator’s timestamp',
    copies: 'N; R; W',
    coordinator: 'Who coordinates',
    fanout: 'A read goes to',
    detector: 'Failure detector timeout',
    speculation: 'Speculative retry of a slow read after',
    log: 'fsync of an acknowledged write',
    stamp: 'Whose clock timestamps a write',
    trees: 'Anti-entropy',
    hints: 'Hinted handoff',
    backoff: 'Paxos: backoff after a lost ballot',
    contention: 'Paxos: new ballots are tried for',
    partialAccept: 'Paxos: only a minority accepts',
    retries: 'A retried write',
  },
  values: {
    election: (p: { minTimeout: number; maxTimeout: number; heartbeat: number }) =>
      `${durationRange(p.minTimeout, p.maxTimeout)}; ${duration(p.heartbeat)}`,
    reads: {
      'read-index': 'the leader',
      lease: 'the leader, under a lease',
      follower: 'the replica asked',
      local: 'the replica asked, at once',
    },
    snapshots: (p: { entryThreshold: number }) => count(p.entryThreshold),
    leaderless: {
      refused: (p: { timeout: number }) => `refused after ${duration(p.timeout)}`,
      waits: (p: { timeout: number }) => `waits up to ${duration(p.timeout)}`,
    },
    votes: { heeded: 'raises the term', ignored: 'ignored' },
    disk: { stays: 'stays', replaced: 'is replaced' },
    clock: { raised: 'above what it holds', bare: 'its clock alone' },
    copies: (p: { n: number; read: number; write: number }) => `${p.n}; ${p.read}; ${p.write}`,
    coordinator: { any: 'any replica', member: 'a replica of the key' },
    fanout: {
      quorum: 'just R replicas',
      all: 'all N replicas',
      'random-quorum': 'R random replicas',
    },
    log: (p: { syncInterval: number }) =>
      p.syncInterval === 0 ? 'at once' : `within ${duration(p.syncInterval)}`,
    stamp: { coordinator: 'the coordinator’s', client: 'the client’s' },
    trees: (p: { interval: number }) =>
      p.interval === 0 ? 'manually' : `every ${duration(p.interval)}`,
    backoff: (p: { maxBackoff: number | undefined }) =>
      p.maxBackoff === undefined ? 'exponential' : `0 to ${duration(p.maxBackoff)}`,
    partialAccept: { retry: 'tries again', unknown: 'outcome unknown' },
    hints: {
      return: (p: { interval: number }) => `once it is back; again after ${duration(p.interval)}`,
      interval: (p: { interval: number }) => `every ${duration(p.interval)}`,
    },
    retries: { ours: 'applied once', shipped: 'applied again' },
  },
};

export type RealDefaultsMessages = typeof realDefaultsText;
