/** What merging must show, and why a run comes to such numbers. */
import type { Reading, Readings } from '../../reading/types.ts';
import { claimsOn } from '../system.ts';
import { LATER, PAGE } from './people.ts';
import { CITIES, CUT, SEATS } from './scenario.ts';

/** What the city with the lowest count has. */
const lowest = (key: string): Reading => ({
  op: 'min',
  of: CITIES.map((city) => ({ measure: 'stored', key, host: `${city}-1` })),
});
const citiesWith = (key: string, ...holding: string[]) =>
  ({ measure: 'replicas', key, holding, unit: 'count' }) as const;

export const READINGS = {
  'likes-availability': { measure: 'availability', key: 'likes', unit: 'share' },
  'likes-missing': {
    op: 'minus',
    of: [{ measure: 'ok', key: 'likes' }, lowest('likes')],
    unit: 'count',
  },
  convergence: { measure: 'convergenceTime', since: 'heal', unit: 'ms' },
  'lists-merged': citiesWith('list', 'diyas', 'lamps'),
  'lists-with-removed-items': citiesWith('list', 'diyas', 'lamps', 'rangoli', 'sweets'),
  'list-siblings': { measure: 'siblings', key: 'list', host: 'mumbai-1', unit: 'count' },
  'pages-whole': citiesWith('page', PAGE),
  'seats-left': { ...lowest('seats'), unit: 'count' },
  'seats-sold': { measure: 'ok', key: 'seats', unit: 'count' },
} as const satisfies Readings;

const on = claimsOn<typeof READINGS>;
const merged = on({});
const lastWriteWins = on({ variant: 'likes', strategy: 'later-wins' });
const siblings = on({ variant: 'list', strategy: 'decided-by-hand' });
const backwards = on({ variant: 'backwards' });
const escrow = on({ variant: 'seats', strategy: 'shared-out' });
const oneCity = on({ variant: 'one-city', strategy: 'shared-out' });
const ALL = CITIES.length;

export const CLAIMS = [
  // Two legs of a millisecond each, 250 allowed.
  merged('likes-answered', 'likes-availability', 1),
  // 40 fans elsewhere, 30 s, one every 0.4 s; the deviation is 8.
  merged('likes-apart', 'likes-missing', [2950, 3050], { at: CUT.to - 1 }),
  // Hints leave with the first heartbeat that is heard; anti-entropy takes 2 s more at most.
  merged('likes-agree', 'convergence', [30, 2500]),
  merged('likes-lost', 'likes-missing', 0),
  // Two cities' 1,500 of the cut, and some 2,100 that were concurrent while the network was whole.
  lastWriteWins('likes-lost-lww', 'likes-missing', [4900, 5300]),
  // Adding wins over a removal that did not know of it; what was seen and removed stays away.
  merged('list-kept', 'lists-merged', ALL, { at: LATER }),
  // Each city has written one of its own.
  siblings('list-versions', 'list-siblings', ALL, { at: LATER }),
  // Delhi and Bengaluru never heard that they were taken off.
  siblings('list-back', 'lists-with-removed-items', ALL),
  // Ids decide the order, not time.
  merged('page-whole', 'pages-whole', ALL),
  backwards('page-backwards', 'pages-whole', ALL),
  // Each city sells all of them to its own people.
  merged('seats-left', 'seats-left', SEATS - ALL * SEATS),
  escrow('seats-shared-sold', 'seats-sold', SEATS),
  // Its own part; the other cities' is free, and nobody may touch it.
  oneCity('seats-one-city', 'seats-sold', SEATS / ALL),
];
