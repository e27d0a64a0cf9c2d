/** The map's labels and the caption for a log with many learners, on the sixteen hosts of `edge`. */
import { expect, test } from 'vitest';
import type { Intervention } from '../../src/engine/index.ts';
import { createSimulation } from '../../src/engine/scenario/create.ts';
import { EDGE_OFF, edge } from '../../src/engine/systems/edge/scenario.ts';
import { en } from '../../src/i18n/en.ts';
import { hiLatn } from '../../src/i18n/hi-latn.ts';
import { hi } from '../../src/i18n/hi.ts';
import { NOTHING_SAVED } from '../../src/store/persistence/saved.ts';
import { initialState } from '../../src/store/run/initial.ts';
import { countryAtlasOf } from '../../src/ui/map/country-atlas.ts';
import { mapModel } from '../../src/ui/page/map/map-model.ts';
import { captionText } from '../../src/ui/text/caption-text.ts';
import { sideName } from '../../src/ui/text/sides.ts';
import { takeSlice } from '../../src/worker/run/slice.ts';
import { runOf } from '../engine/runs.ts';

const NOW = 6_500_000;
const cut = (...fibres: string[]): Intervention => ({ kind: 'cut', at: 2_500_000, fibres });

function pageAfter(...interventions: Intervention[]) {
  const run = runOf({ scenario: edge, interventions });
  const simulation = createSimulation(run);
  simulation.runUntil(NOW);
  const slice = takeSlice(simulation, run);
  const first = initialState(NOTHING_SAVED, false);
  const state = {
    ...first,
    openingStep: null,
    scenario: edge,
    run,
    mode: 'cp',
    slice,
    playhead: NOW,
  };
  const frames = simulation.replicas.map(({ slot, up }) => ({
    ...simulation.facts(slot),
    up,
    value: 600,
  }));
  const signs = (short: boolean) => mapModel(en, state, frames, short, countryAtlasOf(edge)).signs;
  const status = (place: string) => signs(false).find(({ host }) => host === place).status.lines;
  return { state, signs, status };
}

test('a city’s label shows its primary, or else its running follower that is furthest behind', () => {
  const { status } = pageAfter(cut('delhi-3-link'), { kind: 'crash', at: 1, host: 'bengaluru-1' });
  expect(status('mumbai')).toEqual(['primary']);
  expect(status('delhi')).toEqual([expect.stringMatching(/^lag [34]\.\d s$/)]);
  expect(status('bengaluru')).toEqual([expect.stringMatching(/^lag 0\.\d s$/)]);
});

test('a small map keeps the labels of the primary, the phones’ hosts and a crashed host', () => {
  const { signs } = pageAfter({ kind: 'crash', at: 1, host: 'goa' });
  expect(signs(false)).toHaveLength(8);
  expect(signs(true).map(({ host }) => host)).toEqual(['ahmedabad', 'goa', 'lucknow', 'mumbai']);
});

test('in a partition, the caption says that local reads may be stale', () => {
  const { state } = pageAfter(cut(...EDGE_OFF.fibres));
  expect(captionText(en, state).main).toMatch(
    /Writes need a majority; local reads may be stale\.$/,
  );
  for (const words of [hiLatn, hi])
    expect(captionText(words, state).main).toContain('local read stale');
});

test('a side with many places is titled by the first and a count', () => {
  const { groups } = pageAfter(cut('goa-mumbai')).state.slice;
  expect(groups.map(({ name }) => sideName(en, edge, [name]))).toEqual([
    expect.stringMatching(/^goa$/i),
    expect.stringMatching(/^ahmedabad \+6$/i),
  ]);
});
