/** A manually driven Raft test cluster that checks Raft's five safety invariants after every step. */
import { packOperationId } from '../../../src/engine/model.ts';
import type {
  HeldVersion,
  ReplicaInput,
  Key,
  Micros,
  Operation,
  StepEffects,
  Protocol,
  ReplicaId,
  Reply,
} from '../../../src/engine/model.ts';
import type { RaftBug } from '../../../src/engine/protocol/raft/bugs.ts';
import { raftExtension } from '../../../src/engine/protocol/raft/extension.ts';
import { createRaftAfterSwitch } from '../../../src/engine/protocol/raft/joining.ts';
import type {
  RaftMessage,
  CallNote,
  RaftNote,
  RaftJournalRecord,
  RaftTimer,
  RaftSnapshot,
} from '../../../src/engine/protocol/raft/messages.ts';
import { createRaft } from '../../../src/engine/protocol/raft/raft.ts';
import { raftConfig } from '../../../src/engine/protocol/raft/settings.ts';
import type {
  RaftConfig,
  RaftInitialState,
  RaftSettings,
} from '../../../src/engine/protocol/raft/settings.ts';
import type { RaftState, RaftTypes } from '../../../src/engine/protocol/raft/state.ts';
import { createRegisterMachine } from '../../../src/engine/protocol/state-machine/register.ts';
import { RaftInvariants } from '../../../src/tools/model/swarm/raft/invariants.ts';

export interface Envelope {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly message: RaftMessage;
}

export interface Seat {
  state: RaftState | null;
  journal: RaftJournalRecord[];
  /** Number of journal records that are durable. */
  synced: number;
  /** Number of journal records that must be synced before blocked messages and replies are released. */
  awaited: number;
  /** While true, the disk does not sync and effects that depend on a sync are blocked. */
  diskHeld: boolean;
  readonly blocked: (() => void)[];
  /** The latest journal record not yet on disk. When it reaches the disk, the replica receives a `synced` input. */
  announced: RaftJournalRecord | null;
  readonly timers: Map<RaftTimer, readonly [Micros, Micros]>;
}

export interface ClusterOptions {
  readonly size: number;
  readonly initial?: Record<Key, number>;
  readonly settings?: RaftSettings;
  readonly bug?: RaftBug;
  /** Each replica's journal at first boot. */
  readonly journals?: readonly (readonly RaftJournalRecord[])[];
  readonly past?: RaftInitialState;
  /** The key versions that each replica already holds. Simulates switching to Raft from another protocol mid-run. */
  readonly brings?: readonly (readonly HeldVersion[])[];
}

const STEPS_AT_MOST = 10_000;

export class Cluster {
  now: Micros = 0;
  /** Each replica's clock speed as a multiple of real time; defaults to 1. */
  readonly clocks: number[] = [];
  readonly protocol: Protocol<RaftTypes>;
  readonly config: RaftConfig;
  readonly seats: Seat[];
  readonly inFlight: Envelope[] = [];
  readonly lost: Envelope[] = [];
  readonly replies: { readonly replica: ReplicaId; readonly id: number; readonly reply: Reply }[] =
    [];
  readonly notes: { readonly replica: ReplicaId; readonly note: RaftNote | CallNote }[] = [];
  readonly transcript: string[] = [];
  readonly invariants = new RaftInvariants();
  private groups: readonly (readonly ReplicaId[])[] | null = null;
  private readonly ordinals = new Map<number, number>();
  private readonly brings: ClusterOptions['brings'];
  private configureCount = 0;

  constructor({ size, initial = { x: 0 }, settings = {}, bug, ...before }: ClusterOptions) {
    const { journals, past, brings } = before;
    const machine = createRegisterMachine(initial);
    const members = Array.from({ length: size }, (_, id) => id);
    this.brings = brings;
    this.protocol = brings
      ? createRaftAfterSwitch(machine, members, raftExtension)
      : createRaft(machine, raftExtension);
    const config = raftConfig(members, { ...settings, ...(bug && { bug }) });
    this.config = { ...config, ...(past && { past }) };
    this.seats = members.map((id) => ({
      state: null,
      journal: [...(journals?.[id] ?? [])],
      synced: journals?.[id]?.length ?? 0,
      awaited: 0,
      diskHeld: false,
      blocked: [],
      announced: null,
      timers: new Map(),
    }));
    for (const id of members) this.restart(id);
  }

