import { describe, expect, test } from 'vitest';
import { partitionSideAtSite, partitionSidesOf } from '../../../../src/engine/internal.ts';
import { MIN_OUTAGE_MICROS, simulateIncident } from '../../../../src/tools/model.ts';
import type { Run, Scenario } from '../../../../src/engine/internal.ts';
import type { HarmfulFaultsFinding, FaultSearchGoal } from '../../../../src/tools/model.ts';
import { searchForHarmfulFaults } from '../../../../src/tools/model/operate/break.ts';
import { en } from '../../../../src/tools/test-layout/text/operate/en.ts';
import { faultSearchLines } from '../../../../src/tools/reports/operate/wording.ts';
import { linkFragmentForRun } from '../../../../src/formats/link/link-to.ts';
import { decodeLink } from '../../../../src/formats/link/link.ts';
import { ms, runOf, simulated } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';

const RUNS = sized(30, 200);
const search = (run: Partial<Run>, goal: FaultSearchGoal) =>
  [...searchForHarmfulFaults({ run: runOf(run), goal, maxRuns: RUNS })].at(-1)!;

function replayed(found: HarmfulFaultsFinding | null) {
  const link = decodeLink(linkFragmentForRun(found!)!);
  if (!link.ok) throw new Error(link.problem.kind);
  return simulated(link.value.run, link.value.playhead);
}

/** Brute force: the fewest link cuts that leave some client unable to reach a majority. */
function fewestLinks(scenario: Scenario): number {
  const silences = (cut: string[]): boolean =>
    scenario.clients.some(({ site }) => {
      const { hosts = [] } =
        partitionSideAtSite(scenario, cut, partitionSidesOf(scenario, cut), site) ?? {};
      return 2 * hosts.length <= scenario.hosts.length;
    });
  let sets: string[][] = [[]];
  while (!sets.some(silences))
    sets = sets.flatMap((set) => scenario.fibres.map(({ id }) => [...set, id]));
  return sets[0]!.length;
}

describe(
  'the "Break my system" search for the fewest faults that make a scenario fail',
  { timeout: 600_000 },
  () => {
    test.each(sized(['mumbai'], ['mumbai', 'india']))(
      'finds that two concurrent QUORUM payments violate linearizability even without a fault (scenario: %s)',
      (scenario) => {
        const { counterexample } = search(
          { scenario, mode: 'tunable', settings: [{ path: 'crowd.size', value: 12 }] },
          'violation',
        );
        expect(counterexample).toMatchObject({ faults: [], addedRequestCount: 2 });
        const simulation = replayed(counterexample);
        expect(simulation.history.map(({ op, outcome }) => `${op.f} ${outcome}`)).toEqual([
          'update ok',
          'update ok',
        ]);
        expect(simulation.measures().violations).toMatchObject([{ kind: 'fork' }]);
      },
    );

    test.each(sized(['mumbai'], ['mumbai', 'india']))(
      'finds the fewest link cuts that leave a client without service, in scenario %s',
      (scenario) => {
        const { counterexample } = search({ scenario }, 'outage');
        const simulation = replayed(counterexample);
        expect(counterexample!.faults.map(({ kind }) => kind)).toEqual(
          Array(fewestLinks(simulation.scenario)).fill('cut'),
        );
        // Replay the run that the search found, up to its failure. It must show a long outage caused only by the link
        // cuts.
        const {
          kpis,
          countsByClass,
          unsentRequests,
          unansweredOrInconsistent,
          requests,
          suspicions,
        } = simulateIncident({
          run: counterexample!.run,
          until: counterexample!.showAt,
        })!;
        expect(kpis.longestOutage).toBeGreaterThanOrEqual(MIN_OUTAGE_MICROS);
        expect({ wrong: unansweredOrInconsistent, skipped: unsentRequests }).toEqual({
          wrong: requests,
          skipped: 0,
        });
        expect(countsByClass.outage + countsByClass['chosen-consistency']).toBe(
          unansweredOrInconsistent,
        );
        const { from, to } = counterexample!.faults[0]!;
        for (const fault of counterexample!.faults) expect(fault).toMatchObject({ from, to });
        for (const { faultSince } of suspicions) expect(faultSince).toBe(from);
        // The cut links are repaired within 100 ms after the last request finishes.
        const finished = simulation.history.map(({ finishedAt }) => finishedAt);
        expect(to - Math.max(...finished)).toBeGreaterThan(0);
        expect(to - Math.max(...finished)).toBeLessThanOrEqual(ms(100));
        expect(
          simulation.history.at(-2)!.finishedAt - simulation.history[0]!.invokedAt,
        ).toBeLessThan(MIN_OUTAGE_MICROS);
      },
    );

    test('finds no violation under CP, and reports how many runs it tried', () => {
      expect(search({}, 'violation')).toEqual({
        runsTried: RUNS,
        counterexample: null,
        isOver: true,
      });
    });

    test('reports that nothing was tested if no client makes a request', () => {
      const { crowd: _, clients, ...rest } = simulated(runOf({}), 0).scenario;
      const idle = clients.map(({ key: _key, workload: _workload, ...client }) => client);
      const run = runOf({ scenario: { ...rest, clients: idle, timeline: [] }, mode: 'ap' });
      const last = [...searchForHarmfulFaults({ run, goal: 'violation', maxRuns: 2 })].at(-1)!;
      const lines = faultSearchLines({ messages: en, name: (__, id) => id }, 'violation', last);
      expect(lines).toEqual([expect.stringContaining('no requests')]);
    });

    test('finds a linearizability violation when Raft has an injected bug', () => {
      const settings = [
        { path: 'services.main.raft.bug', value: 'majority-of-reachable' },
        { path: 'services.main.raft.checkQuorum', value: false },
      ];
      const { counterexample } = search({ settings }, 'violation');
      expect(counterexample!.incident.violatedGuarantees).toContain('linearizable');
      expect(replayed(counterexample).measures().verdict).toBe('violated');
    });

    test('the search adds no faults or requests if the scenario already loses a write by itself', () => {
      const { counterexample } = search(
        { scenario: 'mumbai-island-cut', mode: 'ap' },
        'lost-write',
      );
      expect(counterexample).toMatchObject({ faults: [], addedRequestCount: 0 });
      expect(replayed(counterexample).measures().lostWrites.length).toBeGreaterThan(0);
    });
  },
);
