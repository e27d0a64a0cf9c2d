/**
 * What a simulation is composed of. A page that begins with a built-in stage composes it of Raft alone, and
 * carries no code of the rest until a run asks for it.
 */
import type { KindOf } from '../data/record.ts';
import { allWallets } from '../data/wallet/record.ts';
import type { CallsFor } from '../kernel/calls.ts';
import type { InterceptionFor } from '../kernel/interception.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { StreamsFor } from '../kernel/streams.ts';
import type { Knowledge } from '../measure/knowledge.ts';
import type { Missed } from '../measure/missed.ts';
import type { World } from '../measure/world.ts';
import { RULES } from '../protocol/modes.ts';
import { runningRaft } from '../protocol/raft/plain.ts';
import type { ProtocolRecord, RunningRecord } from '../protocol/record.ts';
import type { refusedBy } from './acts.ts';
import type { flowing, flowsOf } from './flows.ts';
import type { looksAt } from './look.ts';
import type { measuresIn } from './missing.ts';
import type { Rules } from './presets.ts';
import type { Faults } from './simulation.ts';
import type { Stage } from './stage.ts';
import type { Succession } from './succession.ts';
import type { Scenario, ServiceSettings } from './types.ts';

interface PartsOf<P extends RunningRecord> {
  /** By name. */
  readonly protocols: Readonly<Record<string, P>>;
  /** What each mode stands for. */
  readonly rules: Rules;
  /** What the keys of a service hold. */
  readonly kindsOf: (service: ServiceSettings) => KindOf;
}

/**
 * All of the engine: services may be given another mode, what a cable loses is sent again, and hands may touch
 * single messages.
 */
export interface WholeParts extends PartsOf<ProtocolRecord> {
  readonly refusedBy: typeof refusedBy;
  readonly missed: (world: World) => Missed;
  readonly knowledge: (world: World) => Knowledge | null;
  readonly streams: StreamsFor;
  readonly interception: InterceptionFor;
  readonly calls: (stage: Pick<Stage, 'services' | 'hosts' | 'network'>) => CallsFor;
  readonly flows: { readonly flowing: typeof flowing; readonly of: typeof flowsOf };
  readonly messageFaults: (scenario: Scenario, kernel: Kernel) => Pick<Faults, 'messages'>;
  readonly succession: Succession;
  /** For whoever looks at one of several things that a run keeps, or at a board. */
  readonly partly: {
    readonly measuresIn: typeof measuresIn;
    readonly looksAt: typeof looksAt;
  };
}

export interface PlainParts extends PartsOf<RunningRecord> {
  /** People only pay there, and a wallet refusedBy that. */
  readonly refusedBy: null;
  readonly missed: null;
  readonly knowledge: null;
  readonly streams: null;
  readonly interception: null;
  readonly calls: null;
  readonly flows: null;
  readonly messageFaults: null;
  readonly partly: null;
}

export type Parts = WholeParts | PlainParts;

export const isWhole = (parts: Parts): parts is WholeParts => parts.streams !== null;

export const plainParts: PlainParts = {
  protocols: { raft: runningRaft(null) },
  rules: RULES,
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
};

export function protocolNamed<P extends RunningRecord>({ protocols }: PartsOf<P>, name: string): P {
  const found = protocols[name];
  if (!found) throw new Error(`${name} is not loaded`);
  return found;
}