  state(id: ReplicaId): RaftState {
    const { state } = this.seat(id);
    if (!state) throw new Error(`replica ${id} is down`);
    return state;
  }

  value(id: ReplicaId, key: Key = 'x'): number | null {
    return this.protocol.held(this.state(id), key).data;
  }

  timeout(id: ReplicaId, timer: RaftTimer = 'election'): void {
    this.say(`n${id} ${timer} timeout`);
    this.seat(id).timers.delete(timer);
    this.step(id, { kind: 'timeout', now: this.clock(id), timer });
  }

  /** Invokes `op` at replica `id` and returns the operation's id. To retry, pass the original's `ordinal`. */
  invoke(id: ReplicaId, op: Operation, client = 0, ordinal?: number): number {
    const next = ordinal ?? this.ordinals.get(client) ?? 0;
    this.ordinals.set(client, Math.max(next + 1, this.ordinals.get(client) ?? 0));
    const operation = packOperationId(client, next);
    this.say(`n${id} asked ${name(operation)} ${JSON.stringify(op)}`);
    this.step(id, { kind: 'invoke', now: this.clock(id), request: { id: operation, client, op } });
    return operation;
  }

  /** Sends an operator's membership change to the `recipients` that are up. */
  configure(members: readonly ReplicaId[], recipients = this.config.members): void {
    this.say(`${recipients.map((id) => `n${id}`).join(' ')} told members=${members.join()}`);
    const order = ++this.configureCount;
    for (const id of recipients) {
      if (!this.seat(id).state) continue;
      this.step(id, { kind: 'configure', now: this.clock(id), members, order });
    }
  }

  takeOver(id: ReplicaId): void {
    this.say(`n${id} told to take over`);
    const order = ++this.configureCount;
    this.step(id, { kind: 'takeover', now: this.clock(id), members: [id], delay: 0, order });
  }

  transfer(id: ReplicaId, to: ReplicaId): void {
    this.say(`n${id} told to hand over to n${to}`);
    this.step(id, { kind: 'transfer', now: this.clock(id), to, order: ++this.configureCount });
  }

  inject(from: ReplicaId, to: ReplicaId, message: RaftMessage): void {
    this.say(`n${from}->n${to} ${describeMessage(message)}`);
    this.step(to, { kind: 'deliver', now: this.clock(to), from, message });
  }

  /** Removes and returns the oldest matching in-flight message without delivering it. */
  take(from: ReplicaId, to: ReplicaId, kind?: RaftMessage['kind']): Envelope {
    const at = this.inFlight.findIndex(
      (e) => e.from === from && e.to === to && (kind === undefined || e.message.kind === kind),
    );
    const [envelope] = at < 0 ? [] : this.inFlight.splice(at, 1);
    if (!envelope) throw new Error(`nothing on its way from n${from} to n${to} ${kind ?? ''}`);
    return envelope;
  }

  deliver(from: ReplicaId, to: ReplicaId, kind?: RaftMessage['kind']): void {
    this.arrive(this.take(from, to, kind));
  }

  drop(from: ReplicaId, to: ReplicaId, kind?: RaftMessage['kind']): void {
    const envelope = this.take(from, to, kind);
    this.say(`n${from}->n${to} ${envelope.message.kind} lost`);
    this.lost.push(envelope);
  }

  stabilize(): void {
    for (let steps = 0; this.inFlight.length > 0; steps++) {
      if (steps > STEPS_AT_MOST) throw new Error('the replicas never fall silent');
      this.arrive(this.inFlight.shift()!);
    }
  }

