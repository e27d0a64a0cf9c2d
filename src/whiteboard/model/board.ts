/**
 * Defines `Board`, the immutable state of a whiteboard: a run, the steps that the user has taken,
 * and the simulation after the last step.
 *
 * Adding a step clones the simulation and returns a new board that points to the previous board, so
 * going back needs no replay. Never advance a board's simulation directly; clone it first.
 */
import { createSimulation } from '../../engine/run/create.ts';
import type { Run } from '../../engine/scenario/types.ts';
import type { SimulationOptions } from '../../engine/simulation/options.ts';
import type { Simulation } from '../../engine/simulation/simulation.ts';
import { performStep } from './actions.ts';
import type { BoardAction, BoardStep, BoardSimulation } from './actions.ts';
import { deliveryBlocker, selectorForWaitingFlight, waitingFlights } from './messages.ts';
import { STEP_MICROS, emptyBoardRun } from './scenario.ts';
import { BOARD_LIMITS, completeSettings } from './settings.ts';
import type { BoardSettings } from './settings.ts';

export interface Board extends BoardSimulation {
  readonly run: Run;
  readonly steps: readonly BoardStep[];
  /** The same board without its last step. */
  readonly before: Board | null;
}

export type BoardResult =
  | { readonly ok: true; readonly board: Board }
  | { readonly ok: false; readonly why: 'not-possible' | 'too-many-steps' };

/** Simulates `run` up to the time of a board's first step. */
export function startSimulation(run: Run, options: SimulationOptions): Simulation {
  const simulation = createSimulation({ ...run, interventions: [] }, options);
  simulation.runUntil(STEP_MICROS - 1);
  return simulation;
}

export function createBoard(run: Run, settings: BoardSettings): Board {
  const simulation = startSimulation(run, { chronicle: false, notes: true });
  return { settings, simulation, run: simulation.run, steps: [], before: null };
}

export function emptyBoard(given: Partial<BoardSettings> = {}): Board {
  const settings = completeSettings(given);
  return createBoard(emptyBoardRun(settings), settings);
}

/**
 * Returns the board that a first-time user sees. It is in AP mode, and the client Asha's write has
 * reached only the replica Worli.
 */
export function firstVisitBoard(): Board {
  const request = { kind: 'change', key: 'x', change: { kind: 'set', amount: 1 } } as const;
  return withStep(emptyBoard(), { kind: 'request', client: 'asha', replica: 'worli', request })!;
}

export const hasReachedStepLimit = ({ steps }: Board): boolean =>
  steps.length >= BOARD_LIMITS.steps;

/**
 * Returns a new board with the action added as a step, or null if the action is not possible or the
 * board has reached its step limit.
 */
export function withStep(before: Board, action: BoardAction): Board | null {
  if (hasReachedStepLimit(before)) return null;
  const stage = { settings: before.settings, simulation: before.simulation.clone() };
  const step = performStep(stage, action);
  const { run } = stage.simulation;
  return step && { ...stage, run, steps: [...before.steps, step], before };
}

function resultOf(before: Board, board: Board | null): BoardResult {
  if (board && board !== before) return { ok: true, board };
  return { ok: false, why: hasReachedStepLimit(before) ? 'too-many-steps' : 'not-possible' };
}

export const applyAction = (board: Board, action: BoardAction): BoardResult =>
  resultOf(board, withStep(board, action));

/**
 * Returns the action that delivers the oldest deliverable message whose id is at least `firstId`.
 * Returns null if there is none, or if the limit on deliveries since `start` has been reached.
 */
function nextDelivery(start: Board, simulation: Simulation, firstId = 0): BoardAction | null {
  const releases = simulation.run.interventions.length - start.run.interventions.length;
  if (releases >= BOARD_LIMITS.deliveries) return null;
  const flights = waitingFlights(simulation);
  const oldest = flights.find(
    (flight) => flight.id >= firstId && !deliveryBlocker(simulation, flight),
  );
  if (!oldest) return null;
  const message = selectorForWaitingFlight(simulation, flights, oldest);
  return { kind: 'deliver', message, holdsReply: releases + 1 === BOARD_LIMITS.deliveries };
}

/**
 * Repeatedly delivers the oldest deliverable message. Each delivery, together with its reply, is
 * one step. Stops when no message can be delivered, or a limit is reached. Messages whose id is
 * below `firstId` keep waiting.
 */
export function withDeliveries(start: Board, firstId = 0): Board {
  let board = start;
  for (;;) {
    const delivery = nextDelivery(start, board.simulation, firstId);
    const next = delivery && withStep(board, delivery);
    if (!next) return board;
    board = next;
  }
}

/**
 * Makes the same deliveries as `withDeliveries`, but stops once every request has ended. It keeps no
 * steps, so it clones the simulation only once.
 */
export function deliverUntilRequestsEnd(start: Board): Simulation {
  const hasOpenRequest = ({ history }: Simulation) => history.some(({ outcome }) => !outcome);
  if (!hasOpenRequest(start.simulation)) return start.simulation;
  const { settings, steps } = start;
  const simulation = start.simulation.clone();
  for (let step = steps.length; step < BOARD_LIMITS.steps && hasOpenRequest(simulation); step++) {
    const delivery = nextDelivery(start, simulation);
    if (!delivery || !performStep({ settings, simulation }, delivery)) break;
  }
  return simulation;
}

export const deliverAll = (board: Board): BoardResult => resultOf(board, withDeliveries(board));

export const boardActions = ({ steps }: Board): BoardAction[] => steps.map(({ action }) => action);

/**
 * Returns the same board with other values for the settings that its mode does not use. Such
 * settings do not affect the simulation, so nothing is replayed.
 */
export const withUnusedSettings = (board: Board, settings: BoardSettings): Board => ({
  ...board,
  settings,
  before: board.before && withUnusedSettings(board.before, settings),
});

/** Returns the board as it was after its first `count` steps. */
export function boardAt(board: Board, count: number): Board {
  let earlier = board;
  while (earlier.before && earlier.steps.length > count) earlier = earlier.before;
  return earlier;
}
