/**
 * Lists the components from which a simulation is built. The page starts with only the components
 * that Raft needs, and lazy-loads the rest.
 */
import type { KindOf } from '../datatypes/record.ts';
import { allWallets } from '../datatypes/wallet/record.ts';
import type { CallsFor } from '../kernel/calls.ts';
import type { InterceptionFor } from '../kernel/interception.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { StreamsFor } from '../kernel/streams.ts';
import type { CrdtConsistencyMeter } from '../measure/crdt-consistency.ts';
import type { MissedWrites } from '../measure/missed-writes.ts';
import type { World } from '../measure/world.ts';
import { MODE_PRESETS } from '../protocol/modes.ts';
import { runningRaft } from '../protocol/raft/plain.ts';
import type { ProtocolRecord, RunningRecord } from '../protocol/record.ts';
import type { LeadershipMeter } from '../measure/leadership.ts';
import type { InterventionMonitor } from './intervention-monitor.ts';
import type { refusedBy } from '../scenario/key-operations.ts';
import type { callPathsOf, flowing, flowsOf } from './flows.ts';
import type { readStatusAt } from './read-availability.ts';
import type { measuresIn } from '../money/missing.ts';
import type { policies } from './policies.ts';
import type { ModePresets } from '../scenario/presets.ts';
import type { Faults } from './simulation.ts';
import type { Topology } from './topology.ts';
import type { ModeSwitch } from './mode-switch.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';

interface PartsOf<P extends RunningRecord> {
  readonly protocols: Readonly<Record<string, P>>;
  readonly rules: ModePresets;
  readonly kindsOf: (service: ServiceSettings) => KindOf;
}

/**
 * The engine's full set of components. Unlike the Raft-only set, it supports mode switches,
 * retransmission and interventions on single messages.
 */
export interface FullEngineParts extends PartsOf<ProtocolRecord> {
  readonly refusedBy: typeof refusedBy;
  readonly missed: (world: World) => MissedWrites;
  readonly knowledge: (world: World) => CrdtConsistencyMeter | null;
  readonly streams: StreamsFor;
  readonly interception: InterceptionFor;
  readonly calls: (stage: Pick<Topology, 'services' | 'hosts' | 'network'>) => CallsFor;
  readonly flows: {
    readonly flowing: typeof flowing;
    readonly of: typeof flowsOf;
    readonly calls: typeof callPathsOf;
  };
  readonly messageFaults: (scenario: Scenario, kernel: Kernel) => Pick<Faults, 'messages'>;
  readonly succession: ModeSwitch;
  readonly policies: typeof policies;
  readonly Monitor: typeof InterventionMonitor;
  readonly Leadership: typeof LeadershipMeter;
  /**
   * `measuresIn` computes a run's metrics for a subset of its keys. `looksAt` predicts how a replica would answer a
   * read.
   */
  readonly partly: {
    readonly measuresIn: typeof measuresIn;
    readonly looksAt: typeof readStatusAt;
  };
}

export interface PlainParts extends PartsOf<RunningRecord> {
  /**
   * This is null because the Raft-only engine has just one data type (wallets), and so need not
   * check requests against types.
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

export type EngineParts = FullEngineParts | PlainParts;

export const hasFullEngine = (parts: EngineParts): parts is FullEngineParts =>
  parts.streams !== null;

export const plainParts: PlainParts = {
  protocols: { raft: runningRaft(null) },
  rules: MODE_PRESETS,
  kindsOf: () => allWallets,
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

export function protocolNamed<P extends RunningRecord>({ protocols }: PartsOf<P>, name: string): P {
  const found = protocols[name];
  if (!found) throw new Error(`${name} is not loaded`);
  return found;
}
