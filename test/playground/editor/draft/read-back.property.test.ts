import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { draftText, draftProblems, parseDraft } from '../../../../src/app/my-work/draft.ts';
import { scenarioToWorkContent } from '../../../../src/app/my-work/scenario-content.ts';
import {
  LIMITS,
  builtInSystem,
  scenarioWithEmbeddedSystem,
} from '../../../../src/engine/internal.ts';
import type { Scenario } from '../../../../src/engine/internal.ts';
import {
  threeCityDraft,
  sizeLimitProblem,
  readDraft,
  prunedSystemFields,
} from '../../../../src/playground/editor/draft/draft.ts';
import { withValue } from '../../../../src/playground/editor/draft/edits.ts';
import { RICH } from '../../../formats/link/rich.ts';
import { sized } from '../../../tiers.ts';

type Path = readonly (string | number)[];
type Edit = (draft: Scenario) => Scenario;

function numbersIn(value: unknown, path: Path = []): Path[] {
  if (typeof value === 'number') return [path];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, part]) =>
    name === 'system' || name === 'version'
      ? []
      : numbersIn(part, [...path, Array.isArray(value) ? Number(name) : name]),
  );
}

const LISTS = ['sites', 'hosts', 'fibres', 'clients', 'cuts'] as const;

const edit = fc.oneof<fc.Arbitrary<Edit>[]>(
  fc
    .tuple(fc.nat(), fc.constantFrom(Number.NaN, -1, 0, 0.5, 7, 1e18))
    .map(([at, value]) => (draft) => {
      const paths = numbersIn(draft);
      return withValue(draft, paths[at % paths.length]!, value);
    }),
  fc
    .oneof(fc.string({ unit: 'binary' }), fc.constant('x'.repeat(61)))
    .map((name) => (draft) => ({ ...draft, name })),
  fc.tuple(fc.constantFrom(...LISTS), fc.nat(1)).map(([list, over]) => (draft) => {
    const items = draft[list];
    const more = Array.from(
      { length: items[0] ? LIMITS[list] + over - items.length : 0 },
      (_, i) => ({ ...items[0], id: `more-${i}` }),
    );
    return { ...draft, [list]: [...items, ...more] };
  }),
);

const STARTS = [threeCityDraft(), RICH, scenarioWithEmbeddedSystem(builtInSystem('bank')!)];

test('an edited scenario or system is past a limit, or reads back equal from My work and from its file', async () => {
  const property = fc.property(fc.nat(STARTS.length - 1), edit, async (start, change) => {
    const draft = change(STARTS[start]!);
    const limit = sizeLimitProblem(draft);
    if (limit) {
      expect(limit.parameters['limit']).toBeGreaterThan(0);
      return;
    }
    expect(parseDraft(scenarioToWorkContent(draft).text)).toEqual(draft);
    // The editor names the parts of a system that an edit has made invalid, and its file leaves them out.
    if (draftProblems(draft).length === 0 && prunedSystemFields(draft).length > 0) return;
    expect(await readDraft(new Blob([draftText(draft)]))).toEqual({ ok: true, draft });
  });
  await fc.assert(property, { numRuns: sized(40, 1500), endOnFailure: true });
}, 600_000);
