/**
 * Lets the user reply to a request in place of the replica that receives it. The protocol never sees the request;
 * to the client, the history and the checkers the reply looks like any other.
 */
import type { ClientId, Key, OperationId, Reply, Request, Value } from '../model.ts';
import type { InterceptionPort } from './interception.ts';
import { answerTo } from './envelopes.ts';
import type { Replica } from './replica.ts';
import type { ResolvedAnswerIntervention } from './spec.ts';
import { TRACED } from './trace.ts';
import type { Transit } from './transit.ts';

export class ManualReply {
  private readonly port: InterceptionPort;
  private ready: ReadonlyMap<ClientId, ResolvedAnswerIntervention>;

  constructor(port: InterceptionPort, original?: ManualReply) {
    this.port = port;
    this.ready = original?.ready ?? new Map();
  }

  changes({ client, tells }: ResolvedAnswerIntervention): boolean {
    return this.ready.get(client)?.tells !== tells;
  }

  apply(act: ResolvedAnswerIntervention): void {
    const { core } = this.port;
    core.traced(TRACED.answer, act.client);
    core.trace.deeply([act.tells]);
    this.ready = new Map([...this.ready, [act.client, act]]);
  }

  /** Answers an arriving request with the reply that the user chose for it, if any. Returns true if it did. */
  takes(transit: Transit): boolean {
    if (this.ready.size === 0 || transit.from >= 0) return false;
    const { core, mail, replicas } = this.port;
    const request = transit.payload as Request;
    const replica = replicas[transit.to]!;
    const tells = this.ready.get(request.client)?.tells;
    const fits = tells === null || (tells !== undefined && request.op.f === 'read');
    if (!fits || !replica.up || replica.paused) return false;
    this.ready = new Map([...this.ready].filter(([client]) => client !== request.client));
    const reply = this.replyTo(request, replica, tells);
    const { cause, depth, index } = transit;
    const reason = { cause, depth: depth + 1, index };
    const { now, subscribers: audience } = core;
    mail.deliver(transit);
    for (const observer of audience.invoked) observer.invoked(now, replica.slot, request);
    for (const observer of audience.responded)
      observer.responded(now, replica.slot, request.id, reply);
    mail.post(answerTo(transit.from, replica, request.id, reply, reason));
    return true;
  }

  /**
   * Builds the reply that the user chose: the value `tells`, or a refusal if `tells` is null. Reuses the id of an
   * existing version with that value, if any, because the checkers compare version ids and not values.
   */
  private replyTo({ id, op }: Request, receiver: Replica, tells: number | null): Reply {
    if (tells === null) return { outcome: 'failed', answeredBy: [] };
    const held = [receiver, ...this.port.replicas]
      .filter(({ service }) => service === receiver.service)
      .map(({ protocol, state }) => state && protocol.held(state, op.key))
      .find((value) => value?.data === tells);
    const seen = held ?? this.known(id, op.key, tells) ?? { id, data: tells };
    return { outcome: 'ok', seen, answeredBy: [receiver.id] };
  }

  /**
   * Searches past operations for the latest version of `key` with the value `tells`. Looks only at the service that
   * received operation `asking`.
   */
  private known(asking: OperationId, key: Key, tells: number): Value | undefined {
    const records = this.port.clients.history?.records ?? [];
    const service = records.findLast(({ id }) => id === asking)?.service;
    return records
      .filter((one) => one.service === service && one.op.key === key)
      .flatMap(({ id, seen, data }) => [seen, data === undefined ? undefined : { id, data }])
      .findLast((value) => value?.data === tells);
  }
}
