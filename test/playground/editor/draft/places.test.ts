import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { draftFromRun, draftProblems } from '../../../../src/app/my-work/draft.ts';
import { partitionSidesOf } from '../../../../src/engine/internal.ts';
import type { Scenario } from '../../../../src/engine/internal.ts';
import { syncCutSides } from '../../../../src/playground/editor/draft/cuts.ts';
import { syncDefaults } from '../../../../src/playground/editor/draft/defaults.ts';
import {
  builtInDraft,
  draftWarnings,
  emptyDraft,
} from '../../../../src/playground/editor/draft/draft.ts';
import { newRunOf } from '../../../../src/formats/scenario/run-file.ts';
import {
  removeEntity,
  renameEntity,
  withValue,
} from '../../../../src/playground/editor/draft/edits.ts';
import {
  newCustomSite,
  withConnectedSite,
} from '../../../../src/playground/editor/draft/places.ts';
import type { Coordinates } from '../../../../src/playground/editor/map-frame.ts';

const add = (draft: Scenario, at?: Coordinates): Scenario =>
  syncCutSides(draft, syncDefaults(draft, withConnectedSite(draft, newCustomSite(draft, at))));
const spot = (n: number): Coordinates => ({
  lon: 72.8 + (n % 30) / 100,
  lat: 18.9 + Math.floor(n / 30) / 100,
});
const built = (spots: number[]): Scenario => spots.map(spot).reduce(add, emptyDraft());
const homes = ({ clients }: Scenario) => clients.map(({ site }) => site);

test('a new place gets a replica, and cables to the two nearest places', () => {
  const { fibres, services } = built([0, 10, 20, 18]);
  expect(fibres.map(({ id }) => id)).toEqual(['A-B', 'B-C', 'A-C', 'C-D', 'B-D']);
  expect(services['main']!.hosts).toEqual(['A', 'B', 'C', 'D']);
});

test('any four places can run, and their cut leaves two replicas and one phone on each side', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.nat(899), { minLength: 4, maxLength: 4 }), (spots) => {
      const draft = built(spots);
      expect([...draftProblems(draft), ...draftWarnings(draft, [])]).toEqual([]);
      for (const { hosts } of partitionSidesOf(draft, draft.cuts[0]!.fibres)) {
        expect(hosts).toHaveLength(2);
        expect(homes(draft).filter((site) => hosts.includes(site))).toHaveLength(1);
      }
    }),
  );
});

test('the phones move to the farthest places, also after a run, until the user changes one', () => {
  const draft = draftFromRun(newRunOf(built([0, 10])))!;
  expect(homes(add(draft, spot(20)))).toEqual(['A', 'C']);
  const changed = withValue(draft, ['clients', 1, 'deadline'], 500_000);
  expect(add(changed, spot(20)).clients).toEqual(changed.clients);
});

test.each([
  ['mumbai', { lon: 72.84, lat: 19.04 }],
  ['mumbai-island-cut', { lon: 72.84, lat: 19.04 }],
  ['india', { lon: 80, lat: 26 }],
])('%s can run with one more place, which bridges none of its cuts', (name, at) => {
  const sideCounts = (draft: Scenario) =>
    [...draft.cuts, ...draft.timeline].flatMap((cut) =>
      'fibres' in cut ? partitionSidesOf(draft, cut.fibres).length : [],
    );
  const before = builtInDraft(name)!;
  const after = add(before, at);
  expect([...draftProblems(after), ...draftWarnings(after, [])]).toEqual([]);
  expect(sideCounts(after)).toEqual(sideCounts(before));
});

test.each([
  ['mumbai', 1, 1],
  ['mumbai', 4, 4],
  ['india', '3+3+0', 6],
])(
  '%s with replicas=%s can still run after a place is added, renamed or removed',
  (scenario, value, count) => {
    const settings = [{ path: 'replicas', value }];
    const draft = draftFromRun({ ...newRunOf(emptyDraft()), scenario, settings })!;
    expect(draft.hosts).toHaveLength(count);
    const { id } = draft.sites[3]!;
    for (const edited of [
      add(draft),
      renameEntity(draft, 'site', id, 'home'),
      removeEntity(draft, 'site', id),
    ])
      expect(draftProblems(syncCutSides(draft, edited))).toEqual([]);
  },
);
