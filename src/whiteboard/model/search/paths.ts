/**
 * Defines a path of the whiteboard's search, which is a sequence of events, and plays such events
 * on the real simulator.
 */
import type { Flight } from '../../../engine/kernel/ports.ts';
import { beginStep, releaseReply } from '../actions.ts';
import type { BoardAction, BoardSimulation } from '../actions.ts';
import { selectorForWaitingFlight, waitingFlights } from '../messages.ts';

/**
 * An event in the search. A message is identified by its index among the waiting messages. A
 * `reply` is part of the same step as the delivery before it.
 */
export type SearchEvent =
  | { readonly kind: 'deliver' | 'drop' | 'reply'; readonly index: number }
  | { readonly kind: 'act'; readonly action: BoardAction };

/**
 * A sequence of events, as a linked list from the last event backwards. Null is the empty path.
 * `ticks` counts the distinct timestamps that have been used along the path.
 */
export type SearchPath = {
  readonly before: SearchPath;
  readonly event: SearchEvent;
  readonly ticks: number;
} | null;

export function pathEvents(path: SearchPath): SearchEvent[] {
  const events = [];
  for (let rest = path; rest; rest = rest.before) events.push(rest.event);
  return events.reverse();
}

/** Returns the undelivered message that a search event refers to, if any. */
export const flightOfEvent = (
  { simulation }: BoardSimulation,
  event: SearchEvent,
): Flight | undefined =>
  event.kind === 'act' ? undefined : waitingFlights(simulation)[event.index];

/**
 * Converts an event to a whiteboard action. Returns null for a reply, which is not a separate step.
 */
function actionOf({ simulation }: BoardSimulation, event: SearchEvent): BoardAction | null {
  if (event.kind === 'act') return event.action;
  if (event.kind === 'reply') return null;
  const flights = waitingFlights(simulation);
  return {
    kind: event.kind,
    message: selectorForWaitingFlight(simulation, flights, flights[event.index]!),
  };
}

/**
 * Plays the event on the simulation. If the event is not possible, it returns false and changes
 * nothing.
 */
export function playSearchEvent(stage: BoardSimulation, event: SearchEvent): boolean {
  const action = actionOf(stage, event);
  if (action) return beginStep(stage, action) !== null;
  releaseReply(stage.simulation, flightOfEvent(stage, event)!);
  return true;
}

/**
 * Converts a path to whiteboard actions. To do so, it plays the path's events on `stage`. The last
 * event is converted but not played, because it might throw an error from the user's code.
 */
export function pathToActions(stage: BoardSimulation, path: SearchPath): BoardAction[] {
  const events = pathEvents(path);
  return events.flatMap((event, at) => {
    const action = actionOf(stage, event);
    const next = events[at + 1];
    if (next) playSearchEvent(stage, event);
    return action?.kind === 'deliver'
      ? { ...action, holdsReply: next?.kind !== 'reply' }
      : (action ?? []);
  });
}
