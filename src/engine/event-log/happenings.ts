/**
 * Defines the kinds of event in the event log, and the rules for merging repeated events into one
 * line. Events carry parameters rather than text, and the compiler checks that each kind has a
 * translation.
 */
import type { OperationRecord } from '../history/history.ts';
import type { LossReason, Endpoint, Slot, InterceptAction } from '../kernel/ports.ts';
import type { FoundViolation, LostWrite } from '../measure/measures.ts';
import { parentOperationId } from '../model.ts';
import type { MessageClass, Micros, OperationId, ReplicaId, VersionId } from '../model.ts';
import type { DynamoNote } from '../protocol/dynamo/notes.ts';
import type { PolicyNote } from '../protocol/policy/notes.ts';
import type { NakamotoNote } from '../protocol/nakamoto/messages.ts';
import type { CallNote, RaftNote } from '../protocol/raft/messages.ts';
import type { TendermintNote } from '../protocol/tendermint/messages.ts';

type KernelFact =
  | { readonly kind: 'cut'; readonly fibre: number }
  | { readonly kind: 'healed'; readonly fibre: number }
  | { readonly kind: 'switched'; readonly service: number; readonly mode: string }
  | {
      readonly kind: 'died';
      readonly why: LossReason;
      /**
       * The index of the fibre on which the message was lost, or -1 if it was lost at an endpoint.
       */
      readonly fibre: number;
      readonly messageClass: MessageClass;
      readonly from: Endpoint;
      readonly to: Endpoint;
      /** The operation that the message served, or 0 for background traffic. */
      readonly serves: OperationId;
    }
  /** The user intervened on a single message. */
  | {
      readonly kind: 'touched';
      readonly action: InterceptAction;
      readonly messageClass: MessageClass;
      readonly serves: OperationId;
    }
  | { readonly kind: 'crashed'; readonly lost: number }
  | { readonly kind: 'restarted' }
  | { readonly kind: 'invoked'; readonly id: OperationId }
  | { readonly kind: 'answered'; readonly id: OperationId };

/** A finding about the run as a whole, which no single replica could know. */
type RunFinding =
  | { readonly kind: 'contradiction'; readonly violation: FoundViolation }
  | { readonly kind: 'write-lost'; readonly write: LostWrite }
  | { readonly kind: 'reunited' };

/** An event that a blockchain protocol (Nakamoto consensus or Tendermint) reports. */
export type BlockchainNote = NakamotoNote | TendermintNote;

export type RunEvent =
  | RaftNote
  | CallNote
  | DynamoNote
  | PolicyNote
  | BlockchainNote
  | KernelFact
  | RunFinding;

/** One line of the event log, which may stand for several repeats of an event. */
export interface EventLogLine {
  readonly serial: number;
  readonly first: Micros;
  readonly last: Micros;
  /** How many times the event occurred between the times `first` and `last`. */
  readonly count: number;
  /**
   * The replica at which the event happened. It is -1 if there is no such replica, or if there are
   * several, which are then listed in `all`.
   */
  readonly slot: Slot;
  readonly event: RunEvent;
  /** If this log line merges several events, the indices of all the fibres or replicas involved. */
  readonly all: readonly number[];
  /** The operations that this log entry mentions, as they were when it was logged. */
  readonly operations: readonly OperationRecord[];
}

type OwnRecord = OperationRecord | undefined;

/** The rules for how one kind of event is merged and described in the event log. */
export interface EventLogRules<H = RunEvent> {
  /**
   * Decides whether a repeat of this event at the same replica is merged into the earlier log line.
   * If this function is absent, repeats are merged. In either case, an event caused by the user's
   * operation is never merged with a background event.
   */
  readonly joins?: (before: H, now: H, was: OwnRecord, is: OwnRecord) => boolean;
  /**
   * Returns the ids of the operations that this event's log line mentions. Id 0 stands for the
   * initial value.
   */
  readonly names?: (event: H) => readonly OperationId[];
  /**
   * Returns the indices of the fibres or replicas that an event concerns, so that a merged log line
   * can list them all.
   */
  readonly lists?: (event: H) => readonly number[];
  /** If true, the same event at different replicas is merged into one log line. */
  readonly chorus?: true;
  /** If true, events are merged into one log line only if they happen at the same instant. */
  readonly atOnce?: true;
}

/**
 * Returns the client operation to log an event under. For a call between services, or its result,
 * that is the operation that caused the call.
 */
const id = (event: { readonly id: OperationId }) => [parentOperationId(event.id)];
const operation = (event: { readonly operation: OperationId }) => [event.operation];
const version = (event: { readonly version: VersionId }) => [event.version];
const fibre = (event: { readonly fibre: number }) => (event.fibre < 0 ? [] : [event.fibre]);
const replica = (event: { readonly replica: ReplicaId }) => [event.replica];
const owner = (event: { readonly owner: ReplicaId }) => [event.owner];

type Why = { readonly why: string };
const why = (a: Why, b: Why): boolean => a.why === b.why;
type Term = { readonly term: number };
const term = (a: Term, b: Term): boolean => a.term === b.term;
type To = { readonly to: number };
const to = (a: To, b: To): boolean => a.to === b.to;
type Phase = { readonly phase: string };
const phase = (a: Phase, b: Phase): boolean => a.phase === b.phase;
type Peer = { readonly peer: ReplicaId };
const peer = (a: Peer, b: Peer): boolean => a.peer === b.peer;

type InRound = { readonly height: number; readonly round?: number };
const inRound = (a: InRound, b: InRound): boolean => a.height === b.height && a.round === b.round;

type Call = { readonly callee: string; readonly act: string };
const call = (a: Call, b: Call): boolean => a.callee === b.callee && a.act === b.act;

