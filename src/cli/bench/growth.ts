/**
 * P18: how the cost of `check` grows from 5,000 to 50,000 events, for each model, from the text to the
 * verdict. Time is processor time, so that other programs change little. Memory is all that is allocated on
 * the heap, which bounds the peak and does not depend on when garbage is collected.
 */
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { judgeRecord, verdictOf } from '../../records/judge.ts';
import { RecordReader } from '../../records/reader.ts';
import { writeHistories } from '../../records/write.ts';
import { measured, median } from './rows.ts';
import type { Row } from './rows.ts';
import { historyOf, JUDGED_MODELS } from './workloads.ts';
import type { JudgedModel } from './workloads.ts';

const SMALL = 5000;
const TIMES = 10;
const ROUNDS = 3;

/** What `--model` takes. `causal` is another question about a history of registers. */
type Model = JudgedModel | 'causal';
const MODELS: readonly Model[] = [...JUDGED_MODELS, 'causal'];
const dataOf = (model: Model): JudgedModel => (model === 'causal' ? 'register' : model);

/** Without our header: the initial values are inferred, as for anybody's file. */
function textOf(model: JudgedModel, events: number, seed: number): string {
  // Transfers are not unique: those that were never answered soon leave a bank undecided.
  const history = historyOf(model, { events, seed, ...(model === 'bank' && { lost: 0 }) });
  return writeHistories([history], 'edn').replace(/^;;.*\n/, '');
}

function costOf(model: Model, texts: readonly string[]) {
  const options = { causal: model === 'causal' };
  const profiler = new GCProfiler();
  profiler.start();
  const [heap, cpu] = [getHeapStatistics().used_heap_size, process.cpuUsage()];
  const verdicts = texts.flatMap((text) => {
    const reader = new RecordReader({ name: model, format: null, model: dataOf(model) });
    return [...reader.push(text), ...reader.end()].map((one) =>
      verdictOf(judgeRecord(one, options)),
    );
  });
  const { user, system } = process.cpuUsage(cpu);
  const kept = getHeapStatistics().used_heap_size - heap;
  const collected = profiler
    .stop()
    .statistics.map(
      ({ beforeGC, afterGC }) =>
        beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize,
    );
  return {
    time: (user + system) / texts.length,
    memory: collected.reduce((sum, bytes) => sum + bytes, kept) / texts.length,
    isOk: verdicts.every((verdict) => verdict === 'ok'),
  };
}

export function checkGrowth(): Row {
  const details: Record<string, number> = {};
  const undecided = new Set<string>();
  for (const model of MODELS) {
    const small = Array.from({ length: TIMES }, (_, at) => textOf(dataOf(model), SMALL, at + 1));
    const large = [textOf(dataOf(model), TIMES * SMALL, 1)];
    // To warm up.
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
  return measured('P18', Math.max(...Object.values(details)), details, {
    met: undecided.size === 0,
    reason: `not found ok: ${[...undecided].join(', ')}`,
  });
}
