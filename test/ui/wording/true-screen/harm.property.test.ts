/** A story blames each fault for its own harm, and tells the events that did most. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { State } from '../../../../src/app/state/state.ts';
import type { Intervention, Micros, Run } from '../../../../src/library.ts';
import { storyBannerText } from '../../../../src/playground/share/story/banner.ts';
import { harmsWithCauses } from '../../../../src/playground/share/story/harm.ts';
import { planStory } from '../../../../src/playground/share/story/plan.ts';
import { en as text } from '../../../../src/playground/share/story/text/en.ts';
import { fragmentOf, isShown, openAppHarness } from '../../../app/app-harness.ts';
import { ISLAND, SECOND, outage, partition, pay, runOf, simulated } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';
import { plays } from './cases.ts';
import { faultsAfter, networkUnder } from './truth.ts';

function endOf(run: Run, playhead: Micros): State {
  const { app, state, until } = openAppHarness({ fragment: fragmentOf({ run, playhead }) });
  until((now) => isShown(now) && now.playhead === playhead);
  app.stop();
  return state();
}

const cut = (from: number, to: number) => partition(ISLAND, from * SECOND, to * SECOND);
const crash = (host: string, from: number, to: number): Intervention[] => [
  outage(host, from * SECOND, 0)[0]!,
  { kind: 'restart', at: to * SECOND, host },
];
const inOrder = (all: readonly Intervention[]) => all.toSorted((a, b) => a.at - b.at);
const busy = (mode: Run['mode'], ...interventions: Intervention[]): Run =>
  runOf({
    mode,
    settings: [{ path: 'traffic', value: 'light' }],
    interventions: inOrder(interventions),
  });
const toldIn = (end: State) =>
  planStory(end).stretches.flatMap(({ event }) => (event ? event.at / SECOND : []));

test('both repairs that lose a payment are told', () => {
  const payments = [3, 9].flatMap((at) => [
    pay(at * SECOND, 'asha', 100),
    pay((at + 1) * SECOND, 'ravi', 50),
  ]);
  const interventions = inOrder([...cut(2, 5), ...cut(8, 11), ...payments]);
  const end = endOf(runOf({ mode: 'ap', interventions }), 14 * SECOND);
  expect(toldIn(end)).toEqual([2, 5, 11]);
  expect(storyBannerText(text, end)).toBe(
    'Network partitions hit a shared wallet: 2 payments lost.',
  );
});

test('harmless faults during a partition are not credited with its failures', () => {
  const skews = ['worli', 'bkc', 'vashi'].map((host, at): Intervention => ({
    kind: 'skew',
    at: (4 + 2 * at) * SECOND,
    host,
    offset: 1000,
  }));
  const run = busy('cp', ...cut(2, 16), ...skews, ...crash('worli', 19, 21));
  expect(toldIn(endOf(run, 24 * SECOND))).toEqual(expect.arrayContaining([2, 19]));
});

test.each([
  ['one after the other', busy('cp', ...cut(2, 8), ...crash('worli', 12, 14)), text.settings.both],
  ['overlapping', busy('cp', ...cut(2, 12), ...crash('worli', 8, 14)), text.settings.both],
  [
    'of which one is harmless',
    busy('cp', ...cut(2, 8), ...partition(['harbour'], 12 * SECOND, 14 * SECOND)),
    text.settings.partition,
  ],
  [
    'that leave the anomalies to replication lag',
    busy('ap', ...partition(['harbour'], 2 * SECOND, 60 * SECOND)),
    'but for other reasons',
  ],
])('the banner of faults %s names those that did the harm', (_, run, expected) => {
  expect(storyBannerText(text, endOf(run, 18 * SECOND))).toContain(expected);
});

/** The failed requests of a run's history, each with the kinds of fault in force when it was sent. */
function failuresOf(run: Run, end: Micros) {
  const simulation = simulated(run, end);
  const { scenario } = simulation;
  const faultsAt = (time: Micros) => faultsAfter(run.interventions.filter(({ at }) => at <= time));
  return simulation.history
    .filter(({ outcome }) => outcome === 'failed' || outcome === 'unknown')
    .map(({ invokedAt, finishedAt, replica }) => {
      const faults = faultsAt(invokedAt);
      const { hosts, up, hostsFrom } = networkUnder(simulation, faults);
      const kinds = new Set([...faults].map((fault) => fault.split(' ')[0]!));
      if (scenario.sites.some(({ id }) => hostsFrom(id).length < hosts.length))
        kinds.add('partition');
      const upAtEnd = networkUnder(simulation, faultsAt(finishedAt)).up;
      const host = hosts[replica]!;
      return { kinds, isDown: !up.includes(host) || !upAtEnd.includes(host) };
    });
}

const CASES = sized(8, 200);

test(
  'the failures blamed on each fault agree with a recount',
  { timeout: CASES * 5000 },
  async () => {
    const seed = fc.readConfigureGlobal().seed ?? 1;
    let recounted = 0;
    for (const drawn of await fc.sample(plays, { numRuns: CASES, seed })) {
      const interventions = drawn.run.interventions.map((intervention, at) => ({
        ...intervention,
        at: (at + 1) * 4 * SECOND,
      }));
      const run = { ...drawn.run, interventions };
      const time = (interventions.length + 1) * 4 * SECOND;
      const about = JSON.stringify(run);
      const harms = harmsWithCauses(endOf(run, time)).filter(({ kind }) => kind === 'failed');
      const failures = failuresOf(run, time);
      const blamed = (fits: (kinds: string[]) => boolean) =>
        harms.reduce(
          (sum, one) => sum + (fits(one.faults.map(({ kind }) => kind)) ? one.count : 0),
          0,
        );
      recounted += failures.length;
      expect(
        blamed(() => true),
        about,
      ).toBe(failures.length);
      for (const kind of [
        'partition',
        'crash',
        'pause',
        'block',
        'hold',
        'loss',
        'extra',
        'disk',
      ]) {
        const takesDown = kind === 'crash' || kind === 'pause';
        const during = failures.filter(
          ({ kinds, isDown }) => kinds.has(kind) && (takesDown || !isDown),
        );
        // It shares the blame for all that failed while it was in force, except at a replica that was down.
        expect(
          blamed((kinds) => kinds.includes(kind)),
          `${kind} in ${about}`,
        ).toBeGreaterThanOrEqual(during.length);
        // It alone is never blamed for a request that met another fault at a working replica.
        const isOthers = ({ kinds, isDown }: (typeof failures)[number]) =>
          isDown
            ? !takesDown
            : [...kinds].some((one) => ![kind, 'cut', 'skew', 'storm'].includes(one));
        const alone = blamed((kinds) => kinds.length > 0 && kinds.every((one) => one === kind));
        expect(alone, `${kind} in ${about}`).toBeLessThanOrEqual(
          failures.filter((failure) => !isOthers(failure)).length,
        );
      }
    }
    expect(recounted).toBeGreaterThan(0);
  },
);
