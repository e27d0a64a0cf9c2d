import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROWS, describe, judge } from './rows.ts';

test('a row misses the figures that are over their budget or were not taken, and no other', () => {
  const met = judge('seek', { figures: { seekP95Ms: 100, keyframesMB: 30, events: 1e6 } });
  expect(met).toMatchObject({ met: true, missed: [] });
  const figures = { diagramMs: 300, openMs: 301, scrollP95Ms: null, blankFrames: 0 };
  expect(judge('requests', { figures })).toMatchObject({
    met: false,
    missed: ['openMs', 'scrollP95Ms'],
  });
});

test('a comparison gives the other commit’s figure and the ratio, or why it has none', () => {
  const result = judge('seek', { figures: { seekP95Ms: 120, keyframesMB: 30 } });
  const against = { figures: { seekP95Ms: 60 }, error: 'no such module' };
  const text = describe('seek', { ...result, against });
  expect(text).toMatch(/seekP95Ms +120 +at most 100, missed, was 60, 2.00 times that\n/);
  expect(text).toMatch(/keyframesMB +30 +at most 150\n/);
  expect(text).toContain('not measured at the other commit: no such module');
});

test('every measure belongs to one row, and the page on speed gives every budget once', () => {
  const named = Object.values(ROWS).flatMap(({ measures }) =>
    measures.map((measure) => `${measure}.ts`),
  );
  expect(named.sort()).toEqual(readdirSync(new URL('measures', import.meta.url)).sort());
  const page = readFileSync(new URL('README.md', import.meta.url), 'utf8');
  for (const { budgets } of Object.values(ROWS))
    for (const [figure, budget] of Object.entries(budgets))
      expect(
        page.match(new RegExp(`\`${figure}\` +\\|[^|]+\\| ${budget} `, 'g')),
        figure,
      ).toHaveLength(1);
});
