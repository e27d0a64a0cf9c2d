/**
 * Scripted sequences of faults and requests for the search for bugs. They reach situations that
 * random moves rarely produce, because each step waits for the effect of the previous step. They do
 * not depend on the protocol's message types, so they work for any user's code.
 */
import type { Micros } from '../../../../engine/model.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import {
  NONE,
  ask,
  askCoordinator,
  calm,
  coordinatorOf,
  depose,
  idsOf,
  longestTimer,
  minorityAround,
  probe,
  splitOff,
  target,
} from './moves.ts';
import type { Turn } from './moves.ts';

export interface TimedTurn extends Turn {
  /**
   * Advances the simulation by `time`. It stops early if `isEnough` returns true or the replicas
   * are idle.
   */
  readonly runFor: (time: Micros, isEnough?: () => boolean) => void;
  readonly isOver: () => boolean;
}

export type Sequence = (turn: TimedTurn) => void;

function endMessageFaults({ execution: { faults } }: Turn): void {
  faults.filters = [];
  faults.setPairs('hold', NONE);
}

/** Waits for a new leader, and returns false if none appears within about two election timeouts. */
function awaitTakeover({ execution, runFor }: TimedTurn): boolean {
  const { coordinator } = execution;
  runFor(2 * longestTimer(execution) + ms(250), () => execution.coordinator !== coordinator);
  return execution.coordinator !== coordinator;
}

/**
 * Waits until a client has received a successful reply. A request that is sent before that reply
 * may legally be ordered before the write, so it could not expose a stale read.
 */
function awaitConfirmation({ execution: { simulation }, runFor }: TimedTurn): void {
  const confirmed = (): number =>
    simulation.history.filter(({ outcome }) => outcome === 'ok').length;
  const known = confirmed();
  runFor(ms(800), () => confirmed() > known);
}

/** Repairs the network and, if there has been no leader yet, waits for an election. */
function startAfresh(turn: TimedTurn): void {
  endMessageFaults(turn);
  turn.execution.faults.setPairs('block', NONE);
  if (turn.execution.coordinator === null) awaitTakeover(turn);
}

/** Forces up to three quick changes of leader, so that the replicas' logs diverge. */
export const changeLeaders: Sequence = (turn) => {
  const { dice, runFor } = turn;
  endMessageFaults(turn);
  for (let left = dice.between(1, 3); left > 0 && !turn.isOver(); left--) {
    const kind = dice.oneOf(['alone', 'alone', 'brief', 'long']);
    if (dice.chance(kind === 'alone' ? 75 : 40)) askCoordinator(turn);
    if (kind === 'brief') runFor(ms(dice.between(10, 120)));
    if (kind === 'long') awaitConfirmation(turn);
    depose(turn);
    awaitTakeover(turn);
  }
  if (dice.chance(50)) runFor(ms(800));
};

/**
 * Makes a leader replicate entries to a minority only, lose them to its successor, and then win a
 * new election. This exposes state that the leader wrongly keeps from its earlier term.
 */
export const bringLeaderBack: Sequence = (turn) => {
  const { execution, dice, runFor } = turn;
  const { faults } = execution;
  const askTwice = (replica: number): void => {
    ask(turn, replica, 10);
    runFor(ms(5));
    ask(turn, replica, 10);
  };
  startAfresh(turn);
  const former = coordinatorOf(turn);
  const side = minorityAround(turn, former, 'largest');
  faults.setPairs('block', splitOff(side));
  if (dice.chance(50)) faults.setPairs('hold', (from, to) => side.has(from) && to === former);
  askTwice(former);
  if (!awaitTakeover(turn)) return;
  const successor = coordinatorOf(turn);
  if (dice.chance(80)) ask(turn, successor, 10);
  faults.setPairs('block', (from, to) => from !== successor && to !== successor);
  runFor(ms(400));
  // Let only the former leader reach a majority, so that no other of the five replicas can win the
  // election.
  faults.setPairs(
    'block',
    (from, to) => (from !== former && to !== former) || from === successor || to === successor,
  );
  if (!awaitTakeover(turn) && !awaitTakeover(turn)) return;
  const reached = minorityAround(turn, former, 'largest');
  faults.setPairs('block', (from, to) => from === former && !reached.has(to));
  faults.setPairs('hold', NONE);
  askTwice(former);
  runFor(ms(400));
};

/**
 * Disconnects one follower from the leader so that the follower takes over. As soon as the new
 * leader has confirmed a write, a request goes to the old leader, which may answer with stale data.
 */
export const askStaleLeader: Sequence = (turn) => {
  const { execution, dice, runFor } = turn;
  startAfresh(turn);
  const old = coordinatorOf(turn);
  const rival = dice.oneOf(idsOf(turn).toSpliced(old, 1));
  const pair = new Set([old, rival]);
  execution.faults.setPairs('block', (from, to) => pair.has(from) && pair.has(to) && from !== to);
  if (!awaitTakeover(turn)) return;
  execution.faults.setPairs('block', splitOff(new Set([old])));
  ask(turn, coordinatorOf(turn), 0);
  awaitConfirmation(turn);
  ask(turn, old, 75);
  runFor(ms(300));
};

/**
 * Cuts a replica off between two rounds of a request's messages, so that the last round reaches
 * only a minority.
 */
export const interruptRequests: Sequence = (turn) => {
  const { execution, dice, runFor } = turn;
  endMessageFaults(turn);
  for (let left = dice.between(1, 3); left > 0 && !turn.isOver(); left--) {
    const replica = target(turn);
    const { broadcasts } = execution;
    execution.faults.setPairs('block', NONE);
    ask(turn, replica, 50);
    runFor(ms(300), () => execution.broadcasts > broadcasts);
    execution.faults.setPairs('block', splitOff(minorityAround(turn, execution.actor)));
    runFor(ms(300));
  }
};

/**
 * Gives the replicas time to recover and then sends requests to all of them, so that inconsistent
 * state becomes visible to clients.
 */
export const letClientsLook: Sequence = (turn) => {
  const { execution, dice, runFor } = turn;
  for (let left = dice.between(1, 2); left > 0 && !turn.isOver(); left--) {
    calm(turn);
    if (dice.chance(60)) runFor(longestTimer(execution) + ms(250));
    probe(turn);
    runFor(ms(600));
  }
};
