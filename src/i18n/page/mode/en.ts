import { list, wholeSeconds } from '../../format.ts';
import { modeLabelsIn } from '../../protocols/index.ts';
import { cablesCut, inWords, isCutOff, noMajority, shareOf } from '../../grammar/en.ts';
import type { QuorumShare } from '../../grammar/en.ts';

const partition = (cut: string): string => `Network partition: ${isCutOff(cut)}`;

export const en = {
  free: {
    joined: 'Every replica can reach every other.',
    /** A prompt that is appended to the caption whenever the user is allowed to intervene in the run. */
    act: 'Cut a cable, or let someone pay.',
    cutOne: 'Drag across cables to partition the network.',
    lag: 'No partition, but a replica answers with the old value until a write has reached it.',
    localSerial: 'No partition, yet anomalies: at LOCAL_SERIAL each region runs its own Paxos.',
    race: 'No partition, but two writes can read the same value, and then one overwrites the other.',
    outOfAction: (p: {
      names: string;
      many: boolean;
      workingCount: number;
      total: number;
      /** True if only some of the replicas can vote. `workingCount` and `of` then count only the voting replicas. */
      voting: boolean;
      tooFew: boolean;
    }) =>
      `${p.names} ${p.many ? 'are' : 'is'} out of action: ${p.workingCount} of ${p.total} replicas${p.voting ? ' with a vote' : ''} work${p.tooFew ? ', too few to decide' : ''}.`,
    notAllHear: 'Not every replica hears every other.',
    rough: 'No cable is cut, but some are slow or lose messages.',
    rerouted: (p: { cables: number }) => `${cablesCut(p.cables)}: messages go the long way round.`,
    /** The message for a partition that cuts off only sites without replicas, so all replicas stay connected. */
    stranded: (p: { names: string; many: boolean }) =>
      `${isCutOff(p.names)} Whoever is there reaches no replica.`,
    cpOneSide: (p: { cut: string; without: string }) =>
      `${partition(p.cut)} ${noMajority(p.without)} and must refuse.`,
    cpCutOff: (p: { cut: string }) => `${partition(p.cut)} That side must refuse.`,
    sharded: (p: { cut: string }) =>
      `${partition(p.cut)} Each side serves the shards that it holds.`,
    cpNobody: 'Network partition. No side has a majority, so every side must refuse.',
    apAll: (p: { cut: string }) => `${partition(p.cut)} Every side answers alone.`,
    apParts: (p: { parts: number }) =>
      `The network is partitioned into ${inWords(p.parts).toLowerCase()} sides. Each answers alone.`,
    splitBrain: (p: { names: string }) =>
      `Split brain: ${p.names} each act as primary. Only one’s writes will survive.`,
    localReads: (p: { cut: string }) =>
      `${partition(p.cut)} Writes need a majority; local reads may be stale.`,
    mistaken: (p: { cut: string }) =>
      `${partition(p.cut)} With this bug, no side’s answer is sure.`,
    tunable: (p: { cut: string }) => `${partition(p.cut)} Only a side with a quorum answers.`,
    tunableRace: (p: { cut: string }) =>
      `${partition(p.cut)} Only a quorum answers, and a quorum is not a lock.`,
    tunableChecks: 'No side has a write quorum, so payments are refused. Reads are still answered.',
    tooStale: 'Network partition. A replica refuses once its data may be too stale.',
    everySideWaits: 'Network partition. No side has a quorum, so every side must wait.',
    tunableNobody: 'Network partition. No side has a quorum, so every side must refuse.',
    replaying: 'Same requests and cuts, replayed.',
    replayingMoment: 'Replaying to this moment …',
    replayed: (p: { reached: number; to: number }) =>
      `Replaying: ${wholeSeconds(p.reached)} of ${wholeSeconds(p.to)}`,
    stillBefore: 'Till then you see the run before.',
  },
  rules: modeLabelsIn('en'),
  mode: {
    ask: 'Mode: in a network partition, the database should …',
    askShort: 'Mode, for when the network is partitioned',
    levels: (p: { writes: QuorumShare; reads: QuorumShare }) =>
      `write ${shareOf(p.writes)}, read ${shareOf(p.reads)}`,
    settings: 'Protocol settings',
    whatIsCap: 'What is CAP?',
  },
  live: {
    cutOff: (p: {
      cut: string;
      groups: readonly { places: readonly string[]; replicaCount: number; total: number }[];
    }) =>
      [
        `${p.cut} cut off.`,
        ...p.groups.map(
          (g, i) =>
            `${list(g.places, 'and')}, ${g.replicaCount} of ${g.total}${i === 0 ? ' replicas' : ''}.`,
        ),
      ].join(' '),
    cutRerouted: (p: { cables: number }) =>
      `${cablesCut(p.cables)}. Messages go round; nobody is cut off.`,
    someCut: 'The network',
  },
  tunable: {
    open: 'Change',
    overlap: 'R + W > N: quorums overlap',
    paxos: 'Paxos: linearizable',
    paxosWrites: 'Paxos: no lost update',
    paxosStaleReads: 'Paxos writes; reads may be stale',
    localPaxos: 'Paxos in each region only',
    mayMiss: 'R + W ≤ N: quorums may miss',
    mayMissAnyway: 'These quorums may miss',
    overrides: 'The service’s own numbers override this mode.',
  },
};

export type ModeMessages = typeof en;
