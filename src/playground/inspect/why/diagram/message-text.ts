/**
 * Describes in words a message that is selected in the space-time diagram: its endpoints, its
 * contents, and whether it was delivered. `PayloadDescriber` has a sentence for every kind of
 * message of every protocol.
 */

import type {
  DynamoMessage,
  OperationRecord,
  RaftMessage,
  ReplyMessage,
  Request,
  HealthCheck,
  NakamotoMessage,
  PaxosMessage,
  TendermintMessage,
  MessageDetails,
  TracedMessage,
} from '../../../../engine/internal.ts';
import { list } from '../../../../ui/text/format.ts';
import { fibreName } from '../../../../ui/text/names.ts';
import { shortHash } from '../../../../ui/wording/block-sentence.ts';
import { serviceCallStepSentence } from '../../../../ui/wording/call-sentence.ts';
import { ballotAsDecimal, ballotText } from '../../../../ui/wording/paxos-sentence.ts';
import {
  resultAsClause,
  operationResultText,
  messagesForRequest,
} from '../../../../ui/wording/phone-text.ts';
import {
  indexOperationsById,
  endpointName,
  operationNameById,
  operationNamesByIds,
} from './text-context.ts';
import type { OperationsById, DiagramTextContext } from './text-context.ts';

export function shortMessageText(
  context: DiagramTextContext,
  operations: OperationsById,
  message: TracedMessage,
): string {
  const { events: text } = context.inspectorText.feed;
  const { messageClass, serves } = message;
  if (serves === 0) return text.background[messageClass];
  return text.messages[messageClass]({
    operationName: operationNameById(context, operations, serves),
  });
}

export const endpointsText = (context: DiagramTextContext, { from, to }: TracedMessage): string =>
  context.text.between({
    sender: endpointName(context, from),
    receiver: endpointName(context, to),
  });

export function deliveryText(context: DiagramTextContext, message: TracedMessage): string {
  const { delivery } = context.text;
  const { sentAt, dueAt, endedAt, death: drop } = message;
  const receiver = endpointName(context, message.to);
  switch (message.status) {
    case 'flying':
      return delivery.flying({ dueAt });
    case 'waiting':
      return delivery.waiting({ receiver });
    case 'delivered':
      return delivery.delivered({ deliveredAt: endedAt, latency: endedAt - sentAt });
    case 'died': {
      if (!drop) return '';
      const { words, scenario } = context;
      const cable = words.theFibre({
        fibre: fibreName(words, scenario.fibres[drop.fibre]?.id ?? ''),
      });
      return delivery[drop.why]({ lostAt: endedAt, receiver, cable });
    }
  }
}

export function contentsText(context: DiagramTextContext, details: MessageDetails): string {
  const { payload, message } = details;
  const parts = new PayloadDescriber(context, message, indexOperationsById(details.operations));
  const isBetweenServices = message.from >= 0 && message.to >= 0;
  if ('reply' in payload && !('kind' in payload))
    return isBetweenServices ? parts.callReply(payload) : parts.reply(payload, details.status);
  if ('client' in payload)
    return isBetweenServices ? parts.call(payload, details.isRepeatedCall) : parts.request(payload);
  if ('json' in payload) return payload.json;
  return parts.replicaMessage(payload);
}

const CALL_ANSWERS = { ok: 'yes', declined: 'no', failed: 'cannot', unknown: 'cannot' } as const;

class PayloadDescriber {
  private readonly textContext: DiagramTextContext;
  private readonly message: TracedMessage;
  private readonly operations: OperationsById;
  private readonly endpoints: { readonly sender: string; readonly receiver: string };

  constructor(context: DiagramTextContext, message: TracedMessage, operations: OperationsById) {
    this.textContext = context;
    this.message = message;
    this.operations = operations;
    this.endpoints = {
      sender: endpointName(context, message.from),
      receiver: endpointName(context, message.to),
    };
  }

  request({ id, op }: Request): string {
    const { payloads: text } = this.textContext.text;
    const { serves } = this.message;
    // `serves` is the id of the operation that this message belongs to. If the request has a
    // different id, it is a follow-up to that operation: a status check or a cancellation.
    const followUp = op.f === 'read' ? text.statusCheck : text.callOff;
    return (id === serves ? text.request : followUp)(this.operationParams(serves));
  }

