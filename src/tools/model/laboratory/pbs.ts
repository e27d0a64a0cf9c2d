/**
 * Experiments that reproduce Bailis et al., "Probabilistically Bounded Staleness for Practical
 * Partial Quorums" (VLDB 2012). They measure the probability of a fresh read, and the latency of
 * reads and writes, using message delays that were measured at LinkedIn.
 *
 * The paper names four delays: W for a replicated write, A for its acknowledgement, R for a read
 * request and S for its reply. In "R = W = 1" below, the same letters stand for the read and write
 * quorum sizes.
 */
import type { LatencySpec } from '../../../engine/scenario/types.ts';
import type { Experiment, PublishedResult } from './experiment.ts';
import { quorumSystemScenario } from './quorum-system.ts';

const PAPER =
  'Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums, 2012';

/**
 * Latency in µs of all four messages (write, acknowledgement, read, reply) in the LNKD-SSD model of Bailis et al.,
 * "Probabilistically Bounded Staleness".
 */
export const SSD_LATENCY: LatencySpec = {
  kind: 'mixture',
  parts: [
    { weight: 91.22, of: { kind: 'pareto', scale: 235, alpha: 10 } },
    { weight: 8.78, of: { kind: 'exponential', mean: 602 } },
  ],
};

/**
 * Delay of write messages, in microseconds, from the LNKD-DISK model in Bailis et al., "Probabilistically Bounded
 * Staleness". All other messages use the `SSD_LATENCY` delays.
 */
export const DISK_WRITE_LATENCY: LatencySpec = {
  kind: 'mixture',
  parts: [
    { weight: 38, of: { kind: 'pareto', scale: 1050, alpha: 1.51 } },
    { weight: 62, of: { kind: 'exponential', mean: 5464 } },
  ],
};

type Pair = readonly [r: number, w: number];
const nameOf = ([r, w]: Pair): string => `r${r}-w${w}`;

function times(pair: Pair, read: number, write: number): PublishedResult[] {
  const [r, w] = pair;
  const share = 0.999;
  const row = (kind: 'read' | 'write', value: number): PublishedResult => ({
    row: `${nameOf(pair)}-${kind}`,
    subject: { kind: `${kind}-time`, share, r, w },
    value,
    tolerance: 0.03,
    unit: 'ms',
    series: `${nameOf(pair)}/${kind}`,
    statistic: { kind: 'quantile', share },
  });
  return [row('read', read), row('write', write)];
}

/** A published result: the share of reads that are fresh `t` ms after a write's acknowledgement (R = W = 1). */
const fresh = (t: number, value: number, tolerance: number): PublishedResult => ({
  row: `fresh-${t}`,
  subject: { kind: 'fresh', t, r: 1, w: 1 },
  value,
  tolerance,
  unit: 'share',
  series: `r1-w1/after-${t * 1000}`,
  statistic: { kind: 'share', from: 0, below: 1 },
});

function systems(
  name: string,
  copy: LatencySpec,
  readAfter: readonly number[],
  ...pairs: Pair[]
): Experiment['scenarios'] {
  return Object.fromEntries(
    pairs.map((pair) => {
      const [readQuorum, writeQuorum] = pair;
      const system = quorumSystemScenario({
        name: `${name}-${nameOf(pair)}`,
        replicationFactor: 3,
        readQuorum,
        writeQuorum,
        latency: SSD_LATENCY,
        latencyByClass: { copy },
        fanout: 'all',
        // Freshness is measured only for R = W = 1. The other (R, W) pairs measure only latency.
        readAfter: nameOf(pair) === 'r1-w1' ? readAfter : [0],
        writeCount: 200,
      });
      return [nameOf(pair), system];
    }),
  );
}

