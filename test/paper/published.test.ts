/**
 * Published numbers from the engine's own runs: every experiment of the laboratory, row by row, and the
 * scenario files that hold the same systems for the command line. A few runs hold every table, and find an
 * engine that is wrong on purpose; with PROVE=1 each row gets the runs it takes to be settled.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { setImmediate as others } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { EXPERIMENTS, fitOf, measured, runExperiment } from '../../src/engine/index.ts';
import type { Experiment, Published, Sample, Scenario } from '../../src/engine/index.ts';
import { loadScenario } from '../../src/engine/scenario/schema.ts';

vi.setConfig({ testTimeout: 900_000 });

interface Few {
  readonly runs: number;
  /** Rows that so few runs settle: ours itself lies within the tolerance. Exact ones always do. */
  readonly settles: readonly string[];
  /** A mistake in one of the scenarios, which as many runs must find. */
  readonly mistake: readonly [scenario: string, change: (right: Scenario) => Scenario];
}

const TIMES = ['micros', 'min', 'max', 'mean', 'scale', 'electionTimeoutMin', 'electionTimeoutMax'];
const longer = <T>(part: T, factor: number): T =>
  JSON.parse(JSON.stringify(part), (key, value) =>
    TIMES.includes(key) ? Math.round(value * factor) : value,
  );
/** Every message takes longer. */
const messages = (factor: number) => (right: Scenario) => ({
  ...right,
  fibres: longer(right.fibres, factor),
});
/** Timeouts do, too. */
const all = (factor: number) => (right: Scenario) => longer(right, factor);
const service = (name: string, settings: object) => (right: Scenario) => ({
  ...right,
  services: { ...right.services, [name]: { ...right.services[name]!, ...settings } },
});

const FEW: Readonly<Record<string, Few>> = {
  'pbs-ssd': { runs: 30, settles: ['fresh-0'], mistake: ['r1-w1', messages(1.25)] },
  'pbs-disk': { runs: 70, settles: ['fresh-10'], mistake: ['r1-w1', messages(1.1)] },
  'pbs-exact': { runs: 10, settles: [], mistake: ['r1-w1', messages(1.1)] },
  'k-staleness': {
    runs: 12,
    settles: ['r1-w1-within-10', 'r1-w2-within-2', 'r1-w2-within-3', 'r2-w1-within-3'],
    mistake: ['r1-w1', service('main', { read: 2 })],
  },
  'raft-wan-300-600': {
    runs: 300,
    settles: ['mean', 'p50', 'p90'],
    mistake: ['cluster', all(1.1)],
  },
  'raft-lan-150-200': { runs: 300, settles: ['mean', 'p50'], mistake: ['cluster', all(1.2)] },
  'raft-lan-150-300': { runs: 300, settles: ['mean', 'p50'], mistake: ['cluster', all(1.2)] },
  'split-votes': { runs: 2500, settles: [], mistake: ['latency-0.2', messages(1.15)] },
  levels: {
    runs: 1,
    settles: [],
    mistake: ['cities', service('three', { dynamo: { perRegion: 2 } })],
  },
  'vector-clock': { runs: 1, settles: [], mistake: ['servers', messages(20)] },
};

/** One of an experiment's scenarios, with the rows that it is about. */
function part({ published, scenarios }: Experiment, name: string) {
  return {
    published: published.filter(({ series }) => series.startsWith(`${name}/`)),
    scenarios: { [name]: scenarios[name]! },
  };
}
type Part = ReturnType<typeof part>;

/** The rows that a few runs contradict. Chance alone is beyond 4 deviations once in 16,000 rows. */
function contradicted(asked: Part, { runs, settles }: Few): unknown[] {
  const samples = Array.from({ length: runs }, (_, i) => runExperiment(asked, i + 1));
  const [usual, wide] = [measured(asked, samples, 2), measured(asked, samples, 4)];
  return asked.published.flatMap((row, i) => {
    const right = settles.includes(row.row)
      ? fitOf(row, usual[i]!) === 'fits'
      : wide[i]!.estimate !== null && fitOf(row, wide[i]!) !== 'differs';
    return right ? [] : [[row, usual[i]]];
  });
}

