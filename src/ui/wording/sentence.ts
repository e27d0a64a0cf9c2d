/** Turns log events into sentences. An event kind without a sentence is a compile error. */
import type { EventLogLine, Mode, OperationId } from '../../engine/internal.ts';
import {
  requestedAmountOf,
  resultAsClause,
  operationResultText,
  messagesForRequest,
  writeVerb,
} from './phone-text.ts';
import { evidenceContext, violationText } from './evidence.ts';
import { blockchainSentence, isBlockchainNote } from './block-sentence.ts';
import { serviceCallSentence } from './call-sentence.ts';
import { dynamoSentence } from './dynamo-sentence.ts';
import { eventLogMessagesFor, SentenceParts, nameOfClient } from './parts.ts';
import type { EventOfKind, EventLogTextContext } from './parts.ts';
import { isPaxosNote, paxosSentence } from './paxos-sentence.ts';
import { policySentence } from './policy-sentence.ts';
import { raftSentence } from './raft-sentence.ts';
import { messageInterventionSentence } from './touched.ts';
import { hostOfOperation } from './client-location.ts';

/** Describes a log event, including where it happened. The time and repeat count are shown separately. */
export function logEventSentence(context: EventLogTextContext, line: EventLogLine): string {
  const { events: text } = context.inspectorText.feed;
  const parts = new SentenceParts(context, line);
  const place = parts.placeName;
  const { event: note } = line;
  if (isPaxosNote(note)) return paxosSentence(context, parts, note);
  if (isBlockchainNote(note)) return blockchainSentence(context, parts, note);
  switch (note.kind) {
    case 'became-pre-candidate':
    case 'became-candidate':
    case 'became-leader':
    case 'stepped-down':
    case 'lost-leader':
    case 'granted-vote':
    case 'refused-vote':
    case 'appended':
    case 'changed-members':
    case 'transfer':
    case 'took-over':
    case 'rejoined':
    case 'committed':
    case 'refused-entries':
    case 'truncated':
    case 'compacted':
    case 'sent-snapshot':
    case 'installed-snapshot':
    case 'read-index':
    case 'leased-read':
    case 'follower-read':
    case 'local-read':
    case 'forwarded':
    case 'gathering':
    case 'refused':
    case 'duplicate-answered':
      return raftSentence(context, parts, note);
    case 'called':
    case 'call-returned':
    case 'breaker':
      return serviceCallSentence(context, parts, note);
    case 'coordinated':
    case 'unavailable':
    case 'acknowledged':
    case 'timed-out':
    case 'hint-stored':
    case 'hint-handed-off':
    case 'no-hint':
    case 'read-repaired':
    case 'superseded':
    case 'anti-entropy-round':
    case 'anti-entropy-found-difference':
    case 'suspected':
    case 'alive-again':
      return dynamoSentence(context, line, parts, note);
    case 'policy-changed':
      return policySentence(context, parts, note);
    case 'cut':
    case 'healed':
      return text[note.kind]({ cables: parts.cableNames });
    case 'switched':
      return text.switched({ mode: context.words.rules[note.mode as Mode].technicalName });
    case 'died':
      return deathSentence(context, parts, note);
    case 'touched':
      return messageInterventionSentence(context, parts, note);
    case 'restarted':
      return text.restarted({ place });
    case 'crashed':
      return text.crashed({ place, lostWriteCount: note.lost });
    case 'invoked':
      return invokedSentence(context, line, parts, note.id);
    case 'answered':
      return answeredSentence(context, line, parts, note.id);
    case 'contradiction':
      return violationText(
        evidenceContext(context.words, context.scenario, line.operations),
        note.violation,
      ).headline;
    case 'write-lost': {
      const { version, cause } = note.write;
      const record = parts.operationRecord(version);
      return (record ? eventLogMessagesFor(context, record).events : text)['write-lost']({
        clientName: record ? nameOfClient(context, record) : '',
        amount: record ? requestedAmountOf(record) : (note.write.data ?? 0),
        cause: context.inspectorText.feed.lostCause[cause],
      });
    }
    case 'reunited':
      return text.reunited;
  }
}

function deathSentence(
  { inspectorText, places }: EventLogTextContext,
  parts: SentenceParts,
  death: EventOfKind<'died'>,
): string {
  const { died, messages, background } = inspectorText.feed.events;
  const { messageClass, serves, to } = death;
  const messageName =
    serves === 0
      ? background[messageClass]
      : messages[messageClass]({ operationName: parts.operationName(serves) });
  const receiver = places.hostName(places.hostOfSlot(to));
  switch (death.why) {
    case 'cut':
      return died.cut({ messageName, cables: parts.cableNames });
    case 'loss':
    case 'resent':
    case 'block':
    case 'switch':
      return died[death.why]({ messageName });
    case 'down':
    case 'overload':
      return died[death.why]({ messageName, receiver });
  }
}

function invokedSentence(
  context: EventLogTextContext,
  line: EventLogLine,
  parts: SentenceParts,
  id: OperationId,
): string {
  const record = parts.operationRecord(id);
  const place = parts.placeName;
  if (!record) return context.inspectorText.feed.whose.unnamed;
  const { invoked } = eventLogMessagesFor(context, record).events;
  const clientName = nameOfClient(context, record);
  const crowd = !record.byHand && line.count > 1;
  if (record.op.f === 'read') {
    return crowd ? invoked.crowdChecks({ place }) : invoked.check({ place, clientName });
  }
  if (crowd) return invoked.crowdPays({ place });
  const asked = messagesForRequest(context.words, record).operations[writeVerb(record)];
  return invoked.write({
    place,
    clientName,
    request: asked({ amount: requestedAmountOf(record) }),
  });
}

function answeredSentence(
  context: EventLogTextContext,
  line: EventLogLine,
  parts: SentenceParts,
  id: OperationId,
): string {
  const { answered } = context.inspectorText.feed.events;
  const record = parts.operationRecord(id);
  const place = parts.placeName;
  if (!record) return context.inspectorText.feed.whose.unnamed;
  const crowd = !record.byHand && line.count > 1;
  const clientName = nameOfClient(context, record);
  if (record.outcome === 'unknown') {
    return crowd ? answered.crowdNothing({ place }) : answered.nothing({ clientName });
  }
  const host = hostOfOperation(context.scenario, record);
  const ticket = operationResultText(context.words, record, host);
  if (crowd) return answered.crowd({ place, reply: ticket.headline });
  return answered.namedClient({ clientName, reply: resultAsClause(ticket) });
}