export const PBS_SSD_EXPERIMENT: Experiment = {
  id: 'pbs-ssd',
  source: { paper: PAPER, where: '§5.6, Table 4: LNKD-SSD' },
  published: [
    fresh(0, 0.974, 0.005),
    fresh(1.96, 0.999, 0.0003),
    ...times([1, 1], 0.66, 0.66),
    ...times([2, 1], 1.63, 0.65),
    ...times([2, 2], 1.62, 1.64),
  ],
  runs: 500,
  scenarios: systems('pbs-ssd', SSD_LATENCY, [0, 1960], [1, 1], [2, 1], [2, 2]),
};

export const PBS_DISK_EXPERIMENT: Experiment = {
  id: 'pbs-disk',
  source: { paper: PAPER, where: '§5.6, Table 4: LNKD-DISK' },
  published: [
    fresh(0, 0.439, 0.01),
    fresh(10, 0.925, 0.005),
    fresh(52.2, 0.999, 0.0003),
    ...times([1, 1], 0.66, 10.99),
    ...times([2, 2], 1.64, 20.96),
    ...times([1, 3], 0.65, 112.65),
  ],
  runs: 500,
  scenarios: systems('pbs-disk', DISK_WRITE_LATENCY, [0, 10_000, 52_200], [1, 1], [2, 2], [1, 3]),
};

/**
 * A staleness experiment whose answer can be calculated exactly. It has two replicas. Replicating a
 * write takes either 0 or 10 ms, with equal probability, and everything else is instant.
 */
export const PBS_EXACT_EXPERIMENT: Experiment = {
  id: 'pbs-exact',
  source: { paper: PAPER, where: '§4.1' },
  published: [fresh(0, 0.75, 0.005), fresh(10, 1, 0)],
  runs: 200,
  scenarios: {
    'r1-w1': quorumSystemScenario({
      name: 'pbs-exact',
      replicationFactor: 2,
      readQuorum: 1,
      writeQuorum: 1,
      latency: { kind: 'constant', micros: 1 },
      latencyByClass: {
        copy: {
          kind: 'mixture',
          parts: [
            { weight: 1, of: { kind: 'constant', micros: 1 } },
            { weight: 1, of: { kind: 'constant', micros: 10_000 } },
          ],
        },
      },
      fanout: 'all',
      readAfter: [0, 10_000],
      writeCount: 500,
    }),
  },
};

/**
 * Builds the published results for k-staleness with random quorums. `shares` maps each `k` to the
 * share of reads that return one of the `k` newest versions.
 */
const within = (pair: Pair, shares: Readonly<Record<number, number>>): PublishedResult[] =>
  Object.entries(shares).map(([k, value]) => ({
    row: `${nameOf(pair)}-within-${k}`,
    subject: { kind: 'within', k: Number(k), r: pair[0], w: pair[1] },
    value,
    tolerance: 0.01,
    unit: 'share',
    series: `${nameOf(pair)}/after-0`,
    statistic: { kind: 'share', from: 0, below: Number(k) },
  }));

const randomQuorums = ([readQuorum, writeQuorum]: Pair) =>
  quorumSystemScenario({
    name: `k-staleness-${nameOf([readQuorum, writeQuorum])}`,
    replicationFactor: 3,
    readQuorum,
    writeQuorum,
    latency: { kind: 'constant', micros: 1000 },
    fanout: 'random-quorum',
    readAfter: [0],
    writeCount: 500,
  });

export const K_STALENESS_EXPERIMENT: Experiment = {
  id: 'k-staleness',
  source: { paper: PAPER, where: '§3.1' },
  published: [
    ...within([1, 1], { 1: 0.3333, 2: 0.5556, 3: 0.7037, 5: 0.8683, 10: 0.9827 }),
    ...within([1, 2], { 1: 0.6667, 2: 0.8889, 3: 0.963 }),
    ...within([2, 1], { 1: 0.6667, 2: 0.8889, 3: 0.963 }),
  ],
  runs: 200,
  scenarios: {
    'r1-w1': randomQuorums([1, 1]),
    'r1-w2': randomQuorums([1, 2]),
    'r2-w1': randomQuorums([2, 1]),
  },
};
