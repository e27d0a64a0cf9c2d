/**
 * Rebuilds a whiteboard by replaying its steps, either under other settings or from a saved run.
 *
 * Under other settings, some actions may have become impossible, and those are skipped. A change of
 * mode keeps only the requests and faults, because the new protocol sends different messages. A
 * saved run stores interventions instead of actions, so they are grouped by time slot and converted
 * back into actions.
 */
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import { resolveScenario } from '../../engine/run/resolve.ts';
import {
  isSameExceptInterventions,
  lastTimeInterventionsMatch,
} from '../../engine/scenario/same.ts';
import type { Intervention, Run } from '../../engine/scenario/types.ts';
import type { BoardAction } from './actions.ts';
import {
  boardActions,
  boardAt,
  createBoard,
  emptyBoard,
  hasReachedStepLimit,
  withDeliveries,
  withStep,
} from './board.ts';
import type { Board } from './board.ts';
import {
  BOARD_SERVICE_ID,
  STEP_MICROS,
  boardSettingsFromScenario,
  withBoardProtocolOptions,
} from './scenario.ts';
import { isBoardRun } from '../../engine/scenario/board-run.ts';
import { boardLanes, replicaIdsOf } from './settings.ts';
import type { BoardSettings } from './settings.ts';
import { areSeparatedByPartition, isUp, openRequestOf, requestsOf } from './situation.ts';
import type { RequestRef } from './situation.ts';
import { timerNameOf } from './timers.ts';

export interface ReplayedBoard {
  readonly board: Board;
  /** The number of actions that were left out. */
  readonly skipped: number;
  /**
   * The number of skipped actions that were left out because the board reached its step limit. The
   * other skipped actions were no longer possible.
   */
  readonly overflow: number;
}

/**
 * Applies the actions to `start` in order, skipping any that are not possible. If steps were
 * inserted before the actions, `start` includes those steps, and `origin` is the board without
 * them, on which the actions were first made.
 */
export function replayActions(
  start: Board,
  actions: readonly BoardAction[],
  origin = start,
): ReplayedBoard {
  let board = start;
  let overflow = 0;
  // Messages and timers refer to a request by number, as in "this client's second request".
  // Skipping or inserting a request shifts the later numbers, so those references must be updated.
  // For each client, `numbers` maps the old numbers to the new ones, with -1 for a skipped request.
  const numbers = new Map<string, number[]>();
  const renumbered = <Named extends { readonly serves?: RequestRef }>(named: Named): Named => {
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
    if (hasReachedStepLimit(board)) overflow++;
    const next = withStep(board, named);
    if (action.kind === 'request') {
      const number = next ? requestsOf(board.simulation, action.client).length : -1;
      numbers.set(action.client, [...(numbers.get(action.client) ?? []), number]);
    }
    board = next ?? board;
  }
  return { board, skipped: actions.length - (board.steps.length - start.steps.length), overflow };
}

