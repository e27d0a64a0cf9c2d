/**
 * Simulated clients that poll, with backoff, for the outcome of a pending write. If the service has
 * no record of the write, the client cancels it so that it cannot be applied later. Polls may
 * overlap, and are not recorded in the history.
 */
import { History } from '../history/recorder.ts';
import type { ClientActions } from '../kernel/ports.ts';
import {
  FIRST_SERVICE_CLIENT_ID,
  CALL_IDS_PER_OPERATION,
  clientOf,
  contentInReply,
  packOperationId,
  ordinalOf,
  parentOperationId,
} from '../model.ts';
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
import { SimulatedClients } from './clients.ts';
import type { ClientConfig } from './client-config.ts';

/**
 * The schedule on which a client polls for a pending payment's outcome. The scenario type
 * `StatusPollSchedule` documents the fields.
 */
export interface PollSchedule {
  readonly first: Micros;
  readonly pause: Micros;
  readonly growth: number;
  readonly maxChecks: number;
}

export interface PollingPolicy {
  /**
   * When clients poll for the outcome of a write. If undefined, they poll only when the user asks
   * them to.
   */
  readonly schedule: PollSchedule | undefined;
  /**
   * Returns true if the key's value records the id of each write, so that clients can poll for a
   * write's outcome.
   */
  readonly recordsWriteIds: (key: Key) => boolean;
  /**
   * Returns the outcome of write `id`, read from the key's value. Returns null if the write is
   * unfinished or not recorded.
   */
  readonly recordedOutcome: (
    key: Key,
    content: Content,
    id: OperationId,
    change: Change,
  ) => string | null;
  /**
   * Builds a change that stops write `id` from being applied when it arrives. Returns null if the
   * write has already arrived.
   */
  readonly cancellationOf: (key: Key, content: Content, id: OperationId) => Change | null;
}

/** The polling state of a write whose outcome was unknown. The UI shows such a write as Pending. */
export interface PendingWriteStatus {
  readonly id: OperationId;
  /** The number of status polls sent so far. */
  readonly checks: number;
  readonly nextAt: Micros | null;
  readonly pause: Micros;
  /** The key's content in the reply to the last status poll, and when that reply arrived. */
  readonly seen: { readonly content: Content; readonly at: Micros } | null;
  /** The write's outcome, or null while it is pending. */
  readonly outcome: string | null;
}

/**
 * The offset that is added to the client number in a status poll's operation id, so that poll ids
 * cannot clash with other ids.
 */
const CHECKERS = 7 * FIRST_SERVICE_CLIENT_ID;
const CALL_OFF = CALL_IDS_PER_OPERATION - 1;
/**
 * The maximum number of pending writes that a client polls for at once. The newest writes have
 * priority. A poll reads the key's whole content, so its reply can also reveal the outcome of older
 * writes to the same key.
 */
const MAX_POLLED_WRITES = 4;

const idOf = (parent: OperationId, step: number): OperationId =>
  packOperationId(CHECKERS + clientOf(parent), CALL_IDS_PER_OPERATION * ordinalOf(parent) + step);

const recent = (times: readonly Micros[], now: Micros): Micros[] =>
  times.filter((at) => now - at < 1_000_000);

export class PollingClients extends SimulatedClients {
  private readonly pollingPolicies: readonly PollingPolicy[];
  /**
   * For each client, the writes that ended with an unknown outcome, oldest first. A write stays in
   * the list after its outcome has become known. The lists are immutable.
   */
  private readonly unknownWritesByClient: (readonly PendingWriteStatus[])[];

  private readonly recentPollTimes: (readonly Micros[])[];

  /** Creates the clients. Only `clone` passes `original`, the instance to copy. */
  constructor(
    configs: readonly ClientConfig[],
    policies: readonly PollingPolicy[],
    history = new History(),
    original?: PollingClients,
  ) {
    super(configs, history, original);
    this.pollingPolicies = policies;
    this.unknownWritesByClient = original?.unknownWritesByClient.slice() ?? configs.map(() => []);
    this.recentPollTimes = original?.recentPollTimes.slice() ?? configs.map(() => []);
  }

  override clone(): PollingClients {
    return new PollingClients(this.configs, this.pollingPolicies, this.history.clone(), this);
  }

  inquiry(id: OperationId): PendingWriteStatus | undefined {
    return this.unknownWritesByClient[clientOf(id)]?.findLast((inquiry) => inquiry.id === id);
  }

  /**
   * Returns the clients that polled for a write's status in the last second. A client appears once
   * per poll.
   */
  recentlyPollingClients(now: Micros): ClientId[] {
    return this.recentPollTimes.flatMap((times, client) => recent(times, now).map(() => client));
  }

  /**
   * Handles a client's timer (alarm). A negative `token` means that a status poll is due; other
   * timers go to the base class.
   */
  override alarm(now: Micros, client: ClientId, token: number, out: ClientActions): void {
    if (token < 0) return this.pollStatus(now, packOperationId(client, -token - 1), out);
    const open = this.openOperation(client);
    super.alarm(now, client, token, out);
    this.followUpReply(now, open, out);
  }

