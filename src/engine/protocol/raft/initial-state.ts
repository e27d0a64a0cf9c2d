import { sampleDelay } from '../../kernel/delay.ts';
import type { ProtocolSetup } from '../record.ts';
import { resolveRaftConfig } from './plain.ts';
import type { RaftConfig } from './settings.ts';
import type { RaftScenarioSettings } from './settings-schema.ts';

/**
 * Returns each replica's Raft configuration, including any starting term, log and timer that the
 * scenario gives it.
 */
export function resolveReplicaConfigs(setup: ProtocolSetup): readonly RaftConfig[] {
  const { hosts } = setup;
  const config = resolveRaftConfig(setup);
  const { elapsed, start } = setup.settings as RaftScenarioSettings;
  if (elapsed === undefined && start === undefined) return hosts.map(() => config);
  // A scenario can start with the election timers partly run down. `elapsed` is the distribution of
  // the time already passed. Sample it once for all replicas (`common`), and add each replica's own
  // offset below.
  const common = elapsed ? sampleDelay(elapsed, setup.draw('elapsed')) : 0;
  return hosts.map((host) => {
    const { term, votedFor, log = [], elapsed: own = 0, timeout } = start?.[host] ?? {};
    const past = {
      term: term ?? log.at(-1) ?? 0,
      ...(votedFor && { votedFor: hosts.indexOf(votedFor) }),
      log,
      elapsed: common + own,
      ...(timeout && { timeout }),
    };
    return { ...config, past };
  });
}
