import type {
  DynamoMessage,
  OperationRecord,
  RaftMessage,
  ReplyMessage,
  Request,
} from '../../../../engine/index.ts';
import type {
  HealthCheck,
  NakamotoMessage,
  PaxosMessage,
  TendermintMessage,
} from '../../../../engine/internal.ts';
import type { DiagramMessageDetails, DiagramMessage } from './diagram-store.ts';
import { list } from '../../../../i18n/format.ts';
import { fibreName } from '../../../../i18n/names.ts';
import { shortHash } from '../../../../wording/block-sentence.ts';
import { ballotNumber, ballotText } from '../../../../wording/paxos-sentence.ts';
import { ticketText } from '../../../../wording/phone-text.ts';
import { byId, endName, operationNameById, operationNamesByIds } from './text-context.ts';
import type { OperationsById, DiagramTextContext } from './text-context.ts';

export function shortText(
  context: DiagramTextContext,
  operations: OperationsById,
  message: DiagramMessage,
): string {
  const { says: text } = context.inside.feed;
  const { messageClass, serves } = message;
  if (serves === 0) return text.background[messageClass];
  return text.messages[messageClass]({ what: operationNameById(context, operations, serves) });
}

export const endsText = (context: DiagramTextContext, { from, to }: DiagramMessage): string =>
  context.says.between({ from: endName(context, from), to: endName(context, to) });

/** One-line summary, e.g. "BKC to Worli: A copy of Asha's payment of ₹400". */
export const lineText = (
  context: DiagramTextContext,
  operations: OperationsById,
  message: DiagramMessage,
): string => `${endsText(context, message)}: ${shortText(context, operations, message)}`;

export function shortFate(
  { says: text }: DiagramTextContext,
  { fate, death }: DiagramMessage,
): string {
  return text.shortFate[fate === 'died' ? (death?.why ?? 'loss') : fate];
}

export function fateText(context: DiagramTextContext, message: DiagramMessage): string {
  const { fate } = context.says;
  const { sentAt, dueAt, endedAt: at, death } = message;
  const to = endName(context, message.to);
  switch (message.fate) {
    case 'flying':
      return fate.flying({ due: dueAt });
    case 'waiting':
      return fate.waiting({ to });
    case 'delivered':
      return fate.delivered({ at, took: at - sentAt });
    case 'died': {
      if (!death) return '';
      const { words, scenario } = context;
      const cable = words.theFibre({
        fibre: fibreName(words, scenario.fibres[death.fibre]?.id ?? ''),
      });
      return fate[death.why]({ at, to, cable });
    }
  }
}

export function contentsText(context: DiagramTextContext, details: DiagramMessageDetails): string {
  const { payload, message } = details;
  const parts = new PayloadDescriber(context, message, byId(details.operations));
  if ('reply' in payload) return parts.reply(payload);
  if ('client' in payload) return parts.request(payload);
  return parts.between(payload);
}

class PayloadDescriber {
  private readonly tongue: DiagramTextContext;
  private readonly message: DiagramMessage;
  private readonly operations: OperationsById;
  private readonly ends: { readonly from: string; readonly to: string };

  constructor(context: DiagramTextContext, message: DiagramMessage, operations: OperationsById) {
    this.tongue = context;
    this.message = message;
    this.operations = operations;
    this.ends = { from: endName(context, message.from), to: endName(context, message.to) };
  }

  request({ id }: Request): string {
    return this.tongue.says.says.request({ ...this.ends, what: this.what(id) });
  }

  reply({ id, reply }: ReplyMessage): string {
    const { says: text, words, places } = this.tongue;
    const record = this.operations.get(id);
    if (!record || reply.outcome === 'unknown') return text.says.replyUnknown(this.ends);
    // Use the outcome in the reply, not in the client's record: the client may have timed out before the reply came.
    const answered: OperationRecord = { ...record, ...reply };
    const { head, tail } = ticketText(words, answered, places.hostAt(this.message.from) ?? '');
    const details = [head, tail].filter((part) => part !== '').join(', ');
    return text.says.reply({ ...this.ends, told: details });
  }

