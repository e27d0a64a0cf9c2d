/**
 * Lists the actions that the user can currently take on a whiteboard (its "offers"), as plain data.
 */
import { SECOND } from '../../engine/model.ts';
import type { Micros } from '../../engine/model.ts';
import type { ClientRequest } from '../../engine/scenario/types.ts';
import type { Simulation } from '../../engine/simulation/simulation.ts';
import { interventionsFor, sidesOfCut } from './actions.ts';
import type { ActionOf, BoardAction } from './actions.ts';
import type { Board } from './board.ts';
import { waitingMessages } from './messages.ts';
import type { WaitingMessage } from './messages.ts';
import {
  BOARD_KEYS,
  BOARD_LIMITS,
  MODE_TRAITS,
  boardLanes,
  clientIdsOf,
  replicaIdsOf,
} from './settings.ts';
import type { BoardSettings } from './settings.ts';
import { runningTimers } from './timers.ts';

/**
 * The amount of a payment. It is more than half of the wallet's balance, so that the balance covers
 * one payment but not two.
 */
const PAYMENT = 400;
/**
 * The clock offsets that the user can choose: behind, correct or ahead. The offset is a minute,
 * because that exceeds the sum of all timers on a typical board.
 */
const CLOCK_OFFSETS: readonly Micros[] = [-60 * SECOND, 0, 60 * SECOND];

export interface AvailableBoardActions {
  /**
   * Every action that is possible now. The list is empty once the board has reached its step limit.
   */
  readonly actions: readonly BoardAction[];
  /** Every undelivered message, oldest first, including messages that cannot be delivered now. */
  readonly messages: readonly WaitingMessage[];
  /** The clients and replicas on each side of the partition, or null if there is no partition. */
  readonly sides: readonly [readonly string[], readonly string[]] | null;
  readonly isFull: boolean;
}

function offeredRequests(
  { history }: Simulation,
  reserved: readonly ClientRequest[],
): ClientRequest[] {
  const writes = (['x', 'y'] as const).map((key): ClientRequest => {
    const written = [
      ...history.map(({ op }) => (op.key === key && op.f === 'write' && op.data) || 0),
      ...reserved.map((request) =>
        request.kind === 'change' && request.key === key && request.change.kind === 'set'
          ? request.change.amount
          : 0,
      ),
    ];
    return { kind: 'change', key, change: { kind: 'set', amount: Math.max(0, ...written) + 1 } };
  });
  return [
    ...writes,
    { kind: 'change', key: 'counter', change: { kind: 'add', amount: 1 } },
    { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: PAYMENT } },
    ...Object.keys(BOARD_KEYS).map((key): ClientRequest => ({ kind: 'check', key })),
  ];
}

function clientActions(
  { settings, simulation }: Board,
  reserved: readonly ClientRequest[],
): BoardAction[] {
  const targets = MODE_TRAITS[settings.mode].clientsCoordinate
    ? [{}]
    : replicaIdsOf(settings).map((replica) => ({ replica }));
  const requests = offeredRequests(simulation, reserved);
  return clientIdsOf(settings).flatMap((client): BoardAction[] => [
    ...targets.flatMap((target): BoardAction[] => [
      ...requests.map((request) => ({ kind: 'request' as const, client, request, ...target })),
      { kind: 'resend', client, ...target },
    ]),
    { kind: 'give-up', client },
    { kind: 'lose-answer', client },
  ]);
}

const hostActions = ({ simulation }: Board): BoardAction[] =>
  simulation.scenario.hosts.flatMap(({ id: host }): BoardAction[] => [
    ...runningTimers(simulation, host).map(({ name }) => ({
      kind: 'timeout' as const,
      host,
      ...name,
    })),
    ...(['crash', 'restart', 'promote'] as const).map((kind) => ({ kind, host })),
    ...CLOCK_OFFSETS.map((offset) => ({ kind: 'clock' as const, host, offset })),
  ]);

/**
 * Returns the partitions to offer: a split between each pair of neighbouring replicas, and then the
 * isolation of each single replica.
 */
function cutsOf(settings: BoardSettings): ActionOf<'cut'>[] {
  const lanes = boardLanes(settings);
  const replicas = replicaIdsOf(settings);
  const strokes = replicas.slice(1).map((replica) => lanes.slice(0, lanes.indexOf(replica)));
  return [...strokes, ...replicas.map((replica) => [replica])].map((side) => ({
    kind: 'cut',
    side,
  }));
}

/**
 * Returns the actions that are possible on the board, and its undelivered messages. Each offered
 * write has a value that no request on the board has used. It also avoids the values of the
 * `reserved` requests, such as those of later steps.
 */
export function availableBoardActions(
  board: Board,
  reserved: readonly ClientRequest[] = [],
): AvailableBoardActions {
  const messages = waitingMessages(board.simulation);
  const isFull = board.steps.length >= BOARD_LIMITS.steps;
  const [first, others] = sidesOfCut(board);
  const candidates: BoardAction[] = [
    ...clientActions(board, reserved),
    ...hostActions(board),
    ...cutsOf(board.settings),
    { kind: 'heal' },
  ];
  const actions = [
    ...messages.flatMap(({ name: message, blockedBy }): BoardAction[] => [
      ...(blockedBy ? [] : [{ kind: 'deliver' as const, message }]),
      { kind: 'drop', message },
    ]),
    ...candidates.filter((action) => interventionsFor(board, action)),
  ];
  return {
    actions: isFull ? [] : actions,
    messages,
    sides: others.length > 0 ? [first, others] : null,
    isFull,
  };
}
