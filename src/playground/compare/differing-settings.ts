import { currentMode, isTunableMode, isConsensusMode } from '../../app/run/main-service.ts';
import type { State } from '../../app/state/state.ts';
import { raftTiming } from '../../engine/internal.ts';
import { duration } from '../../ui/text/format.ts';
import { mainService } from '../../worker/shared/groups.ts';

/**
 * Returns the settings that can differ between compared runs and that a column's heading does not
 * already show. The keys are labels, which stay in English in every language.
 */
function settingsOf(state: State): Readonly<Record<string, string>> {
  const { raft, quorum = 'strict' } = mainService(state.scenario);
  const mode = currentMode(state);
  if (!isConsensusMode(mode)) return isTunableMode(mode) ? { quorum } : {};
  const { electionTimeoutMin, heartbeat } = raftTiming(raft);
  return { 'election timeout': duration(electionTimeoutMin), heartbeat: duration(heartbeat) };
}

/**
 * Returns a text such as ", heartbeat 50 ms" that lists the settings in which the run `own` differs
 * from another compared run of the same mode.
 */
export const differingSettings = (own: State, all: readonly State[]): string =>
  Object.entries(settingsOf(own))
    .filter(([name, value]) => all.some((other) => (settingsOf(other)[name] ?? value) !== value))
    .map(([name, value]) => `, ${name} ${value}`)
    .join('');
