/**
 * Finds out who would vote for a server, by running the real protocol on a copy of the simulation.
 * The server is made to time out. Then all deliverable vote requests and replies are delivered,
 * oldest first.
 */
import type { Flight } from '../../../engine/kernel/ports.ts';
import type { RaftNote } from '../../../engine/protocol/raft/messages.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { beginStep, releaseReply } from '../actions.ts';
import type { BoardSimulation } from '../actions.ts';
import { deliverableFlights } from '../messages.ts';
import { replicaIdsOf } from '../settings.ts';
import { isUp, replicaOnHost } from '../situation.ts';

type Refusal = Extract<RaftNote, { kind: 'refused-vote' }>;

/**
 * A server's response to a vote request: the vote, or the reason for refusing it. A server that
 * does not answer is either `down`, or `cut` off from the candidate.
 */
export type VoteResponse = 'granted' | Refusal['why'] | 'down' | 'cut';

export interface Election {
  /** The term for which the candidate requests votes. */
  readonly term: number;
  /** Each replica's vote, in replica order. The candidate votes for itself. */
  readonly votes: readonly VoteResponse[];
  /**
   * Whether the candidate is the leader once all replies have arrived. A reply with a higher term
   * makes it step down, even after it has won a majority.
   */
  readonly wins: boolean;
}

/**
 * Delivers vote requests and their replies until none are left, and returns the delivered messages.
 * Older messages, whose ids are below `firstId`, are left alone.
 */
function deliverVotes(simulation: Simulation, firstId: number): Flight[] {
  const delivered: Flight[] = [];
  for (;;) {
    const round = deliverableFlights(simulation).filter(
      ({ id, messageClass, serves }) => id >= firstId && messageClass === 'vote' && serves === 0,
    );
    if (round.length === 0) return delivered;
    for (const flight of round) releaseReply(simulation, flight);
    delivered.push(...round);
  }
}

/**
 * Simulates the election that `host` would start if it timed out now. Returns null if the server is
 * down or is already the leader.
 */
export function simulateElection(
  { settings, simulation: now }: BoardSimulation,
  host: string,
): Election | null {
  const { slot } = replicaOnHost(now, host)!;
  const facts = now.facts(slot);
  if (!facts || facts.role === 'leader') return null;
  const simulation = now.clone();
  const timeout = { kind: 'timeout', host, timer: 'election' } as const;
  if (beginStep({ settings, simulation }, timeout) === null) return null;
  const delivered = deliverVotes(simulation, now.messages.sent);
  const votes = replicaIdsOf(settings).map((voter): VoteResponse => {
    if (voter === host) return 'granted';
    const voterSlot = replicaOnHost(now, voter)!.slot;
    const reply = delivered.findLast(({ from }) => from === voterSlot);
    if (!reply) return isUp(now, voter) ? 'cut' : 'down';
    if ((reply.payload as { readonly granted: boolean }).granted) return 'granted';
    const { note } = simulation.notes.findLast(
      (record) => record.slot === voterSlot && record.note.kind === 'refused-vote',
    )!;
    return (note as Refusal).why;
  });
  return { term: facts.term + 1, votes, wins: simulation.facts(slot)?.role === 'leader' };
}
