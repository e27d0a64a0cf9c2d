/** Extra checks of the overload systems `irctc` and `big-billion-days`. */
import { describe, expect, test } from 'vitest';
import {
  createSimulationForReadings,
  evaluateReadings,
} from '../../../../src/engine/reading/evaluate.ts';
import type { Intervention, Setting } from '../../../../src/engine/scenario/types.ts';
import { BIG_BILLION_DAYS_SYSTEM } from '../../../../src/course/content/systems/big-billion-days/index.ts';
import { timeAfterSaleOpens } from '../../../../src/course/content/systems/big-billion-days/scenario.ts';
import { IRCTC_SYSTEM } from '../../../../src/course/content/systems/irctc/index.ts';
import { KeyedRandom } from '../../../../src/engine/kernel/random.ts';
import type { SystemRecord } from '../../../../src/engine/systems/system.ts';
import { ms, outage, partition, runOf } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';

function measured(
  system: SystemRecord,
  until: number,
  settings: Setting[],
  seed = 1,
  interventions: Intervention[] = [],
) {
  const run = createSimulationForReadings(
    runOf({ scenario: system.scenario.name, settings, seed, interventions }),
    Object.values(system.readings),
  );
  run.runUntil(until);
  return { run, values: evaluateReadings(system.readings, run) as Record<string, number> };
}

describe('the IRCTC system: railway ticket booking under overload', () => {
  const under = (value: string): Setting[] => [{ path: 'strategy', value }];

  test('the same burst of booking requests arrives under every overload-handling strategy', () => {
    const taps = (strategy: string) =>
      measured(IRCTC_SYSTEM, ms(7000), [
        ...under(strategy),
        { path: 'waitingRoom.rate', value: 0 },
      ]).run.history.map(({ id, invokedAt }) => [id, invokedAt]);
    const plain = taps('plain');
    expect(plain).toHaveLength(240);
    for (const strategy of ['room', 'split', 'later']) expect(taps(strategy)).toEqual(plain);
  });

  test.each(['plain', 'room', 'split'])(
    'after the leader crashes, passengers book the berths through the new one (%s)',
    (strategy) => {
      const crash: Intervention = { kind: 'crash', at: ms(5100), host: 'delhi-1' };
      const { values } = measured(IRCTC_SYSTEM, ms(30_000), under(strategy), 1, [crash]);
      expect(values).toMatchObject({ answered: 240, 'sold-twice': 0 });
      expect(values['confirmed']).toBe(strategy === 'split' ? 57 : 60);
    },
  );

  /** Returns random crashes of Delhi's hosts and cuts of any link, during the booking surge and its retries. */
  function faults(seed: number): Intervention[] {
    const random = new KeyedRandom(seed);
    return [0, 1, 2, 3].flatMap((i): Intervention[] => {
      const below = (what: string, bound: number) => Math.floor(random.client(what, 0, i) * bound);
      const at = ms(4500 + below('start', 4000));
      const end = at + ms(1 + below('length', 3000));
      const host = `delhi-${1 + below('host', 3)}`;
      const fibres = [IRCTC_SYSTEM.scenario.fibres[below('cable', 7)]!.id];
      return i % 2 === 0 ? outage(host, at, end) : partition(fibres, at, end);
    });
  }

  const seeds = Array.from({ length: sized(2, 50) }, (_, i) => i + 1);
  const afterFaults = (strategy: string) =>
    seeds.map(
      (seed) => measured(IRCTC_SYSTEM, ms(35_000), under(strategy), seed, faults(seed)).values,
    );

  test.each(['plain', 'room', 'split'])(
    'no train berth is sold twice under random crashes and link cuts (strategy %s)',
    (strategy) => {
      for (const values of afterFaults(strategy)) {
        expect(values['confirmed']).toBeGreaterThan(0);
        expect(values['sold-twice']).toBe(0);
        // No confirmed booking is lost. `taken-untold` is the number of berths taken minus the number confirmed.
        expect(values['taken-untold']).toBeGreaterThanOrEqual(0);
      }
    },
  );

  test('a message that a cut and a repair reschedule to its first time is served once', () => {
    // The kernel's assertions throw if a message ends twice.
    expect(() => measured(IRCTC_SYSTEM, ms(6400), under('later'), 40, faults(40))).not.toThrow();
  });

  test('in AP mode, most runs with random crashes and link cuts sell some train berths twice', () => {
    expect(
      afterFaults('later').filter((values) => values['sold-twice']! > 0).length,
    ).toBeGreaterThan(seeds.length / 2);
  });
});

describe('the `big-billion-days` system of an overloaded online sale', () => {
  // Each row: an operator decision, the second to postpone it to, the second to measure at, and the metric that
  // postponing should lower.
  const DECISIONS = [
    ['stock-to-ap', 25, 50, 'promised'],
    ['pay-to-ap', 70, 80, 'paid'],
    ['pay-to-cp', 130, 140, 'untold'],
    ['room', 190, 200, 'waiting'],
  ] as const;

  test('the scenario scripts four operator decisions: three mode switches and the opening of a waiting room', () => {
    expect(BIG_BILLION_DAYS_SYSTEM.scenario.timeline.map(({ id }) => id)).toEqual(
      DECISIONS.map(([id]) => id),
    );
  });

  test('the reading `waiting` counts only the requests of the service that it names', () => {
    const settings = [{ path: 'timeline.room.at', value: timeAfterSaleOpens(0) }];
    const { values } = measured(BIG_BILLION_DAYS_SYSTEM, timeAfterSaleOpens(4), settings);
    // Half of the customers ask for stock, and half pay.
    expect(values['buyers-waiting']! / values['waiting']!).toBeCloseTo(0.5, 1);
  });

  test.each(DECISIONS.slice(0, sized(1, undefined)))(
    'an operator’s action has less effect if it is postponed, and less still if it is cancelled (action: %s)',
    (id, later, end, reading) => {
      const [asItWent, putOff, takenBack] = [
        [],
        [{ path: `timeline.${id}.at`, value: timeAfterSaleOpens(later) }],
        [{ path: `timeline.${id}.off`, value: true }],
      ].map(
        (settings) =>
          measured(BIG_BILLION_DAYS_SYSTEM, timeAfterSaleOpens(end), settings).values[reading]!,
      );
      expect(asItWent).toBeGreaterThan(putOff! + 100);
      expect(putOff).toBeGreaterThan(takenBack! + 100);
    },
  );
});
