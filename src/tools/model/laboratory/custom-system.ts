/**
 * An experiment on a user-defined quorum system: how soon after a write are reads fresh? The disk latencies come from
 * Bailis et al., "Probabilistically Bounded Staleness".
 */
import type { Experiment, ExperimentRow } from './experiment.ts';
import { DISK_WRITE_LATENCY, SSD_LATENCY } from './pbs.ts';
import { quorumSystemScenario } from './quorum-system.ts';

export interface CustomQuorumSystem {
  /** Replication factor N: 1 to `MAX_CUSTOM_REPLICAS`. */
  readonly replicaCount: number;
  /** Read and write quorum sizes R and W: 1 to `replicaCount`. */
  readonly read: number;
  readonly write: number;
  readonly disks: 'ssd' | 'disk';
}

export const MAX_CUSTOM_REPLICAS = 7;

/** For each disk type, the delays in ms between a write's acknowledgement and the reads. Evenly spaced. */
const READ_AFTER: Readonly<Record<CustomQuorumSystem['disks'], readonly number[]>> = {
  ssd: [0, 0.5, 1, 1.5, 2, 2.5, 3, 3.5],
  disk: [0, 10, 20, 30, 40, 50, 60, 70],
};

const SHARE = 0.99;

/** Builds an experiment for a user-defined quorum system. It has no published values to compare with. */
export function customExperiment({
  replicaCount,
  read: readQuorum,
  write: writeQuorum,
  disks,
}: CustomQuorumSystem): {
  readonly published: readonly ExperimentRow[];
  readonly scenarios: Experiment['scenarios'];
  readonly runs: number;
} {
  const quorums = { r: readQuorum, w: writeQuorum };
  const after = READ_AFTER[disks];
  const system = quorumSystemScenario({
    name: 'own',
    replicationFactor: replicaCount,
    readQuorum,
    writeQuorum,
    latency: SSD_LATENCY,
    latencyByClass: { copy: disks === 'ssd' ? SSD_LATENCY : DISK_WRITE_LATENCY },
    fanout: 'all',
    readAfter: after.map((t) => t * 1000),
    writeCount: 100,
  });
  const time = (kind: 'read' | 'write'): ExperimentRow => ({
    row: kind,
    subject: { kind: `${kind}-time`, share: SHARE, ...quorums },
    unit: 'ms',
    series: `own/${kind}`,
    statistic: { kind: 'quantile', share: SHARE },
  });
  const fresh = after.map((t): ExperimentRow => ({
    row: `fresh-${t}`,
    subject: { kind: 'fresh', t, ...quorums },
    unit: 'share',
    series: `own/after-${t * 1000}`,
    statistic: { kind: 'share', from: 0, below: 1 },
  }));
  return {
    published: [time('read'), time('write'), ...fresh],
    scenarios: { own: system },
    runs: 200,
  };
}
