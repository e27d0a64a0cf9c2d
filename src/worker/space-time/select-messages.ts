/** Selects the messages that the space-time diagram draws, and counts those omitted. */
import { clientOf } from '../../engine/internal.ts';
import type { Flight, MessageClass, Micros, OperationId } from '../../engine/internal.ts';
import type { LoggedMessage } from '../../formats/history/run-log.ts';
import type { RecordedRun } from './known.ts';
import type { OmittedMessageCounts, DiagramFilter } from './messages.ts';

export const MOST_DRAWN = 900;
/** A message or event that recurs within this time counts as a repeat. The event log uses the same limit. */
export const AGAIN_WITHIN: Micros = 3_000_000;

/** Returns a message's class for filtering. Merkle root comparisons count as heartbeats. */
export const diagramClassOf = ({ kind, messageClass }: Flight): MessageClass =>
  kind === 'merkle' ? 'beat' : messageClass;

/**
 * Whether the diagram draws a message, or the reason why not. `not-asked` means that the user's row or operation filter
 * excludes it; such messages are not counted as omitted.
 */
type Answer = 'drawn' | 'not-asked' | Exclude<keyof OmittedMessageCounts, 'overLimit'>;

export interface MessageSelection {
  readonly drawnMessages: readonly LoggedMessage[];
  /** For each known message, in order: `drawn`, or the reason why the diagram leaves it out. */
  readonly dispositions: readonly Answer[];
}

export function selectMessages({ messages }: RecordedRun, filter: DiagramFilter): MessageSelection {
  const chosen = filter.selectedItem?.kind === 'message' ? filter.selectedItem.id : -1;
  const repeats = new RepeatDetector();
  const drawnMessages: LoggedMessage[] = [];
  const dispositions = messages.map((loggedMessage): Answer => {
    const { id, serves } = loggedMessage.flight;
    let answer = answerTo(loggedMessage, filter);
    if (answer === 'drawn' && filter.hidesRepeats) {
      const again = repeats.recordAndCheckRepeat(loggedMessage, isOwn(filter, serves) ? serves : 0);
      if (again && id !== chosen) answer = 'repeats';
    }
    if (answer === 'drawn') drawnMessages.push(loggedMessage);
    return answer;
  });
  return { drawnMessages, dispositions };
}

/** Picks up to `MOST_DRAWN` of the latest messages that ended since `from`, and counts the rest by reason. */
export function selectionSince(
  { messages }: RecordedRun,
  { drawnMessages, dispositions }: MessageSelection,
  from: Micros,
): { readonly drawn: readonly LoggedMessage[]; readonly leftOut: OmittedMessageCounts } {
  const leftOut = { hiddenClients: 0, hiddenKinds: 0, repeats: 0, overLimit: 0 };
  dispositions.forEach((answer, at) => {
    if (answer === 'drawn' || answer === 'not-asked' || messages[at]!.endedAt < from) return;
    leftOut[answer]++;
  });
  const all = drawnMessages.filter(({ endedAt }) => endedAt >= from);
  leftOut.overLimit = Math.max(0, all.length - MOST_DRAWN);
  return { drawn: all.slice(leftOut.overLimit), leftOut };
}

/** True if the operation's client has its own row in the diagram. Background clients have none. */
export const isOwn = ({ clientIndices }: DiagramFilter, operation: OperationId): boolean =>
  operation !== 0 && clientIndices.includes(clientOf(operation));

/** Detects messages that merely repeat the last one with the same sender, receiver and kind. */
class RepeatDetector {
  private readonly lastMessages = new Map<string, Map<number, LoggedMessage>>();

  /**
   * Records a message and returns true if it repeats an earlier one. If `own` is an operation id rather than 0, the
   * message is compared only with that operation's messages.
   */
  recordAndCheckRepeat(loggedMessage: LoggedMessage, own: OperationId): boolean {
    const { from, to, kind } = loggedMessage.flight;
    const alike = own === 0 ? kind : `${kind} ${own}`;
    const known = this.lastMessages.get(alike) ?? new Map<number, LoggedMessage>();
    this.lastMessages.set(alike, known);
    const ends = from * ENDS + to;
    const before = known.get(ends);
    known.set(ends, loggedMessage);
    return before !== undefined && isRepeat(loggedMessage, before, own !== 0);
  }
}
/** Exceeds any endpoint number, so that a pair of endpoints packs into one key. */
const ENDS = 2 ** 20;

function answerTo({ flight }: LoggedMessage, filter: DiagramFilter): Answer {
  const { from, to, serves } = flight;
  const { onlyEndpoint, onlyOperation, clientIndices, messageClasses } = filter;
  if (onlyEndpoint !== null && onlyEndpoint !== from && onlyEndpoint !== to) return 'not-asked';
  if (onlyOperation !== 0 && onlyOperation !== serves) return 'not-asked';
  const client = from < 0 ? from : to;
  if (client < 0 && !clientIndices.includes(-1 - client)) return 'hiddenClients';
  return messageClasses.includes(diagramClassOf(flight)) ? 'drawn' : 'hiddenKinds';
}

/**
 * True if a message repeats the previous one (`before`) and can be left out of the diagram. Heartbeats are never left
 * out, because a user who turns them on wants to see them all.
 */
function isRepeat(
  { flight }: LoggedMessage,
  { flight: before }: LoggedMessage,
  own: boolean,
): boolean {
  if (diagramClassOf(flight) === 'beat' || flight.sentAt - before.sentAt > AGAIN_WITHIN)
    return false;
  const same = flight.status === 'flying' || flight.death?.why === before.death?.why;
  // Be stricter if the message serves a client shown in the diagram (`own`): it is a repeat only if it is not a request
  // and the previous message was dropped.
  return same && (!own || (before.status === 'died' && flight.messageClass !== 'request'));
}
