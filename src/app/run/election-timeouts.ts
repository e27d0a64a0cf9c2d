/** The change of settings that gives a run other election timeouts, and the same leader. */
import { FIRST_LEADER } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import type { SettingChange } from '../state/state.ts';

const isElectionTimeout = (path: string): boolean => path.includes('.raft.electionTimeout');

/** Who led when the first fault was made. */
const leaderOfFaults = ({ interventions }: Run): string | undefined =>
  interventions.find(({ meant }) => meant?.ledBy)?.meant?.ledBy?.host;

/**
 * A timeout is drawn from `min` up to twice that, as in the Raft paper and etcd. A long one can end the first election
 * too late for a transfer of leadership before the first fault, so that fault's leader stands first.
 */
export function timeoutChanges(run: Run, service: string, min: Micros): SettingChange[] {
  const leader = leaderOfFaults(run);
  return [
    { path: `services.${service}.raft.electionTimeoutMin`, value: min },
    { path: `services.${service}.raft.electionTimeoutMax`, value: 2 * min },
    ...(leader === undefined ? [] : [{ path: FIRST_LEADER, value: leader }]),
  ];
}

/** The first leader that a run's own timeouts call for, if any. */
export const leaderUnderTimeouts = (run: Run): string | undefined =>
  run.settings.some(({ path }) => isElectionTimeout(path)) ? leaderOfFaults(run) : undefined;
