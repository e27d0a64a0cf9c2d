import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Intervention, Mode, Scenario } from '../../../src/engine/internal.ts';
import { modelReportOfRun } from '../../../src/library.ts';
import type { DynamoScenarioSettings } from '../../../src/engine/protocol/dynamo/settings-schema.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { ISLAND, ms, pay, simulated } from '../runs.ts';
import { forAll } from '../../for-all.ts';

const CUT = ms(2000);
const HEAL = ms(6000);
const during: readonly Intervention[] = [
  { kind: 'cut', at: CUT, fibres: ISLAND },
  pay(ms(3000), 'asha', 100),
  pay(ms(3500), 'ravi', 100),
];
const heal: Intervention = { kind: 'heal', at: HEAL, fibres: ISLAND };

interface Ends {
  readonly at: number;
  readonly mode?: Mode;
  readonly dynamo?: DynamoScenarioSettings;
  readonly timeline?: readonly Intervention[];
  readonly initial?: Readonly<Record<string, number>>;
}

function eventually({ at, mode = 'ap', dynamo = {}, timeline = [...during, heal], initial }: Ends) {
  const usual = mumbai.services['main']!;
  const main = {
    ...usual,
    initial: { ...usual.initial, ...initial },
    mode,
    dynamo,
    readRepair: 'off' as const,
  };
  const scenario: Scenario = {
    ...mumbai,
    name: 'ends',
    duration: at,
    services: { main },
    timeline: [...timeline],
  };
  const { verdict, why } = modelReportOfRun(simulated({ scenario })).rungs.eventual;
  return why === null ? verdict : `${verdict}: ${why}`;
}

const NOT_YET = 'unknown: unsettled';
const NO_REPAIR: DynamoScenarioSettings = { hintedHandoff: false, antiEntropyInterval: 0 };

describe('cases in which the check for eventual consistency gives no verdict', () => {
  test.each<Mode>(['cp', 'ap', 'tunable'])(
    'gives no verdict in mode %s while a replica is still waiting for writes that it missed',
    (mode) => {
      expect(eventually({ at: HEAL + 5, mode })).toBe(NOT_YET);
      expect(eventually({ at: HEAL + ms(20_000), mode })).toBe('ok');
    },
  );

  test.each<[string, Intervention]>([
    ['the network is partitioned again', { kind: 'cut', at: HEAL + 1, fibres: ISLAND }],
    ['a replica is paused', { kind: 'pause', at: HEAL + 1, host: 'worli' }],
    ['a replica is down', { kind: 'crash', at: HEAL + 1, host: 'worli' }],
    ['messages are held back', { kind: 'hold', at: HEAL + 1, pairs: [['worli', 'bkc']] }],
    [
      'a link drops every message',
      { kind: 'set', at: HEAL + 1, path: 'fibres.harbour.loss', value: 1 },
    ],
  ])('there is no verdict if a fault is still active when the run ends: %s', (_, fault) => {
    const timeline = [...during, heal, fault];
    expect(eventually({ at: ms(60_000), dynamo: NO_REPAIR, timeline })).toBe(NOT_YET);
  });

  test('there is no verdict if the run ends right after a write', () => {
    expect(eventually({ at: ms(4000), timeline: [pay(ms(3990), 'asha', 100)] })).toBe(NOT_YET);
  });

  test('the verdict stays open when replicas converge only by read repair and no read has happened', () => {
    const main = { ...mumbai.services['main']!, mode: 'ap' as const, dynamo: NO_REPAIR };
    const scenario = {
      ...mumbai,
      duration: ms(60_000),
      services: { main },
      timeline: [...during, heal],
    };
    const { rungs } = modelReportOfRun(simulated({ scenario }));
    expect(rungs.eventual.why).toBe('unsettled');
  });
});

describe('violations of eventual consistency', () => {
  test('a violation is reported after a partition heals if replicas have no way to exchange missed writes', () => {
    expect(eventually({ at: HEAL + ms(300), dynamo: NO_REPAIR })).toBe(NOT_YET);
    expect(eventually({ at: HEAL + ms(3000), dynamo: NO_REPAIR })).toBe('violated');
  });

  test('anti-entropy that skips keys is reported as a violation once the replicas have had time to sync', () => {
    const keys = Array.from({ length: 24 }, (_, i) => `wallet-${i}`);
    const change = { kind: 'pay', amount: 1 } as const;
    const asked = keys.map((key, i): Intervention => {
      const request = { kind: 'change', key, change } as const;
      return { kind: 'invoke', at: ms(2500 + 100 * i), client: 'asha', request };
    });
    const timeline = [during[0]!, ...asked, heal];
    const initial = Object.fromEntries(keys.map((key) => [key, 100]));
    const ends = (at: number, dynamo: DynamoScenarioSettings) =>
      eventually({ at, timeline, initial, dynamo: { ...dynamo, hintedHandoff: false } });
    expect(ends(HEAL + ms(60_000), {})).toBe('ok');
    expect(ends(HEAL + ms(8000), { bug: 'merkle-skips-range' })).toBe(NOT_YET);
    expect(ends(HEAL + ms(60_000), { bug: 'merkle-skips-range' })).toBe('violated');
  });
});

test('a correct system is never reported as violating eventual consistency, no matter when the run ends', async () => {
  const duration = fc.integer({ min: ms(100), max: ms(30_000) });
  const intervals = fc.record({
    hintInterval: fc.integer({ min: ms(100), max: ms(8000) }),
    antiEntropyInterval: fc.constantFrom(0, ms(500), ms(5000)),
    suspectAfter: fc.integer({ min: ms(200), max: ms(3000) }),
  });
  await forAll(
    60,
    fc.constantFrom<Mode>('cp', 'ap', 'tunable'),
    duration,
    intervals,
    (mode, at, dynamo) => {
      expect(['ok', NOT_YET]).toContain(eventually({ at, mode, dynamo }));
    },
  );
});
