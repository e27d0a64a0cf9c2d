/**
 * What a phone does once a change is Pending: it asks what became of it, after pauses that may grow, and
 * without waiting for the last reply. A check reads the key; where that knows nothing of the change, the phone
 * calls it off, so that it cannot happen later. Checks are no operations of the history: nobody asked for them.
 */
import { History } from '../history/recorder.ts';
import type { ClientOut } from '../kernel/ports.ts';
import { CALLERS, STEPS, clientOf, operationId, ordinalOf, wishOf } from '../model.ts';
import type {
  Change,
  ClientId,
  Content,
  Key,
  Micros,
  Operation,
  OperationId,
  Reply,
} from '../model.ts';
import { Clients } from './clients.ts';
import type { ClientConfig } from './clients.ts';

/** The structural twin of a service's `checks`. */
export interface CheckSchedule {
  readonly first: Micros;
  readonly pause: Micros;
  readonly growth: number;
  readonly most: number;
}

/** How the phones of one service ask, and what they make of an answer. */
export interface Conduct {
  /** Absent: they ask only when their owner does. */
  readonly checks: CheckSchedule | undefined;
  /** Whether a key keeps each change, so that it can be asked about one. */
  readonly keeps: (key: Key) => boolean;
  /** What a key's content says came of a change; null: it is not over, or not known there. */
  readonly told: (key: Key, content: Content, id: OperationId, change: Change) => string | null;
  /** What keeps a change from happening that the content knows nothing of; null: it is known. */
  readonly callOff: (key: Key, content: Content, id: OperationId) => Change | null;
}

/** A change that was Pending, and what its phone has learned since. */
export interface Inquiry {
  readonly id: OperationId;
  /** Checks sent so far, and when the next leaves; null: none will. */
  readonly checks: number;
  readonly nextAt: Micros | null;
  /** From the last check to that. */
  readonly pause: Micros;
  /** What the last answer showed of the key, and when it came. */
  readonly seen: { readonly content: Content; readonly at: Micros } | null;
  /** What came of it; null: still Pending. */
  readonly told: string | null;
}

/** Ids of checks lie above those of calls and of what calls came to. */
const CHECKERS = 7 * CALLERS;
const CALL_OFF = STEPS - 1;
/** Of a phone's Pending changes only the newest cause checks; each answer tells of the older ones, too. */
const AT_ONCE = 4;

const idOf = (wish: OperationId, step: number): OperationId =>
  operationId(CHECKERS + clientOf(wish), STEPS * ordinalOf(wish) + step);

const recent = (times: readonly Micros[], now: Micros): Micros[] =>
  times.filter((at) => now - at < 1_000_000);

function contentIn({ outcome, seen, data, is }: Reply): Content | null {
  if (outcome !== 'ok' && outcome !== 'declined') return null;
  return is === undefined ? (seen ?? null) : { data: data ?? null, is };
}

export class CheckingClients extends Clients {
  /** By client. */
  private readonly conducts: readonly Conduct[];
  /** By client, oldest first; lists are replaced, never changed. */
  private readonly inquiries: (readonly Inquiry[])[];

  /** By client, when its latest status checks were sent. */
  private readonly checkedAt: (readonly Micros[])[];

  /** `original` is for `clone`. */
  constructor(
    configs: readonly ClientConfig[],
    conducts: readonly Conduct[],
    history = new History(),
    original?: CheckingClients,
  ) {
    super(configs, history, original);
    this.conducts = conducts;
    this.inquiries = original?.inquiries.slice() ?? configs.map(() => []);
    this.checkedAt = original?.checkedAt.slice() ?? configs.map(() => []);
  }

  override clone(): CheckingClients {
    return new CheckingClients(this.configs, this.conducts, this.history.clone(), this);
  }

  /** Undefined: it was never Pending. */
  inquiry(id: OperationId): Inquiry | undefined {
    return this.inquiries[clientOf(id)]?.findLast((one) => one.id === id);
  }

  /** A client for each status check of the last second. */
  checking(now: Micros): ClientId[] {
    return this.checkedAt.flatMap((times, client) => recent(times, now).map(() => client));
  }

  /** Tokens below 0 are those of checks. */
  override alarm(now: Micros, client: ClientId, token: number, out: ClientOut): void {
    if (token < 0) return this.check(now, operationId(client, -token - 1), out);
    const open = this.openOperation(client);
    super.alarm(now, client, token, out);
    this.afterwards(now, open, out);
  }

