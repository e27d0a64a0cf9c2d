/**
 * Defines the actions that a user can take on a whiteboard, and performs them on the simulation.
 *
 * On a whiteboard, the simulator holds back every message between hosts and fires no timers. Each
 * action is translated into ordinary interventions, such as releasing one message, so a board is
 * replayed and checked like any other run.
 *
 * Each action is one step, which occupies its own slot of `STEP_MICROS` simulated microseconds. A slot is
 * divided into substeps: the action happens in the first, and the replies to a delivered message
 * arrive in the following substeps.
 */
import type { Flight } from '../../engine/kernel/ports.ts';
import type { Micros } from '../../engine/model.ts';
import type { ClientRequest, Intervention, MessageSelector } from '../../engine/scenario/types.ts';
import type { Simulation } from '../../engine/simulation/simulation.ts';
import { LIMITS } from '../../engine/validation/limits.ts';
import {
  deliveryBlocker,
  findFlightBySelector,
  isReplyTo,
  selectorForWaitingFlight,
  waitingFlights,
} from './messages.ts';
import { BOARD_SERVICE_ID, STEP_MICROS, SUBSTEP_MICROS } from './scenario.ts';
import { BOARD_KEYS, MODE_TRAITS, boardLanes, clientIdsOf, replicaIdsOf } from './settings.ts';
import type { BoardSettings } from './settings.ts';
import {
  areSeparatedByPartition,
  blockedPairs,
  currentlyCutFibres,
  hasCut,
  hostContactedBy,
  isUp,
  openRequestOf,
  replicaOnHost,
  requestsOf,
} from './situation.ts';
import { runningTimers } from './timers.ts';
import type { TimerName } from './timers.ts';

export type BoardAction =
  /**
   * A client sends a request. `replica` is absent in modes where the client contacts all replicas
   * itself.
   */
  | {
      readonly kind: 'request';
      readonly client: string;
      readonly request: ClientRequest;
      readonly replica?: string;
    }
  | { readonly kind: 'resend'; readonly client: string; readonly replica?: string }
  /**
   * `give-up` abandons the client's open (unanswered) request. `lose-answer` drops the reply to
   * that request, or to the client's next request if none is open.
   */
  | { readonly kind: 'give-up' | 'lose-answer'; readonly client: string }
  | { readonly kind: 'deliver'; readonly message: MessageSelector; readonly holdsReply?: boolean }
  | { readonly kind: 'drop'; readonly message: MessageSelector }
  /**
   * Partitions the clients and replicas in `side` from all others. If `sparesClients` is set, only
   * the replicas are partitioned, and every client can still reach every replica.
   */
  | { readonly kind: 'cut'; readonly side: readonly string[]; readonly sparesClients?: true }
  | { readonly kind: 'heal' }
  | { readonly kind: 'crash' | 'restart' | 'promote'; readonly host: string }
  /** Sets the host's clock `offset` microseconds ahead of true time. */
  | { readonly kind: 'clock'; readonly host: string; readonly offset: Micros }
  | ({ readonly kind: 'timeout'; readonly host: string } & TimerName);

export type ActionOf<Kind extends BoardAction['kind']> = BoardAction & { readonly kind: Kind };

export interface BoardStep {
  readonly action: BoardAction;
  /** The simulated time at which the step begins. */
  readonly at: Micros;
  /** The simulated time at which the step ends. All of the step's effects have happened by then. */
  readonly until: Micros;
}

/**
 * The maximum number of replies that can be delivered within one step, at one reply per substep.
 */
export const MAX_REPLIES_PER_STEP = STEP_MICROS / SUBSTEP_MICROS - 1;

/**
 * A board's settings together with its simulation, which is all that is needed to perform an
 * action.
 */
export interface BoardSimulation {
  readonly settings: BoardSettings;
  readonly simulation: Simulation;
}

type Untimed<One = Intervention> = One extends Intervention ? Omit<One, 'at'> : never;

/**
 * Returns the interventions that connect the client to `replica`, or null if that replica is down
 * or unreachable.
 */
function connectClient(
  { settings, simulation }: BoardSimulation,
  client: string,
  replica?: string,
): Untimed[] | null {
  if (MODE_TRAITS[settings.mode].clientsCoordinate) return [];
  const asked = hostContactedBy(simulation, client);
  const host = replica ?? asked;
  if (!isUp(simulation, host) || areSeparatedByPartition(simulation, client, host)) return null;
  return host === asked ? [] : [{ kind: 'move', client, host }];
}

