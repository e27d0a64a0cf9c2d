import { expect, test, vi } from 'vitest';
import { DEFAULT_PREFERENCES } from '../../../src/app/persistence/saved.ts';
import { initialState } from '../../../src/app/run/initial.ts';
import { payFromBothPhones } from '../../../src/ui/kit/offered.ts';
import { createScreen } from '../../../src/ui/kit/screen.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { simulated } from '../shell/runs.ts';

test('“Both pay at once” pays from the phones whose cards are on screen', () => {
  const initial = initialState(DEFAULT_PREFERENCES, false);
  const run = { ...initial.run, scenario: 'india' };
  const simulation = simulated(run, 1e6);
  const state = {
    ...initial,
    run,
    scenario: simulation.scenario,
    summary: summarizeRun(simulation),
  };
  const shownClients = state.summary.phones
    .map(({ client }) => client)
    .toReversed()
    .slice(0, 2);
  const payTogether = vi.fn();
  const app = { store: { getState: () => state }, actions: { payTogether } };
  payFromBothPhones(app, { ...createScreen().getState(), shownClients });
  expect(payTogether.mock.lastCall).toMatchObject([shownClients.map((client) => ({ client }))]);
});
