/**
 * Tunable mode's presets: consistency levels and a client deadline suited to each of four kinds of data. They assume
 * five replicas.
 */
import type { Micros } from '../../engine/internal.ts';
import type { SettingChange } from '../state/state.ts';
import { tunableFieldChange, clientTimeoutChanges } from './tunable.ts';
import type { QuorumSettings, TunableService } from './tunable.ts';
import { serviceFieldPath } from './tuning.ts';

const REPLICAS = 5;

export interface QuorumPreset extends Pick<QuorumSettings, 'read' | 'write'> {
  readonly id: 'profiles' | 'feeds' | 'logs' | 'payments';
  readonly deadline: Micros;
}

const PRESETS: readonly QuorumPreset[] = [
  { id: 'profiles', read: 3, write: 3, deadline: 2_000_000 },
  { id: 'feeds', read: 1, write: 2, deadline: 500_000 },
  { id: 'logs', read: 1, write: 1, deadline: 100_000 },
  // SERIAL writes use Paxos, whose proposer retries for 2 s, so the client's deadline is also 2 s.
  // Reads use QUORUM, because SERIAL reads of one key would compete with each other and with the
  // payments.
  { id: 'payments', read: 'QUORUM', write: 'SERIAL', deadline: 2_000_000 },
];

/**
 * Returns the quorum presets that a service can use. Every preset needs five replicas per key, and
 * the `payments` preset also needs the SERIAL level.
 */
export function availableQuorumPresets({
  quorumAnalysis: { replicationFactor: factor },
  levels,
}: TunableService): QuorumPreset[] {
  if (factor.where !== 'anywhere' || factor.most < REPLICAS) return [];
  return PRESETS.filter(({ write }) => typeof write === 'number' || levels.includes(write));
}

/** Returns the setting changes that apply a quorum preset to the service. */
export const presetChanges = (tunable: TunableService, preset: QuorumPreset): SettingChange[] => [
  { path: serviceFieldPath(tunable.serviceId, 'dynamo.n'), value: REPLICAS },
  tunableFieldChange(tunable, 'read', preset.read),
  tunableFieldChange(tunable, 'write', preset.write),
  tunableFieldChange(tunable, 'quorum', 'strict'),
  ...clientTimeoutChanges(tunable, 'deadline', preset.deadline),
];

export const isPresetActive = (
  { mode, editedMode, values, quorumAnalysis, clientTimeouts }: TunableService,
  { read, write, deadline }: QuorumPreset,
): boolean =>
  mode === editedMode &&
  quorumAnalysis.replicationFactor.count === REPLICAS &&
  values.read === read &&
  values.write === write &&
  values.quorum === 'strict' &&
  (clientTimeouts.clientIds.length === 0 || clientTimeouts.deadline === deadline);
