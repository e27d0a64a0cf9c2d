import { count, fineMoment } from '../../format.ts';
import { lostCause } from '../lost-cause/en.ts';
import { valueNouns, money } from '../../datatypes/en.ts';
import type { ValueKind } from '../../datatypes/record.ts';
import type { ValueNounsEn } from '../../datatypes/en.ts';

interface At {
  readonly place: string;
}
interface About extends At {
  /** The operation's display name, including its client. */
  readonly what: string;
}
interface Calling extends About {
  readonly other: string;
}
/** Parameters of an event that several replicas logged. */
interface SeveralReplicas {
  readonly places: string;
  readonly many: boolean;
}
interface Others extends At {
  /** The display names of one or more other sites or hosts. */
  readonly others: string;
}

const written = (nouns: ValueNounsEn) => ({
  lostCause,
  means:
    'Newest first, up to the moment on screen. Press a line to go there. Looking changes nothing.',
  onScreen: 'On screen',
  backTo: (p: { at: number }) => `Back to ${fineMoment(p.at)}`,
  newer: (p: { n: number }) => `${count(p.n)} newer: show`,
  none: 'Nothing yet.',
  noneOf: 'Nothing of this kind so far.',
  letGo: (p: { retainedCount: number }) =>
    `Older events were dropped; the newest ${count(p.retainedCount)} are kept.`,
  times: (p: { n: number }) => `${count(p.n)} times`,
  until: (p: { to: number }) => `until ${fineMoment(p.to)}`,
  place: 'Place',
  everywhere: 'Everywhere',
  show: 'Show',
  kinds: {
    votes: 'Elections',
    copies: 'Replication',
    answers: 'Answers',
    repairs: 'Repairs',
    faults: 'Faults',
    verdicts: 'Verdicts',
  },
  whose: {
    pay: (p: { name: string; amount: number }) =>
      `${p.name}’s ${nouns.changeName('pay', p.amount)}`,
    check: (p: { name: string }) => `${p.name}’s read`,
    add: (p: { name: string; amount: number }) =>
      `${p.name}’s ${nouns.changeName('add', p.amount)}`,
    write: (p: { name: string; amount: number }) =>
      `${p.name}’s ${nouns.changeName('write', p.amount)}`,
    crowd: 'background clients’ requests',
    noOp: 'the no-op of its term',
    brought: 'a replica’s value from the previous mode',
    initial: nouns === money ? 'the opening balance' : 'the initial value',
    unnamed: 'a request',
  },
  events: {
    'became-pre-candidate': (p: SeveralReplicas) =>
      `${p.places} ${p.many ? 'hear no leader and start' : 'hears no leader and starts'} a PreVote.`,
    'became-candidate': (p: At & { term: number }) =>
      `${p.place} becomes a candidate and requests votes (term ${p.term}).`,
    'became-leader': (p: At & { term: number; votes: number; total: number }) =>
      `${p.place} is elected leader with ${p.votes} of ${p.total} votes (term ${p.term}).`,
    'stepped-down': {
      'higher-term': (p: At) => `${p.place} steps down as leader: a higher term has begun.`,
      'lost-majority': (p: At) => `${p.place} steps down as leader: it no longer hears a majority.`,
      transfer: (p: At) => `${p.place} steps down as leader: it has handed over.`,
      takeover: (p: At) => `${p.place} steps down as leader because of a takeover.`,
      removed: (p: At) => `${p.place} steps down as leader: it is no longer a voting member.`,
    },
    'lost-leader': (p: SeveralReplicas & { other: string }) =>
      `Election timeout: ${p.places} ${p.many ? 'have' : 'has'} not heard from the leader, ${p.other}.`,
    'granted-vote': (p: SeveralReplicas & { other: string; term: number }) =>
      `${p.places} ${p.many ? 'vote' : 'votes'} for ${p.other} (term ${p.term}).`,
    'refused-vote': {
      'old-term': (p: SeveralReplicas & { other: string }) =>
        `${p.places} ${p.many ? 'deny' : 'denies'} ${p.other} a vote: the candidate’s term is over.`,
      'already-voted': (p: SeveralReplicas & { other: string }) =>
        `${p.places} ${p.many ? 'deny' : 'denies'} ${p.other} a vote: ${p.many ? 'they have' : 'it has'} already voted in this term.`,
      'log-behind': (p: SeveralReplicas & { other: string }) =>
        `${p.places} ${p.many ? 'deny' : 'denies'} ${p.other} a vote: the candidate’s log is behind.`,
      'hears-leader': (p: SeveralReplicas & { other: string }) =>
        `${p.places} ${p.many ? 'deny' : 'denies'} ${p.other} a vote: ${p.many ? 'they still hear' : 'it still hears'} a leader.`,
    },
    appended: (p: About & { index: number }) =>
      `${p.place} appends ${p.what} as log entry ${p.index}.`,
    transfer: {
      began: (p: At & { other: string }) =>
        `${p.place} starts to transfer leadership to ${p.other}.`,
      aborted: (p: At & { other: string }) => `${p.place} gives up the transfer to ${p.other}.`,
    },
    'took-over': (p: Others & { index: number }) =>
      `Takeover: ${p.place} declares its log committed up to entry ${p.index}. The voters are now ${p.others}.`,
    rejoined: (p: At & { other: string; index: number }) =>
      `${p.place} learns of the takeover and installs a snapshot from ${p.other} (log entry ${p.index}). Any writes that it does not contain are rolled back.`,
    'changed-members': (p: Others & { index: number; joint: boolean }) =>
      p.joint
        ? `${p.place} starts a membership change to ${p.others}, by joint consensus (log entry ${p.index}).`
        : `${p.place} appends the new membership: ${p.others} (log entry ${p.index}).`,
    committed: (p: At & { index: number }) =>
      `A majority holds log entry ${p.index}, so ${p.place} commits it.`,
    'refused-entries': {
      'old-term': (p: At & { index: number }) =>
        `${p.place} rejects log entries from a leader whose term is over.`,
      gap: (p: At & { index: number }) =>
        `${p.place} lacks log entries up to ${p.index} and asks for them.`,
      conflict: (p: At & { index: number }) =>
        `${p.place} reports that its log entry ${p.index} conflicts with the leader’s.`,
    },
    truncated: (p: At & { from: number; to: number }) =>
      p.from === p.to
        ? `${p.place} truncates log entry ${p.from}: it conflicts with the leader’s log.`
        : `${p.place} truncates log entries ${p.from} to ${p.to}: they conflict with the leader’s log.`,
    compacted: (p: At & { index: number }) =>
      `${p.place} compacts its log: a snapshot replaces the entries before ${p.index}.`,
    'sent-snapshot': (p: At & { other: string; index: number }) =>
      `${p.other} lacks entries that ${p.place} no longer has, and gets a snapshot up to entry ${p.index}.`,
    'installed-snapshot': (p: At & { index: number }) =>
      `${p.place} installs the leader’s snapshot, up to log entry ${p.index}.`,
    'read-index': (p: About & { index: number }) =>
      `ReadIndex: ${p.place} confirms it still leads before it answers ${p.what} (log entry ${p.index}).`,
    'leased-read': (p: About & { index: number }) =>
      `Lease read: ${p.place} answers ${p.what} alone, as no other leader can have been elected yet (as of log entry ${p.index}).`,
    'follower-read': (p: About & { index: number }) =>
      `Follower read: ${p.place} answers ${p.what} itself, as the leader confirmed log entry ${p.index}.`,
    'local-read': (p: About & { index: number }) =>
      `Local read: ${p.place} answers ${p.what} from log entry ${p.index} and asks nobody, so it may be stale.`,
    forwarded: (p: About & { other: string }) =>
      `${p.place} forwards ${p.what} to the leader, ${p.other}.`,
    gathering: (p: At & { have: number; total: number; need: number }) =>
      `${p.place} knows no leader and probes the replicas: it reaches ${p.have} of ${p.total}, and a majority is ${p.need}.`,
    refused: {
      noLeader: (p: About) => `${p.place} refuses ${p.what}: it found no leader.`,
      other: (p: About) => `${p.place} refuses ${p.what}.`,
    },
    'duplicate-answered': (p: About) =>
      `${p.place} has already applied ${p.what}, and gives the retry the same answer.`,
    calls: {
      acts: {
        take: 'debit the money',
        give: 'credit the money',
        'hold-to-take': 'prepare, and hold the money',
        'hold-to-give': 'prepare',
        settle: 'commit',
        undo: 'roll back',
        other: 'do its part',
      },
      asks: (p: Calling & { action: string }) =>
        `${p.place} asks ${p.other} to ${p.action}, for ${p.what}.`,
      again: (p: Calling & { action: string }) =>
        `${p.place} asks ${p.other} again, with the same idempotency key, to ${p.action}, for ${p.what}.`,
      yes: (p: Calling) => `${p.other} says yes to ${p.place}, about ${p.what}.`,
      no: (p: Calling) => `${p.other} says no to ${p.place}, about ${p.what}.`,
      silent: (p: Calling) =>
        `${p.place} hears nothing from ${p.other} about ${p.what}: the outcome is unknown.`,
      breaker: {
        open: (p: At & { other: string }) =>
          `Circuit breaker open: ${p.place} turns away whatever needs ${p.other}.`,
        'half-open': (p: At & { other: string }) =>
          `Circuit breaker half-open: ${p.place} lets one request try ${p.other}.`,
        closed: (p: At & { other: string }) =>
          `Circuit breaker closed: ${p.other} has answered, and ${p.place} lets everything in again.`,
      },
    },
    coordinated: {
      read: (p: About & { others: string }) =>
        `Coordinator ${p.place} asks ${p.others} for their versions, for ${p.what}.`,
      readAlone: (p: About) => `Coordinator ${p.place} uses only its local version, for ${p.what}.`,
      write: (p: About & { others: string }) =>
        `Coordinator ${p.place} replicates ${p.what} to ${p.others}.`,
      writeAlone: (p: About) =>
        `Coordinator ${p.place} stores ${p.what}, and knows no live replica to send it to.`,
    },
    unavailable: (p: About & { have: number; need: number }) =>
      `No quorum: ${p.place} needs ${p.need} live replicas and sees ${p.have}, so it refuses ${p.what}.`,
    acknowledged: {
      others: (p: About & { others: string }) =>
        `${p.place} has its quorum for ${p.what}: ${p.others}.`,
      alone: (p: About) => `${p.place} needs no other replica for ${p.what}.`,
    },
    'timed-out': (p: About & { answered: number }) =>
      `${p.place} times out waiting for a quorum for ${p.what}: ${p.answered} answered.`,
    'hint-stored': (p: About & { others: string }) =>
      `${p.place} stores a hint of ${p.what} for ${p.others}.`,
    'hint-handed-off': (p: At & { other: string; notes: number }) =>
      `Hinted handoff: ${p.place} delivers ${p.notes === 1 ? 'a hint' : `${count(p.notes)} hints`} to ${p.other}.`,
    'no-hint': (p: About & { others: string }) =>
      `${p.place} stores no hint of ${p.what} for ${p.others}: the hint window has passed.`,
    'read-repaired': (p: About & { others: string }) =>
      `Read repair: ${p.place} found a stale version and sends ${p.what} to ${p.others}.`,
    superseded: (p: SeveralReplicas & { winner: string; loser: string }) =>
      `Last write wins: ${p.places} ${p.many ? 'keep' : 'keeps'} ${p.winner} and ${p.many ? 'discard' : 'discards'} ${p.loser}.`,
    'anti-entropy-round': (p: SeveralReplicas) =>
      `Anti-entropy: ${p.places} ${p.many ? 'compare' : 'compares'} Merkle trees with other replicas.`,
    'anti-entropy-found-difference': (p: At & { other: string; records: number }) =>
      `Anti-entropy: ${p.place} and ${p.other} differ in ${p.records === 1 ? 'one key' : `${count(p.records)} keys`}, and exchange their versions.`,
    suspected: (p: Others) => `${p.place} gets no heartbeat from ${p.others}, and marks them down.`,
    'alive-again': (p: Others) => `${p.place} hears ${p.others} again.`,
    policy: {
      changed: (p: At & { seen: string; action: string }) =>
        p.seen === ''
          ? `Policy: ${p.place} ${p.action}.`
          : `Policy: ${p.place} sees ${p.seen}, and ${p.action}.`,
      load: (p: { n: number }) => `${count(p.n)} requests a second`,
      late: (p: { percent: number }) => `${p.percent}% of replies late`,
      silent: (p: { others: string }) => `no message from ${p.others}`,
      noneSilent: 'no silent replica',
      level: (p: { level: string }) => `switches to ${p.level}`,
      refuses: 'refuses its clients',
      members: (p: { others: string }) => `asks for the voters ${p.others}`,
      takesOver: 'takes over',
      returns: 'returns to the service’s own settings',
    },
    cut: (p: { cables: string }) => `Cut: ${p.cables}.`,
    healed: (p: { cables: string }) => `Repaired: ${p.cables}.`,
    switched: (p: { mode: string }) => `The mode changes to ${p.mode}.`,
    died: {
      cut: (p: { message: string; cables: string }) =>
        `${p.message} was lost at a cut cable: ${p.cables}.`,
      loss: (p: { message: string }) => `${p.message} was lost on the way.`,
      resent: (p: { message: string }) => `${p.message} was lost on the way, and is retransmitted.`,
      down: (p: { message: string; other: string }) =>
        `${p.message} reached ${p.other} while it was down.`,
      overload: (p: { message: string; other: string }) =>
        `${p.message} was rejected by ${p.other}: its queue was full.`,
      block: (p: { message: string }) => `${p.message} was lost in a one-way partition.`,
      switch: (p: { message: string }) => `${p.message} came too late: the mode had changed.`,
    },
    touched: {
      drop: (p: { message: string }) => `${p.message} was dropped by an intervention.`,
      double: (p: { message: string }) => `${p.message} is duplicated by an intervention.`,
      hold: (p: { message: string }) => `${p.message} is held back by an intervention.`,
      release: (p: { message: string }) => `${p.message} is released.`,
    },
    messages: {
      request: (p: { what: string }) => `The request for ${p.what}`,
      copy: (p: { what: string }) => `Replication of ${p.what}`,
      vote: (p: { what: string }) => `A probe for ${p.what}`,
      answer: (p: { what: string }) => `A reply about ${p.what}`,
      beat: (p: { what: string }) => `A heartbeat for ${p.what}`,
      repair: (p: { what: string }) => `A repair with ${p.what}`,
    },
    background: {
      request: 'A request',
      copy: 'A replication message',
      vote: 'A vote request',
      answer: 'A reply',
      beat: 'A heartbeat',
      repair: 'A repair message',
    },
    crashed: (p: At & { lost: number }) =>
      p.lost === 0
        ? `${p.place} crashed. Its memory is gone, its disk is not.`
        : `${p.place} crashed before fsync, and lost ${count(p.lost)} of its latest records.`,
    restarted: (p: At) => `${p.place} restarts and recovers from its disk.`,
    invoked: {
      pay: (p: At & { name: string; amount: number }) =>
        `${p.name} asks ${p.place} to ${nouns.infinitive('pay', p.amount)}.`,
      check: (p: At & { name: string }) => `${p.name} asks ${p.place} for ${nouns.valueNoun}.`,
      add: (p: At & { name: string; amount: number }) =>
        `${p.name} asks ${p.place} to ${nouns.infinitive('add', p.amount)}.`,
      write: (p: At & { name: string; amount: number }) =>
        `${p.name} asks ${p.place} to ${nouns === money ? `set ${nouns.formatAmount(p.amount)}` : nouns.infinitive('write', p.amount)}.`,
      crowdPays: (p: At) => `Clients ask ${p.place} to ${nouns.writeVerb}.`,
      crowdChecks: (p: At) =>
        `Clients ask ${p.place} for ${nouns === money ? 'balances' : nouns.valueNoun}.`,
    },
    answered: {
      namedClient: (p: { name: string; reply: string }) => `${p.name} is told: ${p.reply}.`,
      nothing: (p: { name: string }) =>
        `${p.name}’s request times out: it may or may not have happened.`,
      crowd: (p: At & { reply: string }) => `Clients at ${p.place} are told: ${p.reply}.`,
      crowdNothing: (p: At) => `Clients’ requests at ${p.place} time out.`,
    },
    'write-lost': (p: { name: string; amount: number; cause: string }) =>
      `Lost write: ${nouns.changeByAuthor({ who: p.name, amount: p.amount })} was confirmed, and no replica has it. ${p.cause}`,
    reunited: 'All replicas have converged.',
  },
});

export type FeedWords = ReturnType<typeof written>;
export const about = (name: ValueKind): FeedWords => written(valueNouns[name]);
