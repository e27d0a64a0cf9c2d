import { screen, within } from '@testing-library/react';
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { toCsv, mergeTables } from '../../../../src/formats/csv.ts';
import { renderPlayed } from '../../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../../ui/shell/render-app.tsx';
import { DOUBLE_SPEND, ISLAND, check, ms, pay, runOf } from '../../../ui/shell/runs.ts';
import { click, download, get, textsOf } from '../../../ui/shell/user.ts';
import { findInspect, listedRequests } from '../../inspect/inspect.ts';

const readCsv = (text: string): string[][] =>
  Papa.parse<string[]>(text, { delimiter: ',', skipEmptyLines: 'greedy' }).data;

/** Plays an AP run with a partition, payments on both sides and a repair, so every metric has data. */
function playConflictingRun(): Promise<RenderedApp> {
  const interventions = [
    ...DOUBLE_SPEND,
    check(ms(3500), 'asha'),
    { kind: 'heal', at: ms(4000), fibres: ISLAND } as const,
    pay(ms(7000), 'ravi', 5000),
  ];
  return renderPlayed(runOf({ mode: 'ap', interventions }), ms(9000));
}

async function saved(name: string): Promise<string> {
  click('Share');
  const file = await download(screen.getByRole('button', { name, hidden: true }));
  click('Close');
  return file.text();
}

it('the totals exported as CSV match the numbers on the page', async () => {
  const ui = await playConflictingRun();
  const rows = new Map(readCsv(await saved('Save the totals')).map((row) => [row[0], row]));
  const value = (name: string): number => Number(rows.get(name)?.[1]);
  const ratio = (name: string): string => `${rows.get(name)?.[1]}/${rows.get(name)?.[2]}`;

  const parts = ['staleRead', 'lostWrite', 'otherAnomaly'];
  const anomalies = parts.reduce((sum, part) => sum + value(`outcomes.latestFault.${part}`), 0);
  expect(within(get.region('True balance')).getAllByText(/lost/)).toHaveLength(
    value('outcomes.latestFault.lostWrite'),
  );
  expect(anomalies).toBe(ui.state().summary.outcomes.anomalies);
  expect(value('contradictions')).toBe(2);
  expect(value('contradicting')).toBe(3);
  expect([ratio('rule.write'), ratio('rule.read')]).toEqual(['1/5', '1/5']);

  ui.actions.openPanel('measures');
  const drawer = await findInspect();
  for (const [place, { id }] of ui.state().scenario.sites.entries()) {
    const { answered, closed } = ui.state().summary.meters.byPlace[place]!;
    if (closed > 0) expect(ratio(`answered.${id}`)).toBe(`${answered}/${closed}`);
  }
  const latency = get.table('Latency', drawer);
  for (const [i, kind] of ['read', 'write'].entries()) {
    const row = within(latency).getAllByRole('row')[i + 1]!;
    const [, many, p50, p99, max] = textsOf(row.children);
    expect(many).toBe(String(value(`latencyMs.${kind}.count`)));
    // Of so few answers the p99 is the slowest, so the page leaves it out.
    expect(p99).toBe('none yet');
    expect(value(`latencyMs.${kind}.p99`)).toBe(value(`latencyMs.${kind}.max`));
    for (const [part, shown] of Object.entries({ p50, max })) {
      const millis = Math.round(value(`latencyMs.${kind}.${part}`));
      expect(shown).toMatch(new RegExp(`^${millis}\\sms`));
    }
  }
  // Each reply counts in exactly one row: read, write or declined.
  expect(value('declined')).toBe(1);
  expect(value('latencyMs.read.count') + value('latencyMs.write.count') + value('declined')).toBe(
    value('messages.answers'),
  );
  const { traffic, stale } = ui.state().summary.meters;
  expect(drawer).toHaveTextContent(`${value('messages.serving')} messages`);
  expect(value('messages')).toBe(traffic.sent);
  expect(value('stale')).toBe(stale.reads);
  expect(value('lost')).toBe(1);
  ui.actions.openRequests({ figure: 'lostWrite' });
  await screen.findByRole('tabpanel', { name: 'Requests' });
  expect(await listedRequests(ui)).toEqual([
    expect.stringContaining(`pay ₹${value('lost.amount')}`),
  ]);
  expect(value('convergedAfterMs')).toBeGreaterThan(0);
});

it('the per-second CSV export matches the charts’ data', async () => {
  const ui = await playConflictingRun();
  const [heads, ...rows] = readCsv(await saved('Save second by second'));
  const sum = (row: readonly (string | undefined)[], ending: string): number =>
    row.reduce((all, cell, at) => all + (heads![at]!.endsWith(ending) ? Number(cell) : 0), 0);
  const saves = rows.map((row) => [Number(row[0]), sum(row, ': answered'), sum(row, ': asked')]);
  expect(saves.filter(([, , asked]) => asked! > 0)).toEqual(
    ui.state().summary.series.map(({ at, answered, closed }) => [at / 1_000_000, answered, closed]),
  );
});

it('in a side-by-side comparison, the CSV export includes every compared run', async () => {
  const ui = await playConflictingRun();
  const { run } = ui.state();
  ui.actions.compare([{ run: { ...run, mode: 'cp' }, savedTunableSettings: [] }]);
  await screen.findByRole('region', { name: 'Side by side' });
  ui.settle();
  const [heads, ...rows] = readCsv(await saved('Save the totals'));
  expect(heads!.slice(0, 3)).toEqual(['system', 'name', 'value']);
  const contradictions = rows.filter(([, name]) => name === 'contradictions');
  expect(contradictions.map(([system, , value]) => [system, value])).toEqual([
    ['1. AP', String(ui.state().summary.violations.length)],
    ['2. CP', '0'],
  ]);
  expect(ui.state().summary.violations.length).toBeGreaterThan(0);
  // Unlike the totals export, the per-second export has translated headers.
  const [names] = readCsv(await saved('Save second by second'));
  expect(names!.slice(0, 2)).toEqual(['System', 'When (s)']);
});

it('`mergeTables` combines columns with the same name, and leaves a cell empty if its row’s table lacks that column', () => {
  const tables = [
    {
      of: 'one',
      table: [
        ['when', 'south'],
        [0, 1],
      ],
    },
    {
      of: 'two',
      table: [
        ['when', 'north'],
        [0, 2],
      ],
    },
  ];
  expect(mergeTables('whose', tables)).toEqual([
    ['whose', 'when', 'south', 'north'],
    ['one', 0, 1, null],
    ['two', 0, null, 2],
  ]);
  expect(mergeTables('whose', tables.slice(0, 1))).toBe(tables[0]!.table);
});

it('CSV export preserves commas, quotes and newlines, and escapes spreadsheet formulas', () => {
  const cells = ['a,b', 'say "hi"', 'two\r\nlines', '=1+1', '-4 s', -4, null];
  expect(readCsv(toCsv([cells]))).toEqual([
    ['a,b', 'say "hi"', 'two\r\nlines', "'=1+1", "'-4 s", '-4', ''],
  ]);
});

it('CSV export quotes a cell that holds a semicolon or a tab', () => {
  expect(toCsv([['b;=2*3', 'c\t@d', 'e f']])).toBe('\uFEFF"b;=2*3","c\t@d",e f\r\n');
});
