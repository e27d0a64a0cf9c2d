import {
  STORM_EXTRA_LOSS_RATE,
  STORM_DELAY_FACTOR,
  parseSetInterventionPath,
  formatSetInterventionPath,
} from '../../engine/internal.ts';
import type {
  SetInterventionTarget,
  SettableProperty,
  Fibre,
  FibreFault,
  Micros,
} from '../../engine/internal.ts';
import type { UntimedIntervention } from '../../worker/shared/messages.ts';
import { typicalLatency } from './pace.ts';

/** Builds a `set` intervention, rounding loss to six decimals and times to whole microseconds. */
export function buildSetIntervention(
  what: SettableProperty,
  id: string,
  value: number,
): UntimedIntervention {
  const rounded = what === 'loss' ? Math.round(value * 1_000_000) / 1_000_000 : Math.round(value);
  return { kind: 'set', path: formatSetInterventionPath({ what, id }), value: rounded };
}

/** Returns the fibre's typical one-way latency, including the delay added by active faults. */
export function currentLatency({ latency }: Fibre, fault: FibreFault | undefined): Micros {
  const usual = typicalLatency(latency);
  if (!fault) return usual;
  return (fault.stormUntil === null ? usual : usual * STORM_DELAY_FACTOR) + fault.extra;
}

/**
 * Returns the fibre's current loss probability, including the extra loss during a storm (a
 * temporary fault).
 */
export function currentLossRate({ loss: usual = 0 }: Fibre, fault: FibreFault | undefined): number {
  if (!fault) return usual;
  return fault.stormUntil === null ? fault.loss : Math.min(1, fault.loss + STORM_EXTRA_LOSS_RATE);
}

/**
 * Parses the path of a `set` intervention into what it changes. Returns null if the path is
 * invalid.
 */
export const setTargetOfPath = (path: string): SetInterventionTarget | null =>
  parseSetInterventionPath(path);
