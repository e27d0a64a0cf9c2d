// @everyday
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { insertGeneratedSections } from '../../src/build/manual/files.ts';
import { generateManualSections } from '../../src/cli/reference/index.ts';
import { simulateRun } from '../../src/cli/report.ts';
import { ENGINE_REVISION, snapshotOf } from '../../src/engine/internal.ts';
import type { Run } from '../../src/engine/internal.ts';
import { readRunFile } from '../../src/formats/scenario/run-file.ts';
import { decodeLink, encodeLink } from '../../src/formats/link/link.ts';
import { conflictChanges } from '../../src/app/run/conflict.ts';
import { newPlaygroundRun } from '../../src/app/traffic-choice.ts';
import { rupees } from '../../src/ui/text/format.ts';
import { command, root } from '../cli/command.ts';
import { scratchFolder } from '../cli/scratch.ts';
import { simulated, valueOf } from '../engine/runs.ts';
import { PAGES, blocksOf, codeSpansOf, pageAt, proseOf } from './pages.ts';
import type { Page } from './pages.ts';

const readme = pageAt('README.md');

const NO_STORAGE = { getItem: () => null, setItem: () => {} };

const GENERATED = generateManualSections();

const anchorsOf = ({ text }: Page): string[] =>
  Array.from(
    proseOf(insertGeneratedSections(text, GENERATED)).matchAll(/^#+ (.+)$/gm),
    ([, heading]) =>
      heading!
        .toLowerCase()
        .replaceAll(/[^\p{L}\p{M}\p{N} _-]/gu, '')
        .replaceAll(' ', '-'),
  );

function linksOf({ path, text }: Page) {
  return Array.from(proseOf(text).matchAll(/\]\((?!https?:)([^)]+)\)/g), ([, written]) => {
    const [file = '', anchor] = written!.split('#');
    return { written, anchor, target: file === '' ? path : posix.join(posix.dirname(path), file) };
  });
}

function deadLinks(page: Page): unknown[] {
  const leads = (target: string, anchor?: string): boolean =>
    anchor === undefined
      ? existsSync(join(root, target))
      : PAGES.some((other) => other.path === target && anchorsOf(other).includes(anchor));
  return linksOf(page)
    .filter(({ target, anchor }) => !leads(target, anchor))
    .map(({ written }) => written);
}

const SOURCES = ['src', 'test'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
    (file) => `/${folder}/${file.replaceAll('\\', '/')}`,
  ),
);

/** Returns the source paths that a page mentions but that do not exist. Skips uppercase placeholders. */
function missingSources({ text }: Page): string[] {
  return codeSpansOf(text)
    .filter((code) => /^[a-z][a-z\d./-]*(\/|\.(tsx?|mjs|css))$/.test(code))
    .filter((code) => !/^(dist|assets|vite\.config)/.test(code))
    .filter((code) => !SOURCES.some((path) => path.endsWith(`/${code.replace(/\/$/, '')}`)));
}

describe.each(PAGES)('manual page $path', (page) => {
  test('has no dead links and names only source files that exist', () => {
    expect([...deadLinks(page), ...missingSources(page)]).toEqual([]);
  });
});

test('the documentation check detects a dead link, a dead anchor and a missing source file', () => {
  const text = '[a](#terms) [b](#there) [c](no.md) [d](../README.md#no) `kernel/no.ts` `kit/`';
  const page = { path: 'src/README.md', text };
  expect(deadLinks(page)).toEqual(['#there', 'no.md', '../README.md#no']);
  expect(missingSources(page)).toEqual(['kernel/no.ts']);
});

test('the manual has at most 22,000 words, counted as by `wc -w`', () => {
  const manual = PAGES.filter(({ path }) => path.startsWith('src/docs/'));
  const words = manual.flatMap(({ text }) => text.match(/\S+/g) ?? []);
  expect(words.length).toBeLessThanOrEqual(22_000);
});

