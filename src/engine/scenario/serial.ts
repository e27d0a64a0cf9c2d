import { isSerial } from '../validation/level.ts';
import type { SerialLevel } from '../validation/level.ts';
import { mergesAny } from './kinds.ts';
import { modePreset, resolveServiceInMode } from './presets.ts';
import type { Mode, ServiceSettings } from './types.ts';

/** The service's Paxos level in `mode`; null if its write level is not serial or the mode ignores levels. */
export function serialLevelIn(
  service: ServiceSettings,
  mode: Mode = service.mode,
): SerialLevel | null {
  const { write } = resolveServiceInMode('', service, mode);
  return modePreset(mode).agreesBy === 'versions' && isSerial(write) ? write : null;
}

/** True if the service can use Paxos (the SERIAL levels): it has neither CRDTs nor staleness bounds. */
export const allowsSerial = (service: ServiceSettings): boolean =>
  !mergesAny(service) &&
  service.dynamo?.reportsStaleness !== true &&
  service.dynamo?.maxAge === undefined;
