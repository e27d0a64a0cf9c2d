/** Checks that the independent online and offline linearizability checkers flag the same first event. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { outage, partition, SECOND, simulationOf } from '../runs.ts';
import { LinearizabilityChecker } from '../../../src/engine/checker/linearizability.ts';
import { historyEventsOf } from '../../../src/engine/history/recorder.ts';
import { judgeLinearizable } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Simulation } from '../../../src/engine/internal.ts';
import { historiesOfRun } from '../../../src/formats/history/run-histories.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';

const RUNS = sized(50, 1000);

const begin = (mode: Mode, seed: number, interventions: Intervention[]): Simulation =>
  simulationOf(
    { scenario: 'mumbai-island-cut', mode, seed, interventions },
    {
      measured: false,
    },
  );
const { scenario } = begin('cp', 1, []);
const fibres = scenario.fibres.map(({ id }) => id);
const hosts = scenario.hosts.map(({ id }) => id);

const moment = fc.integer({ min: SECOND / 10, max: 2 * SECOND });
const fault: fc.Arbitrary<Intervention[]> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc
      .record({ at: moment, last: moment, some: fc.subarray(fibres, { minLength: 2 }) })
      .map(({ at, last, some }) => partition(some, at, at + last)),
  },
  {
    weight: 1,
    arbitrary: fc
      .record({ at: moment, last: moment, host: fc.constantFrom(...hosts) })
      .map(({ at, last, host }) => outage(host, at, at + last)),
  },
);
const runs = fc.record({
  // Run for at least a second, because shorter runs may end before any violation.
  until: fc.integer({ min: SECOND, max: 4 * SECOND }),
  seed: fc.nat(1_000_000),
  faults: fc.array(fault, { minLength: 1, maxLength: 3 }),
});

function foundLive(simulation: Simulation): number | null {
  const checker = new LinearizabilityChecker();
  const found = historyEventsOf(simulation.history).find((event) => checker.push(event) !== null);
  return found?.index ?? null;
}

test.each(['cp', 'ap', 'tunable'] as const)(
  'the online and offline linearizability checkers flag the same first violation in %s mode',
  async (mode) => {
    let violated = 0;
    await forAll(RUNS, runs, ({ until, seed, faults }) => {
      const interventions = faults.flat().sort((a, b) => a.at - b.at);
      const simulation = begin(mode, seed, interventions);
      simulation.runUntil(until);
      const history = historiesOfRun(simulation)[0]!;
      const { verdict, firstBad } = judgeLinearizable(history, { explained: false });
      expect(firstBad).toBe(foundLive(simulation));
      expect(verdict).toBe(firstBad === null ? 'ok' : 'violated');
      if (firstBad === null) return;
      violated++;
      const upTo = (end: number): string =>
        judgeLinearizable({ ...history, events: history.events.slice(0, end) }).verdict;
      expect([upTo(firstBad), upTo(firstBad + 1)]).toEqual(['ok', 'violated']);
    });
    // Raft is linearizable; the other modes must produce violations, or the test is vacuous.
    if (mode === 'cp') expect(violated).toBe(0);
    else expect(violated).toBeGreaterThan(RUNS / 20);
    console.log(`${mode}: ${RUNS} runs, ${violated} violated`);
  },
);
