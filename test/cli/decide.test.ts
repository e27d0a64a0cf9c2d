/** Runs `decide` from the built bundle, which its worker threads need. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { command } from './command.ts';
import { scratchFolder } from './scratch.ts';

vi.setConfig({ testTimeout: 300_000 });

const { folder } = scratchFolder();

const FORMULA = '=1+1';
const MARKUP = '<img src=x>, "B"';
const table = join(folder, 'table.tsv');
writeFileSync(table, `\t${FORMULA}\t${MARKUP}\tC\n${FORMULA}\t\t20\n${MARKUP}\t20\t\t30\nC\n`);
const decide = (...options: string[]) =>
  command([
    'decide',
    table,
    '--sites',
    `${FORMULA}, "${MARKUP.replaceAll('"', '""')}"`,
    '--runs',
    '1',
    ...options,
  ]);

test('the HTML report of `decide` escapes markup in site names, and gives a command that reproduces the report', async () => {
  const { stdout: html, code } = await decide('--levels', 'raft', '--html');
  expect([code, html.includes('<img'), html.includes('@page')]).toEqual([0, false, true]);
  expect(html).toMatch(
    /Choose Raft: .*but losing.*add 1 replica.*\d{4}-\d\d-\d\d, engine revision \d.*Not modelled.*--election-timeout=1000/s,
  );
  expect(html).toMatch(/worst city’s alone.*0%<\/b>\s· all\sdown/s);
  const repeated = /<code>cap-local (.*) --html<\/code>/.exec(html)![1]!.split(' ');
  const result = JSON.parse((await command([...repeated, '--json'])).stdout);
  expect(result).toMatchObject({ recommended: 'RAFT', sites: [{ id: FORMULA }, { id: MARKUP }] });
  expect(result.cells).toHaveLength(8 * 2);
  expect(result.cells[3]).toMatchObject({
    level: 'RAFT',
    failure: `off:${FORMULA}`,
    site: MARKUP,
    availability: 0,
    writeMs: { p50: null, p99: null },
    lostWrites: 0,
  });
});

test('`decide --csv` escapes spreadsheet formulas, and exits with 1 if no consistency level qualifies', async () => {
  const { stdout, code } = await decide('--levels', 'LOCAL_QUORUM', '--csv');
  expect(code).toBe(1);
  expect(stdout).toContain(`LOCAL_QUORUM,none,"'=1+1",1,`);
});

test('`decide` rejects --load combined with --csv', async () => {
  const { stdout, stderr, code } = await decide('--load', '--csv');
  expect([stdout, code]).toEqual(['', 2]);
  expect(stderr).toMatch(/--csv.*--load/);
});

test('`decide` exits with 2 and names the two sites if their round-trip time is missing', async () => {
  const { stdout, stderr, code } = await command(['decide', table]);
  expect([stdout, code]).toEqual(['', 2]);
  expect(stderr).toContain('=1+1–C is missing');
});

test('`decide --json` includes warnings about its input, such as a skipped row of the latency table', async () => {
  const uneven = join(folder, 'uneven.csv');
  writeFileSync(uneven, ',A,B\nA,,20\nB,30,\nAverage,30,20\n');
  const options = ['--sites', 'A,B', '--levels', 'raft', '--runs', '1', '--json'];
  const { stdout } = await command(['decide', uneven, ...options]);
  expect(JSON.parse(stdout).warnings).toMatchObject([
    { kind: 'skipped', parameters: { name: 'Average' } },
    { kind: 'uneven' },
    { kind: 'even-split' },
    { kind: 'needs-failover' },
    { kind: 'few-runs' },
  ]);
});

test('`decide` takes the deadline, rates and replicas of a table as options, and dates its report', async () => {
  const options = ['--levels', 'raft', '--deadline', '0.3s', '--rate', '900,0', '--replicas', '1'];
  const { stdout, code } = await decide(...options, '--machine-rate', '500', '--costs');
  expect(code).toBe(1);
  expect(stdout).toMatch(/A machine, ₹ a month \[assumed\] +25,000/);
  expect(stdout).toMatch(/Over capacity.*you have 900/);
  expect(stdout).toMatch(
    /\d{4}-\d\d-\d\d, engine revision \d.*=1\+1 +1 +900 +0.5 +20\n.* 1 +0 +20 +0.5\n.*deadline 300\sms/s,
  );
});

test('`decide` exits with 1 if one site confirms payments alone, and ends with settings for the smallest change', async () => {
  const options = ['--levels', 'raft', '--replicas', '3,2', '--rate', '3', '--lost-hours', '7'];
  const { stdout, code } = await decide(...options);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /^.*No level fits this layout\.\n.*Missed: no confirmed write lost with a site/s,
  );
  expect(stdout).toMatch(/Smallest change: .* 2, .* 2, New witness 1\. .*survives any one site/);
  expect(stdout).toMatch(
    /lost for good: 7\sh.*\nNot modelled\n.*for a new cluster with the smallest change:\netcd:\n--heartbeat-interval=100 .*member add --learner/s,
  );
});

test('`decide` orders sites by the first column, and prints the layout under the headline', async () => {
  const pairs = join(folder, 'pairs.csv');
  writeFileSync(pairs, 'A,B,22\nA,C,4\nC,B,20\n');
  const options = ['--replicas', '2,2,1', '--rate', '3,2,0', '--levels', 'raft', '--runs', '1'];
  const { stdout } = await command(['decide', pairs, ...options]);
  expect(stdout).not.toContain('₹');
  expect(stdout.split('\n')[1]).toContain('A 2, C 2, B 1');
  expect(stdout).toContain(
    'Evaluated: A (2 replicas, 3 requests/s); C (2 replicas, 2 requests/s); B (1 replica, 0 requests/s).',
  );
});

test.each([
  ['--rate', '1,000', 'thousands'],
  ['--rate', 'many', 'requests a second'],
  ['--replicas', '1,2,3', 'one each'],
  ['--lost-hours', 'often', 'hours a year'],
  ['--deadline', '1', '10ms to 5s'],
])('`decide` refuses %s %s', async (option, value, reason) => {
  const { stderr, code } = await decide(option, value);
  expect([code, stderr]).toEqual([2, expect.stringContaining(reason)]);
});

test('`decide` exits with 3 if the traffic exceeds what the assumed machines serve', async () => {
  const { stdout, code } = await decide('--levels', 'raft', '--rate', '50000');
  expect([code, stdout]).toEqual([
    3,
    expect.stringMatching(/^Undecided: .*\nCapacity is untested/),
  ]);
});

test('a missed goal sets the exit code of `decide`, whether it is the default or is spelled out', async () => {
  const options = ['--levels', 'raft', '--replicas', '1', '--rate', '3'];
  for (const goal of [[], ['--survive', 'machine']]) {
    const { code, stdout } = await decide(...options, ...goal);
    expect([code, stdout]).toEqual([1, expect.stringMatching(/^Raft misses the goal: /)]);
  }
});
