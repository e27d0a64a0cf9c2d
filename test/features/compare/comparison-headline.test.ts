import { expect, test } from 'vitest';
import type { Intervention, Mode, Run } from '../../../src/engine/index.ts';
import { initialSummary } from '../../../src/app/run/initial.ts';
import { headlineOf } from '../../../src/features/compare/headline.ts';
import { loadCompareMessages } from '../../../src/i18n/compare/load.ts';
import { loadWords } from '../../../src/i18n/load.ts';
import { takeSummary } from '../../../src/worker/run/summary.ts';
import { ISLAND, pay, simulated, SECOND } from '../../engine/runs.ts';
import { runOf } from '../../shell/runs.ts';

type System = Parameters<typeof headlineOf>[2][number];

const CUT: Intervention = { kind: 'cut', at: 3 * SECOND, fibres: ISLAND };

function played(modes: readonly Mode[], seconds: number, changes: Partial<Run>): System[] {
  return modes.map((mode) => {
    const run = runOf({ mode, ...changes });
    const simulation = simulated(run, seconds * SECOND);
    const summary = takeSummary(simulation, run);
    return {
      run,
      scenario: simulation.scenario,
      mode,
      summary,
      showWholeRun: false,
      seekStatus: null,
      fatalError: null,
    };
  });
}

async function headline(systems: readonly System[], language: 'en' | 'hi' | 'hi-Latn' = 'en') {
  const text = headlineOf(
    { words: await loadWords(language) },
    await loadCompareMessages(language),
    systems,
  );
  return text?.replaceAll('\u00a0', ' ') ?? null;
}

test.each([
  ['en', 'Available on both sides: AP (100 %) · Linearizable: CP · Fastest: AP (3 ms)'],
  ['hi-Latn', 'Dono taraf available: AP (100 %) · Linearizable: CP · Sabse tez: AP (3 ms)'],
  ['hi', 'दोनों तरफ़ available: AP (100 %) · Linearizable: CP · सबसे तेज़: AP (3 ms)'],
] as const)(
  'the headline of a side-by-side comparison does not depend on the order of the runs (language %s)',
  async (language, text) => {
    const systems = played(['cp', 'ap'], 20, { scenario: 'mumbai-island-cut' });
    expect(await headline(systems, language)).toBe(text);
    expect(await headline(systems.toReversed(), language)).toBe(text);
  },
);

test('if no run in a side-by-side comparison is fully available, the headline gives the percentage of requests answered', async () => {
  const systems = played(['cp', 'cp'], 20, { scenario: 'mumbai-island-cut' });
  expect(await headline(systems)).toMatch(
    /^Answered on the worst side: CP #1 0 %, CP #2 0 % · Linearizable: CP #1, CP #2 · Fastest: CP #1, CP #2 /,
  );
});

test('the comparison headline does not say “available on both sides” if only one side of a partition has had requests', async () => {
  const systems = played(['cp', 'ap'], 7, { interventions: [CUT, pay(5 * SECOND, 'ravi', 300)] });
  expect(await headline(systems)).toMatch(/^Available: CP, AP \(100\s%\) · /);
});

test('the comparison headline reports convergence instead of linearizability for CRDT data', async () => {
  const [likes] = played(['ap'], 5, { scenario: 'merging' });
  const behind = { ...likes!, summary: { ...likes!.summary, agree: false } };
  const converged = { ...likes!, summary: { ...likes!.summary, agree: true } };
  expect(await headline([behind, converged])).toContain('· Converged: AP #2 ·');
});

test('there is no comparison headline until every run has results that can be compared', async () => {
  const systems = played(['cp', 'ap'], 4, { interventions: [pay(2 * SECOND, 'asha', 100)] });
  const [cp, ap] = systems as [System, System];
  expect(await headline(systems)).not.toBeNull();
  expect(await headline([cp, { ...ap, summary: initialSummary(ap.scenario) }])).toBeNull();
  expect(await headline([cp, { ...ap, seekStatus: 'blank' }])).toBeNull();
  const scenario = structuredClone(cp.scenario);
  Object.values(scenario.services)[0]!.raft = { bug: 'vote-not-persisted' };
  expect(await headline([{ ...cp, scenario }, ap])).toBeNull();
});

test('after a partition heals, the headline is still about the partition, unless the whole run is chosen', async () => {
  const systems = played(['cp', 'ap'], 40, { scenario: 'mumbai-island-cut' });
  expect(await headline(systems)).toMatch(/^Available on both sides: AP /);
  const whole = systems.map((one) => ({ ...one, showWholeRun: true }));
  expect(await headline(whole)).toMatch(/^Available: AP /);
});
