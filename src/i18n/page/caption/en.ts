import { duration, plural, rupees } from '../../format.ts';
import { inWords } from '../../grammar/en.ts';

interface Candidate {
  name: string;
  term: number;
  votes: number;
  need: number;
}

export const en = {
  /** At most 40 characters, to fit one line. */
  headline: {
    oneWallet: (p: { n: number }) => `One wallet, ${plural(p.n, 'replica')}.`,
    sharedWallet: (p: { clients: number; n: number }) =>
      `${p.clients} customers, one wallet, ${plural(p.n, 'replica')}.`,
    busiest: (p: { n: number }) => `The busiest of ${p.n} wallets.`,
    oneOf: (p: { n: number }) => `The map shows one of ${p.n} wallets.`,
    lag: 'Replication lag causes stale reads.',
    race: 'A quorum is not a lock.',
    anomalies: 'Some answers were wrong.',
    contended: 'Contention: requests time out.',
    overloaded: 'Overload: requests are refused.',
    rareHeartbeats: 'Heartbeats come too rarely.',
    partition: 'The network is partitioned.',
    balances: (p: { n: number }) => `One wallet, ${inWords(p.n).toLowerCase()} balances.`,
    majority: 'Only the majority answers.',
    quorum: 'No quorum, no answer.',
    nobody: 'No side can answer.',
    onlyReads: 'Reads go on; payments stop.',
    someOnlyRead: 'Some replicas can only read.',
    splitBrain: 'More than one leader.',
    down: (p: { n: number }) =>
      `${inWords(p.n)} ${p.n === 1 ? 'replica is' : 'replicas are'} out of action.`,
    restGoOn: (p: { n: number }) =>
      `${inWords(p.n)} ${p.n === 1 ? 'replica' : 'replicas'} failed; the rest go on.`,
    tooFew: 'Too few replicas to answer.',
    stranded: 'Clients are cut off.',
    oneWay: 'Messages get through one way.',
    unheard: 'Some messages do not arrive.',
    rerouted: 'A detour, but no partition.',
    rough: 'The network is unreliable.',
    skew: 'A replica’s clock is wrong.',
    disk: 'A replica’s disk is slow.',
    skewOrDisk: 'A clock or a disk is faulty.',
    leaderDown: 'The leader is out of action.',
    leaderCutOff: 'The leader has lost its majority.',
    noLeader: 'There is no leader.',
    'pre-vote': 'The election timeout has fired.',
    rivals: 'Several candidates ask for votes.',
    vote: (p: Candidate) => `${p.name} asks for votes.`,
    elected: (p: Candidate) => `${p.name} is the new leader.`,
    repaired: 'All is repaired.',
    lost: (p: { n: number }) => `Repaired, but ${plural(p.n, 'payment is', 'payments are')} lost.`,
    someWrong: (p: { n: number }) =>
      `Repaired. ${plural(p.n, 'answer was', 'answers were')} wrong.`,
    noneWrong: 'Repaired. No answer was wrong.',
  },
  /** Lines below a headline, in addition to those of `free`. */
  caption: {
    contendedReads:
      'SERIAL reads of one wallet compete in Paxos. Plain reads do not: set R to a number.',
    contendedWrites:
      'Payments from one wallet interrupt each other’s Paxos rounds, and miss their deadline.',
    overloaded: 'More arrives than a replica can process, so its queue is full.',
    rareHeartbeats: (p: { heartbeat: number; min: number }) =>
      `The leader sends one every ${duration(p.heartbeat)}, but a follower may give up on it after ${duration(p.min)}.`,
    someOnlyRead:
      'Network partition. A side with only a read quorum refuses writes, and its reads may be stale.',
    otherWallets:
      'Every side answers alone. This run’s traffic uses other wallets than the one on the map.',
    replicas: (p: { n: number }) => `${p.n} replicas`,
    unheard: (p: { from: string; to: string }) => `Nothing from ${p.from} reaches ${p.to}.`,
    suspected: 'A silent replica is taken for down, and is sent no writes.',
    unanswered: 'Some requests went unanswered.',
    wrong: 'Some answers were wrong.',
    unansweredAndWrong: 'Some answers were missing, some wrong.',
    lagGoesOn: 'Replication lag still causes anomalies.',
    paidFromStale: (p: { name: string; amount: number; startBalance: number }) =>
      `${p.name}’s ${rupees(p.amount)} was paid from ${rupees(p.startBalance)}, a balance that left out a confirmed payment.`,
    lostUpdate: (p: { what: string }) => `Lost update: ${p.what}`,
    allConfirmed: 'Every payment was confirmed.',
    waiting: (p: { min: number; max: number }) =>
      `After ${duration(p.min)} to ${duration(p.max)} without a heartbeat, a follower starts an election.`,
    'pre-vote': (p: Candidate) =>
      `A follower that hears no leader first asks whether ${p.need} replicas would vote for it (PreVote).`,
    rivals: (p: Candidate) =>
      `Term ${p.term}: if the vote splits and nobody gets ${p.need}, the next timeout starts a new term.`,
    vote: (p: Candidate) =>
      `Election for term ${p.term}: it has ${p.votes} of the ${p.need} votes that make a majority.`,
    elected: (p: Candidate) =>
      `It won term ${p.term} with ${p.need} votes. The replicas that follow it can answer again.`,
    catchingUp: 'The replicas can talk again, and have yet to converge.',
    lastWriteWins:
      'Last write wins: the replicas kept the newest balance, and dropped whatever it did not include.',
    toDownReplica: (p: { n: number; isMore: boolean }) =>
      `${plural(p.n, p.isMore ? 'more request' : 'request')} went to a replica that was down.`,
    price: (p: { n: number }) =>
      `The price was availability: ${plural(p.n, 'request')} went unanswered.`,
  },
};

export type CaptionMessages = typeof en;
