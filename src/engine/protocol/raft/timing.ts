import type { Micros } from '../../model.ts';

type RaftTiming = Record<'electionTimeoutMin' | 'electionTimeoutMax' | 'heartbeat', Micros>;

/** Fills in the defaults: timeouts of 150-300 ms (§9.3), heartbeats every 50 ms. */
export const raftTiming = ({
  electionTimeoutMin = 150_000,
  electionTimeoutMax = 300_000,
  heartbeat = 50_000,
}: Partial<RaftTiming> = {}): RaftTiming => ({ electionTimeoutMin, electionTimeoutMax, heartbeat });
