import { expect, test } from 'vitest';
import { SECOND, simulated } from '../../engine/runs.ts';
import type { ChangeFields, Intervention, Run, Scenario } from '../../../src/engine/internal.ts';
import { mergingScenario } from '../../../src/course/content/systems/merging/scenario.ts';
import { trainsScenario } from '../../../src/course/content/systems/trains/scenario.ts';
import { captureFrame } from '../../../src/worker/run/picture.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';

const APART = mergingScenario.cuts[0]!.fibres;

const act = (at: number, client: string, key: string, name: string, fields: ChangeFields) =>
  ({
    kind: 'invoke',
    at: at * SECOND,
    client,
    request: { kind: 'change', key, change: { kind: 'act', name, fields } },
  }) as const;

const friends: Scenario = {
  ...mergingScenario,
  timeline: [],
  clients: mergingScenario.clients.filter(({ workload }) => !workload),
};

function at(scenario: Scenario, seconds: number, key: string, interventions: Intervention[]) {
  const run: Run = { scenario, settings: [], seed: 7, interventions, engineRevision: 1 };
  const simulation = simulated(run, seconds * SECOND);
  const service = Object.keys(scenario.services).find(
    (id) => scenario.services[id]!.initial[key] !== undefined,
  )!;
  const shown = { ...simulation.scenario, shown: { service, key } };
  const { phones } = summarizeRun(simulation, shown);
  const { replicas } = captureFrame(simulation, shown);
  return {
    phone: (client: string) => phones.find((phone) => phone.client === client)!,
    stale: replicas.filter(({ value }) => value !== null).map(({ stale }) => stale),
  };
}

test('when two clients write on opposite sides of a partition, each sees a stale value that lacks the other’s write', () => {
  const wrote = at(friends, 9, 'page', [
    { kind: 'cut', at: 2 * SECOND, fibres: APART },
    act(3, 'meera', 'page', 'write', { text: 'sweets. ' }),
    act(4, 'kabir', 'page', 'write', { text: 'lamps. ' }),
    { kind: 'heal', at: 5 * SECOND, fibres: APART },
  ]);
  expect(wrote.phone('meera').staleFor).toBeCloseTo(5 * SECOND, -5);
  // Kabir's value is stale too: it lacks Meera's write, which was acknowledged before he got his reply.
  expect(wrote.phone('kabir').staleFor).toBeCloseTo(5 * SECOND, -5);
});

test('a CRDT replica is shown as stale when it lacks an update that another replica has', () => {
  const stateWith = (more: Intervention[]) =>
    at(friends, 6, 'list', [
      act(1, 'meera', 'list', 'add', { item: 'diyas' }),
      { kind: 'cut', at: 3 * SECOND, fibres: APART },
      act(4, 'meera', 'list', 'add', { item: 'lamps' }),
      ...more,
    ]);
  expect(stateWith([]).stale).toEqual([false, true, true]);
  const both = stateWith([act(4.5, 'kabir', 'list', 'remove', { item: 'diyas' })]);
  expect(both.stale).toEqual([true, true, true]);
});

test('the UI shows the outcome of a client’s last request only if that request was for the key being viewed', () => {
  const said: Intervention = {
    kind: 'invoke',
    at: 3 * SECOND,
    client: 'announcer',
    request: { kind: 'change', key: 'platform', change: { kind: 'set', amount: 2 } },
  };
  const platform = at(trainsScenario, 3.5, 'platform', [said]).phone('announcer');
  expect(platform).toMatchObject({ balance: 2, lastOperation: { outcome: 'ok' } });
  expect(at(trainsScenario, 3.5, 'expected', [said]).phone('announcer')).toMatchObject({
    lastOperation: null,
  });
  const open = at(trainsScenario, 3.001, 'expected', [said]).phone('announcer');
  expect(open).toMatchObject({ lastOperation: null, awaitsOtherKey: true });
});
