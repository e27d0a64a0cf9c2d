import { expect, test } from 'vitest';
import { firstRun } from '../../../src/formats/scenario/run-file.ts';
import type { Run, Scenario } from '../../../src/engine/index.ts';
import { TARGETS, batteryRunsOf, checklistOf, incidentIn } from '../../../src/engine/internal.ts';
import type { DecisionFile, Targets } from '../../../src/engine/internal.ts';
import { planBattery } from '../../../src/engine/operate/battery.ts';
import { outlives } from '../decision/quorum-model.ts';
import type { Topology } from '../decision/quorum-model.ts';
import { drawn } from '../decision/topologies.ts';
import { SECOND, ms } from '../runs.ts';
import { CITIES, shop } from './shop.ts';
import { sized } from '../../tiers.ts';

function answerOf(run: Run, targets: Targets = TARGETS.fintech) {
  const plan = planBattery(run);
  const incidents = plan.cases.map((one) => (one.test === 'site-loss' ? incidentIn(one) : null));
  const answers = checklistOf(plan, batteryRunsOf(plan, incidents), targets);
  return answers.find(({ name }) => name === 'site-loss')!;
}

/** The drawn layout as a scenario. Its witnesses have no clients. */
function runOfLayout({ sites, roundTripsMs }: DecisionFile, level: string): Run {
  const gap = (city: number) => (sites[city]!.rate > 0 ? ms(600) : null);
  const { scenario } = shop({ cities: sites.length, gap });
  const hosts = sites.flatMap(({ replicas }, city) =>
    Array.from({ length: replicas }, (_, n) => ({
      id: CITIES[city]! + (n || ''),
      site: CITIES[city]!,
    })),
  );
  const fibres = scenario.fibres.map((fibre) => {
    const roundTrip = Number(roundTripsMs![CITIES.indexOf(fibre.a)]![CITIES.indexOf(fibre.b)]);
    return { ...fibre, latency: { kind: 'constant' as const, micros: ms(roundTrip / 2) } };
  });
  const mode = level === 'RAFT' ? { mode: 'cp' } : { mode: 'tunable', read: 'ONE', write: level };
  const till = { ...scenario.services['till']!, hosts: hosts.map(({ id }) => id), ...mode };
  return firstRun({ ...scenario, hosts, fibres, services: { till } } as Scenario);
}

const LEVELS = ['RAFT', 'QUORUM', 'RAFT', 'TWO', 'RAFT', 'ALL', 'RAFT', 'THREE'];

test.each(drawn(sized(6, 200), 4))(
  'on layout %i, the battery says that the rest keeps working exactly if every single site can be lost',
  { timeout: 120_000 },
  (nth, file) => {
    const level = LEVELS[nth % LEVELS.length]!;
    const isTolerant = file.sites.every((_, site) => outlives(file as Topology, level, site));
    const { answer } = answerOf({ ...runOfLayout(file, level), seed: nth + 1 });
    expect(answer, JSON.stringify([level, file.sites])).toBe(isTolerant ? 'yes' : 'no');
  },
);

test.each([
  ['one site', shop({ cities: 1 }), 'pune'],
  [
    'a hub through which the others talk',
    shop({ isLinked: (a, b) => a === 1 || b === 1 }),
    'nagpur',
  ],
  ['a single voter', shop({ service: { raft: { members: ['nashik'] } } }), 'nashik'],
])('the battery names the site that cannot be lost with %s', (_, run, site) => {
  expect(answerOf(run)).toMatchObject({ answer: 'no', run: { failureTargets: [site] } });
});

test('a generous target for outages does not pass two sites that stop each other', () => {
  const generous = { ...TARGETS.fintech, longestOutage: 60 * SECOND };
  expect(answerOf(shop({ cities: 2 }), generous).answer).toBe('no');
});
