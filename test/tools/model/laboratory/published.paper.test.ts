/**
 * Checks that the app's reproductions of published experiments match the papers' numbers and the CLI's scenario files.
 * CI makes a few runs; `npm run prove` makes enough runs to check every number.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { setImmediate as others } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import {
  EXPERIMENTS,
  compareWithPublished,
  estimateRows,
  runExperiment,
} from '../../../../src/tools/model.ts';
import type { Scenario } from '../../../../src/engine/internal.ts';
import type { Experiment, PublishedResult, ExperimentSample } from '../../../../src/tools/model.ts';
import { parseScenario } from '../../../../src/engine/scenario/schema.ts';
import { valueOf } from '../../../engine/runs.ts';
import { sample } from '../../../tiers.ts';

vi.setConfig({ testTimeout: 900_000 });

interface SmokeCheck {
  readonly runs: number;
  /** Ids of the published results that this short check must confirm. Other results may be inconclusive. */
  readonly settles: readonly string[];
  /** A deliberate mistake in one scenario. The experiment must detect it within `runs` runs. */
  readonly mistake: readonly [scenario: string, change: (right: Scenario) => Scenario];
}

const TIMES = ['micros', 'min', 'max', 'mean', 'scale', 'electionTimeoutMin', 'electionTimeoutMax'];
const scaleTimes = <T>(part: T, factor: number): T =>
  JSON.parse(JSON.stringify(part), (key, value) =>
    TIMES.includes(key) ? Math.round(value * factor) : value,
  );
const scaleLatencies = (factor: number) => (right: Scenario) => ({
  ...right,
  fibres: scaleTimes(right.fibres, factor),
});
const scaleAllTimes = (factor: number) => (right: Scenario) => scaleTimes(right, factor);
const service = (name: string, settings: object) => (right: Scenario) => ({
  ...right,
  services: { ...right.services, [name]: { ...right.services[name]!, ...settings } },
});

const SMOKE_CHECKS: Readonly<Record<string, SmokeCheck>> = {
  'pbs-ssd': { runs: 30, settles: ['fresh-0'], mistake: ['r1-w1', scaleLatencies(1.25)] },
  'pbs-disk': { runs: 70, settles: ['fresh-10'], mistake: ['r1-w1', scaleLatencies(1.1)] },
  'pbs-exact': { runs: 10, settles: [], mistake: ['r1-w1', scaleLatencies(1.1)] },
  'k-staleness': {
    runs: 12,
    settles: ['r1-w1-within-10', 'r1-w2-within-2', 'r1-w2-within-3', 'r2-w1-within-3'],
    mistake: ['r1-w1', service('main', { read: 2 })],
  },
  'raft-wan-300-600': {
    runs: 300,
    settles: ['mean', 'p50', 'p90'],
    mistake: ['cluster', scaleAllTimes(1.1)],
  },
  'raft-lan-150-200': {
    runs: 300,
    settles: ['mean', 'p50'],
    mistake: ['cluster', scaleAllTimes(1.2)],
  },
  'raft-lan-150-300': {
    runs: 300,
    settles: ['mean', 'p50'],
    mistake: ['cluster', scaleAllTimes(1.2)],
  },
  'split-votes': { runs: 2500, settles: [], mistake: ['latency-0.2', scaleLatencies(1.15)] },
  levels: {
    runs: 1,
    settles: [],
    mistake: ['cities', service('three', { dynamo: { perRegion: 2 } })],
  },
  'vector-clock': { runs: 1, settles: [], mistake: ['servers', scaleLatencies(20)] },
};

function part({ published, scenarios }: Experiment, name: string) {
  return {
    published: published.filter(({ series }) => series.startsWith(`${name}/`)),
    scenarios: { [name]: scenarios[name]! },
  };
}
type Part = ReturnType<typeof part>;

/**
 * Returns the published results that the experiment fails to reproduce. A result listed in `settles` fails unless it is
 * confirmed at 2 standard deviations. Any other result fails if it has no estimate or is refuted at 4.
 */
function contradicted(asked: Part, { runs, settles }: SmokeCheck): unknown[] {
  const samples = Array.from({ length: runs }, (_, i) => runExperiment(asked, i + 1));
  const usual = estimateRows(asked, samples, 2);
  const wide = estimateRows(asked, samples, 4);
  return asked.published.flatMap((row, i) => {
    const right = settles.includes(row.row)
      ? compareWithPublished(row, usual[i]!) === 'fits'
      : wide[i]!.estimate !== null && compareWithPublished(row, wide[i]!) !== 'differs';
    return right ? [] : [[row, usual[i]]];
  });
}

