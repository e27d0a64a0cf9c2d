import { count, duration, exactMoment, list, moment, plural } from '../format.ts';
import { valueNouns, money } from '../datatypes/en.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsEn } from '../datatypes/en.ts';
import type { ByChange } from '../datatypes/record.ts';
import { lostCause } from '../inspector/lost-cause/en.ts';
import { requests } from './requests/en.ts';

type Change = keyof ByChange<unknown>;

/** Identifies an operation in a sentence, primarily by its client. */
export interface OperationLabel {
  readonly who: string;
  readonly f: 'pay' | 'add' | 'write' | 'check';
  /** True to shorten the label to the client's name (“Asha’s”), because the operation was just mentioned. */
  readonly brief: boolean;
  /** Amount in rupees and start time, set only if needed to tell a client's operations apart. */
  readonly amount: number | null;
  readonly at: number | null;
}

function named(
  { who, f, brief, amount, at }: OperationLabel,
  { formatAmount, nouns }: ValueNounsEn,
): string {
  if (brief) return `${who}’s`;
  const of = amount === null ? '' : ` of ${formatAmount(amount)}`;
  return `${who}’s ${f === 'check' ? 'read' : nouns[f]}${of}${at === null ? '' : ` at ${exactMoment(at)}`}`;
}

/**
 * Describes a missed write: the client that made it (`who`), its amount, and the client that failed to see it
 * (`reader`).
 */
export interface MissedWriteParams {
  readonly who: string;
  readonly amount: number;
  readonly reader: string;
}

/** A client's edit to a list or a text. */
interface Did {
  readonly who: string;
  readonly what: string;
}

function cablesCut(fibres: readonly string[]): string {
  if (fibres.length > 3) return `${count(fibres.length)} cables were cut`;
  return `The ${list(fibres, 'and')} ${fibres.length === 1 ? 'cable was' : 'cables were'} cut`;
}

