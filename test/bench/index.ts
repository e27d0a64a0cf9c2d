/** The `bench` command. Most benchmarks report a ratio of timings, taken in alternating rounds to even out noise. */
import { defineCommand } from '../../src/cli/define-command.ts';
import { JSON_OPTION } from '../../src/cli/definitions/shared.ts';
import { showProgress } from '../../src/cli/usage.ts';
import { batchSpeed } from './batch.ts';
import { offlineCost } from './checks.ts';
import { browserRate } from './browser.ts';
import {
  besideEtcd,
  crowdedCost,
  eventCost,
  observationCost,
  simulatedRate,
  swarmRate,
} from './engine.ts';
import { decisionSpeed } from './decide.ts';
import { frameTimes } from './frames.ts';
import { gradingTime } from './grade.ts';
import { checkGrowth } from './growth.ts';
import { frameTransferCost } from './frame-transfer.ts';
import { firstLoad } from './load.ts';
import { pageMemory } from './memory.ts';
import { queueCost } from './queue.ts';
import { BENCH_GOALS, notMeasured } from './rows.ts';
import { listsCost } from './lists.ts';
import type { BenchRow, RowName } from './rows.ts';
import { requestsTime } from './requests.ts';
import { runawayCodeTime } from './runaway-code.ts';
import { exerciseTryTime } from './exercises.ts';
import { systemOpeningTime } from './systems.ts';
import { dialResponse } from './dials.ts';
import { restingShare } from './rest.ts';
import { seekTimes } from './seek.ts';
import { modeSwitchTime } from './mode-switch.ts';
import { visitCost } from './visit.ts';
import { ownProtocolRate, searchRate } from './own-protocol.ts';
import { safeguardRows } from './safeguards.ts';
import { slowPhoneFrames } from './slow-phone.ts';
import { survivalTime } from './survival.ts';
import { layoutRowsTime } from './layouts.ts';
import { searchResponse } from './search.ts';
import { lanesCost, recordingsPageCost } from './recordings.ts';
import { quorumTimes } from './quorums.ts';
import { storyTimes } from './story.ts';

const MEASURES: Partial<Record<RowName, (root: string) => BenchRow | Promise<BenchRow>>> = {
  P1: eventCost,
  P2: browserRate,
  P3: simulatedRate,
  P4: queueCost,
  P5: observationCost,
  P6: seekTimes,
  P7: frameTimes,
  P8: frameTransferCost,
  P9: firstLoad,
  P10: swarmRate,
  P11: offlineCost,
  P12: crowdedCost,
  P13: modeSwitchTime,
  P14: besideEtcd,
  P15: listsCost,
  P16: pageMemory,
  P18: checkGrowth,
  P19: batchSpeed,
  P20: decisionSpeed,
  P21: requestsTime,
  P22: systemOpeningTime,
  P23: ownProtocolRate,
  P24: gradingTime,
  P25: runawayCodeTime,
  P26: visitCost,
  P27: searchRate,
  P28: restingShare,
  P29: dialResponse,
  P30: survivalTime,
  P31: layoutRowsTime,
  P32: safeguardRows,
  P33: exerciseTryTime,
  P34: slowPhoneFrames,
  P35: quorumTimes,
  P36: searchResponse,
  P37: storyTimes,
  P38: recordingsPageCost,
  P39: lanesCost,
};
const NAMES = Object.keys(BENCH_GOALS) as RowName[];

const BENCH = {
  name: 'bench',
  options: {
    only: {
      value: 'A,B',
      description: 'The benchmarks to run',
      choices: NAMES,
      list: true,
      default: 'all',
    },
    json: JSON_OPTION,
  },
  examples: [['Measure the engine', '--only P1,P3']],
} as const;

export const benchCommand = (root: string) =>
  defineCommand(BENCH, ({ values }) => bench(values.only ?? NAMES, values.json ?? false, root));

async function bench(only: readonly RowName[], json: boolean, root: string): Promise<string> {
  const rows: Partial<Record<RowName, BenchRow>> = {};
  for (const name of only) {
    showProgress(`${name}: ${BENCH_GOALS[name].description}`);
    const measure = MEASURES[name];
    rows[name] = measure ? await measure(root) : notMeasured(name, 'not measured yet');
    showProgress();
    // With --json, standard output holds the one object and nothing else.
    (json ? process.stderr : process.stdout).write(line(name, rows[name]));
  }
  return json ? `${JSON.stringify(rows)}\n` : '';
}

function line(name: RowName, row: BenchRow): string {
  const { description, better } = BENCH_GOALS[name];
  const bound = better === 'less' ? 'at most' : 'at least';
  const state = row.met ? 'met' : 'not met';
  const value = row.value === null ? '-' : `${row.value} ${row.unit}`;
  const details = Object.entries(row.details ?? {}).map(([key, number]) => `${key} ${number}`);
  const notes = [row.reason && `missed: ${row.reason}`, details.join(', ')].filter(Boolean);
  const text = `${name.padEnd(4)}${description}: ${value} (${bound} ${row.budget}; ${state})`;
  return `${[text, ...notes].join('\n    ')}\n`;
}
