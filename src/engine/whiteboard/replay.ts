/** Plays a whiteboard's steps again: under other settings, or from a saved run. */
import { resolveScenario } from '../run/resolve.ts';
import type { Intervention, Run } from '../scenario/types.ts';
import type { BoardAction } from './actions.ts';
import { boardOn, emptyBoard, withDeliveries, withStep } from './board.ts';
import type { Board } from './board.ts';
import { STEP, isBoardRun, settingsOf } from './scenario.ts';
import { boardLanes, replicaIdsOf } from './settings.ts';
import type { BoardSettings } from './settings.ts';
import { areCutApart, isUp, openRequestOf, requestsOf } from './situation.ts';
import type { RequestName } from './situation.ts';
import { timerNameOf } from './timers.ts';

export interface ReplayedBoard {
  readonly board: Board;
  /** The number of actions that were no longer possible. */
  readonly skipped: number;
}

/** Applies those of the actions that are possible, in their order. They were made after `origin`, which `start` continues. */
export function replayActions(
  start: Board,
  actions: readonly BoardAction[],
  origin = start,
): ReplayedBoard {
  let board = start;
  // A skipped request shifts the numbers of its client's later ones. This lists the new number of each; -1 if skipped.
  const numbers = new Map<string, number[]>();
  const renumbered = <Named extends { readonly serves?: RequestName }>(named: Named): Named => {
    const { serves } = named;
    const operation = serves && numbers.get(serves.client)?.[serves.operation];
    return operation === undefined ? named : { ...named, serves: { ...serves, operation } };
  };
  for (const { id } of origin.simulation.scenario.clients)
    numbers.set(id, [...requestsOf(origin.simulation, id).keys()]);
  for (const action of actions) {
    const named =
      'message' in action
        ? { ...action, message: renumbered(action.message) }
        : action.kind === 'timeout'
          ? renumbered(action)
          : action;
    const next = withStep(board, named);
    if (action.kind === 'request') {
      const number = next ? requestsOf(board.simulation, action.client).length : -1;
      numbers.set(action.client, [...(numbers.get(action.client) ?? []), number]);
    }
    board = next ?? board;
  }
  return { board, skipped: actions.length - (board.steps.length - start.steps.length) };
}

/** The replica that first heard of the request which the client made in step `index`. */
function firstToHear({ steps }: Board, index: number, client: string): string | undefined {
  const operation =
    steps
      .slice(0, index + 1)
      .filter(({ action }) => action.kind === 'request' && action.client === client).length - 1;
  for (const { action } of steps.slice(index)) {
    if (action.kind !== 'deliver') continue;
    const { serves, between } = action.message;
    if (serves?.client === client && serves.operation === operation && between?.[0] === client)
      return between[1];
  }
  return undefined;
}

/** Keeps the requests and the faults, and delivers whatever can arrive after each. */
function replayInMode(old: Board, start: Board): ReplayedBoard {
  let [board, skipped] = [start, 0];
  for (const [index, { action }] of old.steps.entries()) {
    if ('message' in action || action.kind === 'timeout') continue;
    let [from, adapted] = [board, action];
    if (action.kind === 'request' || action.kind === 'resend') {
      const { simulation, settings } = board;
      const { client } = action;
      const replica =
        action.replica ??
        firstToHear(old, index, client) ??
        replicaIdsOf(settings).find(
          (id) => isUp(simulation, id) && !areCutApart(simulation, client, id),
        );
      adapted = { ...action, ...(replica && { replica }) };
      // The client's previous request may find no answer in this mode.
      if (action.kind === 'request' && openRequestOf(simulation, client))
        from = withStep(board, { kind: 'give-up', client }) ?? board;
    }
    const next = withStep(from, adapted);
    if (next) board = withDeliveries(next);
    else skipped++;
  }
  return { board, skipped };
}

/** The same story under other settings. */
export function changeBoardSettings(old: Board, changes: Partial<BoardSettings>): ReplayedBoard {
  const start = emptyBoard({ ...old.settings, ...changes });
  return start.settings.mode === old.settings.mode
    ? replayActions(
        start,
        old.steps.map(({ action }) => action),
      )
    : replayInMode(old, start);
}

/** The action that a step's interventions stand for. Null if a board makes no such step. */
function actionOf(
  { settings, simulation }: Board,
  step: readonly Intervention[],
): BoardAction | null {
  const [first, second] = step;
  const one = first?.kind === 'move' ? second : first;
  const target = first?.kind === 'move' && { replica: first.host };
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- a board makes no other kind
  switch (one?.kind) {
    case 'invoke':
      return { kind: 'request', client: one.client, request: one.request, ...target };
    case 'resend':
    case 'give-up':
      return { kind: one.kind, client: one.client, ...target };
    case 'message': {
      const { message, action } = one;
      if (action === 'release') return { kind: 'deliver', message, holdsReply: !second };
      if (action !== 'drop') return null;
      if (message.between) return { kind: 'drop', message };
      return message.serves ? { kind: 'lose-answer', client: message.serves.client } : null;
    }
    case 'cut': {
      const lanes = boardLanes(settings);
      return {
        kind: 'cut',
        side: lanes.filter((lane) => one.fibres.includes(`${lanes[0]}-${lane}`)),
      };
    }
    case 'heal':
      return { kind: 'heal' };
    case 'crash':
    case 'restart':
      return { kind: one.kind, host: one.host };
    case 'takeover':
      return { kind: 'promote', host: one.host };
    case 'skew':
      return { kind: 'clock', host: one.host, offset: one.offset };
    case 'timeout':
      return { kind: 'timeout', host: one.host, ...timerNameOf(simulation, one.timer) };
    default:
      return null;
  }
}

/** The board that a run was saved from, on the run's own scenario. Null if the run is not a board's. */
export function boardOf(run: Run): ReplayedBoard | null {
  const scenario = isBoardRun(run) ? resolveScenario(run) : null;
  const settings = scenario?.ok && settingsOf(scenario.value);
  if (!settings) return null;
  const steps = new Map<number, Intervention[]>();
  for (const one of run.interventions) {
    const slot = Math.floor(one.at / STEP);
    steps.set(slot, [...(steps.get(slot) ?? []), one]);
  }
  let board = boardOn(run, settings);
  for (const step of steps.values()) {
    const action = actionOf(board, step);
    board = (action && withStep(board, action)) ?? board;
  }
  return { board, skipped: steps.size - board.steps.length };
}
