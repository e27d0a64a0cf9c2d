/**
 * A Dynamo test cluster without kernel, latency or randomness. Tests deliver, drop and time out messages
 * explicitly or through `run`. Every event is appended to `log`.
 */
import { SECOND } from '../../engine/runs.ts';
import { packOperationId } from '../../../src/engine/model.ts';
import type {
  Change,
  ReplicaInput,
  Micros,
  Operation,
  OperationId,
  ReplicaId,
  Reply,
  Value,
} from '../../../src/engine/model.ts';
import { dynamoConfig } from '../../../src/engine/protocol/dynamo/config.ts';
import { dynamoProtocol } from '../../../src/engine/protocol/dynamo/dynamo.ts';
import type { DynamoNote } from '../../../src/engine/protocol/dynamo/notes.ts';
import type {
  DynamoConfig,
  DynamoMessage,
  DynamoJournalRecord,
  DynamoState,
  DynamoTimer,
  DynamoTypes,
} from '../../../src/engine/protocol/dynamo/types.ts';
import * as describe from './describe.ts';

export interface Flight {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly message: DynamoMessage;
}

type Effect =
  | { readonly kind: 'send'; readonly flight: Flight }
  | { readonly kind: 'respond'; readonly id: OperationId; readonly reply: Reply }
  | { readonly kind: 'persist'; readonly record: DynamoJournalRecord; readonly wait: boolean };

export const MS = 1000;
export { SECOND } from '../../engine/runs.ts';

export type Joined = (a: ReplicaId, b: ReplicaId) => boolean;
const everyone: Joined = () => true;

export function groups(...members: readonly (readonly ReplicaId[])[]): Joined {
  return (a, b) => members.some((group) => group.includes(a) && group.includes(b));
}

export const read = (key = 'wallet'): Operation => ({ f: 'read', key });
export const write = (data: number | null, key = 'wallet'): Operation => ({
  f: 'write',
  key,
  data,
});
export const pay = (amount: number, key = 'wallet'): Operation => ({
  f: 'update',
  key,
  change: { kind: 'pay', amount } satisfies Change,
});
export const cas = (expected: Value['id'], data: number, key = 'wallet'): Operation => ({
  f: 'cas',
  key,
  expected,
  data,
});

export const ALWAYS_AN_ANSWER = { read: 'ONE', write: 'ONE', quorum: 'sloppy' } as const;
export const NO_REPAIR = {
  readRepair: 'off',
  hintedHandoff: false,
  antiEntropyInterval: 0,
} as const;

export type Given = Partial<Omit<DynamoConfig, 'members'>>;

export class Cluster {
  readonly config: DynamoConfig;
  now: Micros = SECOND;
  /** State by replica; undefined while the replica is crashed. */
  readonly states: (DynamoState | undefined)[];
  /** Records synced to disk, by replica. */
  readonly journals: DynamoJournalRecord[][];
  /** For each replica, the effects (such as sends) that are waiting until an earlier journal record is synced to disk. */
  readonly outboxes: Effect[][];
  readonly timers: Map<DynamoTimer, Micros>[];
  readonly flights: Flight[] = [];
  readonly replies = new Map<OperationId, Reply>();
  readonly notes: { readonly replica: ReplicaId; readonly note: DynamoNote }[] = [];
  readonly log: string[] = [];
  /** Added to `now` to get each replica's local clock. */
  readonly clockOffsets: Micros[];
  /** 'instant' syncs records within the step; 'manual' waits for a call to `sync`. */
  disk: 'instant' | 'manual' = 'instant';
  readonly ordinals: number[] = [];

