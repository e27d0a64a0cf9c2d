/**
 * Builds the `outcomes` field of `simulate --json`, which counts how requests ended during the
 * whole run and during its faults.
 */
import { outcomesForReport } from '../engine/internal.ts';
import type { Simulation, OutcomesForReport } from '../engine/internal.ts';
import { microsToMs } from './milliseconds.ts';

function windowJson({ scenario }: Simulation, outcomes: OutcomesForReport['wholeRun']) {
  const {
    window,
    sides,
    byPlace,
    latency,
    anomalySeries: _,
    example: _example,
    ...counts
  } = outcomes;
  return {
    ...counts,
    sinceMs: window.since / 1000,
    untilMs: microsToMs(window.until),
    faults: window.faults,
    bySide: Object.fromEntries(
      sides.map(({ name, answered, closed }) => [name, { answered, closed }]),
    ),
    byPlace: Object.fromEntries(scenario.sites.map(({ id }, place) => [id, byPlace[place]!])),
    latencyMs: { p50: microsToMs(latency.p50), p99: microsToMs(latency.p99) },
  };
}

/**
 * Returns the counts of request outcomes for the whole run, for its latest fault, and for the
 * scenario's own time window if it has one.
 */
export function outcomesJson(simulation: Simulation) {
  const { wholeRun, latestFault, namedWindow } = outcomesForReport(simulation);
  return {
    ...windowJson(simulation, wholeRun),
    latestFault: latestFault && windowJson(simulation, latestFault),
    ...(namedWindow && { named: windowJson(simulation, namedWindow) }),
  };
}

export type OutcomesJson = ReturnType<typeof outcomesJson>;
