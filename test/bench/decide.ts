/**
 * Benchmark P20: the speed of the `decide` command. The baseline is the same simulations, run with `simulate --runs` on
 * the released engine.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { DECISION_RUNS, DEFAULT_DECISION, planGrid } from '../../src/engine/internal.ts';
import type { Scenario } from '../../src/engine/internal.ts';
import { decisionText, resolveDecision } from '../../src/formats/scenario/decision-file.ts';
import { NO_BASELINE, checkOut } from './baseline.ts';
import { measuredRow, notMeasured, tenths } from './rows.ts';
import type { BenchRow } from './rows.ts';

/** The consistency levels to benchmark. SERIAL is left out because the baseline release has no Paxos. */
const SHARED_LEVELS = DEFAULT_DECISION.levels.filter((level) => level !== 'SERIAL');
/** Script that makes a process print the total CPU time of all its threads on exit. */
const PRINT_CPU =
  "data:text/javascript,process.on('exit',()=>{const{user,system}=process.cpuUsage();console.error('cpu',user+system)})";

/** Runs the commands in sequence; returns their wall-clock and CPU time in seconds. */
export function timed(tree: string, commands: readonly (readonly string[])[]) {
  const began = performance.now();
  let cpu = 0;
  for (const command of commands) {
    const argv = ['--import', PRINT_CPU, join(tree, 'src/cli/launch.mjs'), ...command];
    const { status, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
    if (status !== 0) throw new Error(stderr);
    cpu += Number(/(\d+)\s*$/.exec(stderr)![1]) / 1e6;
  }
  return { wall: (performance.now() - began) / 1000, cpu };
}

export function decisionSpeed(root: string, runs = DECISION_RUNS): BenchRow {
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-decide-'));
  try {
    if (!checkOut(root, folder, ['package-lock.json', 'test']))
      return notMeasured('P20', NO_BASELINE);
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
    const saved = (name: string, text: string): string => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    const shared = resolveDecision({ ...DEFAULT_DECISION, levels: SHARED_LEVELS });
    if (!shared.ok) throw new Error(shared.problem.kind);
    const options = ['--runs', String(runs), '--json'];
    const cells = planGrid(shared.value.decision).rows.flatMap(
      ({ level, run, interventionsByColumn }) =>
        interventionsByColumn.map((failure, i) => {
          const timeline = failure.toSorted((a, b) => a.at - b.at);
          const text = JSON.stringify({ ...(run.scenario as Scenario), timeline });
          return ['simulate', saved(`${level}-${i}.json`, text), ...options];
        }),
    );
    const decide = ['decide', saved('decision.json', decisionText(DEFAULT_DECISION)), ...options];
    // The CLI builds itself on first launch, so run the current and baseline CLIs once before timing them.
    for (const tree of [root, folder]) timed(tree, [['simulate', '--help']]);
    const baseline = timed(folder, cells);
    const today = timed(root, [[...decide, '--levels', SHARED_LEVELS.join()]]);
    const whole = timed(root, [decide]);

    return measuredRow('P20', baseline.wall / today.wall, {
      seconds: tenths(today.wall),
      baselineSeconds: tenths(baseline.wall),
      withSerialSeconds: tenths(whole.wall),
      cpuSeconds: tenths(today.cpu),
      baselineCpuSeconds: tenths(baseline.cpu),
      cores: availableParallelism(),
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