  /** Starts fresh replicas with the clock at 1 s, and delivers their first heartbeats. */
  constructor(replicas: number, given: Given = {}, clockOffsets: readonly Micros[] = []) {
    const members = Array.from({ length: replicas }, (_, replica) => replica);
    this.config = dynamoConfig(members, { initial: { wallet: 600 }, ...given });
    this.states = members.map((member) => dynamoProtocol.boot(member, this.config, []));
    this.journals = members.map(() => []);
    this.outboxes = members.map(() => []);
    this.timers = members.map(() => new Map());
    this.clockOffsets = members.map((member) => clockOffsets[member] ?? 0);
    for (const member of members) this.step(member, { kind: 'started', now: this.clockOf(member) });
    this.deliverAll();
    this.log.length = 0;
  }

  sync(replica: ReplicaId): void {
    this.flush(replica, true);
  }

  /** Invokes `op` at replica i on behalf of client i, and returns the operation's id. */
  invoke(replica: ReplicaId, op: Operation): OperationId {
    const ordinal = this.ordinals[replica] ?? 0;
    this.ordinals[replica] = ordinal + 1;
    const id = packOperationId(replica, ordinal);
    this.retry(replica, id, op);
    return id;
  }

  retry(replica: ReplicaId, id: OperationId, op: Operation): void {
    this.log.push(`n${replica} invoke ${describe.id(id)} ${describe.operation(op)}`);
    const request = { id, client: Math.floor(id / 2 ** 24) - 1, op };
    this.step(replica, { kind: 'invoke', now: this.clockOf(replica), request });
  }

  timeout(replica: ReplicaId, timer: DynamoTimer): void {
    if (!this.timers[replica]!.delete(timer)) throw new Error(`n${replica} has no timer ${timer}`);
    if (timer !== 'heartbeat') this.log.push(`n${replica} timeout ${describe.timer(timer)}`);
    this.step(replica, { kind: 'timeout', now: this.clockOf(replica), timer });
  }

  /** Delivers the oldest message from `from` to `to`, or the oldest of `kind` if given. */
  deliver(from: ReplicaId, to: ReplicaId, kind?: DynamoMessage['kind']): void {
    const index = this.flights.findIndex(
      (flight) =>
        flight.from === from &&
        flight.to === to &&
        (kind === undefined || flight.message.kind === kind),
    );
    if (index < 0) throw new Error(`nothing in flight n${from}->n${to}`);
    this.deliverOne(index);
  }

  /** Delivers in send order until nothing is in flight. Drops messages between unconnected replicas. */
  deliverAll(joined: Joined = everyone): void {
    while (this.flights.length > 0) {
      const { from, to } = this.flights[0]!;
      if (joined(from, to)) this.deliverOne(0);
      else this.drop(from, to);
    }
  }

  drop(from: ReplicaId, to: ReplicaId): number {
    let dropped = 0;
    for (let index = this.flights.length - 1; index >= 0; index -= 1) {
      const flight = this.flights[index]!;
      if (flight.from !== from || flight.to !== to) continue;
      this.flights.splice(index, 1);
      dropped += 1;
      if (flight.message.kind !== 'heartbeat') this.log.push(`drop ${describe.flight(flight)}`);
    }
    return dropped;
  }

  /**
   * Advances time by `duration`, firing due timers. Messages between replicas that `joined` connects arrive at once;
   * all others are lost.
   */
  run(duration: Micros, joined: Joined = everyone): void {
    const end = this.now + duration;
    this.deliverAll(joined);
    for (;;) {
      const due = this.timers
        .flatMap((timers, replica) => [...timers].map(([timer, at]) => ({ replica, timer, at })))
        .filter(({ replica, at }) => at <= end && this.states[replica] !== undefined)
        .sort((a, b) => a.at - b.at || a.replica - b.replica)[0];
      if (due === undefined) break;
      this.now = Math.max(this.now, due.at);
      this.timeout(due.replica, due.timer);
      this.deliverAll(joined);
    }
    this.now = end;
  }

  /** Discards volatile state, timers and unsynced effects. The synced journal survives. */
  crash(replica: ReplicaId): void {
    this.log.push(`n${replica} crash`);
    this.states[replica] = undefined;
    this.outboxes[replica]!.length = 0;
    this.timers[replica]!.clear();
  }

