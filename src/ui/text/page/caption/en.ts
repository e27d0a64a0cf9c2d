import { list, duration, plural, rupees } from '../../format.ts';
import { readQuorumText, writeQuorumText } from './quorums.ts';
import type { CaptionQuorumSizes, SidesWithoutQuorum } from './quorums.ts';
import { spellOutNumber } from '../../grammar/en.ts';

interface Candidate {
  name: string;
  term: number;
  votes: number;
  need: number;
}

type Subject = { names: string; isPlural: boolean };
type Payment = { clientName: string; amount: number };
type Holders = Subject & { host: string };
type DoubleVote = { name: string; names: string; term: number };
type Cables = { cableCount: number };
type Quorum = { kind: 'majority' | 'read' | 'write'; need: number; total: number };

const has = (p: Subject): string => `${p.names} ${p.isPlural ? 'have' : 'has'}`;
const is = (p: Subject): string => `${p.names} ${p.isPlural ? 'are' : 'is'}`;
const cables = ({ cableCount }: Cables, singular: string, many: string): string =>
  cableCount === 1 ? `A cable ${singular}` : `${spellOutNumber(cableCount)} cables ${many}`;

const holds = ({ sideName, sizes }: SidesWithoutQuorum): string =>
  `Network partition: ${sideName ?? 'a side'} has ${list(sizes.map(String), 'or')} ${sizes.at(-1) === 1 ? 'replica' : 'replicas'}`;

