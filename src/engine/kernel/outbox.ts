import type { ProtocolTypes, Reply, Request } from '../model.ts';
import type { KernelCore } from './core.ts';
import { createReplyTransit, createProtocolTransit } from './envelopes.ts';
import type { ReplyMessage } from './envelopes.ts';
import type { Transport } from './transport.ts';
import type { Replica } from './replica.ts';
import type { CausalContext, TransitMessage } from './transit.ts';

/**
 * Sends the messages and replies of replicas. It has no state of its own, so each clone of the
 * kernel creates a new `Outbox`.
 */
export class Outbox {
  private readonly core: KernelCore;
  private readonly transport: Transport;
  private readonly replicas: readonly Replica[];

  constructor(core: KernelCore, transport: Transport, replicas: readonly Replica[]) {
    this.core = core;
    this.transport = transport;
    this.replicas = replicas;
  }

  /** Sends a message or reply. The journal records it depends on must already be synced. */
  send({ protocol, slot }: Replica, transit: TransitMessage): void {
    const { core, transport } = this;
    if (transit.kind === 'reply') {
      const { id, reply } = transit.payload as ReplyMessage;
      core.responded(slot, id, reply);
      transport.post(transit);
      return;
    }
    transport.post(transit);
    const message = transit.payload as ProtocolTypes['Message'];
    if (transit.kind !== 'request' && transport.doubles(transit) && !protocol.once?.(message))
      transport.post(transport.duplicate(transit));
  }

  /**
   * Rejects a message because the receiving replica is down or overloaded. A request always gets a
   * failure reply. A protocol message from another replica gets a reply only on overload, and only
   * if the protocol's `refusal` method provides one.
   */
  refuse(replica: Replica, transit: TransitMessage, why: 'down' | 'overload'): void {
    const { core } = this;
    const { kind, from, cause, depth, index } = transit;
    this.transport.die(transit, { at: core.now, why, fibre: -1, where: -1 });
    const reason = { cause, depth: depth + 1, index };
    if (kind !== 'request') {
      if (why === 'overload' && kind !== 'reply') this.bounceToSender(replica, transit, reason);
      return;
    }
    const request = transit.payload as Request;
    if (why === 'overload') {
      for (const observer of core.subscribers.overloaded) {
        observer.overloaded(core.now, replica.slot, request);
      }
    }
    const failure = why === 'down' ? 'replica-down' : 'overload';
    const reply: Reply = { outcome: 'failed', why: failure, answeredBy: [] };
    this.send(replica, createReplyTransit(from, replica, request.id, reply, reason));
  }

  private bounceToSender(
    replica: Replica,
    { from, payload }: TransitMessage,
    reason: CausalContext,
  ): void {
    const { protocol } = replica;
    const message = protocol.refusal?.(payload as ProtocolTypes['Message']);
    if (!message) return;
    const messageClass = protocol.messageClass(message);
    this.send(
      replica,
      createProtocolTransit(this.replicas[from]!.id, replica, message, messageClass, reason, 0),
    );
  }
}
