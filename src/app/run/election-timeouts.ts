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
 * Returns the changes that set the election timeout to a range from `min` to twice `min`, as in the
 * Raft paper and etcd.
 *
 * The changes also make the host that led at the first fault the initial leader. With a long
 * timeout, the first election could otherwise end too late to transfer leadership to that host
 * before the fault.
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
 * Returns the host that must be the initial leader because the run sets its own election timeouts.
 * Returns undefined if there is no such host.
 */
export const initialLeaderForTimeouts = (run: Run): string | undefined =>
  run.settings.some(({ path }) => isElectionTimeout(path)) ? leaderAtFirstFault(run) : undefined;