  override reply(
    now: Micros,
    client: ClientId,
    id: OperationId,
    reply: Reply,
    out: ClientOut,
  ): void {
    if (clientOf(id) >= CHECKERS) return this.learn(now, wishOf(id), reply, out);
    const open = this.openOperation(client);
    super.reply(now, client, id, reply, out);
    this.afterwards(now, open, out);
  }

  /** An operation that was open may be Pending now, or have an answer that tells of earlier ones. */
  private afterwards(now: Micros, id: OperationId | null, out: ClientOut): void {
    if (id === null) return;
    const { client, op, outcome, reply } = this.history.operation(id)!;
    const { checks, keeps } = this.conducts[client]!;
    if (!reply || !keeps(op.key)) return;
    if (outcome !== 'unknown') return this.learn(now, id, reply, out);
    if (op.f !== 'update') return;
    const nextAt = checks ? now + checks.first : null;
    const all = [
      ...this.inquiries[client]!,
      { id, checks: 0, nextAt, pause: 0, seen: null, told: null },
    ];
    const checking = all.filter((one) => one.nextAt !== null);
    this.inquiries[client] = all;
    if (checking.length > AT_ONCE) this.replace({ ...checking[0]!, nextAt: null });
    if (nextAt !== null) out.setAlarm(client, nextAt, -ordinalOf(id) - 1);
  }

  private check(now: Micros, id: OperationId, out: ClientOut): void {
    const inquiry = this.inquiry(id)!;
    if (inquiry.nextAt !== now) return;
    const { client, op } = this.history.operation(id)!;
    const { pause, growth, most } = this.conducts[client]!.checks!;
    this.ask(idOf(id, inquiry.checks % CALL_OFF), { f: 'read', key: op.key }, inquiry, out);
    this.checkedAt[client] = [...recent(this.checkedAt[client]!, now), now];
    const checks = inquiry.checks + 1;
    const wait = checks === 1 ? pause : inquiry.pause * growth;
    const nextAt = checks < most ? now + wait : null;
    this.replace({ ...inquiry, checks, nextAt, pause: wait });
    if (nextAt !== null) out.setAlarm(client, nextAt, -ordinalOf(id) - 1);
  }

  /** An answer about the key of the operation `about` tells of all that is Pending there. */
  private learn(now: Micros, about: OperationId, reply: Reply, out: ClientOut): void {
    const content = contentIn(reply);
    if (!content) return;
    const { client, op: asked } = this.history.operation(about)!;
    const conduct = this.conducts[client]!;
    let isCalledOff = false;
    for (const inquiry of this.inquiries[client]!) {
      if (inquiry.told !== null) continue;
      const { id } = inquiry;
      const { op } = this.history.operation(id)!;
      if (op.f !== 'update' || op.key !== asked.key) continue;
      const told = conduct.told(op.key, content, id, op.change);
      const nextAt = told === null ? inquiry.nextAt : null;
      this.replace({ ...inquiry, seen: { content, at: now }, told, nextAt });
      // One at a time: its answer leads to the next.
      const change = conduct.checks && conduct.callOff(op.key, content, id);
      if (!change || isCalledOff) continue;
      this.ask(idOf(id, CALL_OFF), { f: 'update', key: op.key, change }, inquiry, out);
      isCalledOff = true;
    }
    if (conduct.checks) this.resume(now, client, conduct.checks, out);
  }

  /** Once newer ones have ended, one that made room for them has its checks again. */
  private resume(
    now: Micros,
    client: ClientId,
    { pause, most }: CheckSchedule,
    out: ClientOut,
  ): void {
    const pending = this.inquiries[client]!.filter(({ told }) => told === null);
    if (pending.filter(({ nextAt }) => nextAt !== null).length >= AT_ONCE) return;
    const resting = pending.findLast(({ nextAt, checks }) => nextAt === null && checks < most);
    if (!resting) return;
    this.replace({ ...resting, nextAt: now + pause });
    out.setAlarm(client, now + pause, -ordinalOf(resting.id) - 1);
  }

  private ask(id: OperationId, op: Operation, inquiry: Inquiry, out: ClientOut): void {
    const client = clientOf(inquiry.id);
    out.request(client, this.slotOf(client), { id, client: clientOf(id), op }, inquiry.checks);
  }

  private replace(inquiry: Inquiry): void {
    const client = clientOf(inquiry.id);
    const all = this.inquiries[client]!;
    this.inquiries[client] = all.with(
      all.findLastIndex(({ id }) => id === inquiry.id),
      inquiry,
    );
  }
}
