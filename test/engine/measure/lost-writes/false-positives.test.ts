import { expect, test } from 'vitest';
import { createSimulation, modelReportOfRun } from '../../../../src/library.ts';
import type { Intervention } from '../../../../src/library.ts';
import { india } from '../../../../src/engine/scenario/library/india.ts';
import { mumbai } from '../../../../src/engine/scenario/library/mumbai.ts';
import { generateSwarmRun } from '../../../../src/tools/model/swarm/draw.ts';
import { DEFAULT_PROFILE } from '../../../../src/engine/bugs/profile.ts';
import { check, ms, simulated } from '../../runs.ts';
import { openLoop } from '../../scenarios.ts';

test('sequential overwrites are not reported as lost writes when there are fewer replicas than hosts', () => {
  const main = { ...mumbai.services['main']!, mode: 'tunable' as const };
  for (const n of [1, 2, 3]) {
    const simulation = simulated(
      {
        scenario: {
          ...mumbai,
          services: { main: { ...main, dynamo: { n } } },
          clients: mumbai.clients.map((client, i) => ({
            ...client,
            workload: openLoop(ms(2000), ms(2000), {
              start: ms(1000 * (i + 1)),
              readShare: 0.3,
              payMax: 9,
              blind: true,
            }),
          })),
        },
      },
      ms(20_000),
    );
    const { verdict, lostWrites } = simulation.measures();
    expect(simulation.history.filter(({ op }) => op.f === 'write').length).toBeGreaterThan(8);
    expect([n, verdict, lostWrites]).toEqual([n, 'ok', []]);
  }
});

test('when a client cannot reach its replica, its request does not count against an AP system’s availability', () => {
  const cut: Intervention = { kind: 'cut', at: ms(2000), fibres: ['indore-mumbai'] };
  const asked = india.clients.map(({ id }, i) => check(ms(4000 + 100 * i), id));
  const simulation = simulated(
    { scenario: 'india', mode: 'ap', interventions: [cut, ...asked] },
    ms(8000),
  );
  expect(simulation.history.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'unknown']);
  const { total, sticky, majority } = simulation.measures().formal;
  for (const counts of [total, sticky, majority])
    expect(counts).toEqual({ answered: 3, closed: 3 });
});

test('in random bug-free runs, a violation is attributed only to faults that really occurred', () => {
  for (let seed = 1; seed <= 40; seed++) {
    const run = generateSwarmRun(seed, { ...DEFAULT_PROFILE, switches: 0 });
    const { scenario } = run;
    const main = scenario.services['main']!;
    const duration = ms(5000 + ((seed * 7919) % 50_000));
    const timeline = scenario.timeline.filter(({ at }) => at < duration);
    // Vary the setup by seed: some Raft replicas do not vote, and on odd seeds each Dynamo key has one replica.
    const members = main.hosts.filter((_, i) => (i + seed) % 3 > 0);
    const raft = { ...main.raft, ...(members.length > 0 && { members }) };
    const dynamo = seed % 2 === 0 ? main.dynamo : { ...main.dynamo, n: 1 };
    const levels = dynamo?.n === 1 ? ({ read: 'ONE', write: 'ONE' } as const) : {};
    const services = { main: { ...main, raft, ...(dynamo && { dynamo }), ...levels } };
    const simulation = createSimulation({
      ...run,
      scenario: { ...scenario, duration, timeline, services },
    });
    simulation.runUntil(duration);
    const { violations, lostWrites } = simulation.measures();
    const { rungs } = modelReportOfRun(simulation);
    const broken = Object.keys(rungs).filter(
      (model) => rungs[model as keyof typeof rungs].verdict === 'violated',
    );
    const blamed = new Set([
      ...violations.map(({ cause }) => cause.kind),
      ...lostWrites.map(({ cause }) => cause),
    ]);
    expect([seed, blamed.has('bug')]).toEqual([seed, false]);
    if (main.mode === 'cp') expect([seed, broken, [...blamed]]).toEqual([seed, [], []]);
    const happened = new Set(timeline.map(({ kind }) => kind));
    if (!happened.has('crash')) expect([seed, blamed.has('crash')]).toEqual([seed, false]);
    const wrong = scenario.hosts.some(({ clockOffset, clockDrift }) => clockOffset || clockDrift);
    if (!wrong && !happened.has('skew')) expect([seed, blamed.has('skew')]).toEqual([seed, false]);
  }
});
