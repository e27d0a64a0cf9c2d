/**
 * Lists real databases and their consistency settings. Their descriptions are in
 * `course/learn/databases/text/settings/`, and the recorded histories of real servers are in
 * `public/recordings/`.
 */
import type { DatabaseModelId } from './database-models.ts';

interface Database {
  readonly name: string;
  /**
   * Maps each setting to the simulated model that is closest to it, or to null if no model is close
   * enough. The database's default setting comes first.
   */
  readonly settings: Readonly<Record<string, DatabaseModelId | null>>;
  /** The URLs of the documentation pages that we cite, keyed by title. */
  readonly sources: Readonly<Record<string, string>>;
}

const ZOOKEEPER = 'https://zookeeper.apache.org/doc/current';
const CASSANDRA = 'https://cassandra.apache.org/doc/latest/cassandra/architecture';
const DYNAMODB = 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide';
const MONGODB = 'https://www.mongodb.com/docs/manual';
const POSTGRESQL = 'https://www.postgresql.org/docs/current';
const REDIS = 'https://redis.io/docs/latest/operate/oss_and_stack/management';
const COCKROACHDB = 'https://www.cockroachlabs.com/docs/v22.2';

export const DATABASES = {
  etcd: {
    name: 'etcd',
    settings: { linearizable: 'majority', serializable: 'localReads' },
    sources: {
      'API guarantees': 'https://etcd.io/docs/v3.6/learning/api_guarantees/',
      'etcd API': 'https://etcd.io/docs/v3.6/learning/api/',
      'Failure modes': 'https://etcd.io/docs/v3.5/op-guide/failures/',
    },
  },
  cassandra: {
    name: 'Cassandra',
    settings: { one: 'lastWriteWins', quorum: 'quorum', serial: 'paxos' },
    sources: {
      Architecture: `${CASSANDRA}/dynamo.html`,
      Guarantees: `${CASSANDRA}/guarantees.html`,
      'Java driver’s reference.conf':
        'https://github.com/apache/cassandra-java-driver/blob/4.x/core/src/main/resources/reference.conf',
      'Serial consistency (DataStax)':
        'https://docs.datastax.com/en/cassandra-oss/2.2/cassandra/dml/dmlConfigSerialConsistency.html',
    },
  },
  mongodb: {
    name: 'MongoDB',
    settings: { majority: 'boundedReads', linearizable: 'majority', one: 'primaryStops' },
    sources: {
      'Default concerns': `${MONGODB}/reference/mongodb-defaults/`,
      'Read preference': `${MONGODB}/core/read-preference/`,
      'Read concern "linearizable"': `${MONGODB}/reference/read-concern-linearizable/`,
      Elections: `${MONGODB}/core/replica-set-elections/`,
      Rollbacks: `${MONGODB}/core/replica-set-rollbacks/`,
    },
  },
  postgresql: {
    name: 'PostgreSQL',
    settings: { asynchronous: 'standby', failover: 'twoPrimaries', synchronous: 'localReads' },
    sources: {
      'Standby servers': `${POSTGRESQL}/warm-standby.html`,
      Failover: `${POSTGRESQL}/warm-standby-failover.html`,
      'Hot standby': `${POSTGRESQL}/hot-standby.html`,
    },
  },
  dynamodb: {
    name: 'DynamoDB',
    settings: { eventual: 'lastWriteWins', strong: 'majority', strongWrites: 'localReads' },
    sources: {
      'Using global tables': `${DYNAMODB}/bp-global-table-design.html`,
      'Read consistency': `${DYNAMODB}/HowItWorks.ReadConsistency.html`,
    },
  },
  redis: {
    name: 'Redis',
    settings: { sentinel: 'twoPrimaries', minReplicas: 'primaryStops' },
    sources: { Sentinel: `${REDIS}/sentinel/`, Replication: `${REDIS}/replication/` },
  },
  zookeeper: {
    name: 'ZooKeeper',
    settings: { local: 'boundedReads', readOnly: 'localReads' },
    sources: {
      Internals: `${ZOOKEEPER}/zookeeperInternals.html`,
      'Administrator’s guide': `${ZOOKEEPER}/zookeeperAdmin.html`,
      'Failure scenarios': 'https://cwiki.apache.org/confluence/display/ZOOKEEPER/FailureScenarios',
    },
  },
  cockroachdb: {
    name: 'CockroachDB',
    settings: { leaseholder: 'lease', boundedStaleness: 'boundedReads' },
    sources: {
      FAQs: `${COCKROACHDB}/frequently-asked-questions`,
      'Follower reads': `${COCKROACHDB}/follower-reads`,
    },
  },
  kafka: {
    name: 'Kafka',
    settings: { all: null, one: null, unclean: null },
    sources: {
      Design: 'https://kafka.apache.org/documentation/#replication',
      Upgrading: 'https://kafka.apache.org/documentation/#upgrade',
    },
  },
} as const satisfies Readonly<Record<string, Database>>;

export type DatabaseId = keyof typeof DATABASES;

export const DATABASE_IDS = Object.keys(DATABASES) as readonly DatabaseId[];
