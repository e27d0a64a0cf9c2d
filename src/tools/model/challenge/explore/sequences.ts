/**
 * Scripted sequences of faults and requests for the search for bugs. They reach situations that
 * random moves rarely produce, because each step waits for the effect of the previous step. They do
 * not depend on the protocol's message types, so they work for any user's code.
 */
import type { Micros } from '../../../../engine/model.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import {
  NO_PAIRS,
  sendRequestTo,
  sendRequestToLeader,
  stopMessageFaults,
  presumedLeaderOf,
  isolateLeader,
  allReplicaIds,
  longestTimerDuration,
  pickMinorityContaining,
  probeAllReplicas,
  crossesPartition,
  pickTargetReplica,
} from './moves.ts';
import type { MoveContext } from './moves.ts';

export interface SequenceContext extends MoveContext {
  /**
   * Advances the simulation by `time`. It stops early if `isEnough` returns true or the replicas
   * are idle.
   */
  readonly runFor: (time: Micros, isEnough?: () => boolean) => void;
  readonly isOver: () => boolean;
}

/** A scripted series of faults and requests, which advances the simulation between them. */
export type MoveSequence = (turn: SequenceContext) => void;

function endMessageFaults({ execution: { faults } }: MoveContext): void {
  faults.filters = [];
  faults.setPairs('hold', NO_PAIRS);
}

/** Waits for a new leader, and returns false if none appears within about two election timeouts. */
function awaitTakeover({ execution, runFor }: SequenceContext): boolean {
  const { coordinator } = execution;
  runFor(
    2 * longestTimerDuration(execution) + ms(250),
    () => execution.coordinator !== coordinator,
  );
  return execution.coordinator !== coordinator;
}

/**
 * Waits until a client has received a successful reply, which confirms its write. Only a read that
 * starts after the confirmation can be stale. An earlier read may legally return the old value.
 */
function awaitConfirmation({ execution: { simulation }, runFor }: SequenceContext): void {
  const confirmed = (): number =>
    simulation.history.filter(({ outcome }) => outcome === 'ok').length;
  const known = confirmed();
  runFor(ms(800), () => confirmed() > known);
}

/** Repairs the network and, if there has been no leader yet, waits for an election. */
function startAfresh(turn: SequenceContext): void {
  endMessageFaults(turn);
  turn.execution.faults.setPairs('block', NO_PAIRS);
  if (turn.execution.coordinator === null) awaitTakeover(turn);
}

/** Forces up to three quick changes of leader, so that the replicas' logs diverge. */
export const changeLeaders: MoveSequence = (turn) => {
  const { dice, runFor } = turn;
  endMessageFaults(turn);
  for (let left = dice.between(1, 3); left > 0 && !turn.isOver(); left--) {
    const kind = dice.oneOf(['alone', 'alone', 'brief', 'long']);
    if (dice.chance(kind === 'alone' ? 75 : 40)) sendRequestToLeader(turn);
    if (kind === 'brief') runFor(ms(dice.between(10, 120)));
    if (kind === 'long') awaitConfirmation(turn);
    isolateLeader(turn);
    awaitTakeover(turn);
  }
  if (dice.chance(50)) runFor(ms(800));
};

/**
 * Makes the same replica leader twice. In its first term, it replicates some entries to only a
 * minority. Its successor overwrites those entries, and then it wins a new election. This exposes
 * any state that the leader wrongly keeps from its first term.
 */
export const reelectFormerLeader: MoveSequence = (turn) => {
  const { execution, dice, runFor } = turn;
  const { faults } = execution;
  const askTwice = (replica: number): void => {
    sendRequestTo(turn, replica, 10);
    runFor(ms(5));
    sendRequestTo(turn, replica, 10);
  };
  startAfresh(turn);
  const former = presumedLeaderOf(turn);
  const side = pickMinorityContaining(turn, former, 'largest');
  faults.setPairs('block', crossesPartition(side));
  if (dice.chance(50)) faults.setPairs('hold', (from, to) => side.has(from) && to === former);
  askTwice(former);
  if (!awaitTakeover(turn)) return;
  const successor = presumedLeaderOf(turn);
  if (dice.chance(80)) sendRequestTo(turn, successor, 10);
  faults.setPairs('block', (from, to) => from !== successor && to !== successor);
  runFor(ms(400));
  // Keep only the former leader's connections, except the one to its successor. No other replica
  // can then reach a majority and win the election.
  faults.setPairs(
    'block',
    (from, to) => (from !== former && to !== former) || from === successor || to === successor,
  );
  if (!awaitTakeover(turn) && !awaitTakeover(turn)) return;
  const reached = pickMinorityContaining(turn, former, 'largest');
  faults.setPairs('block', (from, to) => from === former && !reached.has(to));
  faults.setPairs('hold', NO_PAIRS);
  askTwice(former);
  runFor(ms(400));
};

/**
 * Disconnects one follower from the leader so that the follower takes over. As soon as the new
 * leader has confirmed a write, a request goes to the old leader, which may answer with stale data.
 */
export const sendRequestToStaleLeader: MoveSequence = (turn) => {
  const { execution, dice, runFor } = turn;
  startAfresh(turn);
  const old = presumedLeaderOf(turn);
  const rival = dice.oneOf(allReplicaIds(turn).toSpliced(old, 1));
  const pair = new Set([old, rival]);
  execution.faults.setPairs('block', (from, to) => pair.has(from) && pair.has(to) && from !== to);
  if (!awaitTakeover(turn)) return;
  execution.faults.setPairs('block', crossesPartition(new Set([old])));
  sendRequestTo(turn, presumedLeaderOf(turn), 0);
  awaitConfirmation(turn);
  sendRequestTo(turn, old, 75);
  runFor(ms(300));
};

/**
 * Cuts a replica off in the middle of a request that needs several rounds of messages, so that the
 * last round reaches only a minority.
 */
export const interruptRequests: MoveSequence = (turn) => {
  const { execution, dice, runFor } = turn;
  endMessageFaults(turn);
  for (let left = dice.between(1, 3); left > 0 && !turn.isOver(); left--) {
    const replica = pickTargetReplica(turn);
    const { broadcasts } = execution;
    execution.faults.setPairs('block', NO_PAIRS);
    sendRequestTo(turn, replica, 50);
    runFor(ms(300), () => execution.broadcasts > broadcasts);
    execution.faults.setPairs(
      'block',
      crossesPartition(pickMinorityContaining(turn, execution.actor)),
    );
    runFor(ms(300));
  }
};

/**
 * Gives the replicas time to recover and then sends requests to all of them, so that inconsistent
 * state becomes visible to clients.
 */
export const recoverAndProbe: MoveSequence = (turn) => {
  const { execution, dice, runFor } = turn;
  for (let left = dice.between(1, 2); left > 0 && !turn.isOver(); left--) {
    stopMessageFaults(turn);
    if (dice.chance(60)) runFor(longestTimerDuration(execution) + ms(250));
    probeAllReplicas(turn);
    runFor(ms(600));
  }
};