const written = (nouns: ValueNounsEn) => ({
  lostCause,
  /** Messages for a run without a violation. */
  good: {
    lead: 'Linearizable: one order explains every answer. In this order, each operation sees what those before it had left.',
    began: (p: { amount: number }) => nouns.initialValue(p.amount),
    latest: (p: { n: number; total: number }) =>
      `These are the latest ${count(p.n)} of ${count(p.total)}.`,
    unheard: 'The phone got no answer, but others saw its effect.',
    clock:
      'The order respects real time: an operation that ended before another began stands before it.',
    failed: (p: { n: number }) =>
      `${plural(p.n, 'refusal has', 'refusals have')} no place in it: nothing was done.`,
    pending: (p: { n: number }) =>
      `${plural(p.n, `${nouns.changeSingular} is`, `${nouns.changePlural} are`)} pending, and may yet find a place in it.`,
    none: 'Nobody has had an answer yet, so there is nothing to check.',
  },
  /** Messages for the checks on CRDT data. `n` is the number of times that a check was applied. */
  merged: {
    lead: 'This data is a CRDT, data that merges, so linearizability is not checked. Each replica answers from the writes it has received, and they merge later.',
    alike: (p: { n: number }) =>
      `Strong eventual consistency (replicas with the same writes show the same): ${p.n === 0 ? 'not put to the test yet.' : `held, ${p.n === 1 ? 'the one time' : `all ${count(p.n)} times`} two replicas could be compared.`}`,
    unlike: (p: { at: number }) =>
      `Two replicas had received the same writes and showed different values, at ${exactMoment(p.at)}.`,
    preserved: (p: { n: number }) =>
      p.n === 0
        ? 'Nothing is confirmed yet.'
        : `Confirmed: ${plural(p.n, nouns.changeSingular, nouns.changePlural)}. Lost: none.`,
    lost: (p: { n: number; lost: number }) =>
      `Confirmed: ${plural(p.n, nouns.changeSingular, nouns.changePlural)}. No running replica has ${nouns.formatAmount(p.lost)} of that.`,
    latest: 'What was done last',
    stock: 'Sold, and in stock',
    enough: (p: { sold: number; available: number }) =>
      `${nouns.formatAmount(p.sold)} sold, of ${count(p.available)} in stock.`,
    worst: (p: { below: number }) =>
      `Each replica sold from its own view; merged, the stock stood at −${count(p.below)}.`,
    unaware: 'Each replica sells from its own view, and none knows of this yet.',
  },
  /** Phrases for list and text edits. `what` is the item or text, such as milk or “Hello”. */
  acts: {
    add: {
      to: (p: { what: string }) => `add ${p.what}`,
      did: (p: Did) => `${p.who} added ${p.what}`,
    },
    off: {
      to: (p: { what: string }) => `take ${p.what} off`,
      did: (p: Did) => `${p.who} took ${p.what} off`,
    },
    write: {
      to: (p: { what: string }) => `write “${p.what}”`,
      did: (p: Did) => `${p.who} wrote “${p.what}”`,
    },
    erase: {
      to: (p: { what: string }) => `letters taken out: ${p.what}`,
      did: (p: Did) => `${p.who}: letters taken out: ${p.what}`,
    },
  },
  /** Explains who loses money when an acknowledged payment is lost. */
  whoLost:
    nouns === money
      ? {
          pay: (p: { who: string; amount: number }) =>
            `Who lost the ${nouns.formatAmount(p.amount)}? Not ${p.who}: in the end the wallet was not charged. It is the shop, or the bank if it pays the shop. Which of the two is not part of this run.`,
          add: (p: { who: string; amount: number }) =>
            `Who lost the ${nouns.formatAmount(p.amount)}? ${p.who}: it went in, and the wallet does not have it.`,
        }
      : null,
  picture: 'Who did what, in the order of time',
  asTable: 'The same as a table',
  bar: {
    pay: (p: { amount: number; remaining: number }) =>
      `${nouns.presentTense('pay', p.amount)}: yes, ${nouns.valueAfter(p.remaining)}`,
    add: (p: { amount: number; remaining: number }) =>
      `${nouns.presentTense('add', p.amount)}: yes, now ${nouns.formatAmount(p.remaining)}`,
    write: (p: { amount: number }) => `${nouns.presentTense('write', p.amount)}: yes`,
    check: (p: { valueSeen: number }) => `reads: ${nouns.formatAmount(p.valueSeen)}`,
    declined: (p: { amount: number; remaining: number }) =>
      `wants to ${nouns.infinitive('pay', p.amount)}: only ${nouns.formatAmount(p.remaining)} left`,
    refused: (p: { f: Change; amount: number }) =>
      `wants to ${nouns.infinitive(p.f, p.amount)}: refused`,
    noAnswer: (p: { f: Change; amount: number }) =>
      `${nouns.presentTense(p.f, p.amount)}: no answer`,
    nothing: 'reads: nothing stored',
  },
  /** Annotations appended to an operation's label in the diagram. */
  parts: { misled: 'fits nowhere', origin: 'not at fault' },
  roles: { clash: 'Clashes with the other', origin: 'Not at fault: it only stands before them' },
  since: (p: { at: number }) => `certain from here, ${exactMoment(p.at)}`,
  /** Diagram label for the earliest event that proves a violation in an imported history. */
  sinceEvent: (p: { event: string }) => `certain since event ${p.event}`,
  process: (p: { id: string }) => `Process ${p.id}`,
  session: (p: { id: string }) => `Session ${p.id}`,
  cut: 'network partition',
  must: {
    after: (p: { a: OperationLabel; b: OperationLabel; because: readonly string[] }) =>
      `${named(p.a, nouns)} must come after ${named(p.b, nouns)}, because ${list(p.because, 'and')};`,
    before: (p: { because: readonly string[] }) =>
      `yet before it, because ${list(p.because, 'and')}.`,
  },
  because: {
    over: (p: { a: OperationLabel; b: OperationLabel }) =>
      `${named(p.a, nouns)} was over before ${named(p.b, nouns)} began`,
    saw: (p: { a: OperationLabel; b: OperationLabel }) =>
      `${named(p.b, nouns)} saw what ${named(p.a, nouns)} had left`,
    started: (p: { a: OperationLabel; b: OperationLabel }) =>
      `${named(p.b, nouns)} started from what ${named(p.a, nouns)} had left`,
    stillSaw: (p: { a: OperationLabel; b: OperationLabel; valueShown: number }) =>
      `${named(p.a, nouns)} still saw the ${nouns.formatAmount(p.valueShown)} that ${named(p.b, nouns)} replaced`,
    stillStarted: (p: { a: OperationLabel; b: OperationLabel; valueShown: number }) =>
      `${named(p.a, nouns)} still started from the ${nouns.formatAmount(p.valueShown)} that ${named(p.b, nouns)} replaced`,
    missed: (p: { a: OperationLabel; b: OperationLabel; c: OperationLabel }) =>
      `${named(p.c, nouns)} had to know of ${named(p.a, nouns)} and still saw what ${named(p.b, nouns)} had left`,
  },
  cause: {
    label: 'Cause',
    /** The replication message was dropped on a cut link. */
    died: (p: MissedWriteParams & { fibre: string; place: string }) =>
      `The message about ${nouns.changeByAuthor(p)} was lost in the cut ${p.fibre} cable, so the replica in ${p.place} answered ${p.reader} without it.`,
    /** Explains a write that was never sent to a replica, because a partition had already been detected. */
    unsent: (p: MissedWriteParams & { fibres: readonly string[]; holder: string; place: string }) =>
      `${cablesCut(p.fibres)}, causing a network partition: ${p.holder} could not replicate ${nouns.changeByAuthor(p)} to ${p.place}, so the replica in ${p.place} answered ${p.reader} without it.`,
    /** Traffic from one host to another was blocked, but no link was cut. */
    closed: (p: MissedWriteParams & { from: string; to: string }) =>
      `${p.to} could not hear ${p.from}, so the replica that answered ${p.reader} did not know of ${nouns.changeByAuthor(p)}.`,
    apart: (p: MissedWriteParams) =>
      `A network partition separated the replicas that knew of ${nouns.changeByAuthor(p)} from the replica that answered ${p.reader}.`,
    lag: (p: MissedWriteParams & { place: string }) =>
      `Replication lag, not a partition: the message about ${nouns.changeByAuthor(p)} had not yet reached the replica in ${p.place}, which answered ${p.reader} without it.`,
    localSerial: (p: MissedWriteParams) =>
      `LOCAL_SERIAL, not a partition: each region runs its own Paxos. The one that answered ${p.reader} never asked the region that agreed on ${nouns.changeByAuthor(p)}. SERIAL would have.`,
    /** Two overlapping updates started from the same version. */
    concurrent: (p: MissedWriteParams) =>
      `A race, not a partition: ${p.who} and ${p.reader} read the same value at the same time, and each wrote a result based on it. A quorum is not a lock: preventing this takes a conditional write or consensus.`,
    raced: (p: MissedWriteParams) =>
      `A race, not a partition: the replicas answered ${p.reader} before they had heard of ${nouns.changeByAuthor(p)}.`,
    /** Fallback when the missed write cannot be identified. */
    late: 'Replication lag, not a partition: a replica answered before the write had reached it.',
    held: (p: MissedWriteParams & { place: string }) =>
      `The message about ${nouns.changeByAuthor(p)} was held back before ${p.place}, so the replica there answered ${p.reader} without it.`,
    paused: (p: MissedWriteParams & { place: string }) =>
      `A replica was paused, so the one in ${p.place} answered ${p.reader} without knowing of ${nouns.changeByAuthor(p)}.`,
    skew: (p: MissedWriteParams & { place: string }) =>
      `Clock skew: under last write wins, a value with a later timestamp replaced ${nouns.changeByAuthor(p)}, so ${p.place} did not tell ${p.reader} of it.`,
    /** Explains a stale read under a Raft leader lease, caused by too much clock drift. */
    lease: (p: MissedWriteParams & { place: string }) =>
      `Clock drift exceeded what the leader lease allows: ${p.place} believed that it was still leader, and answered ${p.reader} without ${nouns.changeByAuthor(p)}.`,
    loss: (p: MissedWriteParams & { place: string }) =>
      `The message about ${nouns.changeByAuthor(p)} was lost on the way, so the replica in ${p.place} answered ${p.reader} without it.`,
    crash: (p: MissedWriteParams & { place: string }) =>
      `A replica crashed, so the one in ${p.place} answered ${p.reader} without knowing of ${nouns.changeByAuthor(p)}.`,
    overload: (p: MissedWriteParams & { place: string }) =>
      `The replica in ${p.place} had a full queue, dropped the message about ${nouns.changeByAuthor(p)}, and answered ${p.reader} without it.`,
    'lost-hint': (p: MissedWriteParams & { place: string }) =>
      `${p.place} had been unreachable for so long that no hint about ${nouns.changeByAuthor(p)} was kept for it, so ${p.reader} was answered without it.`,
    /** Added to the explanation of a violation when a write was acknowledged without seeing an earlier write. */
    splitBrain:
      'This is split brain: each side of the partition accepted a write without knowing of the other’s.',
    rollback:
      'The log forked: replicas acknowledged writes on different branches, and only one branch survives.',
    bug: 'The protocol itself had a bug.',
  },
  fineIf: (p: { b: string; balance: number }) =>
    `It would have been fine, had ${p.b} been told ${nouns.formatAmount(p.balance)}.`,
  fineIfNo: (p: { b: string }) => `It would have been fine, had ${p.b} been told no.`,
  show: 'Show the moment',
  /** Captions shown while the map displays the moment that caused the violation. */
  moment: {
    died: (p: MissedWriteParams & { place: string }) =>
      `Here the message about ${nouns.changeByAuthor(p)} was lost. ${p.place} never got it.`,
    flying: (p: MissedWriteParams & { place: string }) =>
      `The message about ${nouns.changeByAuthor(p)} was still on its way to ${p.place}.`,
    unsent: (p: MissedWriteParams & { place: string }) =>
      `${p.place} had not heard of ${nouns.changeByAuthor(p)}.`,
    /** Shown when the user has rewound to just before a violation. */
    next: (p: { reader: string }) => `The answer ${p.reader} gets next will be a violation.`,
  },
  backTo: (p: { at: number }) => `Back to ${exactMoment(p.at)}`,
  /** Map labels for the replication message that the stale replica missed. */
  message: { died: 'lost here', flying: 'on its way', unsent: 'not told' },
  at: (p: { at: number }) => `Certain since ${moment(p.at)}.`,
  basis: {
    values: 'Checked from the clients’ answers alone.',
    versions: 'Checked from the clients’ answers, with each version’s identity.',
    state: 'Checked with the replicas’ own state as well.',
  },
  requests,
  lost: 'Lost writes: confirmed, then lost',
  why: {
    'no-leader': (p: { place: string; have: number; of: number }) =>
      `${p.place} reaches ${p.have} of ${p.of} replicas, which is no majority. It refuses rather than guess.`,
    noLeaderYet: (p: { place: string; have: number; of: number }) =>
      `${p.place} reaches ${p.have} of ${p.of} replicas, a majority, but they had not elected a leader yet.`,
    'stepped-down': (p: { place: string }) =>
      `It had gone out to other replicas before ${p.place} noticed that the leader was lost, so ${p.place} cannot say how it ended.`,
    'no-quorum': (p: { place: string; have: number; need: number }) =>
      `${p.place} sees ${plural(p.have, 'live replica', 'live replicas')}; the quorum needs ${p.need}. It refused before sending.`,
    'too-old': (p: { place: string }) =>
      `${p.place}’s data is too stale to go by. It asks you to wait.`,
    'partition-limit': (p: { place: string }) =>
      `${p.place} is at its partition limit: it may approve no more until others confirm.`,
    'share-limit': (p: { place: string }) =>
      `It is more than ${p.place}’s own share. Other replicas may still have some.`,
    'size-limit': (p: { n: number }) =>
      `This key is full: the simulator keeps at most ${count(p.n)} entries in it.`,
    'timed-out': (p: { after: number }) =>
      `No answer in ${duration(p.after)}. It may or may not have happened.`,
    noAnswer: (p: { after: number }) => `No answer in ${duration(p.after)}.`,
    gaveUp: (p: { after: number }) =>
      `No quorum answered in ${duration(p.after)}, so nothing was written.`,
    overload: (p: { place: string }) =>
      `${p.place} was overloaded: its queue was full, so it refused this.`,
    mismatch: 'The value had changed in between.',
    unsupported: 'This system does not support that operation.',
    switched: 'The mode was changed before an answer came.',
    returned: 'The other side did not answer in time. Nobody paid; what was taken comes back.',
    'breaker-open':
      'Not begun: the circuit breaker is open, as a service that it needs has not answered lately.',
    policy: (p: { place: string }) => `${p.place} refuses its clients, as its policy says.`,
    'replica-down': (p: { place: string }) => `${p.place} is down and took no call.`,
  },
});

export type ProofMessages = ReturnType<typeof written>;
export const about = (name: ValueKind): ProofMessages => written(valueNouns[name]);
export const en = about('rupees');