/** Left out of the sample: it needs the most runs, and differs from `pbs-ssd` only in its delays. */
const LONG = 'pbs-disk';
const SELECTED = sample(EXPERIMENTS, ({ id }) => id !== LONG);

describe.each(SELECTED.map((experiment) => [experiment.id, experiment] as const))(
  'reproducing the published results of the experiment %s',
  (id, experiment) => {
    const few = SMOKE_CHECKS[id]!;

    test('a small sample of simulated runs contradicts none of the published results', () => {
      const rows = experiment.published.map(({ row }) => row);
      expect(rows).toEqual(expect.arrayContaining([...few.settles]));
      const names = Object.keys(experiment.scenarios);
      expect(names.flatMap((name) => contradicted(part(experiment, name), few))).toEqual([]);
    });

    test('the comparison with the published results fails within a few runs if the scenario has a deliberate mistake', () => {
      const [name, change] = few.mistake;
      const right = part(experiment, name);
      const wrong = { ...right, scenarios: { [name]: change(right.scenarios[name]!) } };
      expect(contradicted(wrong, few)).not.toEqual([]);
    });
  },
);

test.each([
  ['fits', 104, 101, 107],
  ['differs', 106, 105.5, 106.5],
  ['differs', 130, 110, 190],
  // The verdict is `open` (undecided): 106 is outside 100 ± 5%, but its confidence interval is partly inside.
  ['open', 106, 103, 109],
  // These rows are `open` (undecided): the estimate matches, but its confidence interval is too wide to confirm it.
  ['open', 100, 90, 112],
  ['open', 100, 98, Infinity],
] as const)(
  'against a published value of 100 ± 5 %%, the rating is "%s" for an estimate of %f with confidence interval %f to %f',
  (fit, value, low, high) => {
    const row = { ...EXPERIMENTS[0]!.published[0]!, value: 100, tolerance: 0.05 };
    expect(
      compareWithPublished(row, { row: row.row, estimate: { value, low, high, count: 9 } }),
    ).toBe(fit);
  },
);

/** An experiment may use up to this many times its default number of runs. If it is still undecided, the test fails. */
const MAX_RUNS_FACTOR = 60;

/** Adds runs, up to `most`, until each published result is clearly confirmed or refuted. */
async function settle(asked: Part, most: number): Promise<ExperimentSample[]> {
  const samples: ExperimentSample[] = [];
  const open = (): boolean => {
    const usual = estimateRows(asked, samples, 2);
    const wide = estimateRows(asked, samples, 4);
    return asked.published.some(
      (row, i) =>
        compareWithPublished(row, usual[i]!) !== 'fits' &&
        compareWithPublished(row, wide[i]!) !== 'differs',
    );
  };
  for (let next = 20; samples.length < most && open(); next = Math.ceil(next * 1.2)) {
    while (samples.length < Math.min(next, most)) {
      samples.push(runExperiment(asked, samples.length + 1));
      // Yield so that the test runner does not time out.
      if (samples.length % 500 === 0) await others();
    }
  }
  return samples;
}

const PARTS = EXPERIMENTS.flatMap((experiment) =>
  Object.keys(experiment.scenarios).map((name) => [experiment.id, name, experiment] as const),
);

test.each(PARTS)(
  'the experiment %s, in its scenario %s, reproduces every published number within its tolerance @prove',
  async (_, name, experiment) => {
    const asked = part(experiment, name);
    const samples = await settle(asked, experiment.runs * MAX_RUNS_FACTOR);
    const results = estimateRows(asked, samples);
    const rows = asked.published.map((row: PublishedResult, i) => ({ ...row, ...results[i]! }));
    expect(rows.filter((row) => compareWithPublished(row, row) !== 'fits')).toEqual([]);
  },
);

const FOLDER = new URL('scenarios/', import.meta.url);

const scenarioOf = (file: string): Scenario =>
  valueOf(parseScenario(JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8'))));

/**
 * A scenario file with no published results, so the test below skips it. wars.test.ts compares it with the WARS latency
 * model instead.
 */
const WAN = 'pbs-wan-r1-w1.json';

test.each(readdirSync(FOLDER).filter((file) => file !== WAN))(
  'the scenario file %s equals the built-in experiment scenario of the same name',
  (file) => {
    const scenario = scenarioOf(file);
    const own = EXPERIMENTS.flatMap(({ scenarios }) => Object.values(scenarios));
    expect(own).toContainEqual(scenario);
    expect(file).toBe(`${scenario.name}.json`);
  },
);
