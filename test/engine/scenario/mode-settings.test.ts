import { expect, onTestFinished, test } from 'vitest';
import { resolveScenario, scenarioAsSaved } from '../../../src/engine/internal.ts';
import { MODE_PRESETS } from '../../../src/engine/protocol/modes.ts';
import { runOf } from '../runs.ts';

function giveCpLocalReads(): void {
  Object.assign(MODE_PRESETS.cp, { settings: { reads: 'local' } });
  onTestFinished(() => void Reflect.deleteProperty(MODE_PRESETS.cp, 'settings'));
}

const readsOf = (scenario: ReturnType<typeof resolveScenario>) =>
  scenario.ok ? scenario.value.services['main']!.raft?.reads : scenario.problem;

test('a mode’s own settings reach the service, yield to the run’s, and are not saved', () => {
  giveCpLocalReads();
  const run = runOf({ scenario: 'mumbai', mode: 'cp' });
  const settings = [{ path: 'services.main.raft.reads', value: 'lease' }];
  const scenarios = [
    resolveScenario(run),
    resolveScenario({ ...run, settings }),
    scenarioAsSaved(run),
  ];
  expect(scenarios.map(readsOf)).toEqual(['local', 'lease', undefined]);
});

test.each([
  ['cp', 'ap'],
  ['ap', 'cp'],
] as const)('a run cannot switch from %s to %s if one has settings of its own', (mode, to) => {
  giveCpLocalReads();
  const interventions = [{ kind: 'switch', at: 1, service: 'main', mode: to } as const];
  expect(resolveScenario(runOf({ scenario: 'mumbai', mode, interventions }))).toMatchObject({
    problem: { kind: 'contradicts', path: 'interventions.0.mode' },
  });
});
