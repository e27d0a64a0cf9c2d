import { toMessageSelector, toUniqueMessageSelector } from '../../engine/internal.ts';
import type { MessageAction, MessageSelector, Micros, Scenario } from '../../engine/internal.ts';
import type { FlightFrame, Frame } from '../../worker/shared/frame.ts';
import type { UntimedIntervention } from '../../worker/shared/messages.ts';

/** Message priorities, highest first: the user's own operations (`hero`), related messages, background traffic. */
const ORDER: readonly FlightFrame['prominence'][] = ['hero', 'related', 'background'];

export const inFlightMessages = ({ flights }: Pick<Frame, 'flights'>): readonly FlightFrame[] =>
  flights
    .filter(({ isDropped }) => !isDropped)
    .toSorted((a, b) => ORDER.indexOf(a.prominence) - ORDER.indexOf(b.prominence));

/** Returns the selector by which an intervention refers to this in-flight message. */
export const messageNameOf = (scenario: Scenario, flight: FlightFrame): MessageSelector =>
  toMessageSelector(scenario, flight);

/**
 * Builds an intervention that applies `action` to the in-flight message `flight`. If the action
 * holds the message back, `duration` says for how long.
 */
export function messageIntervention(
  action: MessageAction,
  flight: FlightFrame,
  frame: Pick<Frame, 'flights'>,
  scenario: Scenario,
  duration?: Micros,
): UntimedIntervention {
  const message = toUniqueMessageSelector(scenario, flight, inFlightMessages(frame));
  return { kind: 'message', action, message, ...(duration !== undefined && { duration }) };
}
