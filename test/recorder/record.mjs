/** `npm run record`: records one row of the page of real databases. See README.md. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { DATABASES } from './databases/index.mjs';
import { isolated } from './isolate.mjs';
import { Refusal, beside, refusing } from './programs.mjs';
import { figuresIn, ship } from './ship.mjs';

const USAGE =
  'Usage: npm run record -- DATABASE SETTING [--leader minority|majority] [--runs 3] [--out FOLDER] [--no-cut]';

function oneOf(what, value, choices) {
  if (choices.includes(value)) return value;
  throw new Refusal(`${what} must be one of: ${choices.join(', ')}.\n${USAGE}`);
}

function readCommand() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      leader: { type: 'string' },
      runs: { type: 'string', default: '3' },
      out: { type: 'string', default: beside('../../public/recordings') },
      'no-cut': { type: 'boolean', default: false },
    },
  });
  const database = oneOf('DATABASE', positionals[0], Object.keys(DATABASES));
  const { settings } = DATABASES[database];
  const setting = oneOf('SETTING', positionals[1], Object.keys(settings));
  const leaders = values.leader
    ? [oneOf('--leader', values.leader, settings[setting])]
    : settings[setting];
  if (positionals.length > 2) throw new Refusal(USAGE);
  if (!/^[1-9]\d?$/.test(values.runs)) throw new Refusal('--runs must be from 1 to 99.');
  return {
    database,
    setting,
    leaders,
    runs: Number(values.runs),
    out: values.out,
    isControl: values['no-cut'],
  };
}

async function recordOnce(row, folder) {
  await isolated('experiment.mjs', row, folder);
  const { verdict, unanswered, outageMs, stale, dirty, lost, worstLagMs } = await figuresIn(folder);
  const outage = outageMs === null ? 'to the end' : `${(outageMs / 1000).toFixed(1)} s`;
  const parts = [
    verdict === 'ok' ? 'linearizable' : verdict,
    `${unanswered} unanswered`,
    row.isControl ? [] : `the majority’s outage ${outage}`,
    `${stale} stale, ${dirty} dirty, ${lost} lost`,
    `requests left up to ${worstLagMs} ms late`,
  ];
  console.log(`${folder}: ${parts.flat().join('; ')}`);
  return folder;
}

await refusing(async () => {
  const { database, setting, leaders, runs, out, isControl } = readCommand();
  const { server, driver } = DATABASES[database].describe(setting);
  const logs = mkdtempSync(join(tmpdir(), 'cap-local-recording-'));
  console.log(`${server}, ${driver}. A run takes about two minutes.`);
  if (isControl) {
    await recordOnce({ database, setting, leader: leaders[0], isControl }, join(logs, 'control'));
    return;
  }
  for (const leader of leaders) {
    const row = { database, setting, leader };
    const folders = [];
    while (folders.length < runs)
      folders.push(await recordOnce(row, join(logs, `${leader}-${folders.length + 1}`)));
    console.log(`Wrote ${await ship(row, folders, out)}.jsonl and .json`);
  }
});
