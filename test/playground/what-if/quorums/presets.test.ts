/** Simulates each quorum preset of the Tunable mode and checks that it behaves as its description says. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { amountOf, mumbai } from '../../../../src/engine/internal.ts';
import type { Intervention } from '../../../../src/engine/internal.ts';
import {
  isPresetActive,
  presetChanges,
  availableQuorumPresets,
} from '../../../../src/app/run/presets.ts';
import { describeTunableService } from '../../../../src/app/run/tunable.ts';
import { applySettingChanges } from '../../../../src/app/run/tuning.ts';
import { blockage, outage, partition } from '../../../engine/runs.ts';
import { ISLAND, check, ms, pay, runOf, simulated } from '../../../ui/shell/runs.ts';
import { sized } from '../../../tiers.ts';

const START = runOf({ mode: 'cp' });
const BEFORE = describeTunableService(START, [])!;

function runWith(id: string) {
  const preset = availableQuorumPresets(BEFORE).find((one) => one.id === id)!;
  return applySettingChanges(
    { run: START, savedTunableSettings: [] },
    presetChanges(BEFORE, preset),
    'tunable',
  ).run;
}

const CUT: Intervention = { kind: 'cut', at: ms(500), fibres: ISLAND };
const AT_ONCE = [pay(ms(1500), 'asha', 400), pay(ms(1500), 'ravi', 300)];

test('after a quorum preset is applied, it is the only one marked as active', () => {
  for (const { id } of availableQuorumPresets(BEFORE)) {
    const after = describeTunableService(runWith(id), [])!;
    expect(availableQuorumPresets(after).filter((one) => isPresetActive(after, one))).toMatchObject(
      [{ id }],
    );
  }
  expect(availableQuorumPresets(BEFORE)).toHaveLength(4);
});

test('no quorum preset is offered if the replication factor is set per region', () => {
  expect(availableQuorumPresets(describeTunableService(runOf({ scenario: 'india' }), [])!)).toEqual(
    [],
  );
});

describe.each([1, 2, 3, 4, 5])('the quorum presets, simulated with seed %i', (seed) => {
  function play(id: string, ...interventions: Intervention[]) {
    const simulation = simulated({ ...runWith(id), seed, interventions }, ms(8000));
    const { history } = simulation;
    return {
      outcomes: history.map(({ outcome }) => outcome),
      lastSeen: history.at(-1)!.seen?.data,
      ...simulation.measures(),
    };
  }

  test('with the `profiles` preset, a read sees an acknowledged write, but concurrent payments can double-spend', () => {
    const inTurn = play('profiles', pay(ms(1500), 'asha', 100), check(ms(1700), 'ravi'));
    expect(inTurn).toMatchObject({ outcomes: ['ok', 'ok'], lastSeen: 500, violations: [] });
    expect(play('profiles', ...AT_ONCE)).toMatchObject({
      outcomes: ['ok', 'ok'],
      violations: [{ kind: 'fork' }],
    });
  });

  test('with the `feeds` preset, a read on the other side of a partition can miss an acknowledged write', () => {
    const stale = [CUT, pay(ms(1500), 'asha', 100), check(ms(2500), 'ravi')];
    expect(play('feeds', ...stale)).toMatchObject({ outcomes: ['ok', 'ok'], lastSeen: 600 });
    const alone = play('feeds', { kind: 'crash', at: ms(400), host: 'worli' }, ...stale);
    expect(alone.outcomes).toEqual(['failed', 'ok']);
  });

  test('with the `logs` preset, writes succeed on both sides of a partition, but one of them is later lost', () => {
    const { outcomes, lostWrites } = play(
      'logs',
      { kind: 'crash', at: ms(400), host: 'worli' },
      CUT,
      ...AT_ONCE,
      { kind: 'restart', at: ms(2000), host: 'worli' },
      { kind: 'heal', at: ms(2000), fibres: ISLAND },
    );
    expect(outcomes).toEqual(['ok', 'ok']);
    expect(lostWrites).toHaveLength(1);
  });

  test('with the `payments` preset, only one of two conflicting payments succeeds, with or without a partition', () => {
    const { outcomes, violations } = play('payments', ...AT_ONCE);
    expect([new Set(outcomes), violations]).toEqual([new Set(['declined', 'ok']), []]);
    expect(play('payments', CUT, ...AT_ONCE).outcomes).toEqual(['failed', 'ok']);
  });
});

describe('the `payments` preset under light traffic', () => {
  const preset = runWith('payments');
  const run = { ...preset, settings: [...preset.settings, { path: 'traffic', value: 'light' }] };

  test('answers at least 95 % of the reads and of the payments with nothing cut', () => {
    const settled = simulated(run, ms(60_000)).history.filter(({ outcome }) => outcome !== null);
    for (const f of ['read', 'update']) {
      const asked = settled.filter(({ op }) => op.f === f);
      const answered = asked.filter(({ outcome }) => outcome === 'ok');
      expect(answered.length / asked.length).toBeGreaterThanOrEqual(0.95);
    }
  });

  const time = fc.integer({ min: ms(1000), max: ms(6000) });
  const hosts = fc.shuffledSubarray(
    mumbai.hosts.map(({ id }) => id),
    { minLength: 2 },
  );
  const links = fc.subarray(
    mumbai.fibres.map(({ id }) => id),
    { minLength: 2 },
  );
  const fault = fc.tuple(time, time).chain(([from, length]) =>
    fc.oneof(
      links.map((fibres) => partition(fibres, from, from + length)),
      hosts.map(([host]) => outage(host!, from, from + length)),
      hosts.map(([host, ...rest]) =>
        blockage(
          rest.map((to) => [host!, to]),
          from,
          from + length,
        ),
      ),
    ),
  );
  const race = time.map((at) => [pay(at, 'asha', 400), pay(at, 'ravi', 300)]);
  const events = fc.tuple(
    fc.array(fault, { maxLength: 4 }),
    fc.array(race, { minLength: 1, maxLength: 3 }),
  );
  const numRuns = sized(12, 1000);

  test(
    'loses no payment and reads none stale, whatever the faults and races',
    { timeout: 600_000 },
    async () => {
      const property = fc.property(
        fc.integer({ min: 1, max: 1e6 }),
        fc.noBias(events),
        (seed, drawn) => {
          const interventions = drawn.flat(2).toSorted((a, b) => a.at - b.at);
          const simulation = simulated({ ...run, seed, interventions }, ms(16_400));
          expect(simulation.measures()).toMatchObject({ lostWrites: [], staleReads: 0 });
          const sumOf = (wanted: string): number =>
            simulation.history
              .map(({ op, outcome }) =>
                op.f === 'update' && outcome === wanted ? amountOf(op.change) : 0,
              )
              .reduce((sum, amount) => sum + amount);
          const debited = 9000 - simulation.held(0, 'wallet')!.data!;
          expect(sumOf('ok')).toBeGreaterThan(0);
          expect(debited).toBeGreaterThanOrEqual(sumOf('ok'));
          expect(debited).toBeLessThanOrEqual(sumOf('ok') + sumOf('unknown'));
        },
      );
      await fc.assert(property, { numRuns });
    },
  );
});