/** Returns the first replica that received the request that `client` made at step `index`. */
function firstReplicaToReceive(
  { steps }: Board,
  index: number,
  client: string,
): string | undefined {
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

/**
 * Appends requests and faults that were made in another mode, and delivers the messages that each
 * one causes. The messages that already wait on `start` keep waiting, because the user chose not to
 * deliver them.
 */
export function appendFromOtherMode(start: Board, actions: readonly BoardAction[]): ReplayedBoard {
  const firstId = start.steps.length > 0 ? start.simulation.messages.sent : 0;
  let board = start;
  let skipped = 0;
  let overflow = 0;
  for (const action of actions) {
    let from = board;
    let adapted = action;
    if (action.kind === 'request' || action.kind === 'resend') {
      const { simulation, settings } = board;
      const { client } = action;
      const replica =
        action.replica ??
        replicaIdsOf(settings).find(
          (id) => isUp(simulation, id) && !areSeparatedByPartition(simulation, client, id),
        );
      adapted = { ...action, ...(replica && { replica }) };
      // If the client's previous request is still unanswered in this mode, give it up before
      // sending the next request.
      if (action.kind === 'request' && openRequestOf(simulation, client))
        from = withStep(board, { kind: 'give-up', client }) ?? board;
    }
    const next = withStep(from, adapted);
    if (next) board = withDeliveries(next, firstId);
    else skipped++;
    if (!next && hasReachedStepLimit(from)) overflow++;
  }
  return { board, skipped, overflow };
}

/**
 * Replays a board in another mode. Only the requests and faults are kept, and all deliverable
 * messages are delivered after each of them.
 */
function replayInMode(old: Board, start: Board): ReplayedBoard {
  const retained = boardActions(old).flatMap((action, index): BoardAction | [] => {
    if ('message' in action || action.kind === 'timeout') return [];
    if (action.kind !== 'request' && action.kind !== 'resend') return action;
    const replica = action.replica ?? firstReplicaToReceive(old, index, action.client);
    return { ...action, ...(replica && { replica }) };
  });
  return appendFromOtherMode(start, retained);
}

/** Returns the board with its steps replayed under the changed settings. */
export function changeBoardSettings(old: Board, changes: Partial<BoardSettings>): ReplayedBoard {
  const start = emptyBoard({ ...old.settings, ...changes });
  return start.settings.mode === old.settings.mode
    ? replayActions(start, boardActions(old))
    : replayInMode(old, start);
}

/**
 * Converts the interventions of one step back into the action that produced them. Returns null if
 * no action produces such interventions.
 */
function actionOf(
  { settings, simulation }: Board,
  step: readonly Intervention[],
): BoardAction | null {
  const [first, second] = step;
  const main = first?.kind === 'move' ? second : first;
  const target = first?.kind === 'move' && { replica: first.host };
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- a board makes no other kind
  switch (main?.kind) {
    case 'invoke':
      return { kind: 'request', client: main.client, request: main.request, ...target };
    case 'resend':
    case 'give-up':
      return { kind: main.kind, client: main.client, ...target };
    case 'message': {
      const { message, action } = main;
      if (action === 'release') return { kind: 'deliver', message, holdsReply: !second };
      if (action !== 'drop') return null;
      if (message.between) return { kind: 'drop', message };
      return message.serves ? { kind: 'lose-answer', client: message.serves.client } : null;
    }
    case 'cut': {
      const lanes = boardLanes(settings);
      return {
        kind: 'cut',
        side: lanes.filter((lane) => main.fibres.includes(`${lanes[0]}-${lane}`)),
      };
    }
    case 'block': {
      const [firstReplica] = replicaIdsOf(settings);
      const side = main.pairs.flatMap(([from, to]) => (from === firstReplica ? to : []));
      return { kind: 'cut', side, sparesClients: true };
    }
    case 'unblock':
    case 'heal':
      return { kind: 'heal' };
    case 'crash':
    case 'restart':
      return { kind: main.kind, host: main.host };
    case 'takeover':
      return { kind: 'promote', host: main.host };
    case 'skew':
      return { kind: 'clock', host: main.host, offset: main.offset };
    case 'timeout':
      return { kind: 'timeout', host: main.host, ...timerNameOf(simulation, main.timer) };
    default:
      return null;
  }
}

/**
 * Returns the settings of the board that a run was saved from, or null if the run is not a
 * whiteboard run.
 */
export function settingsOfRun(run: Run): BoardSettings | null {
  const scenario = isBoardRun(run) ? resolveScenario(run) : null;
  return scenario?.ok ? boardSettingsFromScenario(scenario.value) : null;
}

/** Replays the steps of `run` that come after those of `start`, which must be its first steps. */
function replayRest(start: Board, run: Run): ReplayedBoard {
  const steps = new Map<number, Intervention[]>();
  for (const intervention of run.interventions.slice(start.run.interventions.length)) {
    const slot = Math.floor(intervention.at / STEP_MICROS);
    steps.set(slot, [...(steps.get(slot) ?? []), intervention]);
  }
  let board = start;
  let overflow = 0;
  for (const step of steps.values()) {
    const action = actionOf(board, step);
    if (hasReachedStepLimit(board)) overflow++;
    board = (action && withStep(board, action)) ?? board;
  }
  return { board, skipped: start.steps.length + steps.size - board.steps.length, overflow };
}

const replayRun = (run: Run, settings: BoardSettings): ReplayedBoard =>
  replayRest(createBoard(run, settings), run);

/**
 * Upgrades a whiteboard run from an earlier release by adding the protocol settings that current
 * boards use. If that would make one of its steps impossible, the run is returned unchanged, so
 * that the board still opens completely. A run that is not a whiteboard run is also returned
 * unchanged.
 */
export function upgradeBoardRun(run: Run, settings = settingsOfRun(run)): Run {
  const { scenario } = run;
  if (!settings || typeof scenario === 'string') return run;
  const service = scenario.services[BOARD_SERVICE_ID];
  if (!service || isEqualIgnoringKeyOrder(withBoardProtocolOptions(service), service)) return run;
  const services = { ...scenario.services, [BOARD_SERVICE_ID]: withBoardProtocolOptions(service) };
  const current = { ...run, scenario: { ...scenario, services } };
  return replayRun(current, settings).skipped > replayRun(run, settings).skipped ? run : current;
}

/**
 * Rebuilds the board that has this run and these settings. If `known` differs from it only in its
 * steps, the steps that both begin with are reused.
 */
export function replayRunFrom(
  known: Board | undefined,
  run: Run,
  settings: BoardSettings,
): ReplayedBoard {
  const current = upgradeBoardRun(run, settings);
  const isRelated =
    known &&
    isSameExceptInterventions(known.run, current) &&
    isEqualIgnoringKeyOrder(known.settings, settings);
  if (!isRelated) return replayRun(current, settings);
  const sameUntil = lastTimeInterventionsMatch(known.run.interventions, run.interventions);
  const shared = known.steps.filter(({ until }) => until <= sameUntil).length;
  return replayRest(boardAt(known, shared), run);
}

/**
 * Rebuilds the board that a run was saved from, using the run's own scenario. Returns null if the
 * run is not a whiteboard run.
 */
export function boardFromRun(run: Run): ReplayedBoard | null {
  const settings = settingsOfRun(run);
  return settings && replayRun(upgradeBoardRun(run, settings), settings);
}
