/** Benchmark P19: speedup over the released engine, for runs that measure only availability and latency. */
import { COMMON_READINGS, simulationFor, valuesOf } from '../../src/engine/internal.ts';
import type { Run } from '../../src/engine/internal.ts';
import { NO_BASELINE, bothEngines } from './baseline.ts';
import { interleaved, measuredRow, notMeasured } from './rows.ts';
import type { BenchRow } from './rows.ts';
import { freshRun } from './saturated.ts';

const ROUNDS = 3;
const SCENARIO = 'india-dc-cut';

export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export async function batchSpeed(root: string): Promise<BenchRow> {
  const [, baseline] = (await bothEngines(root)) ?? [];
  if (!baseline) return notMeasured('P19', NO_BASELINE);
  const heavy = (run: Run): Run => ({ ...run, settings: [{ path: 'crowd.size', value: 200 }] });
  const runCurrent = (): void => {
    const simulation = simulationFor(
      heavy(freshRun(SCENARIO, 'ap')),
      Object.values(COMMON_READINGS),
    );
    simulation.runUntil(simulation.scenario.duration);
    valuesOf(COMMON_READINGS, simulation);
  };
  const runBaseline = (): void => void baseline.runToEnd(heavy(baseline.freshRun(SCENARIO, 'ap')));
  const [currentMs, baselineMs] = interleaved([runCurrent, runBaseline], ROUNDS, cpuMs);
  return measuredRow('P19', baselineMs! / currentMs!, {
    cpuMs: Math.round(currentMs!),
    baselineCpuMs: Math.round(baselineMs!),
  });
}
