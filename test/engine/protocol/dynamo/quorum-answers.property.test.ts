/** A quorum that exists answers: drawn layouts, quorums, crashes and clean cuts, against this file's own reachability. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { STANDARD_PLAYGROUND_SETTINGS } from '../../../../src/app/run/initial.ts';
import { builtIn } from '../../../../src/library.ts';
import type { Intervention, Run, Scenario, Simulation } from '../../../../src/library.ts';
import { decodeLink, encodeLink } from '../../../../src/formats/link/link.ts';
import { PLACES, drawnCounts, onLayout } from '../../layouts.ts';
import { SECOND, ms, resolved, simulated, valueOf } from '../../runs.ts';
import { sized } from '../../../tiers.ts';

const END = 6 * SECOND;

const cases = fc
  .constantFrom('mumbai', 'india')
  .chain((scenario) => fc.tuple(fc.constant(scenario), drawnCounts(scenario)))
  .chain(([scenario, counts]) => {
    const total = counts.reduce((a, b) => a + b);
    const size = fc.integer({ min: 1, max: total });
    return fc.record({
      scenario: fc.constant(scenario),
      counts: fc.constant(counts),
      read: size,
      write: size,
      seed: fc.integer({ min: 1, max: 1000 }),
      at: fc.integer({ min: ms(2000), max: ms(3800) }),
      crashed: fc.uniqueArray(fc.nat(total - 1), { maxLength: 2 }),
      island: fc.subarray(PLACES[scenario], { maxLength: 2 }),
    });
  });
type Drawn = typeof cases extends fc.Arbitrary<infer One> ? One : never;

/** Some heartbeats passed through BKC, and pause until they are rerouted. */
const REROUTED: Drawn = {
  scenario: 'mumbai',
  counts: [2, 0, 0, 1, 1],
  read: 3,
  write: 1,
  seed: 883,
  at: 3_400_001,
  crashed: [],
  island: ['bkc'],
};

function healthyRun({ scenario, counts, read, write, seed }: Drawn, isHedged: boolean): Run {
  const run = onLayout(counts.join('+'), { scenario, mode: 'tunable', seed });
  const settings = [
    ...(isHedged ? STANDARD_PLAYGROUND_SETTINGS : []),
    ...run.settings,
    { path: 'services.main.read', value: read },
    { path: 'services.main.write', value: write },
  ];
  return { ...run, settings };
}

function faultsOf({ scenario, at, crashed, island }: Drawn, { services }: Scenario) {
  const isPlace = (site: string): boolean => PLACES[scenario].includes(site);
  const fibres = builtIn(scenario)!
    .fibres.filter(({ a, b }) => isPlace(a) && isPlace(b))
    .flatMap(({ id, a, b }) => (island.includes(a) === island.includes(b) ? [] : id));
  const down = crashed.map((index) => services['main']!.hosts[index]!);
  const interventions: Intervention[] = down.map((host) => ({ kind: 'crash', at, host }));
  if (fibres.length > 0) interventions.push({ kind: 'cut', at, fibres });
  return { fibres, down, interventions };
}

/** The requests that were owed an answer, and those of them that got none. */
function owedIn(drawn: Drawn, isHedged: boolean) {
  const run = healthyRun(drawn, isHedged);
  const scenario = resolved(run);
  const { fibres, down, interventions } = faultsOf(drawn, scenario);
  const siteOf = (host: string): string => scenario.hosts.find(({ id }) => id === host)!.site;
  const owed = simulated({ ...run, interventions }, END).history.filter((request) => {
    const { host, site } = scenario.clients[request.client]!;
    const reached = new Set([siteOf(host)]);
    for (const one of reached)
      for (const { id, a, b } of scenario.fibres)
        if (!fibres.includes(id) && (a === one || b === one)) reached.add(a).add(b);
    const live = scenario.services['main']!.hosts.filter(
      (one) => !down.includes(one) && reached.has(siteOf(one)),
    );
    const needed = request.op.f === 'read' ? drawn.read : Math.max(drawn.read, drawn.write);
    // After a cut, a client without a replica in its place asks the nearest one, even if that is down.
    const isAskedUp = !down.includes(scenario.services['main']!.hosts[request.replica]!);
    const isServed = live.includes(host) && isAskedUp && reached.has(site) && live.length >= needed;
    // A client in a place without a replica sends across the map, where a cut can destroy the request itself.
    const isRemote = drawn.counts[PLACES[drawn.scenario].indexOf(site)] === 0;
    const meetsCut =
      fibres.length > 0 &&
      request.finishedAt > drawn.at &&
      request.invokedAt < drawn.at + scenario.detectionDelay;
    return isServed && !(isRemote && meetsCut) && request.deadline < END;
  });
  const unanswered = owed.filter(({ outcome }) => outcome !== 'ok' && outcome !== 'declined');
  return { owed, unanswered };
}

const answersEveryQuorum = async (isHedged: boolean): Promise<void> => {
  let owedAfterFaults = 0;
  await fc.assert(
    fc.property(cases, (drawn) => {
      const { owed, unanswered } = owedIn(drawn, isHedged);
      owedAfterFaults += owed.filter(({ invokedAt }) => invokedAt > drawn.at).length;
      expect(unanswered).toEqual([]);
    }),
    { numRuns: sized(30, 600), endOnFailure: !isHedged, examples: isHedged ? [[REROUTED]] : [] },
  );
  expect(owedAfterFaults).toBeGreaterThan(100);
};

test('a request is answered if its replica can reach enough others throughout', async () => {
  await answersEveryQuorum(true);
}, 600_000);

test('without hedged requests, some such request is not', async () => {
  await expect(answersEveryQuorum(false)).rejects.toThrow(/Property failed/);
});

const meanLatencyOf = ({ history }: Simulation): number => {
  const times = history.flatMap(({ invokedAt, finishedAt, outcome }) =>
    outcome ? finishedAt - invokedAt : [],
  );
  return times.reduce((a, b) => a + b) / times.length;
};

test('without a fault, hedged requests change the latency by less than a tenth', async () => {
  await fc.assert(
    fc.property(cases, (drawn) => {
      const [hedged, plain] = [true, false].map((isHedged) =>
        meanLatencyOf(simulated(healthyRun(drawn, isHedged), END)),
      );
      expect(Math.abs(hedged! / plain! - 1)).toBeLessThan(0.1);
    }),
    { numRuns: sized(8, 200) },
  );
}, 600_000);

test('a link keeps the standard settings, in at most six characters', async () => {
  await fc.assert(
    fc.property(cases, fc.nat(3), (drawn, kept) => {
      const plain = healthyRun(drawn, false);
      const [longer, shorter] = [STANDARD_PLAYGROUND_SETTINGS, []].map((standard) => {
        const settings = [...standard, ...plain.settings.slice(0, kept)];
        const link = valueOf(encodeLink({ run: { ...plain, settings }, playhead: drawn.at }));
        expect(valueOf(decodeLink(link)).run).toEqual({ ...plain, settings });
        return link.length;
      });
      expect(longer! - shorter!).toBeLessThanOrEqual(6);
    }),
    { numRuns: sized(20, 500) },
  );
});
