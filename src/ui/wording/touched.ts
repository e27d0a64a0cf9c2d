import type { RunEvent } from '../../engine/internal.ts';
import type { SentenceParts, EventLogTextContext } from './parts.ts';

/**
 * Returns the event log's sentence for a message that the user dropped, held, released or
 * duplicated.
 */
export function messageInterventionSentence(
  { inspectorText }: EventLogTextContext,
  parts: SentenceParts,
  { action, messageClass, serves }: Extract<RunEvent, { readonly kind: 'touched' }>,
): string {
  const { touched, messages, background } = inspectorText.feed.events;
  const messageName =
    serves === 0
      ? background[messageClass]
      : messages[messageClass]({ operationName: parts.operationName(serves) });
  return touched[action]({ messageName });
}
