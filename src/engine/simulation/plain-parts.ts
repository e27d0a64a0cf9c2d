/**
 * Lists the components from which a simulation is built. The page starts with only the components
 * that Raft needs, and lazy-loads the rest.
 */
import type { DataKindLookup } from '../datatypes/record.ts';
import { walletKindForEveryKey } from '../datatypes/wallet/record.ts';
import type { CallBuilderFactory } from '../kernel/calls.ts';
import type { InterceptionFactory } from '../kernel/interception.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TcpStreamsFactory } from '../kernel/streams.ts';
import type { CrdtConsistencyMeter } from '../measure/crdt-consistency.ts';
import type { MissedWriteTracker } from '../measure/missed-writes.ts';
import type { IndexedScenario } from '../measure/world.ts';
import { MODE_PRESETS } from '../protocol/modes.ts';
import { createBasicRaftRecord } from '../protocol/raft/plain.ts';
import type { ProtocolRecord, BasicProtocolRecord } from '../protocol/record.ts';
import type { LeadershipMeter } from '../measure/leadership.ts';
import type { InterventionMonitor } from './intervention-monitor.ts';
import type { findUnsupportedTarget } from '../scenario/key-operations.ts';
import type {
  serviceCallTrackerOf,
  createServiceCallClients,
  createServiceCallQueries,
} from './flows.ts';
import type { createReadStatusPredictor } from './read-availability.ts';
import type { measuresOfSubset } from '../money/missing.ts';
import type { policySupport } from './policies.ts';
import type { ModePresets } from '../scenario/presets.ts';
import type { Faults } from './simulation.ts';
import type { Topology } from './topology.ts';
import type { MeasuringObservers } from './measuring.ts';
import type { ModeTransitionFactory } from './mode-switch.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';

interface PartsOf<P extends BasicProtocolRecord> {
  readonly protocols: Readonly<Record<string, P>>;
  readonly rules: ModePresets;
  readonly kindsOf: (service: ServiceSettings) => DataKindLookup;
  /** If this is null, the simulation has no metrics and no event log. */
  readonly measuring: MeasuringObservers | null;
}

/**
 * The engine's full set of components. Unlike the Raft-only set, it supports mode switches,
 * retransmission and interventions on single messages.
 */
export interface FullEngineParts extends PartsOf<ProtocolRecord> {
  readonly refusedBy: typeof findUnsupportedTarget;
  readonly missed: (world: IndexedScenario) => MissedWriteTracker;
  readonly knowledge: (world: IndexedScenario) => CrdtConsistencyMeter | null;
  readonly streams: TcpStreamsFactory;
  readonly interception: InterceptionFactory;
  readonly calls: (stage: Pick<Topology, 'services' | 'hosts' | 'network'>) => CallBuilderFactory;
  readonly flows: {
    readonly flowing: typeof createServiceCallClients;
    readonly of: typeof createServiceCallQueries;
    readonly calls: typeof serviceCallTrackerOf;
  };
  readonly messageFaults: (scenario: Scenario, kernel: Kernel) => Pick<Faults, 'messages'>;
  readonly succession: ModeTransitionFactory;
  readonly policies: typeof policySupport;
  readonly Monitor: typeof InterventionMonitor;
  readonly Leadership: typeof LeadershipMeter;
  /**
   * `measuresIn` computes a run's metrics for a subset of its keys. `looksAt` predicts how a replica would answer a
   * read.
   */
  readonly partly: {
    readonly measuresIn: typeof measuresOfSubset;
    readonly looksAt: typeof createReadStatusPredictor;
  };
}

export interface RaftOnlyEngineParts extends PartsOf<BasicProtocolRecord> {
  /**
   * The check that a request suits its key's data type. It is null because this engine has only one
   * data type, wallets.
   */
  readonly refusedBy: null;
  readonly missed: null;
  readonly knowledge: null;
  readonly streams: null;
  readonly interception: null;
  readonly calls: null;
  readonly flows: null;
  readonly messageFaults: null;
  readonly partly: null;
  readonly policies: null;
  readonly Monitor: null;
  readonly Leadership: null;
}

/**
 * The components from which a simulation is built: either all of them, or only those that Raft
 * needs.
 */
export type EngineParts = FullEngineParts | RaftOnlyEngineParts;

export const hasFullEngine = (parts: EngineParts): parts is FullEngineParts =>
  parts.streams !== null;

export const raftOnlyEngineParts: RaftOnlyEngineParts = {
  protocols: { raft: createBasicRaftRecord(null) },
  rules: MODE_PRESETS,
  kindsOf: () => walletKindForEveryKey,
  measuring: null,
  refusedBy: null,
  missed: null,
  knowledge: null,
  streams: null,
  interception: null,
  calls: null,
  flows: null,
  messageFaults: null,
  partly: null,
  policies: null,
  Monitor: null,
  Leadership: null,
};

export function getProtocolRecord<P extends BasicProtocolRecord>(
  { protocols }: Pick<PartsOf<P>, 'protocols'>,
  name: string,
): P {
  const found = protocols[name];
  if (!found) throw new Error(`${name} is not loaded`);
  return found;
}
