import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import * as engine from '../../src/engine/index.ts';
import { ms, pay, runOf, simulated } from './runs.ts';

/** The exported names of each release, keyed by commit and then by the value's `typeof`. */
const RELEASED: Record<string, Record<string, string[]>> = JSON.parse(
  readFileSync(new URL('released-exports.json', import.meta.url), 'utf8'),
);

test.each(Object.entries(RELEASED))(
  'every value that the engine exported in release %s is still exported with the same type',
  (_, byType) => {
    const now = new Map(Object.entries(engine).map(([name, value]) => [name, typeof value]));
    const lost = Object.entries(byType).flatMap(([type, names]) =>
      names.filter((name) => now.get(name) !== type),
    );
    expect(lost).toEqual([]);
  },
);

test('the exported `decide` function deducts a payment from the balance, and declines an overdraft', () => {
  expect(engine.decide({ kind: 'pay', amount: 70 }, 70)).toBe(0);
  expect(engine.decide({ kind: 'pay', amount: 71 }, 70)).toBeNull();
  expect(engine.decide({ kind: 'add', amount: -5 }, null)).toBe(-5);
});

test('`isUnfinishedScenario` accepts a scenario with out-of-range values, but not one with a field of the wrong type', () => {
  expect(engine.isUnfinishedScenario({ ...engine.mumbai, duration: -1 })).toBe(true);
  expect(engine.isUnfinishedScenario({ ...engine.mumbai, duration: Number.NaN })).toBe(true);
  expect(engine.isUnfinishedScenario({ ...engine.mumbai, sites: 'none' })).toBe(false);
});

test('`isWhole` is true for a system without faults, and false while a host is down', () => {
  const interventions = [{ kind: 'crash', at: ms(100), host: 'worli' } as const];
  const simulation = engine.createSimulation(runOf({ interventions }));
  expect(engine.isWhole(simulation)).toBe(true);
  simulation.runUntil(ms(200));
  expect(engine.isWhole(simulation)).toBe(false);
});

test('storingHosts leaves out coordinators that hold no replica', () => {
  const { mumbai } = engine;
  const main = mumbai.services['main']!;
  expect(engine.storingHosts(mumbai, 'main')).toEqual(main.hosts);
  const services = { main: { ...main, dynamo: { coordinator: 'outside' as const } } };
  const storing = engine.storingHosts({ ...mumbai, services }, 'main');
  expect([...storing, ...mumbai.clients.map(({ host }) => host)].toSorted()).toEqual(
    main.hosts.toSorted(),
  );
});

test('`Reader.stakes` still works as an alias of `Reader.proofSetup`, for backward compatibility', () => {
  const [before, run] = [runOf({}), runOf({})].map((one) => ({ run: one, until: ms(100) }));
  const scene = { ...run, before } as engine.Scene;
  const reader = new engine.Reader();
  const proofSetup = vi.spyOn(reader, 'proofSetup');
  expect(reader.stakes(scene)).toBe(proofSetup.mock.results[0]!.value);
  expect(proofSetup).toHaveBeenCalledWith(scene);
});

test('the released names of a simulation’s members give what their plain names give', () => {
  const interventions = [pay(ms(1000), 'asha', 1)];
  const run = simulated({ mode: 'ap', interventions }, ms(2000));
  const wallet = ['main', 'wallet'] as const;
  expect(run.hands).toMatchObject([{ outcome: 'ok' }]);
  expect(run.begins(...wallet)).toEqual({ data: 600 });
  expect(run.looks(...wallet)).toEqual(run.readStatuses(...wallet));
  expect(run.keepers(...wallet)).toEqual(run.replicaHosts(...wallet));
  expect(run.powers(...wallet, ['worli'])).toEqual([{ read: true, write: true }]);
});
