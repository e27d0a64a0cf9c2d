/** The minimum code needed to run Raft. Raft is the only protocol in the page's initial bundle. */
import { replicasOn } from '../record.ts';
import type { ProtocolSetup, RunningRecord } from '../record.ts';
import { createRegisters, writerOf } from '../state-machine/register.ts';
import { inspectRaft } from './inspect.ts';
import { createRaft } from './raft.ts';
import { DRIFT_BOUND, raftConfig } from './settings.ts';
import type { RaftConfig } from './settings.ts';
import type { RaftExtension } from './state.ts';
import type { RaftScenarioSettings } from './settings-schema.ts';

export function resolveRaftConfig({
  hosts,
  settings,
}: Pick<ProtocolSetup, 'hosts' | 'settings'>): RaftConfig {
  const { members, shipEvery, ...own } = settings as RaftScenarioSettings;
  const voters = members && { voters: replicasOn(hosts, members) };
  const config = raftConfig([...hosts.keys()], { ...own, ...voters });
  if (!shipEvery) return config;
  const intervals = new Map(Object.entries(shipEvery));
  return { ...config, shipEvery: hosts.map((host) => intervals.get(host) ?? 0) };
}

const identicalConfigs = (setup: ProtocolSetup): readonly RaftConfig[] => {
  const config = resolveRaftConfig(setup);
  return setup.hosts.map(() => config);
};

/**
 * Describes how the engine creates and inspects Raft replicas. Without an `extension`, they support neither snapshots
 * nor membership changes.
 */
export const runningRaft = (
  extension: RaftExtension | null,
  replicaConfigs = identicalConfigs,
): RunningRecord => ({
  name: 'raft',
  build: (setup) => ({
    protocol: createRaft(
      createRegisters(setup.initial, setup.kindOf, writerOf(setup.hosts.length, 0)),
      extension,
    ),
    configs: replicaConfigs(setup),
    syncInterval: 0,
  }),
  // The type cast is safe: `inside` is only called with the state of Raft replicas.
  inside: (state) => inspectRaft(state as Parameters<typeof inspectRaft>[0]),
  owners: ({ hosts }) => [...hosts.keys()],
  deciders: (setup) => resolveRaftConfig(setup).voters,
  driftBound: ({ settings }) => (settings as RaftScenarioSettings).driftBound ?? DRIFT_BOUND,
});
