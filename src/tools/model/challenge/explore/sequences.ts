/** Moves in an order that chance rarely draws, each waiting for the effect of the last. None names a message. */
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
  /** Runs for `time`, until `isEnough`, or until the replicas are idle. */
  readonly runFor: (time: Micros, isEnough?: () => boolean) => void;
  readonly isOver: () => boolean;
}

export type Sequence = (turn: TimedTurn) => void;

function endMessageFaults({ execution: { faults } }: Turn): void {
  faults.filters = [];
  faults.setPairs('hold', NONE);
}

/** Returns false if nobody took over. */
function awaitTakeover({ execution, runFor }: TimedTurn): boolean {
  const { coordinator } = execution;
  runFor(2 * longestTimer(execution) + ms(250), () => execution.coordinator !== coordinator);
  return execution.coordinator !== coordinator;
}

/** Waits until the answer has reached its client, since a request sent earlier may be ordered before the write. */
function awaitConfirmation({ execution: { simulation }, runFor }: TimedTurn): void {
  const confirmed = (): number =>
    simulation.history.filter(({ outcome }) => outcome === 'ok').length;
  const known = confirmed();
  runFor(ms(800), () => confirmed() > known);
}

/** Repairs the network, and waits for a coordinator if there has been none. */
function startAfresh(turn: TimedTurn): void {
  endMessageFaults(turn);
  turn.execution.faults.setPairs('block', NONE);
  if (turn.execution.coordinator === null) awaitTakeover(turn);
}

/** Lets a few replicas lead in turn, each for a moment, so that their logs come to differ. */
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

/** A leader writes to a minority, loses those entries to its successor, and leads again with what it still remembers. */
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
  // Only the former leader reaches a majority, so of five replicas no other can win.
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

/** One replica loses sight of the leader and takes over. The old leader is asked as soon as the new one has written. */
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

/** Cuts a replica off between two rounds of a request, so that its last round reaches only a minority. */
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

/** Gives the replicas time to recover and to answer, so that clients get to see what has gone wrong. */
export const letClientsLook: Sequence = (turn) => {
  const { execution, dice, runFor } = turn;
  for (let left = dice.between(1, 2); left > 0 && !turn.isOver(); left--) {
    calm(turn);
    if (dice.chance(60)) runFor(longestTimer(execution) + ms(250));
    probe(turn);
    runFor(ms(600));
  }
};
