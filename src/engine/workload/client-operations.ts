/**
 * The base class of the simulated clients. It holds each client's state, and carries out the steps
 * of one operation: opening it in the history, sending it and completing it.
 */
import type { ClientActions } from '../kernel/ports.ts';
import { packOperationId, asSmallInteger } from '../model.ts';
import type { ClientId, Micros, Operation, Reply } from '../model.ts';
import type { History } from '../history/recorder.ts';
import { RequestLog } from '../history/request-log.ts';
import type { UnsentRequest } from '../history/request-log.ts';
import type { ClientConfig } from './client-config.ts';
import {
  advanceSessionLogPosition,
  prepareReadRequest,
  initialClientState,
  alarmTokenOf,
  createUnsentOperation,
} from './client-state.ts';
import type { ClientState, OpenOperation } from './client-state.ts';
import { structuredContentInReply, toSentOperation } from './operations.ts';

/**
 * An upper bound on the number of times that a request is sent, including automatic resends, before
 * the next retry. Each send is numbered `retryCount * ATTEMPTS + attempt`. The bound keeps these
 * numbers distinct, so that each send gets its own random numbers.
 */
const ATTEMPTS = 128;

export abstract class ClientOperations {
  readonly configs: readonly ClientConfig[];
  readonly history: History;
  readonly log: RequestLog;
  protected readonly states: ClientState[];

  protected constructor(
    configs: readonly ClientConfig[],
    history: History,
    original?: ClientOperations,
  ) {
    this.configs = configs;
    this.history = history;
    this.log = new RequestLog(original?.log);
    this.states =
      original?.states.map((state) => ({
        ...state,
        pendingOperation: state.pendingOperation && { ...state.pendingOperation },
      })) ?? configs.map(initialClientState);
  }

  protected unsent(dueAt: Micros, client: ClientId, op: Operation): UnsentRequest {
    const { site, replica } = this.state(client);
    const { service, deadline } = this.config(client);
    return { client, service, op, place: site, replica, dueAt, deadline: dueAt + deadline };
  }

  /** Opens an operation in the history, without sending it. */
  protected recordInvocation(
    now: Micros,
    client: ClientId,
    asked: Operation,
    isManual: boolean,
  ): OpenOperation {
    const state = this.state(client);
    const config = this.config(client);
    const op = toSentOperation(asked, config.mergedWrites);
    const id = packOperationId(client, state.nextOrdinal++);
    const deadline = asSmallInteger(now + config.deadline);
    this.history.invoke({
      id,
      client,
      process: state.process,
      service: config.service,
      op,
      invokedAt: now,
      deadline,
      place: state.site,
      byHand: isManual,
      replica: state.replica,
    });
    return (state.pendingOperation = createUnsentOperation(state, id, op, now));
  }

  protected startAttempt(
    now: Micros,
    client: ClientId,
    open: OpenOperation,
    out: ClientActions,
  ): void {
    open.deadline = now + this.config(client).deadline;
    out.setAlarm(client, open.deadline, alarmTokenOf('deadline', open.ordinal));
    this.send(now, client, open, out);
  }

  protected send(now: Micros, client: ClientId, open: OpenOperation, out: ClientActions): void {
    const state = this.state(client);
    const { retries, retryAfter, linearizableReads } = this.config(client);
    const attempt = open.attempts++;
    if (attempt + open.retryCount > 0) this.log.retried.set(open.id, true);
    const againAt = retryAfter === undefined || attempt >= retries ? Infinity : now + retryAfter;
    open.nextAttemptAt = againAt;
    const { id, op, lastSeenContent } = open;
    const request = lastSeenContent
      ? { id, client, op, shown: lastSeenContent }
      : { id, client, op };
    const sent = op.f === 'read' ? prepareReadRequest(request, state, linearizableReads) : request;
    out.request(client, state.coordinator, sent, open.retryCount * ATTEMPTS + attempt);
    if (againAt < open.deadline) out.setAlarm(client, againAt, alarmTokenOf('retry', open.ordinal));
  }

  protected complete(now: Micros, client: ClientId, open: OpenOperation, reply: Reply): void {
    const state = this.state(client);
    state.pendingOperation = null;
    const shown = structuredContentInReply(reply);
    if (shown) state.lastSeenContent = { ...state.lastSeenContent, [open.op.key]: shown };
    advanceSessionLogPosition(state, reply);
    if (reply.outcome === 'unknown') state.process += this.configs.length;
    this.history.complete(open.id, now, reply);
  }

  protected state(client: ClientId): ClientState {
    const state = this.states[client];
    if (!state) throw new Error(`no client ${client}`);
    return state;
  }

  protected config(client: ClientId): ClientConfig {
    const config = this.configs[client];
    if (!config) throw new Error(`no client ${client}`);
    return config;
  }
}
