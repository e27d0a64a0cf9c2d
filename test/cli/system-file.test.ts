/** A system printed as a file, edited, and run again. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import type { Report } from '../../src/cli/report.ts';
import { BUILT_IN_SYSTEMS } from '../../src/engine/internal.ts';
import { assign } from '../../src/engine/scenario/assign.ts';
import { TRAINS } from '../../src/engine/systems/trains/index.ts';
import { readSystemFile, systemText } from '../../src/files/system-file.ts';
import { command, printed } from './command.ts';

vi.setConfig({ testTimeout: 120_000 });

const folder = mkdtempSync(join(tmpdir(), 'cap-local-system-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function saved(text: string): string {
  const path = join(folder, 'system.json');
  writeFileSync(path, text);
  return path;
}

function edited(changes: Record<string, unknown>): string {
  const file = JSON.parse(systemText(TRAINS)) as object;
  for (const [path, value] of Object.entries(changes)) assign(file, path, value as never);
  return JSON.stringify(file, null, 2);
}

test.each(BUILT_IN_SYSTEMS)('$scenario.name is read back as it was printed', (system) => {
  const { scenario, variants, readings, claims } = system;
  const read = readSystemFile(systemText(system));
  expect(read.ok ? read.value.system : read).toEqual({ scenario, variants, readings, claims });
});

test('comments, units and letter case give what the clean file gives', () => {
  const typed = edited({ 'readings.north-ok.from': '20.5 s', 'readings.north-ok.measure': 'OK' });
  const read = readSystemFile(`// Mine\n${typed.replace('"claims"', '"Claims"')}`);
  expect(read.ok ? read.value.system : read).toMatchObject({
    readings: TRAINS.readings,
    claims: TRAINS.claims,
  });
});

const OK = { measure: 'ok' };
const sum = (...of: object[]) => ({ op: 'plus', of });
const named = (reading: object) => ({ 'readings.x': { ...reading, unit: 'count' } });
const POLL = { reading: 'x', equals: 0, every: 1000 };

test.each<[string, string, Record<string, unknown>]>([
  ['unknown-field', 'scenario.colour', { 'scenario.colour': 1 }],
  ['wrong-type', 'readings.x.measure', named({ measure: 'speed' })],
  ['missing', 'readings.x.percentile', named({ measure: 'latency' })],
  ['unknown-field', 'readings.x.site', named({ measure: 'stored', site: 'dadar' })],
  ['unknown-reference', 'readings.x.of.1.site', named(sum(OK, { ...OK, site: ['dadar', 'pune'] }))],
  ['unknown-reference', 'readings.x.strategy', named({ ...OK, strategy: 'pray' })],
  ['too-large', 'readings.x.of', named({ op: 'ratio', of: [OK, OK, OK] })],
  ['too-large', 'readings.x', named(sum(OK, sum(...Array.from({ length: 32 }, () => OK))))],
  ['unknown-reference', 'claims.0.reading', { 'claims.0.reading': 'constructor' }],
  ['unknown-reference', 'claims.0.variant', { 'claims.0.variant': 'flood' }],
  ['unknown-reference', 'claims.0.strategy', { 'claims.0.strategy': 'pray' }],
  ['unknown-reference', 'claims.0.at.reading', { 'claims.0.at': POLL }],
  ['contradicts', 'claims.0.at', { ...named({ ...OK, strategy: 'wait' }), 'claims.0.at': POLL }],
  ['contradicts', 'claims.0.at', { ...named({ ...OK, mode: 'ap' }), 'claims.0.at': POLL }],
  ['contradicts', 'claims.0.at', { 'claims.0.at': '61 s' }],
  ['contradicts', 'claims.0.range.0', { 'claims.0.range': [2, 1] }],
  ['duplicate', 'claims.1.id', { 'claims.1.id': TRAINS.claims[0]!.id }],
  ['unknown-reference', 'variants.cut.only.site', { 'variants.cut.only.site': 'pune' }],
  [
    'unknown-reference',
    'variants.cut.timeline.0.fibres.0',
    { 'variants.cut.timeline.0.fibres.0': 'x' },
  ],
  [
    'unknown-reference',
    'variants.cut.settings.0.path',
    { 'variants.cut.settings': [{ path: 'hosts.pune.queue', value: 1 }] },
  ],
  [
    'wrong-type',
    'variants.cut.settings.clients',
    { 'variants.cut.settings': [{ path: 'clients', value: 1 }] },
  ],
])('%s at %s is refused, with a line', (kind, path, changes) => {
  expect(readSystemFile(edited(changes))).toMatchObject({
    problem: { kind, path, parameters: { line: expect.any(Number) } },
  });
});

test('a printed system measures what the built-in one does', async () => {
  const path = saved((await command(['systems', 'upi', '--print'])).stdout);
  const rows = async (what: string) =>
    (await printed<object[]>('systems', what, '--runs', '1')).map((row) => ({ ...row, says: '' }));
  expect(await rows(path)).toEqual(await rows('upi'));
});

test('a new reading is reported by simulate, and a false claim about it fails', async () => {
  const claims = [{ id: 'none', reading: 'x', range: [0, 0] }];
  const path = saved(edited({ ...named({ measure: 'unanswered' }), claims }));
  const { readings } = await printed<Report>('simulate', path);
  expect(readings['x']).toBeGreaterThan(0);
  const { code, stdout } = await command(['systems', path, '--runs', '1', '--json']);
  expect(JSON.parse(stdout)).toMatchObject([{ id: 'none', mean: readings['x'], holds: false }]);
  expect(code).toBe(1);
});

test.each(['systems', 'simulate'])('%s names the line of a mistake, exit code 2', async (name) => {
  const text = edited(named({ ...OK, site: 'pune' }));
  const line = text.split('\n').findIndex((one) => one.includes('pune')) + 1;
  const { code, stderr } = await command([name, saved(text)]);
  expect(stderr).toContain(`line ${line}: readings.x.site: there is no site called “pune”.`);
  expect(code).toBe(2);
});
