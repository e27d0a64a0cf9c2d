import { expect, test } from 'vitest';
import type { RunReport } from '../../src/cli/report.ts';
import { simulateCommand } from '../../src/cli/simulate.ts';
import { UsageError } from '../../src/cli/usage.ts';
import type { CommandResult } from '../../src/cli/usage.ts';
import type { Scenario } from '../../src/library.ts';
import { encodeLink } from '../../src/formats/link/link.ts';
import { runFileText } from '../../src/formats/scenario/run-file.ts';
import { ISLAND, pay, runOf } from '../engine/runs.ts';
import { twoSiteDraft } from '../../src/playground/editor/draft/draft.ts';
import { command } from './command.ts';
import { scratchFolder } from './scratch.ts';

const { put } = scratchFolder();

async function simulateJson(...options: string[]) {
  const { text, exitCode, stderr } = (await simulateCommand([
    ...options,
    '--json',
  ])) as CommandResult;
  expect(exitCode).toBe(0);
  const report = JSON.parse(text) as RunReport & { readonly warnings: readonly string[] };
  return { report, lines: stderr?.split('\n') ?? [] };
}

async function refusal(...options: string[]): Promise<string> {
  const error: unknown = await simulateCommand(options).catch((thrown: unknown) => thrown);
  if (!(error instanceof UsageError)) throw new Error('expected a usage error');
  return error.message;
}

const CUT_AT = 95_800_000;
const saved = runOf({ interventions: [{ kind: 'cut', at: CUT_AT, fibres: [...ISLAND] }] });

test('`simulate` runs long enough to cover a run file’s last user action, or a share link’s playback position', async () => {
  const file = await simulateJson(put('run.json', saved));
  expect(file.report.simulatedMs).toBe(95_800);
  const link = encodeLink({ run: saved, playhead: 97_000_000 });
  if (!link.ok) throw new Error(link.problem.kind);
  const linked = await simulateJson(link.value);
  expect(linked.report.simulatedMs).toBe(97_000);
  expect([...file.lines, ...linked.lines]).toEqual([]);
});

test('`simulate` runs a saved file long enough to reach its playback position and complete its last payment', async () => {
  const withPlayhead = await simulateJson(put('kept.json', runFileText(saved, 96_500_000)));
  expect(withPlayhead.report.simulatedMs).toBe(96_500);
  const run = runOf({ interventions: [pay(70_000_000, 'asha', 100)] });
  const paid = await simulateJson(put('paid.json', run));
  expect(paid.report.operations).toMatchObject({ ok: 1, unknown: 0 });
  expect(await refusal(put('odd.json', { ...saved, playhead: 'now' }))).toContain('playhead');
});

test('`simulate` warns about saved user actions that fall after the end time', async () => {
  const { report, lines } = await simulateJson(put('run.json', saved), '--until', '30s');
  expect(report.simulatedMs).toBe(30_000);
  expect(report.warnings).toEqual([
    'Left out: 1 intervention after 30 s. --until 95.8s plays all.',
  ]);
  expect(lines).toEqual(report.warnings.map((text) => `Warning: ${text}`));
  // Scripted events after the end time cause a warning only if `duration` set that time, not if `--until` did.
  const draft = twoSiteDraft();
  const cut = { kind: 'cut' as const, at: 20_000_000, fibres: [draft.fibres[0]!.id] };
  const scripted: Scenario = { ...draft, timeline: [cut] };
  expect((await simulateJson(put('story.json', scripted), '--until', '5s')).lines).toEqual([]);
  const late = await simulateJson(put('late.json', { ...scripted, duration: 10_000_000 }));
  expect(late.report.warnings).toEqual([
    'Left out: 1 intervention after 10 s. --until 20s plays all.',
  ]);
});

test('warns when a scenario file’s settings override --mode', async () => {
  const draft = twoSiteDraft();
  const main = { ...draft.services['main']!, mode: 'tunable' as const, read: 'ALL' as const };
  const file = put('own.json', { ...draft, services: { main } });
  const { report, lines } = await simulateJson(file, '--mode', 'ap', '--until', '1s');
  expect(report.mode).toBe('ap');
  expect(lines).toHaveLength(1);
  expect(report.warnings[0]).toContain('services.main.read=ALL');
  for (const options of [
    ['--mode', 'cp'],
    ['--mode', 'ap', '--set', 'services.main.read=ALL'],
    [],
  ]) {
    expect((await simulateJson(file, ...options, '--until', '1s')).lines).toEqual([]);
  }
  const fixed = put('fixed.json', { ...draft, services: { main: { ...main, switchable: false } } });
  expect((await simulateJson(fixed, '--mode', 'ap', '--until', '1s')).lines[0]).toContain(
    'switchable',
  );
});

test('warns about a latency that was probably given in the wrong unit, and gives its line number', async () => {
  const draft = twoSiteDraft();
  const fast = { ...draft.fibres[0]!, latency: { kind: 'constant', micros: 15 } };
  const more = Array.from({ length: 5 }, (_, i) => ({ ...fast, id: `cable-${i}` }));
  const file = put('fast.json', { ...draft, fibres: [fast] });
  const { report, lines } = await simulateJson(file, '--until', '1s');
  expect(lines).toEqual([
    expect.stringMatching(/fast\.json, line \d+: fibres\.0\.latency\.micros: /),
  ]);
  expect(report.warnings).toEqual([
    expect.stringMatching(/^fibres\.0\.latency\.micros: .* is it 15 ms\?$/),
  ]);
  const many = await simulateJson(
    put('many.json', { ...draft, fibres: more, cuts: [] }),
    '--until',
    '1s',
  );
  expect(many.lines).toHaveLength(4);
  expect(many.lines[3]).toContain('2 more');
  const sound = put('sound.json', draft);
  const set = await simulateJson(
    sound,
    '--until',
    '1s',
    '--set',
    `fibres.${fast.id}.latency.max=60s`,
  );
  expect(set.lines).toEqual([]);
  const option = await simulateJson(
    sound,
    '--until',
    '1s',
    '--set',
    `fibres.${fast.id}.latency.min=15us`,
  );
  expect(option.lines).toEqual([expect.stringMatching(/^Warning: fibres\.0\.latency\.min: /)]);
});

test('an invalid setting is reported with a line number only if it comes from the file', async () => {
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
  const message = await refusal(file, '--set', 'clients.asha.deadline=long');
  expect(message).toMatch(/^clients\.0\.deadline should be a time/);
});

test('using units and comments in a scenario file does not change its trace hash', async () => {
  const draft = { ...twoSiteDraft(), duration: 1_000_000 };
  const plain = await simulateJson(put('plain.json', draft));
  const text = JSON.stringify(draft, null, 2).replace('1000000,', '"1 s", // short');
  const typed = await simulateJson(put('typed.json', text));
  expect(typed.report.traceHash).toBe(plain.report.traceHash);
  expect(typed.report.link).toBe(plain.report.link);
  const flawed = put('flawed.json', text.replace('"detectionDelay"', 'detectionDelay'));
  const { code, stdout, stderr } = await command(['simulate', flawed]);
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toBe(
    `${flawed}, line 5, column 3: Write detectionDelay in quotes: "detectionDelay".\n`,
  );
});
