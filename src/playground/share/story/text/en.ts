import { count, plural, rupees } from '../../../../ui/text/format.ts';

type Named = { names: string; isPlural: boolean };
type Cables = { cableCount: number };
type InMode = { mode: string };
type Timed = { time: string };
type Failures = { failed: number; total: number };

const does = (p: Named, singular: string, many: string): string =>
  `${p.names} ${p.isPlural ? many : singular}.`;
const cables = (p: Cables): string => plural(p.cableCount, 'cable is', 'cables are');

export const en = {
  shared: 'Somebody shared a simulation with you.',
  show: 'Show me what happened',
  explore: 'Explore it myself',
  /** The banner's sentence. `setting` is one of `settings`, and `result` is one of `results`. */
  banner: (p: { setting: string; result: string }) => `${p.setting}: ${p.result}.`,
  settings: {
    partition: 'A network partition hit a shared wallet',
    crash: 'A crash hit a shared wallet',
    fault: 'A fault hit a shared wallet',
    partitions: 'Network partitions hit a shared wallet',
    crashes: 'Crashes hit a shared wallet',
    both: 'A network partition and a crash hit a shared wallet',
    faults: 'Several faults hit a shared wallet',
    none: 'A shared wallet without a fault',
  },
  /** Qualifies a result that the faults caused only in part (`some`), or not at all (`none`). */
  blame: {
    some: (p: { result: string }) => `${p.result}, partly for other reasons`,
    none: (p: { result: string }) => `${p.result}, but for other reasons`,
  },
  results: {
    lost: (p: { count: number }) => `${plural(p.count, 'payment')} lost`,
    failed: (p: { count: number; downCount: number }) =>
      `${plural(p.count, 'request')} failed${p.downCount > 0 ? `, ${count(p.downCount)} at a replica that was down` : ''}`,
    wrong: (p: { count: number }) => plural(p.count, 'wrong answer'),
    someFailed: 'some requests failed',
    someWrong: 'some answers were wrong',
    fine: 'nothing went wrong',
  },
  title: 'What happened',
  replayTitle: (p: InMode) => `Replay under ${p.mode}`,
  backToRun: 'Back to the original run',
  by: (p: Timed) => `By ${p.time}:`,
  outcomeAt: (p: Timed) => `The outcome, at ${p.time}`,
  leave: 'Leave the story',
  skip: 'Skip ahead',
  measuring: 'Replaying the run …',
  notMeasured: 'The run could not be replayed. Try again.',
  leads: {
    start: 'The start of this simulation',
    otherModes: 'The same requests and faults, in another mode',
  },
  customers: (p: { customerCount: number }) =>
    `${plural(p.customerCount, 'customer keeps', 'customers keep')} paying from one shared wallet.`,
  relatives: (p: { relativeCount: number }) =>
    `${plural(p.relativeCount, 'relative keeps', 'relatives keep')} checking one shared wallet.`,
  people: {
    answered: 'Got an answer',
    right: 'Answers that were right',
    at: (p: Timed) => `The relatives at ${p.time}`,
    counted: (p: Timed & { clause: string }) => `At ${p.time}, ${p.clause}.`,
  },
  phones: (p: Named) => does(p, 'has one wallet', 'share one wallet'),
  alsoPhones: (p: Named) => does(p, 'uses it too', 'use it too'),
  idlePhones: (p: Named) => does(p, 'only watches', 'only watch'),
  replicas: (p: { replicaCount: number }) =>
    `The map shows the wallet’s ${plural(p.replicaCount, 'replica, a copy', 'replicas, each a copy')} of the balance.`,
  modes: {
    voted: (p: InMode) =>
      `${p.mode} mode puts consistency first: one replica is the leader, and every answer needs it and a majority.`,
    alone: (p: InMode) =>
      `${p.mode} mode puts availability first: each replica answers by itself, even when cut off or out of date.`,
    quorums: (p: InMode & { read: number; write: number }) =>
      `${p.mode} mode lets you choose how many replicas must answer (the quorum): ${p.read} for a read (R), and ${p.write} for a write (W).`,
    levels: (p: InMode & { levels: string }) => `The mode is ${p.mode} (${p.levels}).`,
    changed: (p: InMode) => `The mode is ${p.mode}, so an answer can be wrong.`,
  },
  skipped: (p: { skippedCount: number }) =>
    `This story skips ${plural(p.skippedCount, 'other event')}.`,
  earlier: (p: Timed & { event: string }) => `Earlier, at ${p.time}: ${p.event}`,
  events: {
    cut: (p: Cables) => `${cables(p)} cut.`,
    heal: (p: Cables) => `${cables(p)} repaired.`,
    crash: (p: Named) => does(p, 'crashes', 'crash'),
    pause: (p: Named) => does(p, 'is paused', 'are paused'),
    restart: (p: Named) => does(p, 'restarts', 'restart'),
    resume: (p: Named) => does(p, 'resumes', 'resume'),
    switch: (p: InMode) => `The mode changes to ${p.mode}.`,
    leaderCrash: (p: { name: string }) => `${p.name}, the leader, crashes.`,
    election: 'The others hold an election.',
    repairAll: 'Every fault is repaired.',
    other: (p: { phrase: string }) => `${p.phrase}.`,
  },
  lost: (p: { lostCount: number }) =>
    `${plural(p.lostCount, 'confirmed payment was', 'confirmed payments were')} lost.`,
  wrong: (p: { wrongCount: number }) =>
    `${plural(p.wrongCount, 'answer was', 'answers were')} wrong.`,
  shouldBe: (p: Timed & { balance: number }) =>
    `With every payment confirmed by ${p.time}, the balance would be ${rupees(p.balance)}.`,
  inElection: (p: { otherCount: number }) =>
    `${count(p.otherCount)} more failed during the change of leader.`,
  notInAvailability: 'Those do not count against availability, which is about working replicas.',
  early: (p: Timed & { names: string; failedCount: number }) =>
    `In ${p.names}, ${count(p.failedCount)} failed in the first ${p.time}, while the replicas found out whom they could still reach.`,
  otherViolations:
    'Other violations are answers that a single wallet could not have given, such as two payments taken from the same balance.',
  cities: (p: { cityCount: number }) => `They are in ${p.cityCount} cities.`,
  heartbeats:
    'The other replicas (followers) expect a regular sign of life from the leader (a heartbeat).',
  unrepaired: 'The run ends with a fault unrepaired.',
  theorem:
    'That is the CAP theorem: in a network partition, no mode can both answer everyone and always be right.',
  staleAmong: (p: { staleCount: number }) =>
    `${count(p.staleCount)} of them showed an out-of-date balance.`,
  wrongInAll: (p: { wrongCount: number }) => `In all, ${count(p.wrongCount)} answers were wrong.`,
  oneOf: (p: { walletCount: number }) => `This is one of ${count(p.walletCount)} wallets.`,
  off: (p: { names: string }) => `It runs without ${p.names}.`,
  noneWrong: 'No answer was wrong.',
  failed: (p: Failures) => `${count(p.failed)} of ${plural(p.total, 'request')} failed.`,
  allAnswered: (p: Failures) =>
    p.total === 1
      ? 'The one request was answered.'
      : `All ${count(p.total)} requests were answered.`,
  noRequests: 'No request has ended yet.',
  hit: (p: { names: string }) => `Customers in ${p.names} were hit hardest.`,
  hitMany: (p: { placeCount: number }) => `In ${p.placeCount} places, most requests failed.`,
  hitEverywhere: 'In every place, most requests failed.',
  elsewhere: 'Elsewhere',
  tooEarly: 'Too few requests have ended to compare the modes.',
  withLater: (p: { label: string }) => `${p.label}, with anomalies found later`,
  table: {
    own: 'this run',
    failed: 'Failed requests',
    wrong: 'Anomalies (wrong answers)',
    down: 'of which at a replica that was down',
    stale: 'of which stale reads (out of date)',
    lost: 'of which lost payments',
    other: 'of which other violations',
  },
  replay: (p: InMode) => `Replay it under ${p.mode}`,
  compare: (p: InMode) => `Compare with ${p.mode}`,
  share: {
    hint: 'This run can be told step by step, with captions.',
    see: 'See its story',
    reword: 'Reword it as a demo',
    tooLong: (p: { maxSteps: number }) =>
      `This run is too long for a demo, which holds ${p.maxSteps} steps. Go back to an earlier moment, and try again.`,
  },
};

export type StoryMessages = typeof en;