  between(
    message: RaftMessage | DynamoMessage | HealthCheck | NakamotoMessage | TendermintMessage,
  ): string {
    const { ends } = this;
    const { says: text } = this.tongue.says;
    const { messages: blocks } = this.tongue.inside.blocks;
    switch (message.kind) {
      case 'health-check':
        return text.healthCheck(ends);
      case 'request-vote':
        return text.vote({ ...ends, term: message.term });
      case 'request-vote-reply':
        return text.voted({ ...ends, ...message });
      case 'pre-vote':
        return message.round > 0 ? text.canYouHear(ends) : text.preVote(ends);
      case 'pre-vote-reply':
        return message.round > 0 ? text.hearYou(ends) : text.preVoted({ ...ends, ...message });
      case 'append-entries':
        return this.entries(message);
      case 'append-entries-reply': {
        const { index, refused } = message;
        return refused ? text.notAppended({ ...ends, index }) : text.appended({ ...ends, index });
      }
      case 'install-snapshot':
        return text.snapshot({ ...ends, index: message.snapshot.index });
      case 'forward':
        return text.forward({ ...ends, what: this.what(message.request.id) });
      case 'forward-reply': {
        const { outcome } = message.reply;
        return text.forwardReply({ ...ends, what: this.what(message.id), ok: outcome === 'ok' });
      }
      case 'read-index':
        return text.readIndex({ ...ends, what: this.what(message.id), index: message.index });
      case 'timeout-now':
        return text.timeoutNow(ends);
      case 'not-leader':
        return text.notLeader({ ...ends, what: this.what(message.id) });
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
        return blocks.transaction({ ...ends, what: this.what(message.request.id) });
      case 'blocks':
        return blocks.blocks({
          ...ends,
          first: message.blocks[0]!.height,
          last: message.blocks.at(-1)!.height,
        });
      case 'tip':
      case 'gossip':
        return blocks[message.kind]({ ...ends, height: message.height });
      case 'get-blocks':
      case 'commit':
        return blocks[message.kind](ends);
      case 'proposal':
        return blocks.proposal({ ...ends, ...message, hash: shortHash(message.block.id) });
      case 'prevote':
      case 'precommit':
        return blocks[message.kind]({ ...ends, ...message, hash: shortHash(message.value) });
    }
  }

  private entries({
    entries,
    term,
    prevLogIndex,
    leaderCommit,
  }: RaftMessage & { kind: 'append-entries' }): string {
    const { says: text } = this.tongue.says;
    if (entries.length === 0) return text.beat({ ...this.ends, term, committed: leaderCommit });
    const names = entries.map((entry) =>
      entry.kind === 'command' ? this.what(entry.request.id) : text.entries[entry.kind],
    );
    const whats = list([...new Set(names)], this.tongue.words.and);
    const [first, last] = [prevLogIndex + 1, prevLogIndex + entries.length];
    return text.append({ ...this.ends, whats, first, last, term });
  }

  private paxos(message: PaxosMessage): string {
    const { places, inside } = this.tongue;
    const { messages: text, emptyProposal } = inside.paxos;
    const nameOf = (replica: number) => places.nameOf(places.hostOf(this.message.to, replica));
    const ballot = ballotNumber(message.ballot);
    const sent = { ...this.ends, what: this.what(message.operation), ballot };
    switch (message.kind) {
      case 'paxos-reject':
        return text[message.kind]({ ...sent, higher: ballotText(message.promised, nameOf) });
      case 'paxos-read-reply':
        return text[message.kind]({ ...sent, version: this.what(message.version.value.id) });
      case 'paxos-propose':
      case 'paxos-commit': {
        const { version } = message.proposal;
        const name = version ? this.what(version.value.id) : emptyProposal;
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
    const { ends, tongue: context } = this;
    const { says: text } = context.says;
    switch (message.kind) {
      case 'heartbeat':
        return text.alive(ends);
      case 'pass-on':
        return text.passOn({ ...ends, what: this.what(message.request.id) });
      case 'pass-back': {
        const { outcome } = message.reply;
        return text.forwardReply({ ...ends, what: this.what(message.id), ok: outcome === 'ok' });
      }
      case 'read-request':
        return text.readRequest({ ...ends, what: this.what(message.operation) });
      case 'read-reply':
        return text.readReply({ ...ends, ...this.version(message) });
      case 'copy': {
        const owner = context.places.hostOf(this.message.to, message.owner);
        const version = this.version(message);
        return owner === context.places.hostAt(this.message.to)
          ? text.copy({ ...ends, ...version })
          : text.hint({ ...ends, ...version, owner: context.places.nameOf(owner) });
      }
      case 'copy-ack':
        return text.copied({ ...ends, what: this.what(message.operation) });
      case 'read-repair':
        return text.repair({ ...ends, ...this.version(message) });
      case 'read-repair-ack':
        return text.repaired(ends);
      case 'handoff':
        return text.handoff({ ...ends, whats: this.whats(message.versions) });
      case 'handoff-ack':
        return text.handedOff({
          ...ends,
          whats: operationNamesByIds(context, this.operations, message.ids),
        });
      case 'merkle':
        return text.compare(ends);
      case 'merkle-versions':
        return text.exchange({ ...ends, whats: this.whats(message.versions) });
    }
  }

  private what(id: number): string {
    return operationNameById(this.tongue, this.operations, id);
  }

  private whats(versions: readonly { readonly value: { readonly id: number } }[]): string {
    const ids = versions.map(({ value }) => value.id);
    return operationNamesByIds(this.tongue, this.operations, ids);
  }

  private version({ version }: DynamoMessage & { kind: 'read-reply' | 'copy' | 'read-repair' }): {
    readonly value: number | null;
    readonly version: string;
  } {
    return { value: version.value.data, version: this.what(version.value.id) };
  }
}
