/**
 * The text of the _Model and limits_ panel for Raft: which features are simulated, which are left
 * out, and the settings in force.
 */

import type { RaftConfig } from '../../../engine/internal.ts';
import { duration, durationRange } from '../../../ui/text/format.ts';
import type { InspectorMessages } from '../../../ui/text/inspector/en/index.ts';
import type { FactRow } from '../../../ui/kit/facts.tsx';
import type { ProtocolUi, SimulatedFeatures } from '../protocol.ts';
import { RECORDED_DURATIONS_S } from '../recorded-figures.ts';

function raftFeatures(
  words: InspectorMessages['modelCard']['raft'],
  config: RaftConfig,
): SimulatedFeatures {
  const { executed, leftOut, leftOutWhen, recorded } = words;
  const { preVote, checkQuorum, snapshotAfter, reads, membership } = config;
  return {
    reference: words.follows,
    simulated: [
      executed.elections,
      ...(preVote ? [executed.preVote] : []),
      ...(checkQuorum ? [executed.checkQuorum] : []),
      executed.log,
      executed.reads[reads],
      executed.sessions,
      executed.snapshots({ entryThreshold: snapshotAfter }),
      executed.membership[membership],
      executed.disk,
      executed.gather,
    ],
    leftOut: [
      ...(preVote ? [] : [leftOutWhen.preVote]),
      ...(checkQuorum ? [] : [leftOutWhen.checkQuorum]),
      ...Object.values(leftOut),
    ],
    recorded: [
      recorded.failover({
        least: RECORDED_DURATIONS_S.etcdFailover[0],
        most: RECORDED_DURATIONS_S.etcdFailover[1],
        others: RECORDED_DURATIONS_S.othersFailover,
        timeout: durationRange(config.electionTimeoutMin, config.electionTimeoutMax),
      }),
      ...(config.requestTimeout > 0 ? [] : [recorded.refusal]),
    ],
  };
}

function raftFacts(card: InspectorMessages['modelCard'], config: RaftConfig): FactRow[] {
  const { settings } = card.raft;
  const set = (on: boolean): string => (on ? card.on : card.off);
  return [
    [settings.election, durationRange(config.electionTimeoutMin, config.electionTimeoutMax)],
    [settings.heartbeat, duration(config.heartbeat)],
    [settings.gather, duration(config.leaderSearchTimeout)],
    [settings.preVote, set(config.preVote)],
    [settings.checkQuorum, set(config.checkQuorum)],
  ];
}

export const raftModelCardText: Omit<ProtocolUi, 'Inspector'> = {
  simulatedFeatures: ({ modelCard }, { config }) =>
    raftFeatures(modelCard.raft, config as RaftConfig),
  facts: ({ modelCard }, { config }) => raftFacts(modelCard, config as RaftConfig),
  describeDefaults: ({ asShipped: { values } }, { model }, whose) => {
    const {
      electionTimeoutMin: minTimeout,
      electionTimeoutMax: maxTimeout,
      ...config
    } = model.config as RaftConfig;
    return {
      election: values.election({ minTimeout, maxTimeout, heartbeat: config.heartbeat }),
      reads: values.reads[config.reads],
      snapshots: values.snapshots({ entryThreshold: config.snapshotAfter }),
      leaderless:
        config.requestTimeout > 0
          ? values.leaderless.waits({ timeout: config.requestTimeout })
          : values.leaderless.refused({ timeout: config.leaderSearchTimeout }),
      votes: values.votes[config.stickyLeader && config.checkQuorum ? 'ignored' : 'heeded'],
      disk: values.disk[config.diskStallsLeader ? 'replaced' : 'stays'],
      retries: values.retries[whose],
    };
  },
};
