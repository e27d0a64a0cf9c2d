/** Files of the page and of people on the command line: to the moment they were saved, and with what is odd told. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Report } from '../../src/cli/report.ts';
import { simulate } from '../../src/cli/simulate.ts';
import { UsageError } from '../../src/cli/usage.ts';
import type { Finding } from '../../src/cli/usage.ts';
import type { Run, Scenario } from '../../src/engine/index.ts';
import { encodeLink } from '../../src/share/link.ts';
import { textOf } from '../../src/store/files/documents.ts';
import { ISLAND, pay, runOf } from '../engine/runs.ts';
import { smallDraft } from '../../src/store/draft/draft.ts';
import { command } from './command.ts';

vi.setConfig({ testTimeout: 120_000 });

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'cap-local-saved-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function put(name: string, data: unknown): string {
  const file = join(folder, name);
  writeFileSync(file, typeof data === 'string' ? data : JSON.stringify(data, null, 1));
  return file;
}

/** What it prints as JSON, and its lines on stderr. */
async function told(...options: string[]) {
  const { text, code, complaint } = (await simulate([...options, '--json'])) as Finding;
  expect(code).toBe(0);
  const report = JSON.parse(text) as Report & { readonly warnings: readonly string[] };
  return { report, lines: complaint?.split('\n') ?? [] };
}

async function refusal(...options: string[]): Promise<string> {
  const error: unknown = await simulate(options).catch((thrown: unknown) => thrown);
  if (!(error instanceof UsageError)) throw new Error('it was not refused');
  return error.message;
}

const CUT_AT = 95_800_000;
const saved: Run = runOf({ interventions: [{ kind: 'cut', at: CUT_AT, fibres: [...ISLAND] }] });

test('a saved run is simulated up to its last act, or to the moment of its link', async () => {
  const file = await told(put('run.json', saved));
  expect(file.report.simulatedMs).toBe(95_800);
  const link = encodeLink({ run: saved, playhead: 97_000_000 });
  if (!link.ok) throw new Error(link.problem.kind);
  const linked = await told(link.value);
  expect(linked.report.simulatedMs).toBe(97_000);
  expect([...file.lines, ...linked.lines]).toEqual([]);
});

test('a file keeps the moment on screen, and a late payment gets its answer', async () => {
  const kept = await told(put('kept.json', textOf(saved, 96_500_000)));
  expect(kept.report.simulatedMs).toBe(96_500);
  const run = runOf({ interventions: [pay(70_000_000, 'asha', 100)] });
  const paid = await told(put('paid.json', run));
  expect(paid.report.operations).toMatchObject({ ok: 1, unknown: 0 });
  expect(await refusal(put('odd.json', { ...saved, playhead: 'now' }))).toContain('playhead');
});

test('where the end was chosen, what comes after it is told', async () => {
  const { report, lines } = await told(put('run.json', saved), '--until', '30s');
  expect(report.simulatedMs).toBe(30_000);
  expect(report.warnings).toEqual([
    'Left out: 1 intervention after 30 s. --until 95.8s plays all.',
  ]);
  expect(lines).toEqual(report.warnings.map((text) => `Warning: ${text}`));
  // A story that is cut short is no news; one that goes on behind its own end is.
  const draft = smallDraft();
  const cut = { kind: 'cut' as const, at: 20_000_000, fibres: [draft.fibres[0]!.id] };
  const story: Scenario = { ...draft, timeline: [cut] };
  expect((await told(put('story.json', story), '--until', '5s')).lines).toEqual([]);
  const late = await told(put('late.json', { ...story, duration: 10_000_000 }));
  expect(late.report.warnings).toEqual([
    'Left out: 1 intervention after 10 s. --until 20s plays all.',
  ]);
});

test('a rule that a file keeps from being what it says is told of, unless an option set it', async () => {
  const draft = smallDraft();
  const main = { ...draft.services['main']!, mode: 'tunable' as const, read: 'ALL' as const };
  const file = put('own.json', { ...draft, services: { main } });
  const { report, lines } = await told(file, '--mode', 'ap', '--until', '1s');
  expect(report.mode).toBe('ap');
  expect(lines).toHaveLength(1);
  expect(report.warnings[0]).toContain('services.main.read=ALL');
  for (const options of [
    ['--mode', 'cp'],
    ['--mode', 'ap', '--set', 'services.main.read=ALL'],
    [],
  ]) {
    expect((await told(file, ...options, '--until', '1s')).lines).toEqual([]);
  }
  const fixed = put('fixed.json', { ...draft, services: { main: { ...main, switchable: false } } });
  expect((await told(fixed, '--mode', 'ap', '--until', '1s')).lines[0]).toContain('switchable');
});

test('a slip of unit is told of with its line; of many, how many more there are', async () => {
  const draft = smallDraft();
  const fast = { ...draft.fibres[0]!, latency: { kind: 'constant', micros: 15 } };
  const more = Array.from({ length: 5 }, (_, i) => ({ ...fast, id: `cable-${i}` }));
  const file = put('fast.json', { ...draft, fibres: [fast] });
  const { report, lines } = await told(file, '--until', '1s');
  expect(lines).toEqual([
    expect.stringMatching(/fast\.json, line \d+: fibres\.0\.latency\.micros: /),
  ]);
  expect(report.warnings).toEqual([
    expect.stringMatching(/^fibres\.0\.latency\.micros: .* is it 15 ms\?$/),
  ]);
  const many = await told(put('many.json', { ...draft, fibres: more, cuts: [] }), '--until', '1s');
  expect(many.lines).toHaveLength(4);
  expect(many.lines[3]).toContain('2 more');
  // An option stands in no line of the file.
  const sound = put('sound.json', draft);
  const set = await told(sound, '--until', '1s', '--set', `fibres.${fast.id}.latency.max=60s`);
  expect(set.lines).toEqual([]);
  const option = await told(sound, '--until', '1s', '--set', `fibres.${fast.id}.latency.min=15us`);
  expect(option.lines).toEqual([expect.stringMatching(/^Warning: fibres\.0\.latency\.min: /)]);
});

test('a setting that breaks a run is refused with the line it stands in, one of an option without', async () => {
  const settings = [
    { path: 'clients.asha.deadline', value: '2 s' },
    { path: 'clients.asha.deadline', value: 'long' },
  ];
  const text = JSON.stringify({ ...saved, settings }, null, 1);
  const line = text.slice(0, text.indexOf('"long"')).split('\n').length - 2;
  expect(await refusal(put('bad.json', text))).toContain(
    `bad.json, line ${line}: clients.0.deadline`,
  );
  const file = put('run.json', saved);
  const said = await refusal(file, '--set', 'clients.asha.deadline=long');
  expect(said).toMatch(/^clients\.0\.deadline should be a time/);
});

test('a file with units and comments has the hash of the plain one; a flaw is one line on stderr', async () => {
  const draft = { ...smallDraft(), duration: 1_000_000 };
  const plain = await told(put('plain.json', draft));
  const text = JSON.stringify(draft, null, 2).replace('1000000,', '"1 s", // short');
  const typed = await told(put('typed.json', text));
  expect(typed.report.traceHash).toBe(plain.report.traceHash);
  expect(typed.report.link).toBe(plain.report.link);
  const flawed = put('flawed.json', text.replace('"detectionDelay"', 'detectionDelay'));
  const { code, stdout, stderr } = await command(['simulate', flawed]);
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toBe(
    `${flawed}, line 5, column 3: Write detectionDelay in quotes: "detectionDelay".\n`,
  );
});
