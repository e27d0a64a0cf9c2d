/**
 * Tests that a share link is cheap to decode even if it holds many runs of one long scenario. Cost is measured in
 * validation calls, since timings vary.
 */
import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { mumbai } from '../../../src/library.ts';
import type { Run, Scenario } from '../../../src/library.ts';
import { MAX_LINK_BRANCHES, MAX_COMPARED_RUNS } from '../../../src/formats/link/others.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import type { LinkContent } from '../../../src/formats/link/link.ts';
import { branchTree } from '../../../src/app/run/branch-tree.ts';

vi.mock('valibot', async (original) => {
  const valibot = await original<typeof v>();
  return { ...valibot, safeParse: vi.fn(valibot.safeParse) };
});

const TIMELINE_LENGTH = 3000;

/**
 * Encodes a share link with a long timeline. If `others` is true, it also has the maximum number of branches and
 * compared runs.
 */
function longLink(name: string, others: boolean): string {
  const scenario: Scenario = {
    ...mumbai,
    name,
    timeline: Array.from({ length: TIMELINE_LENGTH }, (_, i) => ({
      kind: i % 2 === 0 ? ('cut' as const) : ('heal' as const),
      at: 1_000_000 + i * 1000,
      fibres: ['harbour'],
    })),
  };
  const run: Run = { scenario, settings: [], seed: 1, interventions: [], engineRevision: 1 };
  const runs = (n: number): Run[] => Array.from({ length: n }, (_, i) => ({ ...run, seed: i + 2 }));
  const branches = runs(MAX_LINK_BRANCHES).map((one) => ({
    name: null,
    run: one,
    leftAt: 1,
    shownUntil: 2_000_000,
  }));
  const link = encodeLink({
    run,
    playhead: 1,
    ...(others && { branches, comparedRuns: runs(MAX_COMPARED_RUNS) }),
  });
  if (!link.ok) throw new Error(`${link.problem.kind} at ${link.problem.field}`);
  return link.value;
}

function countValidations<T>(work: () => T): { readonly value: T; readonly times: number } {
  const parse = vi.mocked(v.safeParse);
  parse.mockClear();
  const value = work();
  const isLong = (data: unknown): boolean =>
    ((data as Partial<Scenario>).timeline ?? (data as { scenario?: Scenario }).scenario?.timeline)
      ?.length === TIMELINE_LENGTH;
  return { value, times: parse.mock.calls.filter(([, data]) => isLong(data)).length };
}

function countSerializations(work: () => void): number {
  const write = vi.spyOn(JSON, 'stringify');
  work();
  const long = write.mock.results.filter(
    ({ value }) => String(value).length > TIMELINE_LENGTH * 10,
  );
  write.mockRestore();
  return long.length;
}

function decoded(text: string): LinkContent {
  const link = decodeLink(text);
  if (!link.ok) throw new Error(link.problem.kind);
  return link.value;
}

test('decoding a share link does not revalidate a scenario for each run that uses it', () => {
  const alone = longLink('alone', false);
  const many = longLink('many', true);
  const one = countValidations(() => decoded(alone));
  const all = countValidations(() => decoded(many));
  expect(one.times).toBeGreaterThan(0);
  expect(all.times).toBe(one.times);
  expect(all.value.branches).toHaveLength(MAX_LINK_BRANCHES);
});

test('encoding a share link or listing its branches does not serialize the same scenario object twice', () => {
  const { run, ...link } = decoded(longLink('again', true));
  // Clone the runs as `postMessage` would: the main run and its branches in one message, each compared run in its own.
  const held = structuredClone({ run, branches: link.branches });
  const comparedRuns = link.comparedRuns.map((other) => structuredClone(other));
  const again = { ...link, ...held, comparedRuns };
  let times = 0;
  // Allow one serialization for the main scenario, one per compared run, and one for the share link itself.
  const texts = countSerializations(() => ({ times } = countValidations(() => encodeLink(again))));
  expect(times).toBe(0);
  expect(texts).toBeLessThanOrEqual(1 + MAX_COMPARED_RUNS + 1);
  // Name the branches, because an unnamed branch without interventions would not be listed.
  const apart = held.branches.map((branch, i) =>
    structuredClone({ ...branch, id: i + 1, name: `${i}` }),
  );
  let lines = 0;
  const compared = countSerializations(
    () => (lines = branchTree(held.run, 5_000_000, apart).length),
  );
  expect(lines).toBe(MAX_LINK_BRANCHES + 1);
  expect(compared).toBeLessThanOrEqual(MAX_LINK_BRANCHES + 1);
});
