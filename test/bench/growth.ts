/**
 * Benchmark P18: how the cost of `check` grows from 5,000 to 50,000 events for each model, parsing included. Time is
 * CPU time, to reduce noise from other processes. Memory is total heap allocation, which bounds the peak and does not
 * depend on GC timing.
 */
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { judgeRecord, recordVerdict } from '../../src/formats/history/check.ts';
import { RecordReader } from '../../src/formats/history/reader.ts';
import { writeHistories } from '../../src/formats/history/write.ts';
import { measuredRow, median } from './rows.ts';
import type { BenchRow } from './rows.ts';
import { historyOf, JUDGED_MODELS } from './workloads.ts';
import type { JudgedModel } from './workloads.ts';

const SMALL = 5000;
const TIMES = 10;
const ROUNDS = 3;

/** Values of `--model`. `causal` checks a register history for causal consistency. */
type Model = JudgedModel | 'causal';
const MODELS: readonly Model[] = [...JUDGED_MODELS, 'causal'];
const dataOf = (model: Model): JudgedModel => (model === 'causal' ? 'register' : model);

/** Generates a history in EDN. Strips the header comment with the initial values, so `check` must infer them. */
function textOf(model: JudgedModel, eventCount: number, seed: number): string {
  // Lose no replies in bank histories: identical transfers with unknown outcomes would leave the check undecided.
  const history = historyOf(model, {
    eventCount,
    seed,
    ...(model === 'bank' && { lostRepliesPerThousand: 0 }),
  });
  return writeHistories([history], 'edn').replace(/^;;.*\n/, '');
}

function costOf(model: Model, texts: readonly string[]) {
  const options = { checksCausal: model === 'causal' };
  const profiler = new GCProfiler();
  profiler.start();
  const [heap, cpu] = [getHeapStatistics().used_heap_size, process.cpuUsage()];
  const verdicts = texts.flatMap((text) => {
    const reader = new RecordReader({ name: model, format: null, model: dataOf(model) });
    return [...reader.push(text), ...reader.end()].map((one) =>
      recordVerdict(judgeRecord(one, options)),
    );
  });
  const { user, system } = process.cpuUsage(cpu);
  const retained = getHeapStatistics().used_heap_size - heap;
  const collected = profiler
    .stop()
    .statistics.map(
      ({ beforeGC, afterGC }) =>
        beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize,
    );
  return {
    time: (user + system) / texts.length,
    memory: collected.reduce((sum, bytes) => sum + bytes, retained) / texts.length,
    isOk: verdicts.every((verdict) => verdict === 'ok'),
  };
}

export function checkGrowth(): BenchRow {
  const details: Record<string, number> = {};
  const undecided = new Set<string>();
  for (const model of MODELS) {
    const small = Array.from({ length: TIMES }, (_, at) => textOf(dataOf(model), SMALL, at + 1));
    const large = [textOf(dataOf(model), TIMES * SMALL, 1)];
    // Warm-up run.
    costOf(model, small);
    const rounds = Array.from({ length: ROUNDS }, () => {
      return [costOf(model, small), costOf(model, large)] as const;
    });
    for (const cost of ['time', 'memory'] as const) {
      const ratio = median(rounds.map(([few, many]) => many[cost] / few[cost]));
      details[`${model} ${cost}`] = Number(ratio.toFixed(1));
    }
    if (rounds.flat().some(({ isOk }) => !isOk)) undecided.add(model);
  }
  return measuredRow('P18', Math.max(...Object.values(details)), details, {
    met: undecided.size === 0,
    reason: `not found ok: ${[...undecided].join(', ')}`,
  });
}
