import { describe, expect, test } from 'vitest';
import { mumbai } from '../../../../../src/library.ts';
import type { Intervention } from '../../../../../src/library.ts';
import { lifelinesOf } from '../../../../../src/features/inspect/messages/space-time/lifelines.ts';
import type { LifelineLayout } from '../../../../../src/features/inspect/messages/space-time/lifelines.ts';
import { ISLAND, ms } from '../../../../engine/runs.ts';

const fibresOf = (id: string): string[] => mumbai.cuts.find((cut) => cut.id === id)!.fibres;
const [SUBURBS, NAVI] = [fibresOf('western-suburbs'), fibresOf('navi-mumbai')];
const ALL = { from: 0, to: ms(10_000) };

const linesBy = (interventions: readonly Intervention[], span = ALL): LifelineLayout =>
  lifelinesOf(mumbai, interventions, [0, 1], span);
const namesOf = ({ lifelines }: LifelineLayout): string[] =>
  lifelines.map(
    ({ endpoint }) => (endpoint < 0 ? mumbai.clients[-1 - endpoint]! : mumbai.hosts[endpoint]!).id,
  );

describe('lifelines in the space-time diagram', () => {
  test('the clients’ lifelines are outermost, with the replicas’ between them', () => {
    const names = namesOf(linesBy([]));
    expect([names[0], names.at(-1)]).toEqual(['asha', 'ravi']);
    expect(names.slice(1, -1).toSorted()).toEqual(mumbai.hosts.map(({ id }) => id).toSorted());
  });

  test('replicas are ordered so that a partition can be drawn as a single band between its two sides', () => {
    const cut = { kind: 'cut', at: ms(1000), fibres: SUBURBS } as const;
    const lines = linesBy([cut, { kind: 'heal', at: ms(3000), fibres: [SUBURBS[0]!] }]);
    const [parting, ...others] = lines.partitions;
    expect(others).toEqual([]);
    expect(parting).toMatchObject({ from: ms(1000), to: ms(3000) });
    const names = namesOf(lines);
    const [above, below] = [names[parting!.rowAbove]!, names[parting!.rowAbove + 1]!];
    expect([above, below]).toContain('andheri');
  });

  test('the lifelines show overlapping partitions as separate bands', () => {
    const lines = linesBy([
      { kind: 'cut', at: ms(1000), fibres: ISLAND },
      { kind: 'cut', at: ms(2000), fibres: NAVI.filter((id) => !ISLAND.includes(id)) },
      { kind: 'heal', at: ms(4000), fibres: [...ISLAND, ...NAVI] },
    ]);
    const spans = lines.partitions.map(({ from, to }) => [from, to]);
    expect(spans.toSorted((a, b) => a[0]! - b[0]!)).toEqual([
      [ms(1000), ms(4000)],
      [ms(2000), ms(4000)],
    ]);
  });

  test('a partition is not drawn if it healed before the visible time range', () => {
    const interventions: Intervention[] = [
      { kind: 'cut', at: ms(1000), fibres: ISLAND },
      { kind: 'heal', at: ms(2000), fibres: ISLAND },
    ];
    expect(linesBy(interventions, { from: ms(2500), to: ms(3000) }).partitions).toEqual([]);
    expect(linesBy(interventions, { from: ms(1500), to: ms(3000) }).partitions).toHaveLength(1);
  });

  test('a replica’s lifeline marks the periods when the replica was down or paused', () => {
    const act = (kind: 'crash' | 'restart' | 'pause' | 'resume', at: number): Intervention => ({
      kind,
      at: ms(at),
      host: 'bkc',
    });
    const { outages } = linesBy([
      act('pause', 1000),
      act('crash', 2000),
      act('pause', 2500),
      act('restart', 3000),
      act('pause', 4000),
    ]);
    const endpoint = mumbai.services['main']!.hosts.indexOf('bkc');
    expect(outages).toEqual([
      { endpoint, kind: 'paused', from: ms(1000), to: ms(2000) },
      { endpoint, kind: 'down', from: ms(2000), to: ms(3000) },
      { endpoint, kind: 'paused', from: ms(4000), to: null },
    ]);
  });
});
