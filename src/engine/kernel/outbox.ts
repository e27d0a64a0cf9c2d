/** What leaves replicas: messages, answers to clients, and refusals of what could not be taken. */
import type { ProtocolTypes, Reply, Request } from '../model.ts';
import type { Core } from './core.ts';
import { answerTo, messageTo } from './letters.ts';
import type { ReplyMessage } from './letters.ts';
import type { Mail } from './mail.ts';
import type { Replica } from './replica.ts';
import type { Reason, Transit } from './transit.ts';

/** Stateless: a kernel and its clone have one each, over their own replicas. */
export class Outbox {
  private readonly core: Core;
  private readonly mail: Mail;
  /** By slot. */
  private readonly all: readonly Replica[];

  constructor(core: Core, mail: Mail, all: readonly Replica[]) {
    this.core = core;
    this.mail = mail;
    this.all = all;
  }

  /** A message or an answer whose records are on the disk. */
  leave({ protocol, slot }: Replica, transit: Transit): void {
    const { core, mail } = this;
    if (transit.kind === 'reply') {
      const { id, reply } = transit.payload as ReplyMessage;
      core.responded(slot, id, reply);
      mail.post(transit);
      return;
    }
    mail.post(transit);
    const message = transit.payload as ProtocolTypes['Message'];
    if (transit.kind !== 'request' && mail.doubles(transit) && !protocol.once?.(message))
      mail.post(mail.duplicate(transit));
  }

  /**
   * A replica that is down takes nothing, and a full queue no more; who asks for something learns it from the
   * connection, another replica from what its protocol has for that.
   */
  refuse(replica: Replica, transit: Transit, why: 'down' | 'overload'): void {
    const { core } = this;
    const { kind, from, cause, depth, index } = transit;
    this.mail.die(transit, { at: core.now, why, fibre: -1, where: -1 });
    const reason = { cause, depth: depth + 1, index };
    if (kind !== 'request') {
      if (why === 'overload' && kind !== 'reply') this.sendBack(replica, transit, reason);
      return;
    }
    const request = transit.payload as Request;
    if (why === 'overload') {
      for (const observer of core.audience.overloaded) {
        observer.overloaded(core.now, replica.slot, request);
      }
    }
    const told = why === 'down' ? 'replica-down' : 'overload';
    const reply: Reply = { outcome: 'failed', why: told, answeredBy: [] };
    this.leave(replica, answerTo(from, replica, request.id, reply, reason));
  }

  private sendBack(replica: Replica, { from, payload }: Transit, reason: Reason): void {
    const { protocol } = replica;
    const message = protocol.refusal?.(payload as ProtocolTypes['Message']);
    if (!message) return;
    const messageClass = protocol.messageClass(message);
    this.leave(replica, messageTo(this.all[from]!.id, replica, message, messageClass, reason, 0));
  }
}
