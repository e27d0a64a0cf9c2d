/**
 * Builds the sentences about calls between services. The event log and the diagram's arrows both
 * use them.
 */
import type { CallNote, OperationId, OperationRecord } from '../../engine/internal.ts';
import { placeName } from '../text/names.ts';
import type { SentenceParts, EventLogTextContext } from './parts.ts';
import { messagesForRequest } from './phone-text.ts';

interface CallFacts {
  /** The name of the calling replica. */
  readonly place: string;
  /** The id of the called service. */
  readonly callee: string;
  readonly call: OperationId;
  /** The client's request for which the call is made. */
  readonly request: OperationRecord | undefined;
  readonly operationName: string;
}

/**
 * Returns the sentence for one step of a call between services: the request, a retry or the result.
 */
export function serviceCallStepSentence(
  { inspectorText, words }: EventLogTextContext,
  step: 'asks' | 'again' | 'yes' | 'no' | 'cannot' | 'silent',
  { place, callee, call, request, operationName }: CallFacts,
): string {
  const { calls } = inspectorText.feed.events;
  const action = (request && messagesForRequest(words, request).flowCall?.(call)) ?? calls.unnamed;
  return calls[step]({ place, calleeName: placeName(words, callee), action, operationName });
}

/**
 * Returns the event log's sentence for a call between services, or for a change in a circuit
 * breaker.
 */
export function serviceCallSentence(
  context: EventLogTextContext,
  parts: SentenceParts,
  note: CallNote,
): string {
  const place = parts.placeName;
  if (note.kind === 'breaker') {
    const calleeName = placeName(context.words, note.callee);
    return context.inspectorText.feed.events.calls.breaker[note.state]({ place, calleeName });
  }
  const asking = note.kind === 'called' && note.again ? 'again' : 'asks';
  return serviceCallStepSentence(context, note.kind === 'called' ? asking : note.answer, {
    place,
    callee: note.callee,
    call: note.call,
    request: parts.operationRecord(note.id),
    operationName: parts.operationName(note.id),
  });
}
