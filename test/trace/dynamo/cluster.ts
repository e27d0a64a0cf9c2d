/**
 * A Dynamo test cluster without kernel, latency or randomness. Tests deliver, drop and time out messages
 * explicitly or through `run`. Every event is appended to `log`.
 */
import { SECOND } from '../../engine/runs.ts';
import { operationId } from '../../../src/engine/model.ts';
import type {
  Change,
  Input,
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
  DynamoRecord,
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
  | { readonly kind: 'persist'; readonly record: DynamoRecord; readonly wait: boolean };

export interface Cluster {
  readonly config: DynamoConfig;
  now: Micros;
  /** State by replica; undefined while the replica is crashed. */
  readonly states: (DynamoState | undefined)[];
  /** Records synced to disk, by replica. */
  readonly journals: DynamoRecord[][];
  /** Effects blocked behind an unsynced record, by replica. */
  readonly outboxes: Effect[][];
  readonly timers: Map<DynamoTimer, Micros>[];
  readonly flights: Flight[];
  readonly replies: Map<OperationId, Reply>;
  readonly notes: { readonly replica: ReplicaId; readonly note: DynamoNote }[];
  readonly log: string[];
  /** Added to `now` to get each replica's local clock. */
  readonly clockOffsets: Micros[];
  /** 'instant' syncs records within the step; 'manual' waits for a call to `sync`. */
  disk: 'instant' | 'manual';
  readonly ordinals: number[];
}

export const MS = 1000;
export { SECOND } from '../../engine/runs.ts';

/** Starts fresh replicas with the clock at 1 s, and delivers their first heartbeats. */
export function cluster(
  replicas: number,
  given: Partial<Omit<DynamoConfig, 'members'>> = {},
  clockOffsets: readonly Micros[] = [],
): Cluster {
  const members = Array.from({ length: replicas }, (_, replica) => replica);
  const config = dynamoConfig(members, { initial: { wallet: 600 }, ...given });
  const made: Cluster = {
    config,
    now: SECOND,
    states: members.map((member) => dynamoProtocol.boot(member, config, [])),
    journals: members.map(() => []),
    outboxes: members.map(() => []),
    timers: members.map(() => new Map()),
    flights: [],
    replies: new Map(),
    notes: [],
    log: [],
    clockOffsets: members.map((member) => clockOffsets[member] ?? 0),
    disk: 'instant',
    ordinals: [],
  };
  for (const member of members) step(made, member, { kind: 'started', now: clockOf(made, member) });
  deliverAll(made);
  made.log.length = 0;
  return made;
}

const clockOf = (of: Cluster, replica: ReplicaId): Micros => of.now + of.clockOffsets[replica]!;

function step(of: Cluster, replica: ReplicaId, input: Input<DynamoTypes>): void {
  const state = of.states[replica];
  if (state === undefined) return;
  const outbox = of.outboxes[replica]!;
  dynamoProtocol.step(state, input, of.config, {
    send: (to, message) => outbox.push({ kind: 'send', flight: { from: replica, to, message } }),
    setTimer(timer, min, max) {
      of.timers[replica]!.set(timer, of.now + min);
      if (/^(operation|paxos\/back-off)\//.test(timer))
        of.log.push(`  timer ${describe.timer(timer, min, max)}`);
    },
    cancelTimer: (timer) => of.timers[replica]!.delete(timer),
    respond: (id, reply) => outbox.push({ kind: 'respond', id, reply }),
    persist: (record, wait = true) => outbox.push({ kind: 'persist', record, wait }),
    persistMeanwhile: () => false,
    call: () => {},
    note(note) {
      of.notes.push({ replica, note });
      of.log.push(`  # n${replica} ${describe.note(note)}`);
    },
  });
  flush(of, replica, of.disk === 'instant');
}

/** Releases effects in order, stopping at the first record that must wait for a disk sync. */
function flush(of: Cluster, replica: ReplicaId, synced: boolean): void {
  const outbox = of.outboxes[replica]!;
  for (let effect = outbox[0]; effect !== undefined; effect = outbox[0]) {
    if (effect.kind === 'persist' && effect.wait && !synced) return;
    outbox.shift();
    if (effect.kind === 'persist') {
      of.journals[replica]!.push(effect.record);
      of.log.push(`  disk ${describe.record(effect.record)}`);
    } else if (effect.kind === 'respond') {
      if (!of.replies.has(effect.id) || of.replies.get(effect.id)!.outcome === 'failed') {
        of.replies.set(effect.id, effect.reply);
      }
      of.log.push(`  answer ${describe.id(effect.id)} ${describe.reply(effect.reply)}`);
    } else {
      of.flights.push(effect.flight);
      if (effect.flight.message.kind !== 'heartbeat') {
        of.log.push(`  ${describe.flight(effect.flight)}`);
      }
    }
  }
}

export function sync(of: Cluster, replica: ReplicaId): void {
  flush(of, replica, true);
}

/** Invokes `op` at `replica` from the client with the same number. Returns the operation's id. */
export function invoke(of: Cluster, replica: ReplicaId, op: Operation): OperationId {
  const ordinal = of.ordinals[replica] ?? 0;
  of.ordinals[replica] = ordinal + 1;
  const id = operationId(replica, ordinal);
  retry(of, replica, id, op);
  return id;
}

export function retry(of: Cluster, replica: ReplicaId, id: OperationId, op: Operation): void {
  of.log.push(`n${replica} invoke ${describe.id(id)} ${describe.operation(op)}`);
  const request = { id, client: Math.floor(id / 2 ** 24) - 1, op };
  step(of, replica, { kind: 'invoke', now: clockOf(of, replica), request });
}

export function timeout(of: Cluster, replica: ReplicaId, timer: DynamoTimer): void {
  if (!of.timers[replica]!.delete(timer)) throw new Error(`n${replica} has no timer ${timer}`);
  if (timer !== 'heartbeat') of.log.push(`n${replica} timeout ${describe.timer(timer)}`);
  step(of, replica, { kind: 'timeout', now: clockOf(of, replica), timer });
}

function deliverOne(of: Cluster, index: number): void {
  const [flight] = of.flights.splice(index, 1);
  const { from, to, message } = flight!;
  if (message.kind !== 'heartbeat') of.log.push(`deliver ${describe.flight(flight!)}`);
  step(of, to, { kind: 'deliver', now: clockOf(of, to), from, message });
}

/** Delivers the oldest message from `from` to `to`, or the oldest of `kind` if given. */
export function deliver(
  of: Cluster,
  from: ReplicaId,
  to: ReplicaId,
  kind?: DynamoMessage['kind'],
): void {
  const index = of.flights.findIndex(
    (flight) =>
      flight.from === from &&
      flight.to === to &&
      (kind === undefined || flight.message.kind === kind),
  );
  if (index < 0) throw new Error(`nothing in flight n${from}->n${to}`);
  deliverOne(of, index);
}

export type Joined = (a: ReplicaId, b: ReplicaId) => boolean;
const everyone: Joined = () => true;

export function groups(...members: readonly (readonly ReplicaId[])[]): Joined {
  return (a, b) => members.some((group) => group.includes(a) && group.includes(b));
}

/** Delivers in send order until nothing is in flight. Drops messages between unconnected replicas. */
export function deliverAll(of: Cluster, joined: Joined = everyone): void {
  while (of.flights.length > 0) {
    const { from, to } = of.flights[0]!;
    if (joined(from, to)) deliverOne(of, 0);
    else drop(of, from, to);
  }
}

export function drop(of: Cluster, from: ReplicaId, to: ReplicaId): number {
  let dropped = 0;
  for (let index = of.flights.length - 1; index >= 0; index -= 1) {
    const flight = of.flights[index]!;
    if (flight.from !== from || flight.to !== to) continue;
    of.flights.splice(index, 1);
    dropped += 1;
    if (flight.message.kind !== 'heartbeat') of.log.push(`drop ${describe.flight(flight)}`);
  }
  return dropped;
}

/** Advances time, firing due timers. Messages arrive instantly, or are dropped if not `joined`. */
export function run(of: Cluster, duration: Micros, joined: Joined = everyone): void {
  const end = of.now + duration;
  deliverAll(of, joined);
  for (;;) {
    const due = of.timers
      .flatMap((timers, replica) => [...timers].map(([timer, at]) => ({ replica, timer, at })))
      .filter(({ replica, at }) => at <= end && of.states[replica] !== undefined)
      .sort((a, b) => a.at - b.at || a.replica - b.replica)[0];
    if (due === undefined) break;
    of.now = Math.max(of.now, due.at);
    timeout(of, due.replica, due.timer);
    deliverAll(of, joined);
  }
  of.now = end;
}

/** Discards volatile state, timers and unsynced effects. The synced journal survives. */
export function crash(of: Cluster, replica: ReplicaId): void {
  of.log.push(`n${replica} crash`);
  of.states[replica] = undefined;
  of.outboxes[replica]!.length = 0;
  of.timers[replica]!.clear();
}

export function restart(of: Cluster, replica: ReplicaId): void {
  of.log.push(`n${replica} restart`);
  of.states[replica] = dynamoProtocol.boot(replica, of.config, of.journals[replica]!);
  step(of, replica, { kind: 'started', now: clockOf(of, replica) });
}

export function state(of: Cluster, replica: ReplicaId): DynamoState {
  const found = of.states[replica];
  if (found === undefined) throw new Error(`n${replica} is down`);
  return found;
}

export function held(of: Cluster, key = 'wallet'): (number | null)[] {
  return of.states.flatMap((at) => (at === undefined ? [] : [dynamoProtocol.held(at, key).data]));
}

export function hintsAt(of: Cluster, replica: ReplicaId): number {
  return dynamoProtocol.facts(state(of, replica)).hints;
}

export function notesOf<Kind extends DynamoNote['kind']>(
  of: Cluster,
  kind: Kind,
): Extract<DynamoNote, { kind: Kind }>[] {
  return of.notes
    .map(({ note }) => note)
    .filter((note): note is Extract<DynamoNote, { kind: Kind }> => note.kind === kind);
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