function isValid(request: ClientRequest): boolean {
  if (!Object.hasOwn(BOARD_KEYS, request.key)) return false;
  if (request.kind === 'check') return true;
  const { change } = request;
  if (change.kind === 'act' || !Number.isInteger(change.amount)) return false;
  const least = change.kind === 'pay' ? 1 : -LIMITS.money;
  return change.amount >= least && change.amount <= LIMITS.money;
}

function clientInterventions(
  stage: BoardSimulation,
  action: Extract<BoardAction, { client: string }>,
): Untimed[] | null {
  const { simulation, settings } = stage;
  const { client } = action;
  if (!clientIdsOf(settings).includes(client)) return null;
  const isOpen = openRequestOf(simulation, client) !== undefined;
  switch (action.kind) {
    case 'request': {
      const { request, replica } = action;
      const moves = !isOpen && isValid(request) ? connectClient(stage, client, replica) : null;
      return moves && [...moves, { kind: 'invoke', client, request }];
    }
    case 'resend': {
      const moves = isOpen ? connectClient(stage, client, action.replica) : null;
      return moves && [...moves, { kind: 'resend', client }];
    }
    case 'give-up':
      return isOpen ? [{ kind: 'give-up', client }] : null;
    case 'lose-answer': {
      const operation = requestsOf(simulation, client).length - Number(isOpen);
      const message = { class: 'answer', serves: { client, operation } } as const;
      return losesAnswer(simulation, client, operation)
        ? null
        : [{ kind: 'message', action: 'drop', message }];
    }
  }
}

/**
 * Returns whether the reply to the request's latest attempt has been dropped, or will be dropped
 * once it is sent.
 */
function losesAnswer({ run }: Simulation, client: string, operation: number): boolean {
  const latest = run.interventions.findLast((intervention) =>
    intervention.kind === 'message'
      ? !intervention.message.between && intervention.message.serves?.client === client
      : intervention.kind === 'resend' && intervention.client === client,
  );
  return latest?.kind === 'message' && latest.message.serves?.operation === operation;
}

function hostInterventions(
  { simulation, settings }: BoardSimulation,
  action: ActionOf<'crash' | 'restart' | 'promote' | 'clock'>,
): Untimed[] | null {
  const { host } = action;
  const replica = replicaOnHost(simulation, host);
  if (!replica) return null;
  if (action.kind === 'clock') {
    const { offset } = action;
    const isValidOffset = Number.isInteger(offset) && Math.abs(offset) <= LIMITS.timer;
    return isValidOffset && offset !== replica.clockOffset
      ? [{ kind: 'skew', host, offset }]
      : null;
  }
  if (!replicaIdsOf(settings).includes(host) || replica.up === (action.kind === 'restart'))
    return null;
  if (action.kind !== 'promote') return [{ kind: action.kind, host }];
  return MODE_TRAITS[settings.mode].promotes && simulation.facts(replica.slot)?.role !== 'leader'
    ? [{ kind: 'takeover', service: BOARD_SERVICE_ID, host }]
    : null;
}

function cutInterventions(
  { simulation, settings }: BoardSimulation,
  { side, sparesClients }: ActionOf<'cut'>,
): Untimed[] | null {
  const crosses = (a: string, b: string): boolean => side.includes(a) !== side.includes(b);
  if (sparesClients) {
    const replicas = replicaIdsOf(settings);
    const pairs = replicas.flatMap((from) =>
      replicas.filter((to) => crosses(from, to)).map((to): [string, string] => [from, to]),
    );
    return pairs.length > 0 ? [{ kind: 'block', pairs }] : null;
  }
  const fibres = simulation.scenario.fibres.filter(({ a, b }) => crosses(a, b)).map(({ id }) => id);
  return fibres.length > 0 ? [{ kind: 'cut', fibres }] : null;
}

const timerFor = (simulation: Simulation, { host, timer, serves, peer }: ActionOf<'timeout'>) =>
  runningTimers(simulation, host).find(
    ({ name }) =>
      name.timer === timer &&
      name.peer === peer &&
      name.serves?.client === serves?.client &&
      name.serves?.operation === serves?.operation,
  );

/**
 * Returns the interventions that carry out the action, or null if the action is not possible now.
 */
