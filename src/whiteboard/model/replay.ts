/** Plays a whiteboard's steps again: under other settings, or from a saved run. */
import { isAlike } from '../../formats/lesson/exercise-rules.ts';
import { resolveScenario } from '../../engine/run/resolve.ts';
import type { Intervention, Run } from '../../engine/scenario/types.ts';
import type { BoardAction } from './actions.ts';
import { actionsOn, boardOn, emptyBoard, isFull, withDeliveries, withStep } from './board.ts';
import type { Board } from './board.ts';
import { SERVICE, STEP, settingsOf, withBoardRules } from './scenario.ts';
import { isBoardRun } from '../../engine/scenario/board-run.ts';
import { boardLanes, replicaIdsOf } from './settings.ts';
import type { BoardSettings } from './settings.ts';
import { areCutApart, isUp, openRequestOf, requestsOf } from './situation.ts';
import type { RequestName } from './situation.ts';
import { timerNameOf } from './timers.ts';

export interface ReplayedBoard {
  readonly board: Board;
  /** The number of actions that were left out. */
  readonly skipped: number;
  /** How many of those were left out because the board was full. The others were no longer possible. */
  readonly overflow: number;
}

/** Applies those of the actions that are possible, in their order. They were made after `origin`, which `start` continues. */
export function replayActions(
  start: Board,
  actions: readonly BoardAction[],
  origin = start,
): ReplayedBoard {
  let board = start;
  let overflow = 0;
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
    if (isFull(board)) overflow++;
    const next = withStep(board, named);
    if (action.kind === 'request') {
      const number = next ? requestsOf(board.simulation, action.client).length : -1;
      numbers.set(action.client, [...(numbers.get(action.client) ?? []), number]);
    }
    board = next ?? board;
  }
  return { board, skipped: actions.length - (board.steps.length - start.steps.length), overflow };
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
  let board = start;
  let skipped = 0;
  let overflow = 0;
  for (const [index, { action }] of old.steps.entries()) {
    if ('message' in action || action.kind === 'timeout') continue;
    let from = board;
    let adapted = action;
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
    if (!next && isFull(from)) overflow++;
  }
  return { board, skipped, overflow };
}

/** The same story under other settings. */
export function changeBoardSettings(old: Board, changes: Partial<BoardSettings>): ReplayedBoard {
  const start = emptyBoard({ ...old.settings, ...changes });
  return start.settings.mode === old.settings.mode
    ? replayActions(start, actionsOn(old))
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
    case 'block': {
      const [firstReplica] = replicaIdsOf(settings);
      const side = one.pairs.flatMap(([from, to]) => (from === firstReplica ? to : []));
      return { kind: 'cut', side, sparesClients: true };
    }
    case 'unblock':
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

/** The settings of the board that a run was saved from. Null if the run is not a board's. */
function settingsOfRun(run: Run): BoardSettings | null {
  const scenario = isBoardRun(run) ? resolveScenario(run) : null;
  return scenario?.ok ? settingsOf(scenario.value) : null;
}

function replayRun(run: Run, settings: BoardSettings): ReplayedBoard {
  const steps = new Map<number, Intervention[]>();
  for (const intervention of run.interventions) {
    const slot = Math.floor(intervention.at / STEP);
    steps.set(slot, [...(steps.get(slot) ?? []), intervention]);
  }
  let board = boardOn(run, settings);
  let overflow = 0;
  for (const step of steps.values()) {
    const action = actionOf(board, step);
    if (isFull(board)) overflow++;
    board = (action && withStep(board, action)) ?? board;
  }
  return { board, skipped: steps.size - board.steps.length, overflow };
}

/**
 * Gives a board from an earlier release the rules that its scenario lacks. If a step depends on the old behaviour, the
 * run is returned as it is, so that the board still opens whole. So is any run that is not a board's.
 */
export function withCurrentRules(run: Run): Run {
  const settings = settingsOfRun(run);
  const { scenario } = run;
  if (!settings || typeof scenario === 'string') return run;
  const service = scenario.services[SERVICE];
  if (!service || isAlike(withBoardRules(service), service)) return run;
  const services = { ...scenario.services, [SERVICE]: withBoardRules(service) };
  const current = { ...run, scenario: { ...scenario, services } };
  return replayRun(current, settings).skipped > replayRun(run, settings).skipped ? run : current;
}

/** The board that a run was saved from, on the run's own scenario. Null if the run is not a board's. */
export function boardOf(run: Run): ReplayedBoard | null {
  const settings = settingsOfRun(run);
  return settings && replayRun(withCurrentRules(run), settings);
}
