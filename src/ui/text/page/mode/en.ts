import { formatWholeSeconds, plural } from '../../format.ts';
import { modeLabelsIn } from '../../protocols/index.ts';
import {
  cablesCutClause,
  spellOutNumber,
  cutOffSentence,
  noMajorityClause,
  quorumSizeText,
} from '../../grammar/en.ts';
import type { QuorumSizeParams } from '../../grammar/en.ts';

type QuorumSizes = { write: number; read: number; total: number };

export const en = {
  free: {
    joined: 'Every replica can reach every other.',
    /** A prompt that is appended to the caption whenever the user is allowed to intervene in the run. */
    act: 'Cut a cable, or let someone pay.',
    noFault: 'All cables and machines work.',
    cutOne: 'Drag across cables to partition the network.',
    lag: 'No partition, but a replica answers with the old value until a write has reached it.',
    localSerial: 'No partition, yet anomalies: at LOCAL_SERIAL each region runs its own Paxos.',
    race: 'No partition, but two writes can read the same value, and then one overwrites the other.',
    outOfAction: (p: {
      placeNames: string;
      isPlural: boolean;
      workingCount: number;
      totalReplicas: number;
      /**
       * True if only some of the replicas can vote. `workingCount` and `totalReplicas` then count
       * only the voting replicas.
       */
      countsVotersOnly: boolean;
      lacksQuorum: boolean;
    }) =>
      `${p.placeNames} ${p.isPlural ? 'are' : 'is'} out of action: ${p.workingCount} of ${plural(p.totalReplicas, 'replica')}${p.countsVotersOnly ? ' with a vote' : ''} ${p.workingCount === 1 || p.totalReplicas === 1 ? 'works' : 'work'}${p.lacksQuorum ? ', too few to decide' : ''}.`,
    rough: 'No cable is cut, but some are slow or lose messages.',
    rerouted: (p: { cutCableCount: number }) =>
      `${cablesCutClause(p.cutCableCount)}: messages go the long way round.`,
    cutOff: (p: { cutName: string }) => `Network partition: ${cutOffSentence(p.cutName)}`,
    primaryAlone: (p: { name: string }) => `${p.name}, the primary, confirms writes alone.`,
    othersStale: 'Reads elsewhere may be stale.',
    othersRefuse: 'Other sides must refuse.',
    sharded: 'Each side serves the shards that it holds.',
    cpNobody: (p: { need: number; total: number }) =>
      `Network partition. No side has a majority, ${p.need} of ${p.total}, so every side must refuse.`,
    cpBrief: (p: { minoritySide: string }) =>
      `Network partition: ${noMajorityClause(p.minoritySide)} and must refuse.`,
    apBrief: 'Network partition: every side answers alone.',
    apParts: (p: { sideCount: number }) =>
      `The network is partitioned into ${spellOutNumber(p.sideCount).toLowerCase()} sides. Each answers alone.`,
    splitBrain: (p: { primaryNames: string }) =>
      `Split brain: ${p.primaryNames} each act as primary. Only one’s writes will survive.`,
    localReads: 'Writes need a majority; local reads may be stale.',
    userCode: 'Your code decides who answers.',
    mistaken: 'With the protocol weakened, no side’s answer is sure.',
    tunable: 'Only a side with a quorum answers.',
    tunableRace: 'Only a quorum answers, and a quorum is not a lock.',
    tunableChecks: 'No side has a write quorum, so payments are refused. Reads are still answered.',
    someReadNoneWrite: 'No side has a write quorum. Only a side with a read quorum answers reads.',
    tooStale: 'Network partition. A replica refuses once its data may be too stale.',
    everySideWaits: 'Network partition. No side has a quorum, so every side must wait.',
    tunableNobody: 'Network partition. No side has a read quorum, so every side must refuse.',
    replaying: 'Same requests and cuts, replayed.',
    replayingMoment: 'Replaying to this moment …',
    replayed: (p: { reachedTime: number; targetTime: number }) =>
      `Replaying: ${formatWholeSeconds(p.reachedTime)} of ${formatWholeSeconds(p.targetTime)}`,
    stillBefore: 'Till then you see the run before.',
  },
  rules: modeLabelsIn('en'),
  mode: {
    changed: 'CP, changed',
    mayBeWrong: 'Can be wrong',
    restore: 'Restore standard CP',
    without: (p: { mode: string; names: string }) => `${p.mode} without ${p.names}`,
    ask: 'Mode: in a network partition, the database should …',
    levels: (p: { writes: QuorumSizeParams; reads: QuorumSizeParams }) =>
      `write ${quorumSizeText(p.writes)}, read ${quorumSizeText(p.reads)}`,
    settings: 'What if?',
    replicas: (p: { layout: string }) => `${p.layout} ${p.layout === '1' ? 'replica' : 'replicas'}`,
    otherLayouts: 'Change the replicas',
  },
  tunable: {
    quorum: { write: 'Write quorum (W)', read: 'Read quorum (R)' },
    purpose: {
      write: (p: { total: number }) => `of ${p.total} to write`,
      read: (p: { total: number }) => `of ${p.total} to read`,
    },
    lower: (p: { letter: string }) => `Lower ${p.letter}`,
    raise: (p: { letter: string }) => `Raise ${p.letter}`,
    overlap: (p: QuorumSizes) =>
      `${p.write} + ${p.read} is more than ${plural(p.total, 'replica')}: the quorums overlap.`,
    mayMiss: (p: QuorumSizes) =>
      `${p.write} + ${p.read} is not more than ${p.total} replicas: a read can miss a write.`,
    paxos: 'Paxos: linearizable',
    paxosWrites: 'Paxos: no lost update',
    paxosStaleReads: 'Paxos writes; reads may be stale',
    localPaxos: 'Paxos in each region only',
    overlapAnyway: 'These quorums overlap',
    mayMissAnyway: 'These quorums may miss',
    weakened: 'With these settings, Raft is not CP: it can be wrong.',
    fixedMode: 'This service’s mode is fixed. Change it in Build a topology.',
    overrides: 'The service’s own numbers override this mode.',
  },
};

export type ModeMessages = typeof en;