export function interventionsFor(stage: BoardSimulation, action: BoardAction): Untimed[] | null {
  const { simulation } = stage;
  if ('client' in action) return clientInterventions(stage, action);
  switch (action.kind) {
    case 'deliver':
    case 'drop': {
      const { kind, message } = action;
      const flight = findFlightBySelector(simulation, message);
      if (!flight || (kind === 'deliver' && deliveryBlocker(simulation, flight))) return null;
      return [{ kind: 'message', action: kind === 'drop' ? 'drop' : 'release', message }];
    }
    case 'cut':
      return hasCut(simulation) ? null : cutInterventions(stage, action);
    case 'heal': {
      const pairs = [...blockedPairs(simulation)];
      if (pairs.length > 0) return [{ kind: 'unblock', pairs }];
      const fibres = currentlyCutFibres(simulation).map(({ id }) => id);
      return fibres.length > 0 ? [{ kind: 'heal', fibres }] : null;
    }
    case 'timeout': {
      const running = timerFor(simulation, action);
      return running ? [{ kind: 'timeout', host: action.host, timer: running.kernelName }] : null;
    }
    case 'crash':
    case 'restart':
    case 'promote':
    case 'clock':
      return hostInterventions(stage, action);
  }
}

/**
 * Returns the clients and replicas on each side of the current partition. The side that is drawn
 * first in the diagram comes first. If the partition affects only replicas, the clients are on
 * neither side.
 */
export function sidesOfCut({ settings, simulation }: BoardSimulation): [string[], string[]] {
  const lanes = blockedPairs(simulation).length > 0 ? replicaIdsOf(settings) : boardLanes(settings);
  const others = lanes.filter((lane) => areSeparatedByPartition(simulation, lanes[0]!, lane));
  return [lanes.filter((lane) => !others.includes(lane)), others];
}

/**
 * Returns the action in canonical form, so that equivalent actions are recorded identically. Call
 * this after the action has been performed.
 */
function canonicalAction(
  stage: BoardSimulation,
  action: BoardAction,
  holdsReply: boolean,
): BoardAction {
  if (action.kind === 'cut') return { ...action, side: sidesOfCut(stage)[0] };
  if (action.kind === 'deliver')
    return { kind: 'deliver', message: action.message, ...(holdsReply && { holdsReply }) };
  if (action.kind !== 'request' && action.kind !== 'resend') return action;
  const { replica: _, ...rest } = action;
  if (MODE_TRAITS[stage.settings.mode].clientsCoordinate) return rest;
  return { ...rest, replica: hostContactedBy(stage.simulation, action.client) };
}

function play(simulation: Simulation, at: Micros, interventions: readonly Untimed[]): void {
  for (const intervention of interventions) simulation.replay({ ...intervention, at });
  simulation.runUntil(at + SUBSTEP_MICROS - 1);
}

/**
 * Performs the action without delivering any replies, and returns the time at which its step
 * begins. If the action is not possible, it returns null and changes nothing.
 */
export function beginStep(stage: BoardSimulation, action: BoardAction): Micros | null {
  const { simulation } = stage;
  const interventions = interventionsFor(stage, action);
  if (!interventions) return null;
  const deadline = action.kind === 'timeout' ? timerFor(simulation, action)!.deadline : 0;
  const at = STEP_MICROS * Math.ceil(Math.max(simulation.now + 1, deadline) / STEP_MICROS);
  play(simulation, at, interventions);
  return at;
}

/** Delivers a waiting reply in the next substep of the current step. */
export function releaseReply(simulation: Simulation, reply: Flight): void {
  const message = selectorForWaitingFlight(simulation, waitingFlights(simulation), reply);
  play(simulation, simulation.now + 1, [{ kind: 'message', action: 'release', message }]);
}

/**
 * Performs the action as one step of the simulation, and returns that step. Returns null, and
 * changes nothing, if the action is not possible.
 */
export function performStep(stage: BoardSimulation, action: BoardAction): BoardStep | null {
  const { simulation } = stage;
  const delivered = action.kind === 'deliver' && findFlightBySelector(simulation, action.message);
  const firstId = simulation.messages.sent;
  const at = beginStep(stage, action);
  if (at === null) return null;
  const replies = waitingFlights(simulation)
    .filter((sent) => delivered && sent.id >= firstId && isReplyTo(delivered, sent))
    .filter((reply) => !deliveryBlocker(simulation, reply))
    .slice(0, MAX_REPLIES_PER_STEP);
  const holdsReply = replies.length > 0 && action.kind === 'deliver' && action.holdsReply === true;
  if (!holdsReply) for (const reply of replies) releaseReply(simulation, reply);
  const until = at + STEP_MICROS - 1;
  simulation.runUntil(until);
  return { action: canonicalAction(stage, action, holdsReply), at, until };
}
