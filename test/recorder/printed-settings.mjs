/** Tries the Cassandra settings of a report of `decide --json` on real servers, and prints both results. See README.md. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cassandraVersions } from './cassandra-cluster.mjs';
import { isolated } from './isolate.mjs';
import { Refusal, needFile, refusing } from './programs.mjs';

/** A site has stopped if a write fails among this last share of the fault. */
const LAST_SHARE = 0.1;

const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;

/** A site has resumed when the first write after its last failed one is confirmed. */
function measured(writes) {
  const last = writes.findLastIndex(({ type }) => type !== 'ok');
  const failed = `${writes.filter(({ type }) => type !== 'ok').length} of ${writes.length} failed`;
  if (last < 0) return 'goes on';
  if (last >= writes.length * (1 - LAST_SHARE)) return `stops (${failed})`;
  return `resumes after ${seconds(writes[last + 1].endedMs)} (${failed})`;
}

function reported({ levels, sites }, level, kind) {
  const { writingSites, resumesAfterMs } = levels
    .find((one) => one.level === level)
    .survives.flatMap(({ cases }) => cases)
    .find((one) => one.kind === kind && one.sites[0] === sites[0].id);
  const resumes = resumesAfterMs === null ? '' : `, after ${seconds(resumesAfterMs)}`;
  return `${writingSites.join(', ')} can write${resumes}`;
}

await refusing(async () => {
  if (process.argv.length !== 3)
    throw new Refusal('Usage: node test/recorder/printed-settings.mjs REPORT.json');
  const file = needFile(process.argv[2], process.argv[2], 'npm run -s decide -- … --json');
  const report = JSON.parse(readFileSync(file, 'utf8'));
  const today = report.settings.find(
    (setting) => setting.product === 'Cassandra' && !setting.isChanged,
  );
  if (!today) throw new Refusal('The report has no Cassandra settings for today’s layout.');
  const { server, driver } = cassandraVersions();
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-settings-'));
  console.log(`${today.level} on ${server}, ${driver}. Logs: ${folder}`);
  const { sites, data } = report;
  await isolated('printed-experiment.mjs', { report: { sites, data, parts: today.parts } }, folder);
  const phases = JSON.parse(readFileSync(join(folder, 'writes.json'), 'utf8'));
  for (const [kind, { writes }] of Object.entries(phases)) {
    console.log(`${kind}, in ${sites[0].id}. The report: ${reported(report, today.level, kind)}`);
    for (const { id } of sites)
      console.log(`  ${id} ${measured(writes.filter(({ site }) => site === id))}`);
  }
});
