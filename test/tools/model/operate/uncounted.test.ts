import { expect, test } from 'vitest';
import { incidentJson, cliWordingFor } from '../../../../src/cli/incident.ts';
import {
  KPI_TARGET_PRESETS,
  adviceFromReruns,
  simulateIncident,
} from '../../../../src/tools/model.ts';
import type { Run } from '../../../../src/engine/internal.ts';
import { kpiCell, incidentSummary } from '../../../../src/tools/reports/operate/incident-report.ts';
import { ISLAND, SECOND, runOf, simulated, update } from '../../../engine/runs.ts';

const until = 8 * SECOND;
const crowded = (interventions: Run['interventions']): Run =>
  runOf({ mode: 'cp', interventions, settings: [{ path: 'crowd.size', value: 10 }] });
const offered = simulated(crowded([]), until).history.length;

function expectStated(run: Run, what: 'waiting' | 'skipped'): void {
  const incident = simulateIncident({ run, until })!;
  const n = incidentJson(incident)[what];
  expect(n).toBeGreaterThan(0);
  expect(n + simulated(run, until).history.length).toBe(offered);
  const figure = what === 'waiting' ? 'overdue' : 'notSent';
  const { requests, waiting, [figure]: stated } = incident.outcomes.wholeRun;
  expect(requests + waiting).toBe(offered);
  for (const language of ['en', 'hi-Latn', 'hi'] as const) {
    const w = cliWordingFor(language);
    const summary = JSON.stringify(incidentSummary(w, incident));
    expect(summary).toContain(w.messages.outcomes.count[figure]({ count: stated }));
    expect(summary).not.toContain(w.messages.report.fine({ requestCount: requests }));
    expect(
      JSON.stringify(kpiCell(w, 'availability', incident, Object.values(KPI_TARGET_PRESETS)[0]!)),
    ).toContain('✕');
  }
}

test('the incident report counts the requests that are still waiting in the waiting room', () => {
  expectStated(crowded([{ kind: 'set', at: 0, path: 'waitingRoom.rate', value: 1 }]), 'waiting');
});

test('the incident report counts the requests that a client never sent because it was busy retrying an earlier one', () => {
  const run = crowded([{ kind: 'cut', at: 2 * SECOND, fibres: ISLAND }]);
  const scenario = structuredClone(simulated(runOf({ mode: 'cp' }), 0).scenario);
  scenario.services['main']!.retry = { backoff: [SECOND, 2 * SECOND], id: 'same' };
  expectStated({ ...run, scenario }, 'skipped');
});

test('the availability KPI prints the share that it judges, with the clients of a crashed replica', () => {
  const incident = simulateIncident({
    run: { ...crowded([{ kind: 'crash', at: SECOND, host: 'vashi' }]), mode: 'ap' },
    until,
  })!;
  const cell = kpiCell(cliWordingFor('en'), 'availability', incident, KPI_TARGET_PRESETS.fintech);
  expect(JSON.stringify(cell)).toMatch(
    /"[78]\d[.\d]*\s%.*✕.*counting \d+ to a replica that was down/,
  );
});

test('answers that no checker covers do not count as consistent', () => {
  const incident = simulateIncident({ run: runOf({ scenario: 'merging' }), until: 3 * SECOND })!;
  expect(incident.requests).toBeGreaterThan(0);
  expect(incident.kpis.consistentAnswers).toBeNull();
});

test('the report gives no advice against writes that were only overwritten', () => {
  const interventions = ['asha', 'ravi'].map((client, amount) =>
    update(2 * SECOND, client, 'wallet', { kind: 'set', amount }),
  );
  const run = runOf({ mode: 'cp', interventions });
  const before = simulateIncident({ run: { ...run, mode: 'ap' }, until })!;
  expect(before.outcomes.wholeRun.overwritten).toBe(1);
  expect(
    adviceFromReruns(before, [{ kind: 'mode', id: 'cp', run }], [simulateIncident({ run, until })]),
  ).toEqual([]);
});