test('every page of the manual can be reached from the README', () => {
  const reached = new Set([readme.path]);
  for (const path of reached) {
    for (const { target } of linksOf(pageAt(path))) if (target.endsWith('.md')) reached.add(target);
  }
  expect(PAGES.map(({ path }) => path).filter((path) => !reached.has(path))).toEqual([]);
});

describe('the JSON examples in the manual, each merged into a complete scenario', () => {
  const [complete] = blocksOf(pageAt('src/docs/scenarios.md').text, 'json');
  // Skip the page on other formats, whose JSON example is a decision.
  const examples = PAGES.filter(({ path }) => /^src\/docs\/(?!formats)/.test(path)).flatMap(
    ({ path, text }) => blocksOf(text, 'json').map((json, at) => [path, at + 1, json] as const),
  );

  const { put } = scratchFolder();

  test('the trace of the one-way cut shows messages dying in one direction only', async () => {
    const [, , json] = examples.find((example) => example[2].includes('"block"'))!;
    const file = put('one-way.json', { ...JSON.parse(complete!), ...JSON.parse(json) });
    await command(['simulate', file, '--trace', `${file}.trace`]);
    const events: { name: string; args?: { fate?: string } }[] = JSON.parse(
      readFileSync(`${file}.trace`, 'utf8'),
    ).traceEvents;
    const dead = events.filter(({ args }) => args?.fate === 'died');
    expect(new Set(dead.map(({ name }) => name.split(': ').at(-1)))).toEqual(
      new Set(['worli to bkc']),
    );
  });

  test.each(examples)('in the page %s, JSON example %i parses and runs', (_, __, json) => {
    const read = readRunFile(JSON.stringify({ ...JSON.parse(complete!), ...JSON.parse(json) }));
    if (!read.ok) throw new Error(JSON.stringify(read.problem));
    const { report } = simulateRun(read.file.run, null);
    expect(report.operations.invoked).toBeGreaterThan(0);
    if (json.includes('"drop"')) expect(report.operations.unknown).toBe(1);
    if (json.includes('"block"')) expect(report.outcomes.staleRead).toBeGreaterThan(0);
    if (json.includes('"takeover"')) expect(report.splitBrainMs).toBeGreaterThan(0);
  });
});

test('the README’s table has the screen’s own numbers, at each step of its link', () => {
  const { run, playhead } = valueOf(decodeLink(/^ +(1\.[\w-]+)$/m.exec(readme.text)![1]!));
  expect(run.settings).toEqual(newPlaygroundRun('mumbai', NO_STORAGE).settings);
  const [, , raviPays, repair] = run.interventions.map(({ at }) => at - 1);
  const keepsBoth = [...run.settings, ...conflictChanges('keep-both')] as Run['settings'];
  const steps: [Partial<Run>, number][] = [
    [{ mode: 'cp' }, raviPays!],
    [{}, raviPays!],
    [{}, repair!],
    [{}, playhead],
    [{ settings: keepsBoth }, playhead],
  ];
  const measured = steps.map(([changes, time]) => {
    const simulation = simulated({ ...run, ...changes }, time);
    const { counts, replicas, wallet } = snapshotOf(simulation, { service: 'main', key: 'wallet' });
    return [
      simulation.run.mode!.toUpperCase(),
      `${counts.answered} of ${counts.asked}`,
      `${counts.right} of ${counts.answered}`,
      [...new Set(replicas.map(({ value }) => rupees(value!)))].join(' and '),
      rupees(wallet!.trueBalance.most),
    ];
  });
  const rows = readme.text.split('\n').filter((line) => /^\|.*\d of 15/.test(line));
  expect(rows.map((row) => row.split(/ *\| */).slice(2, -1))).toEqual(measured);
});

test('the example links are of the current engine revision, so that they open without a warning', () => {
  const links = PAGES.flatMap(({ text }) => text.match(/\b1\.[\w-]{20,}/g) ?? []);
  expect(links).not.toEqual([]);
  for (const link of links) {
    const { run, ...rest } = valueOf(decodeLink(link));
    const current = { ...rest, run: { ...run, engineRevision: ENGINE_REVISION } };
    expect(link).toBe(valueOf(encodeLink(current)));
  }
});