  restart(replica: ReplicaId): void {
    this.log.push(`n${replica} restart`);
    this.states[replica] = dynamoProtocol.boot(replica, this.config, this.journals[replica]!);
    this.step(replica, { kind: 'started', now: this.clockOf(replica) });
  }

  state(replica: ReplicaId): DynamoState {
    const found = this.states[replica];
    if (found === undefined) throw new Error(`n${replica} is down`);
    return found;
  }

  held(key = 'wallet'): (number | null)[] {
    return this.states.flatMap((at) =>
      at === undefined ? [] : [dynamoProtocol.held(at, key).data],
    );
  }

  hintsAt(replica: ReplicaId): number {
    return dynamoProtocol.facts(this.state(replica)).hints;
  }

  notesOf<Kind extends DynamoNote['kind']>(kind: Kind): Extract<DynamoNote, { kind: Kind }>[] {
    return this.notes
      .map(({ note }) => note)
      .filter((note): note is Extract<DynamoNote, { kind: Kind }> => note.kind === kind);
  }

  perform(replica: ReplicaId, op: Operation, joined?: Joined): OperationId {
    const id = this.invoke(replica, op);
    this.deliverAll(joined);
    return id;
  }

  exchange(from: ReplicaId, to: ReplicaId, kind?: DynamoMessage['kind']): void {
    this.deliver(from, to, kind);
    this.deliver(to, from);
  }

  private clockOf(replica: ReplicaId): Micros {
    return this.now + this.clockOffsets[replica]!;
  }

  private step(replica: ReplicaId, input: ReplicaInput<DynamoTypes>): void {
    const state = this.states[replica];
    if (state === undefined) return;
    const outbox = this.outboxes[replica]!;
    dynamoProtocol.step(state, input, this.config, {
      send: (to, message) => outbox.push({ kind: 'send', flight: { from: replica, to, message } }),
      setTimer: (timer, min, max) => {
        this.timers[replica]!.set(timer, this.now + min);
        if (/^(operation|paxos\/back-off)\//.test(timer))
          this.log.push(`  timer ${describe.timer(timer, min, max)}`);
      },
      cancelTimer: (timer) => this.timers[replica]!.delete(timer),
      respond: (id, reply) => outbox.push({ kind: 'respond', id, reply }),
      persist: (record, wait = true) => outbox.push({ kind: 'persist', record, wait }),
      persistMeanwhile: () => false,
      call: () => {},
      note: (note) => {
        this.notes.push({ replica, note });
        this.log.push(`  # n${replica} ${describe.note(note)}`);
      },
    });
    this.flush(replica, this.disk === 'instant');
  }

  /** Applies a replica's queued outputs in order, stopping at the first journal record that must wait for a disk sync. */
  private flush(replica: ReplicaId, synced: boolean): void {
    const outbox = this.outboxes[replica]!;
    for (let effect = outbox[0]; effect !== undefined; effect = outbox[0]) {
      if (effect.kind === 'persist' && effect.wait && !synced) return;
      outbox.shift();
      if (effect.kind === 'persist') {
        this.journals[replica]!.push(effect.record);
        this.log.push(`  disk ${describe.record(effect.record)}`);
      } else if (effect.kind === 'respond') {
        if (!this.replies.has(effect.id) || this.replies.get(effect.id)!.outcome === 'failed') {
          this.replies.set(effect.id, effect.reply);
        }
        this.log.push(`  answer ${describe.id(effect.id)} ${describe.reply(effect.reply)}`);
      } else {
        this.flights.push(effect.flight);
        if (effect.flight.message.kind !== 'heartbeat') {
          this.log.push(`  ${describe.flight(effect.flight)}`);
        }
      }
    }
  }

  private deliverOne(index: number): void {
    const [flight] = this.flights.splice(index, 1);
    const { from, to, message } = flight!;
    if (message.kind !== 'heartbeat') this.log.push(`deliver ${describe.flight(flight!)}`);
    this.step(to, { kind: 'deliver', now: this.clockOf(to), from, message });
  }
}
