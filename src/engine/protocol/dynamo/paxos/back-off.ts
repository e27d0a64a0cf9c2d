/**
 * Computes how long a Paxos proposer waits after losing to a higher ballot. The wait is random, so
 * that two proposers do not keep pre-empting each other forever.
 */
import type { Micros } from '../../../model.ts';
import { UNMEASURED_ROUND_TRIP } from '../round-trips.ts';
import type { DynamoStep } from '../types.ts';
import type { Proposer } from './types.ts';

const SHORTEST_ROUND: Micros = 2000;
/**
 * One Paxos attempt takes at most this many rounds, each of one round trip. The same number of
 * round trips is the upper bound on the first backoff.
 */
const ROUNDS = 4;

/**
 * Returns the duration of one Paxos round, which is the measured round-trip time to the nearest
 * majority of acceptors.
 */
function roundTime({ state }: DynamoStep, { acceptors, quorum }: Proposer): Micros {
  const measured = acceptors
    .map((acceptor) => (acceptor === state.self ? 0 : state.peerRoutes[acceptor]!.roundTrip))
    .filter((roundTrip) => roundTrip !== UNMEASURED_ROUND_TRIP.roundTrip)
    .toSorted((a, b) => a - b);
  return Math.max(
    SHORTEST_ROUND,
    Math.round(measured.slice(0, quorum[0]!.requiredCount).at(-1) ?? 0),
  );
}

/**
 * Returns the minimum and maximum backoff after losing to a higher ballot. The first backoff lasts
 * one to four round trips. The maximum doubles with each further loss, up to a quarter of the write
 * timeout. If `contentionBackoff` is set, a fixed range is used instead.
 */
export function backOffRange(step: DynamoStep, proposer: Proposer): readonly [Micros, Micros] {
  const { contentionBackoff } = step.config;
  if (contentionBackoff !== undefined) return [1, contentionBackoff];
  const round = roundTime(step, proposer);
  const longest = Math.max(ROUNDS * round, Math.floor(step.config.writeTimeout / 4));
  const doubling = 1 << Math.min(proposer.ballotsLost, 16);
  return [round, Math.min(ROUNDS * round * doubling, longest)];
}
