/** A board on the map says what people who look at it are told: the time, how old it is, or to wait. */
import { expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import { SYSTEMS } from '../../src/engine/systems/deprecated.ts';
import { NOTHING_SAVED } from '../../src/store/files/saved.ts';
import { initialState } from '../../src/store/run/initial.ts';
import { shownText } from '../../src/ui/base/shown-text.ts';
import { mapModel } from '../../src/ui/page/map/map-model.ts';
import { wordsAbout } from '../../src/words/kept/page/index.ts';
import { LANGUAGES, loadWords } from '../../src/words/load.ts';
import type { WordsLanguage } from '../../src/words/load.ts';
import { takePicture } from '../../src/worker/run/picture.ts';
import { takeSlice } from '../../src/worker/run/slice.ts';
import { runOf } from '../engine/runs.ts';

const TRAINS = SYSTEMS.find(({ scenario }) => scenario.name === 'trains')!;
const SECOND = 1_000_000;

/** Signs by place, some seconds into a run whose north is cut off from 20 to 40 s. */
async function signsAt(name: string, seconds: number, language: WordsLanguage = 'en') {
  const run = runOf(TRAINS.runs[name]!);
  const simulation = createSimulation(run);
  simulation.runUntil(seconds * SECOND);
  const { scenario } = simulation;
  const slice = takeSlice(simulation, run);
  const words = await wordsAbout(await loadWords(language), language, 'minutes');
  const state = { ...initialState(NOTHING_SAVED, false), beat: null, scenario, run, slice };
  const { replicas } = takePicture(simulation);
  const { signs } = mapModel(words, state, replicas, false);
  return Object.fromEntries(signs.map((sign) => [sign.host, sign]));
}

test.each(LANGUAGES)('$name: cut off from most others a board asks to wait', async ({ id }) => {
  const { borivali, andheri, dadar } = await signsAt('cut-cp', 30, id);
  const wait = { en: 'Wait', 'hi-Latn': 'Rukiye', hi: 'रुकिए' }[id];
  for (const sign of [borivali!, andheri!]) {
    expect(sign).toMatchObject({ value: wait, stale: false });
    expect(sign.label).toContain(wait);
  }
  expect(dadar!.value).toMatch(/^\d+\s(min|मिनट)$/);
  const repaired = await signsAt('cut-cp', 42, id);
  expect(repaired['borivali']!.value).toBe(repaired['dadar']!.value);
});

test('a board that guesses shows its guess, and says how old it is where answers do', async () => {
  const guess = await signsAt('cut-ap', 30);
  expect(guess['borivali']).toMatchObject({ value: expect.stringMatching(/min$/), stale: true });
  expect(guess['borivali']).not.toHaveProperty('age');
  const old = await signsAt('cut-dark', 27);
  expect(old['borivali']!.age).toMatch(/^[67]\ss ago$/);
  expect(old['borivali']!.label).toContain(old['borivali']!.age);
  // Ten seconds after the cut what it knows is too old.
  const dark = await signsAt('cut-dark', 32);
  expect(dark['borivali']!.value).toBe('Wait');
});

test.each(LANGUAGES)('$name: a phone says that no platform was announced yet', async ({ id }) => {
  const words = await wordsAbout(await loadWords(id), id, 'platform');
  const none = { en: 'not yet', 'hi-Latn': 'abhi nahi', hi: 'अभी नहीं' }[id];
  expect(shownText(words, null, 0)).toBe(none);
  expect(shownText(words, null, 4)).toBe('PF\u00a04');
});
