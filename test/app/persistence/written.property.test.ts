/** Whatever is written of a run reads back equal, or is refused when it is written. Sizes lie at each limit and past it. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createWorkLibrary } from '../../../src/app/my-work/library.ts';
import { decodeFragment, parseRunFileText } from '../../../src/app/persistence/documents.ts';
import { workItemOfRun } from '../../../src/app/saved-runs/run-items.ts';
import {
  decodeStoredRun,
  storedRunOfItem,
  encodeForStorage,
} from '../../../src/app/saved-runs/stored-run.ts';
import { LIMITS, mumbai, parseRun, resolveScenario } from '../../../src/engine/internal.ts';
import type { Intervention, Run } from '../../../src/engine/internal.ts';
import { restoreBackup } from '../../../src/playground/my-work/backup.ts';
import { itemFileText } from '../../../src/playground/my-work/export.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { MAX_LINK_BRANCHES } from '../../../src/formats/link/others.ts';
import { MAX_LINK_TEXT_LENGTH } from '../../../src/formats/link/values.ts';
import { commandJson } from '../../cli/command.ts';
import { pay, runOf } from '../../engine/runs.ts';
import { fakeStorage } from '../../ports/storage.ts';
import { sized } from '../../tiers.ts';
import { LARGE } from '../../worker/large.ts';

/** Mostly the first, so that a case is seldom past several limits at once. */
const seldom = <T>(usual: T, ...others: T[]) =>
  fc.oneof(
    { weight: 3, arbitrary: fc.constant(usual) },
    { weight: 2, arbitrary: fc.constantFrom(...others) },
  );
const around = (usual: number, limit: number) => seldom(usual, 0, limit - 1, limit, limit + 1);

const interventionsOf = (count: number, last: Intervention | null): Intervention[] =>
  Array.from({ length: count }, (_, i) =>
    last && i === count - 1
      ? { ...last, at: 1_000_000 + i * 7919 }
      : pay(1_000_000 + i * 7919, i % 2 ? 'asha' : 'ravi', 1 + ((i * i) % 997)),
  );

const lossOf = (value: number): Intervention => ({
  kind: 'set',
  at: 0,
  path: 'fibres.harbour.loss',
  value,
});

/** Three bytes to a letter, and so compressible that only the limit on bytes can refuse it. */
const withHindi = (letters: number) => ({ ...mumbai, system: { note: 'क'.repeat(letters) } });

const runs: fc.Arbitrary<Run> = fc
  .record({
    scenario: seldom<Run['scenario']>('mumbai', LARGE, withHindi(80_000), withHindi(90_000)),
    count: around(3, LIMITS.interventions),
    last: seldom(
      null,
      pay(0, 'asha', 2 ** 53),
      pay(0, 'asha', 0.5),
      lossOf(0.000_001),
      lossOf(0.000_000_4),
    ),
    settingCount: around(1, LIMITS.settings),
    seed: seldom(7, 0, Number.MAX_SAFE_INTEGER, 2 ** 53),
  })
  .map(({ scenario, count, last, settingCount, seed }) =>
    runOf({
      scenario,
      mode: 'tunable',
      seed,
      interventions: interventionsOf(count, last),
      settings: Array.from({ length: settingCount }, () => ({
        path: 'services.main.read',
        value: 'ONE',
      })),
    }),
  );

const contents = (longestText: number, mostBranches: number) =>
  fc
    .record({
      run: runs,
      branchCount: seldom(0, 2, MAX_LINK_BRANCHES, MAX_LINK_BRANCHES + 1, mostBranches),
      title: seldom(null, 'क'.repeat(MAX_LINK_TEXT_LENGTH), 'क'.repeat(longestText)),
      savedTunableSettings: seldom([], [{ path: 'services.main.write', value: 'ALL' }]),
    })
    .map(({ branchCount, ...content }) => ({
      ...content,
      comparedRuns: [],
      branches: Array.from({ length: branchCount }, (_, i) => ({
        name: i % 2 ? content.title : null,
        number: 2 * i + 1,
        run: { ...content.run, interventions: content.run.interventions.slice(0, i) },
        leftAt: i,
        shownUntil: LIMITS.played,
      })),
    }));

const NUM_RUNS = { numRuns: sized(25, 1500) };

test('a link is refused when it is written, or the page and the commands read it back equal', async () => {
  const outcomes = new Set<boolean>();
  const playheads = seldom(1, LIMITS.played, 0.5, -1);
  const property = fc.property(
    contents(MAX_LINK_TEXT_LENGTH + 1, 64),
    playheads,
    (content, playhead) => {
      const link = encodeLink({ ...content, playhead });
      outcomes.add(link.ok);
      if (!link.ok) return;
      const read = decodeLink(link.value);
      const opened = decodeFragment(link.value);
      for (const back of [read.ok && read.value, opened.ok && opened.link])
        expect({ savedTunableSettings: [], ...back }).toMatchObject({ ...content, playhead });
    },
  );
  await fc.assert(property, NUM_RUNS);
  expect(outcomes.size).toBe(2);
});

test('a run within the limits comes back equal from storage and from its exported file, at any size', async () => {
  const valid = contents(MAX_LINK_TEXT_LENGTH, 64).filter(
    ({ run }) => parseRun(run).ok && resolveScenario(run).ok,
  );
  const property = fc.property(valid, async (content) => {
    const storage = fakeStorage();
    const text = encodeForStorage(content);
    createWorkLibrary(storage).restore([workItemOfRun({ id: 1, fragment: '', playhead: 5, text })]);
    const [item] = createWorkLibrary(storage).list();
    expect({ savedTunableSettings: [], ...decodeStoredRun(storedRunOfItem(item!)) }).toMatchObject({
      ...content,
      playhead: 5,
    });

    const file = itemFileText(item!);
    const asRun = parseRunFileText(file);
    const work = createWorkLibrary(fakeStorage());
    await restoreBackup({ work, storage }, new Blob([file]));
    const back = asRun.ok ? asRun.link : decodeStoredRun(storedRunOfItem(work.list()[0]!));
    expect({ savedTunableSettings: [], ...back }).toMatchObject({ ...content, playhead: 5 });
  });
  await fc.assert(property, NUM_RUNS);
});

test('a link that a command writes past the page’s last minute opens there, and is marked as cut short', async () => {
  const { link } = await commandJson('simulate', 'mumbai', '--until', '601s');
  expect(decodeLink(link)).toMatchObject({ value: { playhead: 601_000_000 } });
  expect(decodeFragment(link)).toMatchObject({
    link: { playhead: LIMITS.played, prefixHash: null, isCutShort: true },
  });
});