  reply({ id, reply }: ReplyMessage, status: MessageDetails['status']): string {
    const { text, words, places } = this.textContext;
    const { serves, from, dueAt } = this.message;
    const record = this.operations.get(serves);
    const unknown = text.payloads.replyUnknown(this.endpoints);
    if (!record || reply.outcome === 'unknown') return unknown;
    const answer = (ticket: Parameters<typeof resultAsClause>[0]): string =>
      text.payloads.reply({ ...this.endpoints, reply: resultAsClause(ticket) });
    if (id !== serves) {
      const ticket = status && messagesForRequest(words, record).flowReply?.(record, status);
      return ticket ? answer(ticket) : unknown;
    }
    // Take the outcome and the reason from the reply, not from the operation's record. The two
    // differ if the client timed out before the reply arrived.
    const { why: _, ...asked } = record;
    const answered: OperationRecord = { ...asked, ...reply, reply };
    const sentence = answer(operationResultText(words, answered, places.hostOfSlot(from) ?? ''));
    const isLate = record.outcome === 'unknown' && record.finishedAt < dueAt;
    return isLate ? `${sentence} ${text.payloads.tooLate}` : sentence;
  }

  call({ id }: Request, isRepeated = false): string {
    const { from, to } = this.message;
    return serviceCallStepSentence(
      this.textContext,
      isRepeated ? 'again' : 'asks',
      this.callFacts(id, from, to),
    );
  }

  callReply({ id, reply }: ReplyMessage): string {
    const { from, to } = this.message;
    return serviceCallStepSentence(
      this.textContext,
      CALL_ANSWERS[reply.outcome],
      this.callFacts(id, to, from),
    );
  }

  private callFacts(call: number, callerSlot: number, calleeSlot: number) {
    const { serves } = this.message;
    const serviceBySlot = Object.entries(this.textContext.scenario.services).flatMap(
      ([id, { hosts }]) => hosts.map(() => id),
    );
    return {
      call,
      place: endpointName(this.textContext, callerSlot),
      callee: serviceBySlot[calleeSlot]!,
      request: this.operations.get(serves),
      operationName: this.operationName(serves),
    };
  }

  operationParams(id: number) {
    return { ...this.endpoints, operationName: this.operationName(id) };
  }

  replicaMessage(
    message: RaftMessage | DynamoMessage | HealthCheck | NakamotoMessage | TendermintMessage,
  ): string {
    const { endpoints } = this;
    const { payloads: text } = this.textContext.text;
    const { messages: blocks } = this.textContext.inspectorText.blocks;
    switch (message.kind) {
      case 'health-check':
        return text.healthCheck(endpoints);
      case 'request-vote':
        return text.vote({ ...endpoints, term: message.term });
      case 'request-vote-reply':
        return text.voted({ ...endpoints, ...message });
      case 'pre-vote':
        return message.round > 0 ? text.canYouHear(endpoints) : text.preVote(endpoints);
      case 'pre-vote-reply':
        return message.round > 0
          ? text.hearYou(endpoints)
          : text.preVoted({ ...endpoints, ...message });
      case 'append-entries':
        return this.entries(message);
      case 'append-entries-reply': {
        const { index: logIndex, refused } = message;
        return refused
          ? text.notAppended({ ...endpoints, logIndex })
          : text.appended({ ...endpoints, logIndex });
      }
      case 'install-snapshot':
        return text.snapshot({ ...endpoints, logIndex: message.snapshot.index });
      case 'forward':
        return text.forward(this.operationParams(message.request.id));
      case 'forward-reply': {
        const ok = message.reply.outcome === 'ok';
        return text.forwardReply({ ...this.operationParams(message.id), ok });
      }
      case 'read-index':
        return text.readIndex({ ...this.operationParams(message.id), logIndex: message.index });
      case 'timeout-now':
        return text.timeoutNow(endpoints);
      case 'not-leader':
        return text.notLeader(this.operationParams(message.id));
      case 'heartbeat':
      case 'pass-on':
      case 'pass-back':
      case 'read-request':
      case 'read-reply':
      case 'copy':
      case 'copy-ack':
      case 'read-repair':
      case 'read-repair-ack':
      case 'handoff':
      case 'handoff-ack':
      case 'merkle':
      case 'merkle-versions':
        return this.dynamo(message);
      case 'paxos-prepare':
      case 'paxos-promise':
      case 'paxos-reject':
      case 'paxos-read':
      case 'paxos-read-reply':
      case 'paxos-propose':
      case 'paxos-accepted':
      case 'paxos-commit':
      case 'paxos-commit-ack':
        return this.paxos(message);
      case 'transaction':
        return blocks.transaction(this.operationParams(message.request.id));
      case 'blocks':
        return blocks.blocks({
          ...endpoints,
          firstHeight: message.blocks[0]!.height,
          lastHeight: message.blocks.at(-1)!.height,
        });
      case 'tip':
      case 'gossip':
        return blocks[message.kind]({ ...endpoints, height: message.height });
      case 'get-blocks':
      case 'commit':
        return blocks[message.kind](endpoints);
      case 'proposal':
        return blocks.proposal({ ...endpoints, ...message, hash: shortHash(message.block.id) });
      case 'prevote':
      case 'precommit':
        return blocks[message.kind]({ ...endpoints, ...message, hash: shortHash(message.value) });
    }
  }

