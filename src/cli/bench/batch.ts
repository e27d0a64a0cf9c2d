/** P19: a batch of runs that asks only for availability and latency, beside the same runs at the baseline. */
import type { Run } from '../../engine/index.ts';
import { COMMON_READINGS, simulationFor, valuesOf } from '../../engine/internal.ts';
import { NO_BASELINE, bothEngines } from './baseline.ts';
import { interleaved, measured, notMeasured } from './rows.ts';
import type { Row } from './rows.ts';
import { freshRun } from './saturated.ts';

const ROUNDS = 3;
const SCENARIO = 'india-dc-cut';

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export async function batchSpeed(root: string): Promise<Row> {
  const [, baseline] = (await bothEngines(root)) ?? [];
  if (!baseline) return notMeasured('P19', NO_BASELINE);
  const heavy = (run: Run): Run => ({ ...run, settings: [{ path: 'crowd.size', value: 200 }] });
  const today = (): void => {
    const simulation = simulationFor(
      heavy(freshRun(SCENARIO, 'ap')),
      Object.values(COMMON_READINGS),
    );
    simulation.runUntil(simulation.scenario.duration);
    valuesOf(COMMON_READINGS, simulation);
  };
  const then = (): void => void baseline.runToEnd(heavy(baseline.freshRun(SCENARIO, 'ap')));
  const [todayMs, baselineMs] = interleaved([today, then], ROUNDS, cpuMs);
  return measured('P19', baselineMs! / todayMs!, {
    cpuMs: Math.round(todayMs!),
    baselineCpuMs: Math.round(baselineMs!),
  });
}
