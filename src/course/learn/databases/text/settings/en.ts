export const en = {
  title: 'Real databases',
  introduction:
    'CP or AP? No database is either as a whole. It depends on the setting, and on the request.',
  default: 'default',
  run: 'Run',
  sources: 'Sources:',
  cutOffSide: {
    title: 'Cut-off side',
    refuses: 'Refuses or waits',
    readsForAWhile: 'Reads for a while',
    readsOnly: 'Reads only',
    writesForAWhile: 'Writes for a while',
    answers: 'Reads and writes',
  },
  anomalies: {
    title: 'Anomalies',
    none: 'None',
    staleReads: 'Stale reads',
    staleAndLost: 'Stale reads, lost writes',
    lostUpdates: 'Lost updates',
  },
  /** A summary of what happens in the simulated run of each model. */
  stories: {
    majority: 'On our Raft: Ravi pays. Asha is cut off, and can neither read nor pay.',
    lease: 'On our Raft, with leases: Ravi pays. Asha is cut off, and can neither read nor pay.',
    localReads: 'On our Raft: Ravi pays. Asha is cut off, reads the old balance, and cannot pay.',
    boundedReads:
      'On our Raft: Ravi pays. Asha reads the old balance and cannot pay. Later her read is refused too.',
    standby:
      'Our primary is BKC: Ravi pays. Asha is cut off, reads the old balance, and cannot pay.',
    twoPrimaries:
      'In our model, BKC is promoted, and both sides confirm a payment. The repair erases Asha’s.',
    primaryStops:
      'In our model, BKC is promoted. Asha’s first payment is confirmed, and later erased. Her second is refused.',
    lastWriteWins:
      'On our Dynamo: both sides confirm a payment. At the repair, Asha’s replaces Ravi’s.',
    quorum:
      'On our Dynamo: both pay at once, and one payment is lost. Then Asha is cut off, and refused.',
    paxos:
      'On our Paxos: both pay at once, and both payments count. Then Asha is cut off, and refused.',
  },
  /**
   * Notes for the settings in which the real database behaved differently from the simulated model.
   * The comparison uses the recording in which the leader is cut off. A test checks each note
   * against that recording's file.
   */
  unlikeModel: {
    'mongodb-majority':
      'Our model shows a stale read. The real cut-off primary mostly gave dirty reads.',
    'postgresql-synchronous':
      'Our model elects a new primary. PostgreSQL did not: with its primary cut off, neither side wrote.',
    'redis-minReplicas':
      'With a minimum of 2, the real majority can also stay without writes until after the repair.',
    'zookeeper-readOnly':
      'Our model shows a stale read. The real cut-off leader also showed writes that never committed.',
  },
  /**
   * The texts of each database. `model` explains which protocol our simulation uses for the
   * database, and what it leaves out.
   */
  databases: {
    etcd: {
      summary: 'Favours consistency. Serializable reads give it up.',
      settings: {
        linearizable: {
          name: 'Linearizable reads',
          effect: 'Reads and writes both need a majority, so the minority side serves neither.',
        },
        serializable: {
          name: 'Serializable reads',
          effect: 'A member answers a read from its own copy. Writes still need a majority.',
        },
      },
      model:
        'Run on our Raft. Not modelled: watches, leases on keys, transactions, and clients that try another member. A payment here is one atomic write; a get followed by a put can still lose an update.',
    },
    cassandra: {
      summary: 'Favours availability. QUORUM and SERIAL give it up.',
      settings: {
        one: {
          name: 'LOCAL_ONE',
          effect:
            'The Java driver’s default: one local replica is enough. Of two conflicting writes, the later timestamp wins.',
        },
        quorum: {
          name: 'QUORUM',
          effect:
            'With QUORUM for both, a read meets every confirmed write. But the later timestamp wins, so a wrong clock, or two clients that read and then write, can lose one.',
        },
        serial: {
          name: 'SERIAL',
          effect:
            'Lightweight transactions run Paxos on a majority. They are linearizable if every read and write uses them.',
        },
      },
      model:
        'Run on our Dynamo, with five replicas in one data centre. Not modelled: a timestamp for each column, batches, and drivers that try another node.',
    },
    mongodb: {
      summary: 'Favours consistency for writes. w: 1 gives it up.',
      settings: {
        majority: {
          name: 'w: "majority"',
          effect:
            'The usual default since 5.0. A cut-off primary confirms no write, but answers reads until it steps down. They can show writes that are later rolled back.',
        },
        linearizable: {
          name: 'readConcern: "linearizable"',
          effect:
            'With majority writes, for one document: the primary checks with a majority before it answers a read.',
        },
        one: {
          name: 'w: 1',
          effect:
            'A cut-off primary confirms writes alone until it steps down. They are rolled back when it rejoins.',
        },
      },
      model:
        'By default only the primary is read; any other read preference can be stale. Run on our Raft, in which any replica takes reads and the primary’s stepping down is timed by us. Not modelled: arbiters, shards, and reads of writes that are later rolled back under w: "majority".',
    },
    postgresql: {
      summary:
        'One primary takes the writes. A failover can lose some, unless the promoted standby has them all.',
      settings: {
        asynchronous: {
          name: 'Asynchronous replication',
          effect:
            'The primary waits for no standby, and none takes over by itself. A cut-off hot standby serves old data; a cut-off primary goes on alone.',
        },
        failover: {
          name: 'Asynchronous, with a failover',
          effect:
            'If you promote a standby and nothing stops the cut-off primary, there are two primaries.',
        },
        synchronous: {
          name: 'synchronous_standby_names',
          effect:
            'With ANY 2, a commit waits for two standbys, so a primary that reaches fewer confirms none. Reads do not wait.',
        },
      },
      model:
        'Run on our Raft: with one voter when asynchronous, and with five when synchronous. Ours then elects a standby that has every commit, and refuses where PostgreSQL would wait; in PostgreSQL, you or another tool must choose the standby. Our standbys pass writes on, where real ones reject them. Not modelled: transactions.',
    },
    dynamodb: {
      summary: 'Global tables favour availability. Their strong mode, MRSC, gives it up.',
      settings: {
        eventual: {
          name: 'Global table, MREC',
          effect:
            'Multi-Region eventual consistency: each Region takes writes alone, and the last writer wins.',
        },
        strong: {
          name: 'MRSC, ConsistentRead: true',
          effect:
            'Multi-Region strong consistency: writes and strongly consistent reads need a second Region.',
        },
        strongWrites: {
          name: 'MRSC, ConsistentRead: false',
          effect:
            'Reads are eventually consistent unless you ask otherwise, and a cut-off Region still serves those.',
        },
      },
      model:
        'DynamoDB is not the paper’s Dynamo: within a Region it has a leader, and ConsistentRead returns that Region’s latest write. Here a replica stands for a Region. MREC runs on our Dynamo, only for its last write wins, and MRSC on our Raft, with five replicas for its three Regions. Not modelled: anything within a Region.',
    },
    redis: {
      summary: 'Favours low latency. A failover can lose confirmed writes, even with WAIT.',
      settings: {
        sentinel: {
          name: 'Asynchronous, with Sentinel',
          effect:
            'Sentinel is set up separately. A majority of Sentinels promotes a replica. The cut-off master goes on taking writes, and discards them when it rejoins.',
        },
        minReplicas: {
          name: 'min-replicas-to-write',
          effect:
            'A master that reaches too few replicas stops taking writes after min-replicas-max-lag. That limits the loss. Reads go on.',
        },
      },
      model:
        'Run on our Raft with one voter. The failover and the stop of writes are timed by us. Not modelled: the Sentinels’ vote, persistence, WAIT and Redis Cluster.',
    },
    zookeeper: {
      summary: 'Favours consistency for writes. Reads can be stale.',
      settings: {
        local: {
          name: 'Local reads',
          effect:
            'Writes need a majority. A server answers reads from its own copy, and stops once it notices that it is cut off.',
        },
        readOnly: {
          name: 'readonlymode.enabled',
          effect:
            'Experimental, and needs local sessions: a cut-off server goes on answering reads, for clients that ask for this mode.',
        },
      },
      model:
        'Run on our Raft, in place of ZooKeeper’s own protocol; a limit of 3 s stands for noticing the cut. Not modelled: sessions, watches, and sync, which does not strictly guarantee a fresh read.',
    },
    cockroachdb: {
      summary: 'Favours consistency. Stale follower reads give it up.',
      settings: {
        leaseholder: {
          name: 'Leaseholder reads',
          effect:
            'A write needs a majority, and a read needs the lease, which moves to the majority’s side. Until it expires, a cut-off holder still reads, but nothing stale.',
        },
        boundedStaleness: {
          name: 'with_max_staleness()',
          effect:
            'A cut-off replica answers a read of one row, as long as its copy is no older than you allow.',
        },
      },
      model:
        'Run on our Raft, as one range of five replicas, with 3 s of staleness allowed; a real follower lags by seconds anyway, so allow more. Ours refuses at once, where a real query may wait. Not modelled: SQL transactions, and the limit on clock skew.',
    },
    kafka: {
      summary: 'Waits for a consistent replica to lead. Unclean leader election gives that up.',
      settings: {
        all: {
          name: 'acks=all',
          effect:
            'The Java producer’s default since 3.0. A write waits for every in-sync replica. That may be the leader alone, unless min.insync.replicas demands more. A write that only the leader holds can be lost.',
        },
        one: {
          name: 'acks=1',
          effect:
            'The leader confirms a write alone. If it is replaced before a follower has copied the write, that is lost.',
        },
        unclean: {
          name: 'unclean.leader.election.enable',
          effect:
            'Off by default. If no replica that is known to be complete is left, another one may lead. Service resumes, but committed messages can be lost.',
        },
      },
      model:
        'There is no run. Kafka waits for a changing set of in-sync replicas, not for a majority, and none of our models does that.',
    },
  },
};

export type DatabaseMessages = typeof en;
