/**
 * Lets the user reply to a request in place of the replica that receives it. The protocol never
 * sees the request. The client, the history and the checkers treat the reply like any other.
 */
import type { ClientId, Key, OperationId, Reply, Request, Value } from '../model.ts';
import type { InterceptionPort } from './interception.ts';
import { createReplyTransit } from './envelopes.ts';
import type { Replica } from './replica.ts';
import type { ResolvedAnswerIntervention } from './spec.ts';
import { TRACE_EVENT_CODES } from './trace.ts';
import type { TransitMessage } from './transit.ts';

/**
 * Stores the replies that the user has chosen, and sends each one when its request reaches a
 * replica.
 */
export class ManualReplier {
  private readonly port: InterceptionPort;
  private pendingReplies: ReadonlyMap<ClientId, ResolvedAnswerIntervention>;

  constructor(port: InterceptionPort, original?: ManualReplier) {
    this.port = port;
    this.pendingReplies = original?.pendingReplies ?? new Map();
  }

  wouldChange({ client, replyValue }: ResolvedAnswerIntervention): boolean {
    return this.pendingReplies.get(client)?.replyValue !== replyValue;
  }

  apply(act: ResolvedAnswerIntervention): void {
    const { core } = this.port;
    core.traced(TRACE_EVENT_CODES.answer, act.client);
    core.trace.deeply([act.replyValue]);
    this.pendingReplies = new Map([...this.pendingReplies, [act.client, act]]);
  }

  /** Answers an arriving request with the reply that the user chose for it, if any. Returns true if it did. */
  tryAnswer(transit: TransitMessage): boolean {
    if (this.pendingReplies.size === 0 || transit.from >= 0) return false;
    const { core, mail, replicas } = this.port;
    const request = transit.payload as Request;
    const replica = replicas[transit.to]!;
    const replyValue = this.pendingReplies.get(request.client)?.replyValue;
    const fits = replyValue === null || (replyValue !== undefined && request.op.f === 'read');
    if (!fits || !replica.up || replica.paused) return false;
    this.pendingReplies = new Map(
      [...this.pendingReplies].filter(([client]) => client !== request.client),
    );
    const reply = this.replyTo(request, replica, replyValue);
    const { cause, depth, index } = transit;
    const reason = { cause, depth: depth + 1, index };
    const { now, subscribers: hooks } = core;
    mail.deliver(transit);
    for (const observer of hooks.invoked) observer.invoked(now, replica.slot, request);
    for (const observer of hooks.responded)
      observer.responded(now, replica.slot, request.id, reply);
    mail.post(createReplyTransit(transit.from, replica, request.id, reply, reason));
    return true;
  }

  /**
   * Builds the reply that the user chose: the value `replyValue`, or a refusal if `replyValue` is
   * null.
   *
   * The consistency checkers identify a value by the id of the version that holds it. So if some
   * version already holds `replyValue`, the reply uses that version's id.
   */
  private replyTo({ id, op }: Request, receiver: Replica, replyValue: number | null): Reply {
    if (replyValue === null) return { outcome: 'failed', answeredBy: [] };
    const held = [receiver, ...this.port.replicas]
      .filter(({ service }) => service === receiver.service)
      .map(({ protocol, state }) => state && protocol.held(state, op.key))
      .find((value) => value?.data === replyValue);
    const seen = held ??
      this.latestVersionWithValue(id, op.key, replyValue) ?? { id, data: replyValue };
    return { outcome: 'ok', seen, answeredBy: [receiver.id] };
  }

  /**
   * Searches past operations for the latest version of `key` whose value is `replyValue`. The
   * search is limited to the service that received the request `requestId`.
   */
  private latestVersionWithValue(
    requestId: OperationId,
    key: Key,
    replyValue: number,
  ): Value | undefined {
    const records = this.port.clients.history?.records ?? [];
    const service = records.findLast(({ id }) => id === requestId)?.service;
    return records
      .filter((record) => record.service === service && record.op.key === key)
      .flatMap(({ id, seen, data }) => [seen, data === undefined ? undefined : { id, data }])
      .findLast((value) => value?.data === replyValue);
  }
}