  /** Partitions the cluster: messages between groups are lost, including those already in flight. */
  cut(...groups: readonly (readonly ReplicaId[])[]): void {
    this.groups = groups;
  }

  heal(): void {
    this.groups = null;
  }

  crash(id: ReplicaId): void {
    const seat = this.seat(id);
    seat.journal.length = seat.synced;
    seat.blocked.length = 0;
    seat.announced = null;
    seat.timers.clear();
    seat.state = null;
    seat.diskHeld = false;
    this.invariants.forget(id);
  }

  restart(id: ReplicaId): void {
    const seat = this.seat(id);
    const config = {
      ...this.config,
      ...(this.brings && { preSwitchVersions: this.brings[id], switchedAt: 0 }),
    };
    seat.state = this.protocol.boot(id, config, seat.journal);
    this.step(id, { kind: 'started', now: this.clock(id) });
  }

  holdDisk(id: ReplicaId): void {
    this.seat(id).diskHeld = true;
  }

  /** Completes the replica's disk sync: runs the effects that waited for it, and delivers any `synced` input. */
  sync(id: ReplicaId): void {
    const seat = this.seat(id);
    seat.diskHeld = false;
    seat.synced = seat.journal.length;
    for (const effect of seat.blocked.splice(0)) effect();
    const record = seat.announced;
    seat.announced = null;
    if (record) this.step(id, { kind: 'synced', now: this.clock(id), record });
  }

  elect(id: ReplicaId): void {
    this.timeout(id);
    this.stabilize();
    if (this.state(id).role.kind !== 'leader') throw new Error(`n${id} was not elected`);
  }

  perform(id: ReplicaId, op: Operation, client = 0, ordinal?: number): number {
    const operation = this.invoke(id, op, client, ordinal);
    this.stabilize();
    return operation;
  }

  exchange(from: ReplicaId, to: ReplicaId, kind?: RaftMessage['kind']): void {
    this.deliver(from, to, kind);
    this.deliver(to, from);
  }

  heartbeat(id: ReplicaId): void {
    this.timeout(id, 'heartbeat');
    this.stabilize();
  }

  reboot(id: ReplicaId): void {
    this.crash(id);
    this.restart(id);
  }

  private clock(id: ReplicaId): Micros {
    return Math.round(this.now * (this.clocks[id] ?? 1));
  }

  private seat(id: ReplicaId): Seat {
    const seat = this.seats[id];
    if (!seat) throw new Error(`no replica ${id}`);
    return seat;
  }

  private arrive({ from, to, message }: Envelope): void {
    const apart = this.groups?.some((group) => group.includes(from) !== group.includes(to));
    if (apart || !this.seat(to).state) {
      this.say(`n${from}->n${to} ${message.kind} lost`);
      this.lost.push({ from, to, message });
      return;
    }
    this.inject(from, to, message);
  }

  private step(id: ReplicaId, input: ReplicaInput<RaftTypes>): void {
    const state = this.state(id);
    this.protocol.step(state, input, this.config, this.out(id));
    this.invariants.observe(id, state);
  }

  private out(id: ReplicaId): StepEffects<RaftTypes> {
    const seat = this.seat(id);
    const waits = (): boolean => seat.diskHeld && seat.synced < seat.awaited;
    const leave = (effect: () => void): void => {
      if (waits()) seat.blocked.push(effect);
      else effect();
    };
    return {
      send: (to, message) => {
        this.say(`  n${id}->n${to} ${describeMessage(message)}`);
        leave(() => this.inFlight.push({ from: id, to, message }));
      },
      respond: (operation, reply) => {
        this.say(`  answer ${name(operation)} ${describeReply(reply)}`);
        leave(() => this.replies.push({ replica: id, id: operation, reply }));
      },
      setTimer: (timer, min, max) => {
        seat.timers.set(timer, [min, max]);
        this.say(`  timer ${timer} ${min === max ? min / 1000 : `${min / 1000}-${max / 1000}`} ms`);
      },
      cancelTimer: (timer) => {
        seat.timers.delete(timer);
        this.say(`  timer ${timer} off`);
      },
      persist: (record, wait = true) => {
        seat.journal.push(record);
        if (wait) seat.awaited = seat.journal.length;
        if (!seat.diskHeld) seat.synced = seat.journal.length;
        this.say(`  disk ${describeRecord(record)}`);
      },
      call: () => {},
      persistMeanwhile: (record) => {
        seat.journal.push(record);
        this.say(`  disk ${describeRecord(record)}`);
        if (seat.diskHeld) seat.announced = record;
        else seat.synced = seat.journal.length;
        return !seat.diskHeld;
      },
      note: (note) => {
        this.notes.push({ replica: id, note });
        this.say(`  # ${fields(note)}`);
      },
    };
  }

