import { describe, expect, it } from 'vitest';
import { builtIn, partitionSidesOf } from '../../../src/engine/internal.ts';
import { sideTitle } from '../../../src/ui/wording/sides.ts';
import { en } from '../../../src/ui/text/en.ts';

const india = builtIn('india')!;
const mumbai = builtIn('mumbai')!;
const called = (scenario: typeof india, cut: readonly string[]): string[] =>
  partitionSidesOf(scenario, cut).map((side) => sideTitle(en, scenario, side));

describe('the sides of a partition, as labelled in the UI', () => {
  it('each side is named by its cities, with a host count for a city that is split', () => {
    expect(called(india, ['mumbai-1-link', 'mumbai-2-link']).toSorted()).toEqual([
      'Mumbai (1/3), Delhi and Bengaluru',
      'Mumbai 1',
      'Mumbai 2',
    ]);
  });

  it('a side that has no name is called by its places', () => {
    const cut = mumbai.cuts.slice(1).flatMap(({ fibres }) => fibres);
    expect(called(mumbai, cut).toSorted()).toEqual([
      'Andheri',
      'Nariman Point, Worli and BKC',
      'Navi Mumbai',
    ]);
  });

  it('each side is named by its actual compass direction, regardless of the names in the scenario', () => {
    // This predefined cut isolates one site, which keeps its own name. The other side has BKC, which is not in the south.
    const cut = mumbai.cuts.find(({ id }) => id === 'western-suburbs')!;
    expect(called(mumbai, cut.fibres).toSorted()).toEqual([
      'Andheri',
      'Nariman Point, Worli, BKC and Vashi',
    ]);
    expect(called(mumbai, mumbai.cuts[0]!.fibres).toSorted()).toEqual(['North', 'South']);
    // A side with no clear compass direction is named after its sites instead. Here that is the central site, BKC.
    const odd = { ...cut, groups: [{ name: 'west', hosts: ['bkc'] }] };
    const around = mumbai.fibres.filter(({ a, b }) => [a, b].includes('bkc')).map(({ id }) => id);
    expect(called({ ...mumbai, cuts: [odd] }, around)).toContain('BKC');
  });

  it('on the map of India, a side is named by its cities even if the scenario calls it north', () => {
    const [cut] = india.cuts;
    const groups = cut!.groups.map((group, i) => ({ ...group, name: ['north', 'south'][i]! }));
    expect(called({ ...india, cuts: [{ ...cut!, groups }] }, cut!.fibres)).toEqual([
      'Mumbai and Bengaluru',
      'Delhi',
    ]);
  });

  it('an isolated site is called by its name, without a host count, when all hosts are in one city', () => {
    const west = mumbai.fibres.filter(({ a, b }) => [a, b].includes('worli')).map(({ id }) => id);
    expect(called(mumbai, west)).toContain('Worli');
    expect(called(mumbai, west).join()).not.toContain('/');
  });
});