/** It takes the most runs, and differs from the one on SSDs by its delays alone. */
const LONG = 'pbs-disk';
const ASKED = EXPERIMENTS.filter(({ id }) => process.env['PROVE'] || id !== LONG);

describe.each(ASKED.map((experiment) => [experiment.id, experiment] as const))(
  '%s',
  (id, experiment) => {
    const few = FEW[id]!;

    test('a few runs contradict no published number', () => {
      const rows = experiment.published.map(({ row }) => row);
      expect(rows).toEqual(expect.arrayContaining([...few.settles]));
      const names = Object.keys(experiment.scenarios);
      expect(names.flatMap((name) => contradicted(part(experiment, name), few))).toEqual([]);
    });

    test('as many find a wrong engine', () => {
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
  // It does not fit, though what it may mean does.
  ['open', 106, 103, 109],
  // So few runs say nothing, even where they come to the printed number.
  ['open', 100, 90, 112],
  ['open', 100, 98, Infinity],
] as const)(
  'a printed 100, give or take 5 %%, %s where %f was seen: %f to %f',
  (fit, value, low, high) => {
    const row = { ...EXPERIMENTS[0]!.published[0]!, value: 100, tolerance: 0.05 };
    expect(fitOf(row, { row: row.row, estimate: { value, low, high, count: 9 } })).toBe(fit);
  },
);

/** So many times the runs of the page are made at most: what is open then has failed. */
const MOST = 60;

/**
 * As many runs as it takes until each row fits, with chance doing less to it than its tolerance allows, or
 * is so far off that it was not chance.
 */
async function settle(asked: Part, most: number): Promise<Sample[]> {
  const samples: Sample[] = [];
  const open = (): boolean => {
    const [usual, wide] = [measured(asked, samples, 2), measured(asked, samples, 4)];
    return asked.published.some(
      (row, i) => fitOf(row, usual[i]!) !== 'fits' && fitOf(row, wide[i]!) !== 'differs',
    );
  };
  for (let next = 20; samples.length < most && open(); next = Math.ceil(next * 1.2)) {
    while (samples.length < Math.min(next, most)) {
      samples.push(runExperiment(asked, samples.length + 1));
      // The test runner wants to hear of us now and then.
      if (samples.length % 500 === 0) await others();
    }
  }
  return samples;
}

const PARTS = EXPERIMENTS.flatMap((experiment) =>
  Object.keys(experiment.scenarios).map((name) => [experiment.id, name, experiment] as const),
);

test.runIf(process.env['PROVE']).each(PARTS)(
  '%s, %s: every published number, within its tolerance',
  async (_, name, experiment) => {
    const asked = part(experiment, name);
    const samples = await settle(asked, experiment.runs * MOST);
    const results = measured(asked, samples);
    const rows = asked.published.map((row: Published, i) => ({ ...row, ...results[i]! }));
    expect(rows.filter((row) => fitOf(row, row) !== 'fits')).toEqual([]);
  },
);

const FOLDER = new URL('scenarios/', import.meta.url);

function scenarioOf(file: string): Scenario {
  const scenario = loadScenario(readFileSync(new URL(file, FOLDER), 'utf8'));
  if (!scenario.ok)
    throw new Error(`${file}: ${scenario.problem.kind} at ${scenario.problem.path}`);
  return scenario.value;
}

/** Three cities are in no published table that we have; wars.test.ts holds them to the model. */
const WAN = 'pbs-wan-r1-w1.json';

test.each(readdirSync(FOLDER).filter((file) => file !== WAN))(
  '%s is the laboratory’s own scenario',
  (file) => {
    const scenario = scenarioOf(file);
    const own = EXPERIMENTS.flatMap(({ scenarios }) => Object.values(scenarios));
    expect(own).toContainEqual(scenario);
    expect(file).toBe(`${scenario.name}.json`);
  },
);
