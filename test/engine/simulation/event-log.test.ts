import { expect, it } from 'vitest';
import type { Intervention } from '../../../src/engine/internal.ts';
import { check, ms, partition, pay, simulated, simulationOf } from '../runs.ts';

it('the event log names the replica that a moved phone asked', () => {
  const move = { kind: 'move', at: ms(2000), client: 'asha', host: 'vashi' } as const;
  const interventions = [check(ms(1000), 'asha'), move, check(ms(3000), 'asha')];
  const { chronicle, scenario } = simulated({ mode: 'cp', interventions }, ms(4000));
  const hosts = chronicle
    .filter(({ event }) => event.kind === 'invoked' || event.kind === 'answered')
    .map(({ slot }) => scenario.services['main']!.hosts[slot]);
  expect(hosts).toEqual(['nariman-point', 'nariman-point', 'vashi', 'vashi']);
});

/** Ravi moves to the leader, which is cut off just before it appends his payment. */
function strandedEntry(repairAt: number): Intervention[] {
  const { scenario } = simulationOf({ mode: 'cp' });
  const { site } = scenario.hosts.find(({ id }) => id === 'bkc')!;
  const fibres = scenario.fibres.filter(({ a, b }) => a === site || b === site).map(({ id }) => id);
  const [cut, repair] = partition(fibres, ms(2000), repairAt);
  const move = { kind: 'move', at: ms(1000), client: 'ravi', host: 'bkc' } as const;
  return [move, cut!, pay(ms(2001), 'ravi', 100), repair!];
}

it('the event log says that the replicas have converged only after a conflicting entry is gone', () => {
  let truncations = 0;
  // The repair comes before, during and after the election.
  for (let repairAt = ms(2100); repairAt < ms(6000); repairAt += ms(100)) {
    const { chronicle } = simulated(
      { mode: 'cp', interventions: strandedEntry(repairAt) },
      ms(10_000),
    );
    const kinds = chronicle.map(({ event }) => event.kind);
    expect(kinds.filter((kind) => kind === 'reunited')).toHaveLength(1);
    expect(kinds.indexOf('reunited')).toBeGreaterThan(kinds.lastIndexOf('truncated'));
    if (kinds.includes('truncated')) truncations++;
  }
  expect(truncations).toBeGreaterThan(0);
});
