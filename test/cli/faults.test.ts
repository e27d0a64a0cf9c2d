// @everyday
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SECOND } from '../engine/runs.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import type { Scenario } from '../../src/engine/scenario/types.ts';
import { command } from './command.ts';
import { scratchFolder } from './scratch.ts';

const { folder } = scratchFolder();

const scenario: Scenario = {
  ...mumbai,
  name: 'hard-day',
  timeline: [
    { kind: 'block', at: SECOND, pairs: [['bkc', 'worli']] },
    { kind: 'hold', at: SECOND, pairs: [['vashi', 'worli']] },
    { kind: 'pause', at: 2 * SECOND, host: 'andheri' },
    { kind: 'storm', at: 2 * SECOND, fibres: ['harbour'], duration: SECOND },
    { kind: 'release', at: 3 * SECOND, pairs: [['vashi', 'worli']] },
    { kind: 'resume', at: 4 * SECOND, host: 'andheri' },
  ],
};

test('a scenario file’s faults appear as spans in the exported trace', async () => {
  const file = join(folder, 'hard-day.json');
  const trace = join(folder, 'trace.json');
  writeFileSync(file, JSON.stringify(scenario));
  const simulate = async (...options: string[]): Promise<Record<string, unknown>> => {
    const { stdout, stderr, code } = await command(['simulate', ...options, '--json']);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    return JSON.parse(stdout) as Record<string, unknown>;
  };
  const report = await simulate(file, '--until', '5s', '--trace', trace);
  const { traceEvents } = JSON.parse(readFileSync(trace, 'utf8')) as {
    traceEvents: { name: string; pid: number; ph: string; ts: number; dur: number }[];
  };
  const bands = traceEvents.filter(({ pid, ph }) => pid === 5 && ph === 'X');
  const find = (name: string): number[] => {
    const { ts, dur } = bands.find((band) => band.name === name)!;
    return [ts, ts + dur];
  };
  expect(bands).toHaveLength(4);
  expect(find('blocked: bkc to worli')).toEqual([SECOND, 5 * SECOND]);
  expect(find('held: vashi to worli')).toEqual([SECOND, 3 * SECOND]);
  expect(find('paused: andheri')).toEqual([2 * SECOND, 4 * SECOND]);
  expect(find('storm: harbour')[0]).toBe(2 * SECOND);
  const replayed = await simulate(report['link'] as string, '--until', '5s');
  expect(replayed['traceHash']).toBe(report['traceHash']);
});
