import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BUILT_IN } from '../../../src/course/content/systems/index.ts';
import { builtIn, scenarioAsSaved } from '../../../src/engine/internal.ts';
import type { Scenario } from '../../../src/engine/internal.ts';
import { scenarioWarnings } from '../../../src/formats/scenario/warnings.ts';
import { readRunFile } from '../../../src/formats/scenario/run-file.ts';
import { threeCityDraft, twoSiteDraft } from '../../../src/playground/editor/draft/draft.ts';
import { loadProblemMessages } from '../../../src/ui/text/problems/load.ts';
import { fileWarningText } from '../../../src/ui/text/problems.ts';
import { RICH } from '../../formats/link/rich.ts';
import { constant } from '../../engine/scenarios.ts';
import type { Fibre } from '../../../src/engine/scenario/types.ts';

const FOLDER = new URL('../../tools/model/laboratory/scenarios/', import.meta.url);
const published = readdirSync(FOLDER).map((name): Scenario => {
  const read = readRunFile(readFileSync(new URL(name, FOLDER), 'utf8'));
  const written = read.ok && scenarioAsSaved(read.file.run);
  if (!written || !written.ok) throw new Error(name);
  return written.value;
});

test.each(
  [...BUILT_IN, RICH, twoSiteDraft(), threeCityDraft(), ...published].map(
    (each) => [each.name, each] as const,
  ),
)('the scenario “%s” triggers no validation warning', (_, scenario) => {
  expect(scenarioWarnings(scenario)).toEqual([]);
});

const cities = (change: (draft: Scenario) => void): Scenario => {
  const draft = threeCityDraft();
  draft.services['main']!.mode = 'cp';
  change(draft);
  return draft;
};

test('warns when a link’s latency is below what the speed of light allows, and suggests the likely intended value', async () => {
  const slipped = cities(({ fibres }) => (fibres[0]!.latency = constant(15)));
  const [doubt, ...others] = scenarioWarnings(slipped);
  expect(others).toEqual([]);
  expect(doubt).toMatchObject({ kind: 'too-fast', path: 'fibres.0.latency.micros' });
  expect(fileWarningText(await loadProblemMessages('en'), doubt!)).toMatch(
    /^mumbai–delhi, 1,1\d\d.km, takes at least 5\.6.ms one way in fibre; is it 15.ms\?$/,
  );
});

const fibre = (fields: Partial<Fibre>) => (s: Scenario) => Object.assign(s.fibres[1]!, fields);

test.each<[string, (draft: Scenario) => void]>([
  ['fibres.1.latency.min', fibre({ latency: { kind: 'uniform', min: 12, max: 9000 } })],
  ['fibres.1.latency.mean', fibre({ latency: { kind: 'exponential', mean: 12 } })],
  ['fibres.1.reverse.scale', fibre({ reverse: { kind: 'pareto', scale: 12, alpha: 2 } })],
  ['fibres.1.classes.copy.micros', fibre({ classes: { copy: constant(12) } })],
  [
    'fibres.1.latency.parts.1.of.micros',
    fibre({
      latency: {
        kind: 'mixture',
        parts: [20_000, 20].map((micros) => ({ weight: 1, of: constant(micros) })),
      },
    }),
  ],
  [
    'paths.0.latency.micros',
    (s) => (s.paths = [{ from: 'mumbai', to: 'delhi', latency: constant(12) }]),
  ],
  ['clients.0.deadline', (s) => (s.clients[0]!.deadline = 1000)],
  ['crowd.deadline', (s) => (s.crowd!.deadline = 1000)],
  [
    'services.main.raft.electionTimeoutMax',
    (s) => (s.services['main']!.raft = { electionTimeoutMin: 1500, electionTimeoutMax: 3000 }),
  ],
  ['duration', (s) => (s.duration = 60)],
  [
    'sites.1.lat',
    ({ sites }: Scenario) => {
      const { lon, lat, ...delhi } = sites[1]!;
      sites[1] = { ...delhi, lon: lat, lat: lon };
    },
  ],
  [
    'timeline.1.at',
    ({ crowd, fibres, timeline }: Scenario) => {
      Object.assign(crowd!, { size: 10, start: 2_000_000 });
      timeline.push(
        { kind: 'cut', at: 10_000, fibres: [fibres[0]!.id] },
        { kind: 'heal', at: 15_000, fibres: [fibres[0]!.id] },
      );
    },
  ],
  ['timeline.0.at', (s) => (s.timeline = [{ kind: 'crash', at: 20, host: 'delhi' }])],
  [
    'timeline.1.at',
    ({ fibres, timeline }: Scenario) =>
      timeline.push(
        { kind: 'cut', at: 9_000_000, fibres: [fibres[0]!.id] },
        { kind: 'heal', at: 5_000_000, fibres: [fibres[0]!.id] },
      ),
  ],
])('warns when the field %s has an implausible value', (path, change) => {
  expect(scenarioWarnings(cities(change)).map((doubt) => doubt.path)).toEqual([path]);
});

test('there is no faster-than-light warning if a regional or site-to-site delay makes the total latency plausible', () => {
  const regions = cities((draft) => {
    draft.fibres[0]!.latency = constant(15);
    draft.sites.forEach((site) => (site.region = site.id));
    draft.crossRegionDelay = 20_000;
  });
  expect(scenarioWarnings(regions)).toEqual([]);
  const own = cities((draft) => {
    draft.fibres[0]!.latency = constant(15);
    const { a: from, b: to } = draft.fibres[0]!;
    draft.paths = [{ from, to, latency: constant(15_000) }];
  });
  expect(scenarioWarnings(own)).toEqual([]);
});

test('the warning about an impossibly low latency uses the great-circle distance for sites on opposite sides of the earth', () => {
  const far = structuredClone(builtIn('mumbai')!);
  Object.assign(far.sites[0]!, { lon: 0, lat: 0 });
  Object.assign(far.sites[1]!, { lon: 180, lat: 0 });
  const [doubt] = scenarioWarnings(far);
  expect(doubt!.parameters).toMatchObject({ km: 20_015, least: 98_014 });
});
