import type { Micros } from '../../model.ts';

type RaftTiming = Record<'electionTimeoutMin' | 'electionTimeoutMax' | 'heartbeat', Micros>;

/**
 * Returns Raft's timers with the defaults filled in: an election timeout of 150 to 300 ms (§9.3 of
 * the paper), and a heartbeat every 50 ms.
 */
export const raftTiming = ({
  electionTimeoutMin = 150_000,
  electionTimeoutMax = 300_000,
  heartbeat = 50_000,
}: Partial<RaftTiming> = {}): RaftTiming => ({ electionTimeoutMin, electionTimeoutMax, heartbeat });
