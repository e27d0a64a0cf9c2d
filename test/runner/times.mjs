/** Records how long each test file took. As a Vitest reporter it includes the loading, which the JSON report omits. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root, scratch } from './process.mjs';

export const TIMES = join(scratch, 'times.json');

/** The seconds of each file, the slowest first. */
export const readTimes = () => (existsSync(TIMES) ? JSON.parse(readFileSync(TIMES, 'utf8')) : {});

export function withTimes(seconds, spent) {
  const sums = { ...seconds };
  for (const { file, ms } of spent) sums[file] = (sums[file] ?? 0) + ms / 1000;
  return Object.fromEntries(Object.entries(sums).toSorted(([, a], [, b]) => b - a));
}

export const recordTimes = (spent) =>
  writeFileSync(TIMES, JSON.stringify(withTimes(readTimes(), spent), null, 1));

export const slowest = (seconds, count) =>
  Object.entries(seconds)
    .slice(0, count)
    .map(([file, time]) => `${time.toFixed(1).padStart(7)} s  ${file}`)
    .join('\n');

export default class TimesReporter {
  onTestRunEnd(modules) {
    recordTimes(
      modules.map((module) => {
        const { setupDuration, collectDuration, duration } = module.diagnostic();
        const file = relative(root, module.moduleId).replaceAll('\\', '/');
        return { file, ms: setupDuration + collectDuration + duration };
      }),
    );
  }
}
