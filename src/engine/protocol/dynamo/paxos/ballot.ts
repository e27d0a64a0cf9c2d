/** Ballots, the proposal numbers of Paxos: totally ordered, and never used twice. */
import type { Micros, ReplicaId } from '../../../model.ts';

/** A Paxos ballot: a proposal number, and the proposer's id to break ties. */
export type Ballot = readonly [number: number, proposer: ReplicaId];

/** A placeholder that is lower than any ballot that a proposer uses. */
export const NO_BALLOT: Ballot = [0, -1];

export const compareBallots = (a: Ballot, b: Ballot): number => a[0] - b[0] || a[1] - b[1];

export const isHigherBallot = (a: Ballot, b: Ballot): boolean => compareBallots(a, b) > 0;
export const higherBallot = (a: Ballot, b: Ballot): Ballot => (isHigherBallot(b, a) ? b : a);

const MILLISECOND: Micros = 1000;

/**
 * Returns a ballot that is higher than `known`. As in Cassandra, its number comes from the clock
 * (here in milliseconds), so that a first attempt usually outranks all earlier ballots. Safety does
 * not depend on the clock.
 */
export function ballotAbove(known: Ballot, now: Micros, proposer: ReplicaId): Ballot {
  return [Math.max(Math.floor(now / MILLISECOND), known[0] + 1), proposer];
}

/** Converts a ballot's number back to the clock time from which it was derived. */
export const ballotTime = ([number]: Ballot): Micros => number * MILLISECOND;
