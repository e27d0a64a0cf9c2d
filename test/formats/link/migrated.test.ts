import { parseLesson } from '../../../src/course/model.ts';
import { scenesOf } from '../../../src/formats/lesson/scenes.ts';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadRunArgument } from '../../../src/cli/source.ts';
import { ENGINE_REVISION, resolveScenario } from '../../../src/library.ts';
import type { Run } from '../../../src/library.ts';
import { readRunFile } from '../../../src/formats/scenario/run-file.ts';
import { compress, toBase64Url } from '../../../src/formats/link/bytes.ts';
import { DICTIONARY_1 } from '../../../src/formats/link/dictionary.ts';
import { decodeLink } from '../../../src/formats/link/link.ts';
import { decodeStoredRun } from '../../../src/app/saved-runs/stored-run.ts';
import { CLI_WORDS } from '../../../src/cli/text/index.ts';
import { runOf } from '../../engine/runs.ts';
import { triangle } from '../../engine/small.ts';

vi.setConfig({ testTimeout: 120_000 });

/**
 * A share link from engine revision 4. It sets `last-writer` conflict resolution for the seats in the `merging`
 * scenario, which is no longer allowed.
 */
const RELEASED =
  '1.iwYpjgaWTyXAkic1HeRjYEIpSk3RBVVCKCVXMbC-LNYDhTCUmQXM5eCMDSwEwEVekVJsLNhmSBkFdI2OkbmxpYGRqamRUSwA';

const STOCK = 'services.main.keys.stock';
const SHARES = triangle({ keys: { stock: { kind: 'shares' } } });
const COUNTER = triangle({ keys: { stock: { kind: 'counter' } } });
const set = (field: string, value: string) => ({ path: `${STOCK}.${field}`, value });
const old = (run: Partial<Run>): Run => ({ ...runOf(run), engineRevision: 4 });
const linkOf = (tuple: readonly unknown[]): string =>
  `1.${toBase64Url(compress(JSON.stringify(tuple), DICTIONARY_1))}`;
const asLink = ({ scenario, settings, engineRevision }: Run): string =>
  linkOf([scenario, 0, settings.map(({ path, value }) => [path, value]), 1, 0, 0, engineRevision]);

function stockOf(run: Run): unknown {
  const scenario = resolveScenario({ ...run, engineRevision: ENGINE_REVISION });
  return scenario.ok ? scenario.value.services['main']!.keys!['stock'] : scenario.problem;
}

const openSaved = (run: Run) =>
  decodeStoredRun({ id: 1, fragment: '', playhead: 0, text: JSON.stringify(run) });

const MERGED = { kind: 'shares', join: 'merge' };
const CHOSEN = [{ path: 'strategy', value: 'other' }];

test.each<[string, Partial<Run>, object]>([
  ['set in the scenario', { scenario: SHARES }, MERGED],
  ['set by a run setting', { scenario: COUNTER, settings: [set('kind', 'shares')] }, MERGED],
  [
    'set by a preset',
    { scenario: { ...COUNTER, strategies: { other: [set('kind', 'shares')] } }, settings: CHOSEN },
    MERGED,
  ],
  [
    'changed to a wallet by a preset',
    { scenario: { ...SHARES, strategies: { other: [set('kind', 'wallet')] } }, settings: CHOSEN },
    { kind: 'wallet', join: 'last-writer' },
  ],
])(
  'an obsolete data type is migrated in a run from an older engine, but rejected in a current run: %s',
  (_, written, stock) => {
    const run = old(written);
    const link = decodeLink(asLink(run));
    const file = readRunFile(JSON.stringify(run));
    const stored = openSaved(run);
    for (const opened of [link.ok && link.value, file.ok && file.file, stored]) {
      expect(opened && stockOf(opened.run)).toEqual(stock);
    }
    const fresh = { ...run, engineRevision: ENGINE_REVISION };
    expect([decodeLink(asLink(fresh)).ok, openSaved(fresh)]).toEqual([false, null]);
  },
);

test('a scenario file with an outdated setting is migrated, as is a lesson’s', () => {
  const read = readRunFile(JSON.stringify(SHARES));
  expect(read.ok && stockOf(read.file.run)).toEqual(MERGED);
  const run = { scenario: COUNTER, seed: 1, settings: [set('kind', 'shares')] };
  const lesson = parseLesson({ version: 1, id: 'own', run, startsAt: 0, steps: [{}] });
  expect(lesson.ok && stockOf(scenesOf(lesson.value)[0]!.run)).toEqual(MERGED);
});

test('a run from an older engine is left unchanged if it needs no migration', () => {
  const run = old({ scenario: COUNTER });
  const link = decodeLink(asLink(run));
  expect(link.ok && link.value.run.settings).toEqual([]);
  expect(link.ok && link.value.run.scenario).toEqual(COUNTER);
});

test('a share link from an older engine has its side-by-side comparison runs migrated too', () => {
  const compared = [[0, 0, 0, [[`${STOCK}.kind`, 'shares']]]];
  const link = decodeLink(linkOf([COUNTER, 0, 0, 1, 0, 0, 4, 0, 0, 0, compared]));
  const { comparedRuns = [] } = link.ok ? link.value : {};
  expect(comparedRuns.map(stockOf)).toEqual([MERGED]);
});

test('the `simulate` command migrates a share link or run file from an older engine, and warns that figures may differ', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'cap-migrated-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'run.json');
  writeFileSync(file, JSON.stringify(old({ scenario: SHARES })));
  for (const what of [RELEASED, file]) {
    const { run, warnings } = await loadRunArgument(what, CLI_WORDS.en);
    expect(resolveScenario(run).ok).toBe(true);
    expect(warnings.map(({ text }) => text)).toEqual([CLI_WORDS.en.problems.olderEngine]);
  }
});
