/**
 * The predefined readings (named numbers measured from a run), and helpers that inspect a reading's
 * definition. Nothing here needs a simulation, so importing this file does not load the simulator.
 */
import type { Measurement, ReadingOperand, RerunOptions, Readings } from './types.ts';

/** The named readings that are available in every scenario. */
export const COMMON_READINGS: Readings = {
  availability: { measure: 'availability', unit: 'share' },
  p50: { measure: 'latency', percentile: 50, unit: 'ms' },
  p99: { measure: 'latency', percentile: 99, unit: 'ms' },
};

/**
 * The failover readings, which are also available in every scenario. Most of them need the
 * checkers, which slow a run down.
 */
export const FAILOVER_READINGS: Readings = {
  longestOutage: { measure: 'longestOutage', unit: 'ms' },
  lostWrites: { measure: 'lostWrites', unit: 'count' },
  recoveryPoint: { measure: 'recoveryPoint', unit: 'ms' },
  splitBrainTime: { measure: 'splitBrainTime', unit: 'ms' },
};

/** Returns the measurements from which a reading is computed. */
export const measurementsIn = (reading: ReadingOperand): readonly Measurement[] => {
  if (typeof reading === 'number') return [];
  return 'op' in reading ? reading.of.flatMap(measurementsIn) : [reading];
};

/** Returns true if a measurement is taken on a rerun with another mode or strategy. */
export const needsRerun = ({ strategy, mode }: RerunOptions): boolean =>
  strategy !== undefined || mode !== undefined;

export const pickReadings = (readings: Readings, names: readonly string[]): Readings =>
  Object.fromEntries(Object.entries(readings).filter(([name]) => names.includes(name)));