  private entries({
    entries,
    term,
    prevLogIndex,
    leaderCommit,
  }: RaftMessage & { kind: 'append-entries' }): string {
    const { payloads: text } = this.textContext.text;
    if (entries.length === 0)
      return text.heartbeat({ ...this.endpoints, term, commitIndex: leaderCommit });
    const names = entries.map((entry) =>
      entry.kind === 'command' ? this.operationName(entry.request.id) : text.entries[entry.kind],
    );
    const operationNames = list([...new Set(names)], this.textContext.words.and);
    const firstIndex = prevLogIndex + 1;
    const lastIndex = prevLogIndex + entries.length;
    return text.append({ ...this.endpoints, operationNames, firstIndex, lastIndex, term });
  }

  private paxos(message: PaxosMessage): string {
    const { places, inspectorText } = this.textContext;
    const { messages: text, emptyProposal } = inspectorText.paxos;
    const nameOf = (replica: number) =>
      places.hostName(places.hostOfPeer(this.message.to, replica));
    const ballot = ballotAsDecimal(message.ballot);
    const sent = {
      ...this.endpoints,
      operationName: this.operationName(message.operation),
      ballot,
    };
    switch (message.kind) {
      case 'paxos-reject':
        return text[message.kind]({ ...sent, higherBallot: ballotText(message.promised, nameOf) });
      case 'paxos-read-reply':
        return text[message.kind]({
          ...sent,
          version: this.operationName(message.version.value.id),
        });
      case 'paxos-propose':
      case 'paxos-commit': {
        const { version } = message.proposal;
        const name = version ? this.operationName(version.value.id) : emptyProposal;
        return text[message.kind]({ ...sent, version: name });
      }
      case 'paxos-prepare':
      case 'paxos-promise':
      case 'paxos-read':
      case 'paxos-accepted':
      case 'paxos-commit-ack':
        return text[message.kind](sent);
    }
  }

  private dynamo(message: Exclude<DynamoMessage, PaxosMessage>): string {
    const { endpoints, textContext } = this;
    const { payloads: text } = textContext.text;
    switch (message.kind) {
      case 'heartbeat':
        return text.alive(endpoints);
      case 'pass-on':
        return text.passOn(this.operationParams(message.request.id));
      case 'pass-back': {
        const { outcome } = message.reply;
        return text.forwardReply({ ...this.operationParams(message.id), ok: outcome === 'ok' });
      }
      case 'read-request':
        return text.readRequest({
          ...endpoints,
          operationName: this.operationName(message.operation),
        });
      case 'read-reply':
        return text.readReply({ ...endpoints, ...this.version(message) });
      case 'copy': {
        const owner = textContext.places.hostOfPeer(this.message.to, message.owner);
        const version = this.version(message);
        return owner === textContext.places.hostOfSlot(this.message.to)
          ? text.copy({ ...endpoints, ...version })
          : text.hint({
              ...endpoints,
              ...version,
              intendedReplica: textContext.places.hostName(owner),
            });
      }
      case 'copy-ack':
        return text.copied({ ...endpoints, operationName: this.operationName(message.operation) });
      case 'read-repair':
        return text.repair({ ...endpoints, ...this.version(message) });
      case 'read-repair-ack':
        return text.repaired(endpoints);
      case 'handoff':
        return text.handoff({
          ...endpoints,
          operationNames: this.operationNames(message.versions),
        });
      case 'handoff-ack':
        return text.handedOff({
          ...endpoints,
          operationNames: operationNamesByIds(textContext, this.operations, message.ids),
        });
      case 'merkle':
        return text.compare(endpoints);
      case 'merkle-versions':
        return text.exchange({
          ...endpoints,
          operationNames: this.operationNames(message.versions),
        });
    }
  }

  private operationName(id: number): string {
    return operationNameById(this.textContext, this.operations, id);
  }

  private operationNames(versions: readonly { readonly value: { readonly id: number } }[]): string {
    const ids = versions.map(({ value }) => value.id);
    return operationNamesByIds(this.textContext, this.operations, ids);
  }

  private version({ version }: DynamoMessage & { kind: 'read-reply' | 'copy' | 'read-repair' }): {
    readonly value: number | null;
    readonly version: string;
  } {
    return { value: version.value.data, version: this.operationName(version.value.id) };
  }
}
