import { count } from '../../format.ts';

/** The text of the model card, which says what the simulator models and what it leaves out. */
export const modelCard = {
  lead: 'Each replica runs the protocol itself, message by message, in this page. Nothing is drawn that did not happen in the run.',
  scenario: 'Scenario',
  service: (p: { id: string; protocol: string; replicaCount: number }) =>
    `Service “${p.id}”: ${p.protocol}, ${count(p.replicaCount)} replicas`,
  executed: 'Implemented',
  follows: 'Sources',
  leftOut: 'Left out or simplified',
  recorded: 'Compared with a recorded database',
  timeOuts: 'Timeouts and settings in force',
  raft: {
    follows:
      'Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014), cited as §; Ongaro’s dissertation (2014) for what the paper leaves open.',
    executed: {
      elections:
        'Leader election by majority, with randomized election timeouts (§5.2); votes go only to a candidate whose log is up to date (§5.4.1)',
      preVote: 'PreVote: nobody raises the term before it could win (dissertation 9.6)',
      checkQuorum: 'CheckQuorum: a leader that hears no majority steps down (dissertation 6.2)',
      log: 'Log replication and repair of conflicting logs (§5.3); a leader commits only entries of its own term by counting replicas (§5.4.2)',
      reads: {
        'read-index':
          'Linearizable reads by ReadIndex: a round of heartbeats before each answer (dissertation 6.4)',
        lease:
          'Linearizable reads under a leader lease: no round of heartbeats, as long as clock drift stays within its bound (dissertation 6.4.1)',
        follower:
          'Linearizable follower reads: the leader confirms the index that the follower must have applied (dissertation 6.4)',
        local:
          'Local reads: any replica answers at once and asks nobody, so a read may be stale (etcd’s serializable reads)',
      },
      sessions:
        'Client sessions: each operation takes effect at most once, as replies are remembered per client (§8, dissertation 6.3)',
      snapshots: (p: { entryThreshold: number }) =>
        `Log compaction: after ${count(p.entryThreshold)} entries a snapshot replaces the older half of the log (§7)`,
      membership: {
        joint:
          'Membership changes by joint consensus: the old and the new members decide together in between (§6)',
        'single-server': 'Membership changes, one server at a time (dissertation 4.1)',
      },
      disk: 'Term, vote and log are persisted before any message that depends on them is sent (Figure 2); the leader writes to disk in parallel with its followers (dissertation 10.2.1)',
      gather:
        'A replica without a leader probes the others before it refuses, so that the refusal can say how many it reached',
    },
    leftOut: {
      sessions:
        'Sessions never expire and need no registration; only the last reply of a client is kept',
      forward: 'A follower forwards requests to the leader, where the paper redirects the client',
    },
    recorded: {
      failover: (p: { least: number; most: number; others: number; timeout: string }) =>
        `With its default timers, etcd wrote again ${p.least} to ${p.most} s after its leader was cut off. MongoDB, ZooKeeper and Redis took more than ${p.others} s. Here the election timeout is ${p.timeout}.`,
      refusal:
        'The clients of a cut-off etcd waited until their timeout, and did not learn whether a write had taken effect. Here a replica without a leader probes the others, and then refuses the write.',
    },
    leftOutWhen: {
      preVote: 'PreVote is switched off in this scenario',
      checkQuorum: 'CheckQuorum is switched off in this scenario',
    },
    settings: {
      election: 'Election timeout, randomized each time',
      heartbeat: 'Leader’s heartbeat interval',
      gather: 'Probing before a refusal',
      preVote: 'PreVote',
      checkQuorum: 'CheckQuorum',
    },
  },
  dynamo: {
    follows:
      'DeCandia et al., “Dynamo: Amazon’s Highly Available Key-value Store” (SOSP 2007), cited as §; the consistency levels ONE to ALL, LOCAL and EACH as Apache Cassandra defines them.',
    executed: {
      ring: 'Consistent hashing with virtual nodes and a preference list for each key (§4.2, §4.3)',
      coordinator: {
        any: 'Any replica can be the coordinator: it reads and writes at the chosen consistency levels (§4.5, Cassandra)',
        member:
          'The coordinator is a replica of the key, at the chosen consistency levels; other nodes forward requests (§4.5)',
      },
      nearest:
        'Reads go to the nearest replicas, by round trips that heartbeats measure (Cassandra’s dynamic snitch)',
      quorum: {
        strict: 'Strict quorums: only the key’s own N replicas count',
        sloppy:
          'Sloppy quorums: the first N healthy nodes of the preference list count, fallback nodes too (§4.6)',
      },
      hints:
        'Hinted handoff: writes for an unreachable replica are kept as hints, and delivered when it is back (§4.6)',
      repair: {
        async:
          'Read repair after the answer: a replica that returned a stale version is sent the newest',
        blocking:
          'Blocking read repair: a replica that returned a stale version must have the newest before the answer',
      },
      merkle:
        'Anti-entropy: replicas take turns to compare Merkle trees and exchange what differs (§4.7)',
      detector: 'Failure detection is local: each replica judges for itself who is alive (§4.8.3)',
      lww: 'Last write wins (LWW), as in Cassandra: the newest timestamp wins, and the other write is discarded',
      stamp: {
        rawTimestamps:
          'The coordinator timestamps a write by its wall clock alone: if that is behind, the write loses even to the stored version',
        coordinator:
          'The coordinator timestamps a write by its clock, and later than every version of the key it knows. With clock skew the write still replaces those versions, but may beat a later write of another replica, or lose to an earlier one',
        client:
          'The client timestamps a write by its wall clock alone: if that is behind, the write loses even to the stored version',
      },
    },
    leftOut: {
      siblings: 'Siblings and vector clocks returned to the client (§4.4): last write wins instead',
      deletes: 'Garbage collection of tombstones, the marks of deleted data: they stay for good',
      gossip: 'Gossip and changes of membership (§4.8): heartbeats between all pairs instead',
      merkle: 'Merkle trees have 64 leaves and are built when needed, not kept up to date',
      retries:
        'A replica remembers a client’s last 16 writes, so that a retry is idempotent; real stores do not',
      cas: 'An update is a read-modify-write at one coordinator; it is not atomic, so two that race may both succeed',
    },
    recorded: {
      detector: (p: { seconds: number; timeout: string }) =>
        `Cassandra took about ${p.seconds} s to count a silent replica as down. Until then, the minority’s QUORUM requests timed out. Here the failure detector’s timeout is ${p.timeout}.`,
      speculation: (p: { seconds: number }) =>
        `In one recording, Cassandra’s majority also failed QUORUM reads for about ${p.seconds} s, because a slow read asks only one more replica. Hedged requests are kinder: they ask all the others.`,
      readFirst:
        'Here every update reads first, so it needs R replicas as well as W. An insert into Cassandra only writes.',
    },
    leftOutWhen: {
      hints: 'Hinted handoff is switched off in this scenario',
      repair: 'Read repair is switched off in this scenario',
      antiEntropy: 'Anti-entropy is switched off in this scenario',
      clientClock: 'A client has no clock of its own here: it uses its replica’s',
    },
    settings: {
      n: 'N, replicas of each key',
      read: 'R, the read quorum',
      write: 'W, the write quorum',
      quorum: 'Quorum',
      quorums: { strict: 'strict', sloppy: 'sloppy' },
      repair: 'Read repair',
      repairs: { off: 'off', async: 'after the answer', blocking: 'before the answer' },
      readTimeout: 'Coordinator’s read timeout',
      writeTimeout: 'Coordinator’s write timeout',
      hedge: 'Hedged request to all remaining replicas after',
      speculative: 'Speculative retry of a slow read after',
      share: (p: { percentile: number }) => `the p${p.percentile} latency of recent reads`,
      heartbeat: 'Heartbeat interval, between all pairs',
      suspectAfter: 'Failure detector timeout',
      hints: 'Hinted handoff',
      hintInterval: 'Hint retry interval',
      hintWindow: 'Hint window: no new hints for a replica that is down for longer than',
      antiEntropy: 'Anti-entropy interval, roughly',
      stamp: 'Clock that timestamps a write',
      stamps: { coordinator: 'the coordinator’s', client: 'the client’s' },
    },
  },
  india:
    'Round trips are assumed: Mumbai-Delhi 40, Mumbai-Bengaluru 50, Delhi-Bengaluru 45 ms. Within a city about 2.4 ms, as measured within one cloud region. Indore-Mumbai is modelled. Cables are modelled routes, not real cable maps.',
  networkLeftOut: 'Left out everywhere',
  left: {
    queues: 'Queues on cables, and duplicated messages',
    streams: 'TCP windows: a lost message is retransmitted, and those behind it wait',
    datagrams: 'TCP: a lost message is not retransmitted, as this scenario says',
    processor: 'Service time, unless the scenario sets it: then queues are bounded',
    disk: 'Disk latency: fsync takes no time, because no host of this scenario has a slow disk',
    clocks: 'Clock skew: all clocks show the true time, unless a host has an offset',
    cables: 'Cables follow roads and railways; they are not real cable maps',
  },
  delays: 'Where each delay comes from',
  delay: 'Delay',
  amount: 'How long',
  source: 'From',
  sources: {
    episode: 'assumed',
    modelled: 'modelled by us',
    scenario: 'set by the scenario',
    measured: 'measured in this run',
  },
  rows: {
    pairs: 'Between two places, one way, shortest route',
    cables: 'One cable',
    access: 'Phone to its data centre, one way',
    detection: 'Until routing notices a cut or a repair',
    disk: 'Disk fsync',
    deadline: 'Client timeout',
    loss: 'Random message loss, at most',
    paid: 'Write latency so far, p50',
    checked: 'Read latency so far, p50',
  },
  none: 'none',
  notYet: 'none answered yet',
  on: 'on',
  off: 'off',
};

export type ModelCardWords = typeof modelCard;
