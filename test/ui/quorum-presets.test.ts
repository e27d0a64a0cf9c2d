/** Simulates each quorum preset of the Tunable mode and checks that it behaves as its description says. */
import { describe, expect, test } from 'vitest';
import type { Intervention } from '../../src/engine/index.ts';
import { isPresetInForce, presetChanges, presetsFor } from '../../src/store/run/presets.ts';
import { tunableOf } from '../../src/store/run/tunable.ts';
import { tuned } from '../../src/store/run/tuning.ts';
import { ISLAND, check, ms, pay, runOf, simulated } from './runs.ts';

const START = runOf({ mode: 'cp' });
const BEFORE = tunableOf(START, [])!;

function runWith(id: string) {
  const preset = presetsFor(BEFORE).find((one) => one.id === id)!;
  return tuned({ run: START, parked: [] }, presetChanges(BEFORE, preset), 'tunable').run;
}

const CUT: Intervention = { kind: 'cut', at: ms(500), fibres: ISLAND };
const AT_ONCE = [pay(ms(1500), 'asha', 400), pay(ms(1500), 'ravi', 300)];

test('after a quorum preset is applied, it is the only one marked as active', () => {
  for (const { id } of presetsFor(BEFORE)) {
    const after = tunableOf(runWith(id), [])!;
    expect(presetsFor(after).filter((one) => isPresetInForce(after, one))).toMatchObject([{ id }]);
  }
  expect(presetsFor(BEFORE)).toHaveLength(4);
});

test('no quorum preset is offered if the replication factor is set per region', () => {
  expect(presetsFor(tunableOf(runOf({ scenario: 'india' }), [])!)).toEqual([]);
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
