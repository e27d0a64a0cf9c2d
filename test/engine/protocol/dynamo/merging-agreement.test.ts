import { expect, test } from 'vitest';
import type { Intervention, Simulation } from '../../../../src/library.ts';
import { ms } from '../../runs.ts';
import { isolation, pays, reported, triangle } from '../../small.ts';

const held = (run: Simulation) => run.replicas.map(({ slot }) => run.held(slot, 'stock')!.data);

test.each(['ledger', 'counter'] as const)(
  'the replicas of a %s CRDT converge even if the coordinator crashes before persisting a change',
  (kind) => {
    const scenario = triangle({ keys: { stock: { kind, join: 'merge' } } });
    for (const host of scenario.hosts) host.disk = { kind: 'constant', micros: ms(200) };
    for (const client of scenario.clients) client.deadline = ms(500);
    const { simulation } = reported(scenario, [
      // The payment made at `west` replicates only to `east`. The one made at `north` is lost in a crash.
      isolation('block', 100, 'north', ['west']),
      pays(500, 'west', 20),
      isolation('block', 950, 'east', ['west']),
      pays(1000, 'north', 100),
      { kind: 'crash', at: ms(1100), host: 'north' },
      isolation('block', 1150, 'north'),
      { kind: 'restart', at: ms(1200), host: 'north' },
      pays(2000, 'north', 7),
      // Reconnect one pair at a time, so that `north` and `east` merge the same updates in different orders.
      isolation('unblock', 3000, 'north', ['west']),
      isolation('unblock', 6500, 'east', ['north']),
      isolation('unblock', 9000, 'east', ['west']),
    ]);
    // The balance reflects the payments of Rs 20 and Rs 7. The Rs 100 payment is rightly missing: it was never
    // acknowledged, and was lost in a crash before it left its coordinator.
    expect(held(simulation)).toEqual([873, 873, 873]);
  },
);

test('with client-side timestamps, a client that moves to another replica loses none of its changes', () => {
  const scenario = triangle({
    keys: { stock: { kind: 'ledger', join: 'merge' } },
    dynamo: { timestampSource: 'client' },
  });
  const interventions: Intervention[] = [
    isolation('block', 500, 'north'),
    pays(1000, 'north', 100),
    { kind: 'move', at: ms(1500), client: 'north', host: 'east' },
    pays(2000, 'north', 7),
    isolation('unblock', 3000, 'north'),
  ];
  const { simulation, answers } = reported(scenario, interventions);
  expect(answers).toEqual(['ok', 'ok']);
  expect(held(simulation)).toEqual([793, 793, 793]);
});
