/** Drawn layouts, modes and cuts, against this file's own reachability and majorities. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { layoutChanges, offeredLayouts } from '../../../src/app/run/layouts.ts';
import { applySettingChanges } from '../../../src/app/run/tuning.ts';
import { builtIn, replicaLayoutOf } from '../../../src/engine/internal.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { createLayoutReplayTask } from '../../../src/worker/run/layout-rows.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { PLACES, drawnCounts, onLayout } from '../layouts.ts';
import { SECOND, simulated, valueOf } from '../runs.ts';
import { sized } from '../../tiers.ts';

const CUT = 2 * SECOND;
const SETTLED = 7 * SECOND;
const END = 10 * SECOND;

const cases = fc.constantFrom('mumbai', 'india').chain((scenario) =>
  fc.record({
    scenario: fc.constant(scenario),
    counts: drawnCounts(scenario),
    mode: fc.constantFrom('cp', 'ap', 'tunable'),
    seed: fc.integer({ min: 1, max: 1000 }),
    island: fc.subarray(PLACES[scenario], { minLength: 1, maxLength: 2 }),
  }),
);

const cablesOf = (scenario) =>
  builtIn(scenario).fibres.filter(({ a, b }) =>
    [a, b].every((end) => PLACES[scenario].includes(end)),
  );
const crosses = (island, { a, b }) => island.includes(a) !== island.includes(b);

function runOf({ scenario, counts, mode, seed, island }) {
  const fibres = cablesOf(scenario).flatMap((one) => (crosses(island, one) ? one.id : []));
  return onLayout(counts.join('+'), {
    scenario,
    mode,
    seed,
    interventions: [{ kind: 'cut', at: CUT, fibres }],
  });
}

function isAnswered({ scenario, counts, mode, island }, place) {
  const reached = new Set([place]);
  for (const site of reached)
    for (const cable of cablesOf(scenario))
      if (!crosses(island, cable) && [cable.a, cable.b].includes(site))
        reached.add(cable.a).add(cable.b);
  const [here, all] = [[...reached], PLACES[scenario]].map((places) =>
    places.reduce((sum, one) => sum + counts[PLACES[scenario].indexOf(one)], 0),
  );
  return mode === 'ap' ? here > 0 : 2 * here > all;
}

const requestsOf = ({ history, scenario }) =>
  history.map(({ client, op, invokedAt, place }) => [
    client,
    op,
    invokedAt,
    scenario.sites[place].id,
  ]);

test('every layout gets the same requests, and answers those whose side has the replicas that the mode needs', async () => {
  await fc.assert(
    fc.property(cases, (drawn) => {
      const simulation = simulated(runOf(drawn), END);
      const usual = simulated(onLayout(null, runOf(drawn)), END);
      expect(requestsOf(simulation)).toEqual(requestsOf(usual));
      const settled = simulation.history.filter(
        ({ invokedAt, outcome }) => invokedAt > SETTLED && outcome,
      );
      expect(settled.length).toBeGreaterThan(15);
      for (const { place, outcome } of settled) {
        const { id } = simulation.scenario.sites[place];
        expect(outcome === 'ok', id).toBe(isAnswered(drawn, id));
      }
    }),
    { numRuns: sized(15, 400) },
  );
});

test('each row, measured in two goes, equals the run that its link opens', async () => {
  await fc.assert(
    fc.property(cases, (drawn) => {
      const run = runOf(drawn);
      const runs = offeredLayouts(valueOf(replicaLayoutOf(run))).map(
        (layout) =>
          applySettingChanges({ run, savedTunableSettings: [] }, layoutChanges(run, layout)).run,
      );
      const measure = createLayoutReplayTask();
      const uncut = runs.map((one) => ({ ...one, interventions: [] }));
      Array.from(measure({ runs: uncut, seenHosts: [], until: CUT - 1 }));
      const rows = [...measure({ runs, seenHosts: [], until: SETTLED })].flatMap(
        ({ measured }) => measured?.[1] ?? [],
      );
      expect(rows).toHaveLength(runs.length);
      for (const [index, row] of rows.entries()) {
        const link = valueOf(
          decodeLink(valueOf(encodeLink({ run: runs[index], playhead: SETTLED }))),
        );
        const opened = simulated(link.run, SETTLED);
        const ended = opened.history.filter(
          ({ invokedAt, outcome }) => invokedAt >= CUT && outcome,
        );
        expect(row.availability.closed + row.down).toBe(ended.length);
        expect(row).toMatchObject({
          availability: { answered: ended.filter(({ outcome }) => outcome === 'ok').length },
          anomalies: summarizeRun(opened).outcomes.anomalies,
        });
      }
    }),
    { numRuns: sized(3, 60) },
  );
});