export const en = {
  /**
   * Short sentences for the active faults. A caption line joins several of them, and may end with a
   * text from `shortage`.
   */
  fault: {
    partition: 'Network partition.',
    crashed: (p: Subject) => `${has(p)} crashed.`,
    paused: (p: Subject) => `${is(p)} paused.`,
    cannotSend: (p: Subject) => `${p.names} cannot send.`,
    cannotReceive: (p: Subject) => `${p.names} cannot receive.`,
    isolated: (p: Subject) => `${p.names} cannot send or receive.`,
    blockedAmong: (p: Subject) => `Some messages between ${p.names} are blocked.`,
    stranded: (p: Subject) => `${is(p)} cut off from every replica.`,
    cutFromClients: (p: Subject) =>
      `${is(p)} cut off from ${p.isPlural ? 'their' : 'its'} clients.`,
    cut: (p: Cables) => `${cables(p, 'is', 'are')} cut.`,
    storm: (p: Cables) => `${cables(p, 'is', 'are')} in a storm.`,
    lossy: (p: Cables) => `${cables(p, 'loses', 'lose')} messages.`,
    slow: (p: Cables) => `${cables(p, 'is', 'are')} slow.`,
    slowDisk: (p: Subject) => `${has(p)} a slow disk.`,
    wrongClock: (p: Subject) => `${has(p)} a wrong clock.`,
  },
  /**
   * Sentences about which sides of a partition have enough replicas for the read quorum R and the
   * write quorum W.
   */
  quorumSides: {
    enough: (p: CaptionQuorumSizes) =>
      `Network partition: every side has enough replicas to read (${readQuorumText(p)}) and to write (${writeQuorumText(p)}).`,
    lacksWrite: (p: SidesWithoutQuorum) =>
      `${holds(p)}, enough to read (${readQuorumText(p)}) but too few to write (${writeQuorumText(p)}).`,
    lacksRead: (p: SidesWithoutQuorum) =>
      `${holds(p)}, too few to read (${readQuorumText(p)}), and a payment reads first.`,
    lacksBoth: (p: SidesWithoutQuorum) =>
      `${holds(p)}, too few to read (${readQuorumText(p)}) or to write (${writeQuorumText(p)}).`,
  },
  shortage: {
    missedHeartbeats: (p: Subject) => `${p.names} missed heartbeats, and gave up on the leader.`,
    tooSlow: (p: Subject) => `The quorum is too slow for ${p.names}.`,
    fewReplicas: (p: Subject) => `Only ${has(p)} the data; the other machines forward requests.`,
    standIns: 'Sloppy quorum: other machines stand in for replicas out of reach.',
    needs: (p: Quorum) => `A ${p.kind} needs ${p.need} of ${p.total}.`,
    noSide: (p: Quorum) => `No side has the ${p.need} of ${p.total} that a ${p.kind} needs.`,
    hearEachOther: (p: { have: number }) =>
      p.have < 2
        ? 'No two hear each other.'
        : `${p.have === 2 ? 'Only' : 'At most'} ${p.have} hear each other.`,
    noLeader: (p: Subject) => `${is(p)} cut off from the leader.`,
    noPrimary: 'No primary is left to take writes.',
    noQuorum: (p: Subject) => `${has(p)} no quorum.`,
    noWriteQuorum: (p: Subject) => `${has(p)} no quorum for writes.`,
  },
  /** The captions' headlines. Each has at most 40 characters, so that it fits on one line. */
  headline: {
    oneWallet: (p: { replicaCount: number }) => `One wallet, ${plural(p.replicaCount, 'replica')}.`,
    sharedWallet: (p: { clients: number; replicaCount: number }) =>
      `${p.clients} customers, one wallet, ${plural(p.replicaCount, 'replica')}.`,
    busiest: (p: { walletCount: number }) => `The busiest of ${p.walletCount} wallets.`,
    oneOf: (p: { walletCount: number }) => `The map shows one of ${p.walletCount} wallets.`,
    lag: 'Replication lag causes stale reads.',
    lostToLag: 'Replication lag has lost payments.',
    race: 'A quorum is not a lock.',
    anomalies: 'Some answers were wrong.',
    contended: 'Contention: requests time out.',
    overloaded: 'Overload: requests are refused.',
    rareHeartbeats: 'Heartbeats come too rarely.',
    partition: 'The network is partitioned.',
    balances: (p: { balanceCount: number }) =>
      `One wallet, ${spellOutNumber(p.balanceCount).toLowerCase()} balances.`,
    majority: 'Only the majority answers.',
    primary: 'Only the primary takes writes.',
    quorum: 'No quorum, no answer.',
    nobody: 'No side can answer.',
    allPay: 'Every side reads and pays.',
    onePays: (p: { sideName: string }) => `Only ${p.sideName} reads and pays.`,
    oneReads: (p: { sideName: string }) => `Only ${p.sideName} reads; nobody pays.`,
    cannotRead: (p: { sideName: string }) => `${p.sideName} cannot read, so cannot pay.`,
    cannotPay: (p: { sideName: string }) => `${p.sideName} reads, but cannot pay.`,
    onlyReads: 'Reads go on; payments stop.',
    someOnlyRead: 'Some replicas can only read.',
    votedTwice: (p: DoubleVote) => `${p.name} voted twice in term ${p.term}.`,
    splitBrain: 'More than one leader.',
    down: (p: { downCount: number }) =>
      `${spellOutNumber(p.downCount)} ${p.downCount === 1 ? 'replica is' : 'replicas are'} out of action.`,
    restGoOn: (p: { downCount: number }) =>
      `${spellOutNumber(p.downCount)} ${p.downCount === 1 ? 'replica' : 'replicas'} failed; the rest go on.`,
    tooFew: 'Too few replicas to answer.',
    stranded: 'Clients are cut off.',
    oneWay: 'Messages get through one way.',
    unheard: 'Some messages do not arrive.',
    rerouted: 'A detour, but no partition.',
    rough: 'The network is unreliable.',
    skew: 'A replica’s clock is wrong.',
    disk: 'A replica’s disk is slow.',
    fewReplicas: 'Not every machine is a replica.',
    severalFaults: 'Several faults at once.',
    nobodyAnswered: 'Nobody is answered.',
    someCannotAnswer: 'Not every replica can answer.',
    leaderDown: 'The leader is out of action.',
    leaderCutOff: 'The leader has lost its majority.',
    noLeader: 'There is no leader.',
    'pre-vote': 'The election timeout has fired.',
    rivals: 'Several candidates ask for votes.',
    vote: (p: Candidate) => `${p.name} asks for votes.`,
    elected: (p: Candidate) => `${p.name} is the new leader.`,
    repaired: 'All is repaired.',
    lost: (p: { lostWriteCount: number }) =>
      `Repaired, but ${plural(p.lostWriteCount, 'payment is', 'payments are')} lost.`,
    stillApart: 'Repaired, but replicas still differ.',
    someWrong: (p: { wrongAnswerCount: number }) =>
      `Repaired. ${plural(p.wrongAnswerCount, 'answer was', 'answers were')} wrong.`,
    noneWrong: 'Repaired. No answer was wrong.',
  },
  /**
   * Headlines for a replay in which a recorded fault missed its intended target, for example
   * because another replica was the leader.
   */
  miss: {
    otherLeader: (p: { host: string; leader: string }) => `Here ${p.leader} led, not ${p.host}.`,
    notYetLeader: (p: { host: string }) => `Here nobody led, not even ${p.host}.`,
    noStop: 'Here the payment was not at that stop.',
    absent: (p: { host: string }) => `A fault is skipped: there is no ${p.host}.`,
  },
  /**
   * Captions for a payment that got no answer: a headline for its actual result, and a line for the
   * reason.
   */
  unanswered: {
    paid: (p: Payment) => `${p.clientName} got no answer, yet paid ${rupees(p.amount)}.`,
    dropped: (p: Payment) => `${p.clientName}’s ${rupees(p.amount)} was never paid.`,
    open: (p: Payment) => `${p.clientName}’s ${rupees(p.amount)} is in doubt.`,
    uncounted: 'Sent before the fault, it is not in the figures.',
    why: {
      committed: (p: Holders) =>
        `${p.host} committed it, but no reply arrived in time. A committed entry survives any election.`,
      inherited: (p: Holders) => `${p.host} had the entry, won the election, and committed it.`,
      spread: 'A write that times out is not rolled back. This one reached every running replica.',
      declined: 'The request timed out. It was committed, and declined for lack of money.',
      'never-stored': 'The request timed out, and no replica stored it.',
      outvoted: (p: Holders) =>
        `No answer came. ${p.names} had the entry; ${p.host} won the election without it, so it was dropped.`,
      overwritten: (p: Holders) =>
        `No answer came. ${p.names} had it, and a newer write took its place.`,
      inLog: (p: Holders) =>
        `No answer came. ${has(p)} the entry, which counts only if a leader commits it.`,
      held: (p: Holders) =>
        `No answer came. ${has(p)} it, and nothing rolls it back: it will spread, or be overwritten.`,
    },
  },
  /**
   * The lines shown below a headline. More such lines are in the `free` section of the app's main
   * messages.
   */
  caption: {
    contendedReads:
      'SERIAL reads of one wallet compete in Paxos. Plain reads do not: set R to a number.',
    contendedWrites:
      'Payments from one wallet interrupt each other’s Paxos rounds, and miss their deadline.',
    overloaded: 'More arrives than a replica can process, so its queue is full.',
    rareHeartbeats: (p: { heartbeat: number; minTimeout: number }) =>
      `The leader sends one every ${duration(p.heartbeat)}, but a follower may give up on it after ${duration(p.minTimeout)}.`,
    someOnlyRead:
      'Network partition. A side with only a read quorum refuses writes, and its reads may be stale.',
    otherWallets:
      'Every side answers alone. This run’s traffic uses other wallets than the one on the map.',
    replicas: (p: { replicaCount: number }) => `${p.replicaCount} replicas`,
    unheard: (p: { sender: string; receiver: string }) =>
      `Nothing from ${p.sender} reaches ${p.receiver}.`,
    suspected: 'A replica sends no writes to one that it does not hear.',
    unanswered: 'Some requests were refused or timed out.',
    wrong: 'Some answers were wrong.',
    allUnanswered: 'No request has been answered since.',
    onlyReplica:
      'They cannot reach the only replica. This is no CAP trade-off: no mode could answer them.',
    unansweredAndWrong: 'Some were refused or timed out, some wrong.',
    lagGoesOn: 'Replication lag still causes anomalies.',
    paidFromStale: (p: { clientName: string; amount: number; startBalance: number }) =>
      `${p.clientName}’s ${rupees(p.amount)} was paid from ${rupees(p.startBalance)}, a balance that missed an earlier payment.`,
    lostUpdate: (p: { explanation: string }) => `Lost update: ${p.explanation}`,
    overspent: (p: { payments: string; available: number }) =>
      `${p.payments} was paid from ${rupees(p.available)}. Every payment was confirmed.`,
    waiting: (p: { minTimeout: number; maxTimeout: number }) =>
      `After ${duration(p.minTimeout)} to ${duration(p.maxTimeout)} without a heartbeat, a follower starts an election.`,
    'pre-vote': (p: Candidate) =>
      `A follower that hears no leader first asks whether ${plural(p.need, 'replica')} would vote for it (PreVote).`,
    rivals: (p: Candidate) =>
      `Term ${p.term}: if the vote splits and nobody gets ${p.need}, the next timeout starts a new term.`,
    vote: (p: Candidate) =>
      `Election for term ${p.term}: it has ${p.votes} of the ${p.need} votes that make a majority.`,
    elected: (p: Candidate) => `It won term ${p.term} with ${plural(p.need, 'vote')}.`,
    noDetour: 'Routes avoid a cut cable, but not a bad one.',
    promoted: 'It was promoted, without a vote.',
    leaderless: (p: { duration: number }) =>
      `For ${duration(p.duration)}, no leader took requests.`,
    pausedLeader: (p: { name: string }) => `Paused, ${p.name} thinks it still leads.`,
    votedTwice: (p: DoubleVote) =>
      `${p.name} forgot its vote. It now counts for both ${p.names}, so one term can have two leaders.`,
    catchingUp: 'The replicas can talk again, and have yet to converge.',
    lostByClock:
      'Last write wins goes by timestamps. With a wrong clock, an earlier write can beat a later one.',
    lastWriteWins: 'Last write wins: the newest balance survived.',
    toDownReplica: (p: { requestCount: number; isAdditional: boolean }) =>
      `${plural(p.requestCount, p.isAdditional ? 'more request' : 'request')} went to a replica that was down.`,
    price: (p: { during: string; share: string; counts: string }) =>
      `${p.during}: ${p.share} answered${p.counts}.`,
  },
};

export type CaptionMessages = typeof en;
