/**
 * The minimum code needed to run Raft. It is kept small because it is in the first bundle that the
 * app loads, which has no other protocol.
 */
import { replicaIdsOnHosts } from '../record.ts';
import type { ProtocolSetup, BasicProtocolRecord } from '../record.ts';
import { createRegisterMachine, crdtAuthorIdBase } from '../state-machine/register.ts';
import { inspectRaft } from './inspect.ts';
import { createRaft } from './raft.ts';
import { DEFAULT_CLOCK_DRIFT_PPM, raftConfig } from './settings.ts';
import type { RaftConfig } from './settings.ts';
import type { RaftExtension } from './state.ts';
import type { RaftScenarioSettings } from './settings-schema.ts';

export function resolveRaftConfig({
  hosts,
  settings,
}: Pick<ProtocolSetup, 'hosts' | 'settings'>): RaftConfig {
  const { members, shipEvery, ...own } = settings as RaftScenarioSettings;
  const voters = members && { voters: replicaIdsOnHosts(hosts, members) };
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
 * Creates Raft's protocol record, through which the engine builds and inspects Raft replicas.
 * Without an `extension`, the replicas support neither snapshots nor membership changes.
 */
export const createBasicRaftRecord = (
  extension: RaftExtension | null,
  replicaConfigs = identicalConfigs,
): BasicProtocolRecord => ({
  name: 'raft',
  build: (setup) => ({
    protocol: createRaft(
      createRegisterMachine(setup.initial, setup.kindOf, crdtAuthorIdBase(setup.hosts.length, 0)),
      extension,
    ),
    configs: replicaConfigs(setup),
    syncInterval: 0,
  }),
  // The type cast is safe: `inside` is only called with the state of Raft replicas.
  inside: (state) => inspectRaft(state as Parameters<typeof inspectRaft>[0]),
  owners: ({ hosts }) => [...hosts.keys()],
  deciders: (setup) => resolveRaftConfig(setup).voters,
  driftBound: ({ settings }) =>
    (settings as RaftScenarioSettings).driftBound ?? DEFAULT_CLOCK_DRIFT_PPM,
});
