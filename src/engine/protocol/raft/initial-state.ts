import { sampleDelay } from '../../kernel/delay.ts';
import type { ProtocolSetup } from '../record.ts';
import { resolveRaftConfig } from './plain.ts';
import type { RaftConfig } from './settings.ts';
import type { RaftScenarioSettings } from './settings-schema.ts';

export function resolveReplicaConfigs(setup: ProtocolSetup): readonly RaftConfig[] {
  const { hosts } = setup;
  const config = resolveRaftConfig(setup);
  const { elapsed, start } = setup.settings as RaftScenarioSettings;
  if (elapsed === undefined && start === undefined) return hosts.map(() => config);
  // A run can start as if the replicas last heard from a leader some time ago. Sample the part of
  // that time that all replicas share (`common`). Each replica may add its own offset to it.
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
