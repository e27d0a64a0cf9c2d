/** The timers with which a level is measured. The report prints them as settings for etcd or Cassandra. */
import type { DecisionInput } from './decision.ts';

/**
 * The longest election timeout that is used. With a longer one, an election would not finish before
 * the simulated failure ends.
 */
const ELECTION_MAX_MS = 5000;

/**
 * Returns Raft's timers according to etcd's tuning guide: a heartbeat of about the longest round
 * trip between members, and an election timeout of ten heartbeats. Neither is lower than etcd's
 * default, which allows for slow disks.
 */
export function raftTimersOf({ sites, roundTripsMs }: DecisionInput) {
  const hasReplicas = (_: unknown, i: number): boolean => sites[i]!.replicas > 0;
  const trips = roundTripsMs.filter(hasReplicas).flatMap((row) => row.filter(hasReplicas));
  const advisedMs = 100 * Math.ceil(Math.max(100, ...trips) / 10);
  const electionMs = Math.min(ELECTION_MAX_MS, advisedMs);
  return { heartbeatMs: electionMs / 10, electionMs, advisedMs };
}

/**
 * Returns Cassandra's default timeouts for plain reads and writes. The write timeout is raised if
 * the clients' deadline is longer. `suspectMs`, for the failure detector, is specific to the
 * simulator.
 */
export const dynamoTimersOf = ({ deadline }: DecisionInput) => ({
  writeMs: Math.max(2000, Math.ceil(deadline / 1000)),
  readMs: 5000,
  suspectMs: 300,
});
