/**
 * Experiments that reproduce the election times and split-vote rates from the Raft paper and
 * Ongaro's dissertation.
 */

import type { RaftScenarioSettings } from '../../../engine/protocol/raft/settings-schema.ts';
import type { LatencySpec, Scenario } from '../../../engine/scenario/types.ts';
import type { Experiment, PublishedResult } from './experiment.ts';

const EXTENDED = 'Ongaro, Ousterhout, In Search of an Understandable Consensus Algorithm, 2014';
const THESIS = 'Ongaro, Consensus: Bridging Theory and Practice, 2014';

const SERVERS = ['a', 'b', 'c', 'd', 'e'];
const MS = 1000;

const uniform = (min: number, max: number): LatencySpec => ({
  kind: 'uniform',
  min: min * MS,
  max: max * MS,
});

interface Cluster {
  readonly latency: LatencySpec;
  readonly replyLatency?: LatencySpec;
  readonly electionTimeoutRangeMs: readonly [min: number, max: number];
  readonly raft?: RaftScenarioSettings;
  /** If true, the first server crashes at the start, like a failed leader. */
  readonly crashesFirstServer?: boolean;
}

function cluster(
  name: string,
  { latency, replyLatency, electionTimeoutRangeMs, raft, crashesFirstServer }: Cluster,
): Scenario {
  const [min, max] = electionTimeoutRangeMs;
  return {
    version: 1,
    name,
    duration: 10_000 * MS,
    detectionDelay: 200 * MS,
    sites: SERVERS.map((id, index) => ({ id, lon: (720 + index) / 10, lat: 19 })),
    fibres: SERVERS.flatMap((a, index) =>
      SERVERS.slice(index + 1).map((b) => ({
        id: `${a}-${b}`,
        a,
        b,
        latency,
        ...(replyLatency && { classes: { 'vote-reply': replyLatency } }),
      })),
    ),
    hosts: SERVERS.map((id) => ({ id, site: id })),
    services: {
      main: {
        mode: 'cp',
        hosts: [...SERVERS],
        initial: {},
        raft: {
          preVote: false,
          checkQuorum: false,
          electionTimeoutMin: min * MS,
          electionTimeoutMax: max * MS,
          ...raft,
        },
      },
    },
    clients: [],
    cuts: [],
    timeline: crashesFirstServer ? [{ kind: 'crash', at: 1, host: 'a' }] : [],
  };
}

const average = (value: number, tolerance: number): PublishedResult => ({
  row: 'mean',
  subject: { kind: 'leader-mean' },
  value,
  tolerance,
  unit: 'ms',
  series: 'cluster/leader',
  statistic: { kind: 'mean' },
});

const quantile = (share: number, value: number, tolerance: number): PublishedResult => ({
  row: `p${share * 100}`,
  subject: { kind: 'leader-time', share },
  value,
  tolerance,
  unit: 'ms',
  series: 'cluster/leader',
  statistic: { kind: 'quantile', share },
});

/**
 * Builds the experiment of Figure 16 in the Raft paper. The leader crashes at a uniformly random
 * point of its heartbeat interval (half the minimum timeout), and the other four servers have
 * different logs. A request takes 2-3 ms, and its reply 12-13 ms.
 */
const lan = (max: number, median: number, mean: number): Experiment => ({
  id: `raft-lan-150-${max}`,
  source: { paper: EXTENDED, where: `Figure 16: 150-${max} ms` },
  published: [quantile(0.5, median, 0.1), average(mean, 0.1)],
  runs: 5000,
  scenarios: {
    cluster: cluster(`raft-lan-150-${max}`, {
      latency: uniform(2, 3),
      replyLatency: uniform(12, 13),
      electionTimeoutRangeMs: [150, max],
      raft: {
        heartbeat: 75 * MS,
        elapsed: { kind: 'uniform', min: 1, max: 75 * MS },
        start: {
          b: { log: [1] },
          c: { log: [1, 1] },
          d: { log: [1, 1, 1] },
          e: { log: [1, 1, 1, 1] },
        },
      },
      crashesFirstServer: true,
    }),
  },
});

const WAN: Experiment = {
  id: 'raft-wan-300-600',
  source: { paper: THESIS, where: '§9.4' },
  published: [
    average(430, 0.04),
    quantile(0.5, 410, 0.06),
    quantile(0.9, 489, 0.06),
    quantile(0.99, 832, 0.06),
  ],
  runs: 5000,
  scenarios: {
    cluster: cluster('raft-wan-300-600', {
      latency: uniform(30, 40),
      electionTimeoutRangeMs: [300, 600],
    }),
  },
};

/**
 * Builds an expected result: the published split-vote rate at a constant `latency` in seconds. The setup has election
 * timeouts of 1-2 s, and 4 of 5 servers up.
 */
const splitVote = (latency: number, value: number, tolerance: number): PublishedResult => ({
  row: `latency-${latency}`,
  subject: { kind: 'split-vote', latency },
  value,
  tolerance,
  unit: 'share',
  series: `latency-${latency}/split`,
  statistic: { kind: 'share', from: 1, below: 2 },
});

const splitting = (latency: number): [string, Scenario] => {
  const name = `latency-${latency}`;
  const scenario = cluster(`split-vote-${latency * 1000}`, {
    latency: { kind: 'constant', micros: latency * 1000 * MS },
    electionTimeoutRangeMs: [1000, 2000],
    crashesFirstServer: true,
  });
  return [name, scenario];
};

const SPLIT_VOTES: Experiment = {
  id: 'split-votes',
  source: { paper: THESIS, where: '§9.2' },
  published: [
    splitVote(0.01, 0.00059, 0.1),
    splitVote(0.1, 0.0523, 0.03),
    splitVote(0.2, 0.1808, 0.03),
  ],
  runs: 20_000,
  scenarios: Object.fromEntries([0.01, 0.1, 0.2].map(splitting)),
};

export const ELECTION_EXPERIMENTS: readonly Experiment[] = [
  WAN,
  lan(200, 146.5, 156),
  lan(300, 171.3, 180.7),
  SPLIT_VOTES,
];