function isSimilarOperation(_a: unknown, _b: unknown, was: OwnRecord, is: OwnRecord): boolean {
  return was?.op.f === is?.op.f && was?.outcome === is?.outcome && was?.why === is?.why;
}

const LOG_POLICIES: {
  readonly [K in RunEvent['kind']]: EventLogRules<Extract<RunEvent, { kind: K }>>;
} = {
  'became-pre-candidate': { chorus: true },
  'became-candidate': { joins: term },
  'became-leader': { joins: term },
  'stepped-down': { joins: (a, b) => term(a, b) && why(a, b) },
  'lost-leader': { joins: (a, b) => a.leader === b.leader && term(a, b), chorus: true },
  'granted-vote': { joins: (a, b) => term(a, b) && to(a, b), chorus: true },
  'refused-vote': { joins: (a, b) => term(a, b) && why(a, b) && to(a, b), chorus: true },
  // Merge two appended entries into one log line only if their ids have the same sign. The entries
  // that Raft itself appends after a mode switch have negative ids, and must stay apart from the
  // clients' entries.
  appended: { joins: (a, b) => a.id < 0 === b.id < 0, names: id },
  'changed-members': { joins: (a, b) => a.index === b.index },
  transfer: { joins: () => false },
  'took-over': { joins: () => false },
  rejoined: { joins: () => false },
  committed: {},
  'refused-entries': { joins: why },
  truncated: { joins: (a, b) => a.from === b.from && to(a, b) },
  compacted: {},
  'sent-snapshot': { joins: to },
  'installed-snapshot': {},
  'read-index': { names: id },
  'leased-read': { names: id },
  'follower-read': { names: id },
  'local-read': { names: id },
  forwarded: { joins: to, names: id },
  gathering: {},
  refused: { joins: why, names: id },
  'duplicate-answered': { names: id },
  called: { joins: (a, b) => call(a, b) && a.again === b.again, names: id },
  'call-returned': { joins: (a, b) => call(a, b) && a.answer === b.answer, names: id },
  breaker: { joins: () => false },
  coordinated: { joins: phase, names: operation },
  unavailable: { joins: phase, names: operation },
  acknowledged: { names: operation },
  'timed-out': { joins: phase, names: operation },
  'paxos-prepared': { joins: (a, b) => a.again === b.again, names: operation },
  'paxos-promised': { names: operation },
  'paxos-finishing': { names: (note) => [note.operation, note.version] },
  'paxos-recognised': { names: operation },
  'paxos-proposed': {
    joins: (a, b) => a.empty === b.empty,
    names: (note) => [note.operation, note.read],
  },
  'paxos-chosen': { names: (note) => [note.operation, note.version] },
  'paxos-lost': { joins: (a, b) => a.round === b.round, names: operation },
  'hint-stored': { names: version, lists: owner },
  'hint-handed-off': { joins: (a, b) => a.owner === b.owner },
  'no-hint': { names: version, lists: owner },
  'read-repaired': { names: version, lists: ({ replicas }) => replicas },
  superseded: { names: ({ winner, dropped }) => [winner, dropped], chorus: true },
  'anti-entropy-round': { chorus: true },
  'anti-entropy-found-difference': { joins: peer },
  suspected: { lists: replica },
  'alive-again': { lists: replica },
  'policy-changed': { joins: () => false },
  'block-mined': { joins: inRound },
  'block-reorg': { joins: (a, b) => inRound(a, b) && a.discarded === b.discarded, chorus: true },
  'block-confirmed': { joins: inRound, names: id },
  'block-read': { names: id },
  'block-conflict': { names: id, chorus: true },
  'block-proposed': { joins: inRound },
  'block-locked': { joins: inRound, chorus: true },
  'block-decided': { joins: inRound, chorus: true },
  'block-next-round': { joins: inRound, chorus: true },
  'block-equivocated': { joins: inRound },
  cut: { lists: fibre, atOnce: true },
  healed: { lists: fibre, atOnce: true },
  switched: { joins: (a, b) => a.service === b.service && a.mode === b.mode, atOnce: true },
  died: {
    joins: (a, b) => why(a, b) && a.messageClass === b.messageClass,
    names: ({ serves }) => [serves],
    lists: fibre,
  },
  touched: { joins: () => false, names: ({ serves }) => [serves] },
  crashed: {},
  restarted: {},
  invoked: { joins: isSimilarOperation, names: id },
  answered: { joins: isSimilarOperation, names: id },
  contradiction: {
    joins: (a, b) => a.violation.at === b.violation.at,
    names: ({ violation: { operations, versions } }) => [...operations, ...versions],
  },
  'write-lost': {
    joins: (a, b) => a.write.version === b.write.version,
    names: ({ write }) => [write.version, write.replacedBy],
  },
  reunited: { atOnce: true },
};

/** The rules for one kind of event, with a number that identifies that kind. */
export type NumberedEventLogRules = EventLogRules & { readonly number: number };

/** Each event kind's rules for the event log. All entries share one object shape, for fast access in V8. */
const BY_KIND = /* @__PURE__ */ byKind();

function byKind(): ReadonlyMap<string, NumberedEventLogRules> {
  return new Map(
    Object.entries(LOG_POLICIES as Record<string, EventLogRules>).map(([kind, policy], number) => {
      const { joins, names, lists, chorus, atOnce } = policy;
      return [kind, { joins, names, lists, chorus, atOnce, number } as NumberedEventLogRules];
    }),
  );
}

export const eventLogRulesOf = ({ kind }: RunEvent): NumberedEventLogRules => BY_KIND.get(kind)!;
