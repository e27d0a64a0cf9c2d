/**
 * Builds the setting changes that give a run different Raft election timeouts while keeping the
 * same leader.
 */
import { FIRST_LEADER_SETTING_PATH } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import type { SettingChange } from '../state/state.ts';

const isElectionTimeout = (path: string): boolean => path.includes('.raft.electionTimeout');

/** Returns the host that was the leader when the user injected the first fault. */
const leaderAtFirstFault = ({ interventions }: Run): string | undefined =>
  interventions.find(({ meant }) => meant?.ledBy)?.meant?.ledBy?.host;

/**
 * Returns the setting changes for an election timeout between `min` and twice `min`, as in the Raft
 * paper and etcd.
 *
 * The changes cause a replay, in which the new timeouts could elect another leader. The first fault
 * must still find the same leader, so the changes also make that host the initial leader. A
 * leadership transfer would be unreliable: with a long timeout, the first election can end too late
 * for a transfer before the fault.
 */
export function electionTimeoutChanges(run: Run, service: string, min: Micros): SettingChange[] {
  const leader = leaderAtFirstFault(run);
  return [
    { path: `services.${service}.raft.electionTimeoutMin`, value: min },
    { path: `services.${service}.raft.electionTimeoutMax`, value: 2 * min },
    ...(leader === undefined ? [] : [{ path: FIRST_LEADER_SETTING_PATH, value: leader }]),
  ];
}

/**
 * If the run sets its own election timeouts, returns the host that must be the initial leader (see
 * `electionTimeoutChanges`). Otherwise, or if no such host is known, returns undefined.
 */
export const initialLeaderForTimeouts = (run: Run): string | undefined =>
  run.settings.some(({ path }) => isElectionTimeout(path)) ? leaderAtFirstFault(run) : undefined;