  override reply(
    now: Micros,
    client: ClientId,
    id: OperationId,
    reply: Reply,
    out: ClientActions,
  ): void {
    if (clientOf(id) >= CHECKERS) return this.onStatusReply(now, parentOperationId(id), reply, out);
    const open = this.openOperation(client);
    super.reply(now, client, id, reply, out);
    this.followUpReply(now, open, out);
  }

  /**
   * Follows up on a reply. If an update's outcome is unknown, schedules status polls for it. If the
   * outcome is known, uses the reply to resolve the client's earlier pending writes where possible.
   */
  private followUpReply(now: Micros, id: OperationId | null, out: ClientActions): void {
    if (id === null) return;
    const { client, op, outcome, reply } = this.history.operation(id)!;
    const { schedule, recordsWriteIds } = this.pollingPolicies[client]!;
    if (!reply || !recordsWriteIds(op.key)) return;
    if (outcome !== 'unknown') return this.onStatusReply(now, id, reply, out);
    if (op.f !== 'update') return;
    const nextAt = schedule ? now + schedule.first : null;
    const all = [
      ...this.unknownWritesByClient[client]!,
      { id, checks: 0, nextAt, pause: 0, seen: null, outcome: null },
    ];
    const checking = all.filter((inquiry) => inquiry.nextAt !== null);
    this.unknownWritesByClient[client] = all;
    if (checking.length > MAX_POLLED_WRITES) this.replace({ ...checking[0]!, nextAt: null });
    if (nextAt !== null) out.setAlarm(client, nextAt, -ordinalOf(id) - 1);
  }

  private pollStatus(now: Micros, id: OperationId, out: ClientActions): void {
    const inquiry = this.inquiry(id)!;
    if (inquiry.nextAt !== now) return;
    const { client, op } = this.history.operation(id)!;
    const { pause, growth, maxChecks } = this.pollingPolicies[client]!.schedule!;
    this.sendPoll(idOf(id, inquiry.checks % CALL_OFF), { f: 'read', key: op.key }, inquiry, out);
    this.recentPollTimes[client] = [...recent(this.recentPollTimes[client]!, now), now];
    const checks = inquiry.checks + 1;
    const wait = checks === 1 ? pause : inquiry.pause * growth;
    const nextAt = checks < maxChecks ? now + wait : null;
    this.replace({ ...inquiry, checks, nextAt, pause: wait });
    if (nextAt !== null) out.setAlarm(client, nextAt, -ordinalOf(id) - 1);
  }

  private onStatusReply(now: Micros, about: OperationId, reply: Reply, out: ClientActions): void {
    const content = contentInReply(reply);
    if (!content) return;
    const { client, op: asked } = this.history.operation(about)!;
    const policy = this.pollingPolicies[client]!;
    let isCalledOff = false;
    for (const inquiry of this.unknownWritesByClient[client]!) {
      if (inquiry.outcome !== null) continue;
      const { id } = inquiry;
      const { op } = this.history.operation(id)!;
      if (op.f !== 'update' || op.key !== asked.key) continue;
      const recordedOutcome = policy.recordedOutcome(op.key, content, id, op.change);
      const nextAt = recordedOutcome === null ? inquiry.nextAt : null;
      this.replace({ ...inquiry, seen: { content, at: now }, outcome: recordedOutcome, nextAt });
      // Send at most one cancellation from this loop. The reply to it calls `onStatusReply` again,
      // which then cancels the next pending write.
      const change = policy.schedule && policy.cancellationOf(op.key, content, id);
      if (!change || isCalledOff) continue;
      this.sendPoll(idOf(id, CALL_OFF), { f: 'update', key: op.key, change }, inquiry, out);
      isCalledOff = true;
    }
    if (policy.schedule) this.resumePolling(now, client, policy.schedule, out);
  }

  /**
   * Resumes status polling for the client's newest unresolved write that is not being polled. A client polls at most
   * `MAX_POLLED_WRITES` writes at a time.
   */
  private resumePolling(
    now: Micros,
    client: ClientId,
    { pause, maxChecks }: PollSchedule,
    out: ClientActions,
  ): void {
    const pending = this.unknownWritesByClient[client]!.filter(
      ({ outcome: recordedOutcome }) => recordedOutcome === null,
    );
    if (pending.filter(({ nextAt }) => nextAt !== null).length >= MAX_POLLED_WRITES) return;
    const resting = pending.findLast(({ nextAt, checks }) => nextAt === null && checks < maxChecks);
    if (!resting) return;
    this.replace({ ...resting, nextAt: now + pause });
    out.setAlarm(client, now + pause, -ordinalOf(resting.id) - 1);
  }

  private sendPoll(
    id: OperationId,
    op: Operation,
    inquiry: PendingWriteStatus,
    out: ClientActions,
  ): void {
    const client = clientOf(inquiry.id);
    out.request(client, this.slotOf(client), { id, client: clientOf(id), op }, inquiry.checks);
  }

  private replace(inquiry: PendingWriteStatus): void {
    const client = clientOf(inquiry.id);
    const all = this.unknownWritesByClient[client]!;
    this.unknownWritesByClient[client] = all.with(
      all.findLastIndex(({ id }) => id === inquiry.id),
      inquiry,
    );
  }
}
