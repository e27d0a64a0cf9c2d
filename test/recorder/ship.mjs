/** Turns the runs of one row into the two files that the page reads. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runnerImport } from 'vite';
import { DATABASES } from './databases/index.mjs';
import { beside } from './programs.mjs';

let measure;

/** The figures of the run in `folder`, by the code that `check` and the page use. */
export async function figuresIn(folder) {
  measure ??= (await runnerImport(beside('../../src/tools/histories/formats/recording.ts'))).module;
  const read = (file) => readFileSync(join(folder, file), 'utf8');
  const { lanes, ...figures } = measure.measureRecording(read('history.jsonl'));
  const counts = lanes.pairs.flatMap(({ reads, writes }) => [reads, writes]);
  const unanswered = counts.reduce((sum, { asked, answered }) => sum + asked - answered, 0);
  return { ...figures, unanswered, ...JSON.parse(read('run.json')) };
}

const asText = (settings) =>
  Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, String(value)]));

/** Copies the history with the median outage, unedited. An outage that never ended counts as the longest. */
export async function ship({ database, setting, leader }, folders, out) {
  const runs = [];
  for (const folder of folders) runs.push(await figuresIn(folder));
  const lengthOf = ({ outageMs }) => outageMs ?? Number.MAX_VALUE;
  const median = runs.toSorted((a, b) => lengthOf(a) - lengthOf(b))[(runs.length - 1) >> 1];
  const shipped = runs.indexOf(median);
  const { serverSettings, driverSettings, ...versions } = DATABASES[database].describe(setting);
  const about = {
    database,
    setting,
    leader,
    recordedOn: median.startedAt.slice(0, 10),
    ...versions,
    serverSettings: asText(serverSettings),
    driverSettings: asText(driverSettings),
    runs: runs.map(({ verdict, outageMs, stale, dirty, lost }) => ({
      isLinearizable: verdict === 'ok',
      outageMs,
      stale,
      dirty,
      lost,
    })),
    shipped,
    worstLagMs: Math.max(...runs.map((run) => run.worstLagMs)),
  };
  const name = join(out, `${database}-${setting}-${leader}`);
  mkdirSync(out, { recursive: true });
  copyFileSync(join(folders[shipped], 'history.jsonl'), `${name}.jsonl`);
  writeFileSync(`${name}.json`, `${JSON.stringify(about, null, 2)}\n`);
  return name;
}
