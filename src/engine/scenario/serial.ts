import { isSerialLevel } from '../validation/level.ts';
import type { SerialLevel } from '../validation/level.ts';
import { hasCrdtKeys } from './kinds.ts';
import { modePreset, resolveServiceInMode } from './presets.ts';
import type { Mode, ServiceSettings } from './types.ts';

/**
 * Returns the service's Paxos consistency level in `mode`. Returns null if its write level is not
 * SERIAL, or if the mode ignores consistency levels.
 */
export function serialLevelIn(
  service: ServiceSettings,
  mode: Mode = service.mode,
): SerialLevel | null {
  const { write } = resolveServiceInMode('', service, mode);
  return modePreset(mode).agreesBy === 'versions' && isSerialLevel(write) ? write : null;
}

/**
 * Returns true if the service can use Paxos (the SERIAL levels), which requires that it has neither
 * CRDTs nor staleness bounds.
 */
export const supportsSerialLevels = (service: ServiceSettings): boolean =>
  !hasCrdtKeys(service) &&
  service.dynamo?.reportsStaleness !== true &&
  service.dynamo?.maxAge === undefined;
