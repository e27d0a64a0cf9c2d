/**
 * Simplifies the whiteboard's diagram for export as a slide, by hiding routine messages and idle
 * clients.
 */
import type { Diagram, DiagramMessage } from '../engine/internal.ts';
import type { MessagePurpose } from './model.ts';
import type { BoardView } from './model/viewer.ts';

const ROUTINE_WHILE_WAITING: readonly MessagePurpose[] = ['heartbeat', 'ack', 'commit', 'entries'];

/**
 * Returns whether the diagram shows an effect of the message's arrival: a mark on the receiver's
 * lane, or a reply that the receiver sends to a client at that moment.
 */
function hasVisibleEffect({ marks, messages, lanes }: Diagram, { to, endsAt }: DiagramMessage) {
  return (
    marks.some(({ lane, at }) => lane === to && at === endsAt) ||
    messages.some(
      (next) =>
        next.from === to &&
        next.sentAt === endsAt &&
        next.kind === 'reply' &&
        lanes[next.to]!.kind === 'client',
    )
  );
}

/**
 * Hides the heartbeats and acknowledgements between replicas. Such a message is kept if the user
 * dropped it, or if its effect is drawn. With a user-written protocol all messages are kept,
 * because their purpose is unknown.
 */
function withoutRoutine({ diagram, offers, settings }: BoardView): Diagram {
  if (settings.mode === 'custom') return diagram;
  const isRoutine = (message: DiagramMessage): boolean => {
    const { id, from, to, kind, end } = message;
    if ([from, to].some((lane) => diagram.lanes[lane]!.kind === 'client')) return false;
    const waiting = offers.messages.find((other) => other.id === id);
    if (waiting) return ROUTINE_WHILE_WAITING.includes(waiting.purpose);
    if ((kind !== 'heartbeat' && kind !== 'reply') || end === 'loss') return false;
    return end !== 'arrived' || !hasVisibleEffect(diagram, message);
  };
  const messages = diagram.messages.filter((message) => !isRoutine(message));
  return { ...diagram, messages, folded: diagram.messages.length - messages.length };
}

function withoutIdleClients(diagram: Diagram): Diagram {
  const isUsed = (lane: number): boolean =>
    diagram.lanes[lane]!.kind !== 'client' ||
    [...diagram.requests, ...diagram.marks].some((part) => part.lane === lane) ||
    diagram.messages.some(({ from, to }) => from === lane || to === lane);
  const retained = [...diagram.lanes.keys()].filter(isUsed);
  // `moved` maps an old lane index to its new index. A removed lane maps to the nearest earlier
  // lane. That case arises for a partition, whose position is stored as the index of the lane just
  // before it.
  const moved = (lane: number): number => retained.findLastIndex((other) => other <= lane);
  const faults = diagram.faults
    .map((fault) => ({ ...fault, lane: fault.lane === null ? null : moved(fault.lane) }))
    .filter(
      ({ kind, lane }) => kind !== 'partition' || (lane! >= 0 && lane! < retained.length - 1),
    );
  return {
    ...diagram,
    faults,
    lanes: retained.map((lane) => diagram.lanes[lane]!),
    requests: diagram.requests.map((request) => ({ ...request, lane: moved(request.lane) })),
    marks: diagram.marks.map((mark) => ({ ...mark, lane: moved(mark.lane) })),
    messages: diagram.messages.map((message) => ({
      ...message,
      from: moved(message.from),
      to: moved(message.to),
    })),
  };
}

export const simplifyDiagramForSlide = (view: BoardView): Diagram =>
  withoutIdleClients(withoutRoutine(view));
