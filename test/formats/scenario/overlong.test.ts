import { expect, test } from 'vitest';
import { LIMITS, mumbai } from '../../../src/engine/internal.ts';
import { overlongList } from '../../../src/formats/scenario/overlong.ts';
import { readRunFile } from '../../../src/formats/scenario/run-file.ts';

const withSites = (length: number): string =>
  JSON.stringify({ ...mumbai, sites: Array.from({ length }, () => mumbai.sites[0]) }, null, 1);

test('the early size check rejects an oversized list with the same error as full validation', () => {
  const quick = overlongList(withSites(5000));
  expect(quick).toMatchObject({ path: 'sites', parameters: { limit: LIMITS.sites } });
  expect(overlongList(withSites(LIMITS.sites + 1))).toBeNull();
  for (const length of [LIMITS.sites + 1, 5000])
    expect(readRunFile(withSites(length))).toMatchObject({ ok: false, problem: quick });
});