  private say(line: string): void {
    this.transcript.push(line);
  }
}

export function elected(options: ClusterOptions): Cluster {
  const cluster = new Cluster(options);
  cluster.elect(0);
  return cluster;
}

/** Formats an operation id: `c0:1` is the second operation of client 0. */
function name(id: number): string {
  return id === 0 ? 'none' : `c${Math.floor(id / 2 ** 24) - 1}:${id % 2 ** 24}`;
}

const NAMED = new Set(['id', 'serves']);

function fields({ kind, ...rest }: { readonly kind: string }): string {
  const pairs = Object.entries(rest).map(
    ([key, value]: [string, unknown]) =>
      ` ${key}=${NAMED.has(key) ? name(Number(value)) : String(value)}`,
  );
  return kind + pairs.join('');
}

function describeEntries(
  entries: Extract<RaftJournalRecord, { kind: 'entries' }>['entries'],
): string {
  const one = (entry: (typeof entries)[number]): string => {
    if (entry.kind === 'command') return name(entry.request.id);
    if (entry.kind === 'no-op') return entry.kind;
    return `members(${[entry.members, ...(entry.next ? [entry.next] : [])].join('+')})`;
  };
  return `[${entries.map((entry) => `${entry.term}/${one(entry)}`).join(' ')}]`;
}

function describeMessage(message: RaftMessage): string {
  const { kind } = message;
  if (kind === 'append-entries') {
    const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    return `${kind} term=${term} prev=${prevLogIndex}/${prevLogTerm} ${describeEntries(entries)} commit=${leaderCommit}`;
  }
  if (kind === 'append-entries-reply') {
    const { term, index, refused } = message;
    if (!refused) return `${kind} term=${term} match=${index}`;
    return `${kind} term=${term} refused=${index} conflict=${refused.conflictIndex}/${refused.conflictTerm}`;
  }
  if (kind === 'install-snapshot') {
    return `${kind} term=${message.term} ${describeSnapshot(message.snapshot)}`;
  }
  if (kind === 'forward') return `${kind} ${name(message.request.id)}`;
  if (kind === 'forward-reply')
    return `${kind} ${name(message.id)} ${describeReply(message.reply)}`;
  return fields(message);
}

function describeSnapshot({ index, last, sessions }: RaftSnapshot): string {
  const answered = sessions.map(([, { id }]) => name(id)).join(' ');
  return `index=${index}/${last.term} sessions=[${answered}]`;
}

function describeRecord(record: RaftJournalRecord): string {
  if (record.kind === 'snapshot') {
    const { kind, term, votedFor, snapshot, first, entries } = record;
    const kept = `log from=${first} ${describeEntries(entries)}`;
    return `${kind} term=${term} votedFor=${votedFor} ${describeSnapshot(snapshot)} ${kept}`;
  }
  return record.kind === 'entries'
    ? `entries from=${record.from} ${describeEntries(record.entries)}`
    : fields(record);
}

function describeReply({ outcome, why, seen, data, gathered }: Reply): string {
  return [
    outcome,
    why && ` ${why}`,
    seen && ` seen=${seen.data}(${name(seen.id)})`,
    data !== undefined && ` data=${data}`,
    gathered && ` ${gathered.have} of ${gathered.of}, needs ${gathered.need}`,
  ]
    .filter(Boolean)
    .join('');
}
