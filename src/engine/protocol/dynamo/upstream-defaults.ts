/**
 * Lists the simulator's default settings that differ from the Dynamo paper. Settings that the paper
 * does not cover are compared with Cassandra's defaults.
 */
import { isSerialLevel } from '../../validation/level.ts';
import type { ProtocolSetup, UpstreamDefault, UpstreamSettings } from '../record.ts';
import { coordinatorOnlyReplicas } from './resolve-config.ts';
import { hostsPerRegion } from './settings-schema.ts';
import type { DynamoScenarioSettings } from './settings-schema.ts';

const forPaxos =
  (own: DynamoScenarioSettings) =>
  ({ write }: ProtocolSetup): UpstreamSettings =>
    isSerialLevel(write) ? { own } : {};

/**
 * The settings whose defaults here differ from the real system's, each with the values that
 * reproduce the real default.
 */
export const DYNAMO_UPSTREAM_DEFAULTS = [
  {
    // Dynamo §6: "The common (N,R,W) configuration ... is (3,2,2)". §4.6 spreads those replicas across data
    // centres.
    id: 'copies',
    modes: ['ap'],
    whose: 'dynamo',
    flatters: 'this',
    sets: (setup) => {
      const own = threeReplicas(setup, 'in all');
      return own ? { read: 'QUORUM', write: 'QUORUM', own } : {};
    },
  },
  {
    // Cassandra has no default replication factor; DataStax ("Data replication") advises three per data centre.
    id: 'copies',
    modes: ['tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: (setup) => {
      const own = threeReplicas(setup, 'in each region');
      return own ? { own } : {};
    },
  },
  {
    // Dynamo §4.5: a node outside a key's top N forwards the request.
    id: 'coordinator',
    modes: ['ap'],
    whose: 'dynamo',
    flatters: 'this',
    sets: { own: { coordinator: 'member' } },
  },
  {
    // Dynamo §4.5: a read asks all N replicas and waits for R.
    id: 'fanout',
    modes: ['ap'],
    whose: 'dynamo',
    flatters: 'others',
    sets: { own: { readFanout: 'all' } },
  },
  {
    // Cassandra suspects a node after about 18 s: phi_convict_threshold 8 × ln 10 × 1 s (FailureDetector.java).
    id: 'detector',
    modes: ['tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: { own: { suspectAfter: 18_000_000, heartbeat: 1_000_000 } },
  },
  {
    // Cassandra's `speculative_retry` defaults to 99p (TableParams.java): a read slower than p99 asks one more node.
    id: 'speculation',
    modes: ['tunable'],
    whose: 'cassandra',
    flatters: 'others',
    sets: { own: { speculativeRetry: '99p' } },
  },
  {
    // cassandra.yaml: commitlog_sync is periodic, with commitlog_sync_period 10000ms.
    id: 'log',
    modes: ['ap', 'tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: { own: { commitLog: 'periodic' } },
  },
  {
    // Clients timestamp writes since native protocol v3 (DataStax Java driver 3.8, "Query timestamps").
    id: 'stamp',
    modes: ['ap', 'tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: { own: { timestampSource: 'client' } },
  },
  {
    // Cassandra timestamps writes with the node's clock, ignoring stored timestamps (ClientState.getTimestamp).
    id: 'clock',
    modes: ['ap', 'tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: { own: { rawTimestamps: true } },
  },
  {
    // Cassandra runs anti-entropy only on `nodetool repair`, so disable it here. Dynamo (§4.7) runs it automatically.
    id: 'trees',
    modes: ['tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: { own: { antiEntropyInterval: 0 } },
  },
  {
    // Cassandra sends hints on a 10 s timer, not as soon as a node comes back (see its `HintsService.startDispatch`).
    id: 'hints',
    modes: ['tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: { own: { hintInterval: 10_000_000, handOffAt: 'interval' } },
  },
  {
    // In Cassandra, a Paxos proposer that loses to a higher ballot sleeps for a random time below
    // 100 ms. The range does not grow after repeated losses (`nextInt(100)` in
    // StorageProxy.doPaxos).
    id: 'backoff',
    modes: ['ap', 'tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: forPaxos({ contentionBackoff: 99_000 }),
  },
  {
    // cassandra.yaml: cas_contention_timeout is 1000ms. It is checked before each Prepare.
    id: 'contention',
    modes: ['ap', 'tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: forPaxos({ contentionTimeout: 1_000_000 }),
  },
  {
    // Cassandra reports an unknown outcome for a failed proposal unless every acceptor has refused
    // it (StorageProxy.proposePaxos throws CasWriteUnknownResultException).
    id: 'partialAccept',
    modes: ['ap', 'tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: forPaxos({ partialAccept: 'unknown' }),
  },
  {
    // Neither Dynamo nor Cassandra deduplicates client retries.
    id: 'retries',
    modes: ['ap', 'tunable'],
    whose: 'cassandra',
    flatters: 'this',
    sets: null,
  },
] as const satisfies readonly UpstreamDefault[];

/** The usual replication factor of real deployments. */
const USUAL_REPLICATION = 3;

/**
 * Returns settings that store each key on three replicas, in total or in each region. Returns null
 * if three would be too few: a configured quorum is larger than that, or staleness tracking needs a
 * copy on every host.
 */
function threeReplicas(
  setup: ProtocolSetup,
  where: 'in all' | 'in each region',
): DynamoScenarioSettings | null {
  const { n, perRegion, reportsStaleness, maxAge } = setup.settings as DynamoScenarioSettings;
  // Do not limit the number of replicas if the service bounds staleness (`reportsStaleness` or
  // `maxAge`). That feature needs every host to store every key.
  if (reportsStaleness === true || maxAge !== undefined) return null;
  // If the scenario already sets a replica count (`n` or `perRegion`, never both), keep it.
  if (n !== undefined) return { n };
  if (perRegion !== undefined) return { perRegion };
  const outside = coordinatorOnlyReplicas(setup);
  const storing = setup.regions().filter((_, replica) => !outside.includes(replica));
  const regions = [...hostsPerRegion(storing).values()];
  const wanted =
    where === 'in all' ? Math.ceil(USUAL_REPLICATION / regions.length) : USUAL_REPLICATION;
  const replicasPerRegion = Math.min(wanted, ...regions);
  const asked = [setup.read, setup.write].map((level) =>
    typeof level === 'number' ? level : USUAL_REPLICATION,
  );
  if (replicasPerRegion * regions.length < Math.max(...asked)) return null;
  return regions.length === 1 ? { n: replicasPerRegion } : { perRegion: replicasPerRegion };
}
