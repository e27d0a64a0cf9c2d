/**
 * Evaluates a reading (a named number measured from a run) at a simulation's current time. The
 * result is its value, and the operations that contributed to that value.
 */
import { sum } from 'd3-array';
import { isStageUnknown } from './select.ts';
import type { Micros } from '../model.ts';
import { createSimulation } from '../run/create.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Run } from '../scenario/types.ts';
import { MEASURES, MEASURES_NEEDING_OBSERVERS } from './measures.ts';
import type {
  Measurement,
  ReadingOperand,
  RerunOptions,
  Reading,
  Readings,
  ReadingResult,
} from './types.ts';
import { needsRerun, measurementsIn } from './definitions.ts';
import { runWithModeOrStrategy } from './other-run.ts';

/**
 * Returns true if any of these readings needs the simulation's observers, which the `measured`
 * option turns on.
 */
export const needsObservers = (readings: readonly Reading[]): boolean =>
  readings
    .flatMap(measurementsIn)
    .some(
      (measurement) =>
        !needsRerun(measurement) && MEASURES_NEEDING_OBSERVERS.includes(measurement.measure),
    );

/**
 * Creates a simulation with only the observers that these readings need. `end` overrides its
 * duration.
 */
export function createSimulationForReadings(
  run: Run,
  readings: readonly Reading[],
  end?: Micros,
): Simulation {
  const measured = needsObservers(readings);
  return createSimulation(run, { measured, chronicle: false, ...(end !== undefined && { end }) });
}

/**
 * A function that reruns `simulation` up to its current time, in the mode or strategy that
 * `measurement` names.
 */
export type RerunProvider = (measurement: Measurement, simulation: Simulation) => Simulation;

const fromTheStart: RerunProvider = (measurement, simulation) => {
  const { strategy: _, mode: __, ...own } = measurement;
  const other = createSimulationForReadings(runWithModeOrStrategy(measurement, simulation), [
    own as Measurement,
  ]);
  other.runUntil(simulation.now);
  return other;
};

/**
 * Evaluates a reading without changing the simulation. Throws if the reading refers to a strategy
 * that the scenario lacks.
 */
export function evaluateReading(
  reading: ReadingOperand,
  simulation: Simulation,
  under = fromTheStart,
): ReadingResult {
  if (typeof reading === 'number') return { value: reading, operations: [] };
  if (!('op' in reading)) {
    const run = needsRerun(reading) ? under(reading, simulation) : simulation;
    // If the reading filters payments by stage and the stages cannot be read, return no value. A
    // count of 0 would wrongly claim that no payment is in that stage.
    if ('stage' in reading && isStageUnknown(run, reading)) return { value: null, operations: [] };
    return MEASURES[reading.measure](run, reading as never, simulation);
  }
  const parts = reading.of.map((part) => evaluateReading(part, simulation, under));
  const values = parts.flatMap(({ value }) => value ?? []);
  const [first, ...others] = values;
  if (first === undefined || values.length < parts.length) return { value: null, operations: [] };
  const { operations } = parts[0]!;
  const ofOthers = new Set(parts.slice(1).flatMap((part) => part.operations));
  switch (reading.op) {
    case 'plus':
      return { value: sum(values), operations: [...new Set([...operations, ...ofOthers])] };
    case 'minus':
      return {
        value: first - sum(others),
        operations: operations.filter((id) => !ofOthers.has(id)),
      };
    case 'times':
      return { value: values.reduce((a, b) => a * b), operations };
    case 'min':
    case 'max':
      return parts[values.indexOf(Math[reading.op](...values))]!;
    case 'ratio':
      return { value: others[0] === 0 ? null : first / others[0]!, operations };
  }
}

/**
 * Returns a function that reruns the simulation with the settings that a reading asks for. Reruns
 * are cached, so readings that ask for the same settings share a rerun. Because of the cache, every
 * call must be for the same run, and the simulated time must never go back between calls.
 */
export function createCachedRerunProvider(readings: readonly Reading[]): RerunProvider {
  const runs = new Map<string, Simulation>();
  const keyOf = ({ strategy, mode }: RerunOptions): string => JSON.stringify([strategy, mode]);
  const measurements = readings.flatMap(measurementsIn);
  return (measurement, simulation) => {
    const key = keyOf(measurement);
    if (!runs.has(key)) {
      const sharing = measurements.filter((candidate) => keyOf(candidate) === key);
      const neediest =
        sharing.find(({ measure }) => MEASURES_NEEDING_OBSERVERS.includes(measure)) ?? measurement;
      runs.set(key, fromTheStart(neediest, simulation));
    }
    const other = runs.get(key)!;
    if (other.now < simulation.now) other.runUntil(simulation.now);
    return other;
  };
}

export function evaluateReadings(
  readings: Readings,
  simulation: Simulation,
  under = createCachedRerunProvider(Object.values(readings)),
): Record<string, number | null> {
  return Object.fromEntries(
    Object.entries(readings).map(([name, reading]) => [
      name,
      evaluateReading(reading, simulation, under).value,
    ]),
  );
}
