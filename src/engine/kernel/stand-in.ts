/**
 * A person answers a client in the place of the machine that its request reaches. The protocol never hears of that
 * request; the client, its history and the checkers cannot tell the answer from any other.
 */
import type { ClientId, Key, OperationId, Reply, Request, Value } from '../model.ts';
import type { InterceptionPort } from './interception.ts';
import { answerTo } from './letters.ts';
import type { Replica } from './replica.ts';
import type { AnswerAct } from './spec.ts';
import { TRACED } from './trace.ts';
import type { Transit } from './transit.ts';

export class StandIn {
  private readonly port: InterceptionPort;
  /** By client: the answer that waits for a request. */
  private ready: ReadonlyMap<ClientId, AnswerAct>;

  constructor(port: InterceptionPort, original?: StandIn) {
    this.port = port;
    this.ready = original?.ready ?? new Map();
  }

  changes({ client, tells }: AnswerAct): boolean {
    return this.ready.get(client)?.tells !== tells;
  }

  carryOut(act: AnswerAct): void {
    const { core } = this.port;
    core.traced(TRACED.answer, act.client);
    core.trace.deeply([act.tells]);
    this.ready = new Map([...this.ready, [act.client, act]]);
  }

  /** A message has come to its receiver. True: it was a request, and is answered. */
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
    const { now, audience } = core;
    mail.deliver(transit);
    for (const observer of audience.invoked) observer.invoked(now, replica.slot, request);
    for (const observer of audience.responded)
      observer.responded(now, replica.slot, request.id, reply);
    mail.post(answerTo(transit.from, replica, request.id, reply, reason));
    return true;
  }

  /** Checkers compare versions: a number stands for one that a replica holds, or else that a client knows of. */
  private replyTo({ id, op }: Request, asked: Replica, tells: number | null): Reply {
    if (tells === null) return { outcome: 'failed', answeredBy: [] };
    const held = [asked, ...this.port.replicas]
      .filter(({ service }) => service === asked.service)
      .map(({ protocol, state }) => state && protocol.held(state, op.key))
      .find((value) => value?.data === tells);
    const seen = held ?? this.known(id, op.key, tells) ?? { id, data: tells };
    return { outcome: 'ok', seen, answeredBy: [asked.id] };
  }

  /** The newest version with that number of which any client of the same service was told. */
  private known(asking: OperationId, key: Key, tells: number): Value | undefined {
    const records = this.port.clients.history?.records ?? [];
    const service = records.findLast(({ id }) => id === asking)?.service;
    return records
      .filter((one) => one.service === service && one.op.key === key)
      .flatMap(({ id, seen, data }) => [seen, data === undefined ? undefined : { id, data }])
      .findLast((value) => value?.data === tells);
  }
}
