import type { Reading, Readings } from '../../../../engine/reading/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import { LIST_READ_TIME, MERGED_PAGE_TEXT } from './people.ts';
import { CITIES, PARTITION_PERIOD, SEAT_COUNT } from './scenario.ts';

const lowest = (key: string): Reading => ({
  op: 'min',
  of: CITIES.map((city) => ({ measure: 'stored', key, host: `${city}-1` })),
});
const citiesWith = (key: string, ...holding: string[]) =>
  ({ measure: 'replicas', key, holding, unit: 'count' }) as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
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
  'pages-whole': citiesWith('page', MERGED_PAGE_TEXT),
  'seats-left': { ...lowest('seats'), unit: 'count' },
  'seats-sold': { measure: 'ok', key: 'seats', unit: 'count' },
} as const satisfies Readings;

const on = claimBuilderFor<typeof READINGS>;
const merged = on({});
const lastWriteWins = on({ variant: 'likes', strategy: 'later-wins' });
const siblings = on({ variant: 'list', strategy: 'decided-by-hand' });
const backwards = on({ variant: 'backwards' });
const escrow = on({ variant: 'seats', strategy: 'shared-out' });
const oneCity = on({ variant: 'one-city', strategy: 'shared-out' });
const ALL = CITIES.length;

export const EXPECTED_RESULTS = [
  // Every like is answered: the round trip to the local replica takes 2 ms, and the deadline is 250 ms.
  merged('likes-answered', 'likes-availability', 1),
  // During the partition, each city misses about 3,000 likes (standard deviation 8): 40 fans in other cities each add a
  // like every 0.4 s for 30 s.
  merged('likes-apart', 'likes-missing', [2950, 3050], { at: PARTITION_PERIOD.to - 1 }),
  // Convergence takes 30 to 2,500 ms once the partition heals. The first heartbeat to arrive triggers hinted handoff,
  // and anti-entropy needs at most 2 s more.
  merged('likes-agree', 'convergence', [30, 2500]),
  merged('likes-lost', 'likes-missing', 0),
  // Last-write-wins loses about 5,100 likes. Two of the three cities each lose the 1,500 likes made there during the
  // partition. Concurrent updates outside the partition overwrite about 2,100 more.
  lastWriteWins('likes-lost-lww', 'likes-missing', [4900, 5300]),
  // The list is an add-wins set: an item added and concurrently removed is kept, but a plain removal takes effect.
  merged('list-kept', 'lists-merged', ALL, { at: LIST_READ_TIME }),
  // Each city has written its own version of the list, so there is one sibling per city.
  siblings('list-versions', 'list-siblings', ALL, { at: LIST_READ_TIME }),
  // Removed items come back in every city, because the sibling versions from Delhi and Bengaluru
  // still contain them.
  siblings('list-back', 'lists-with-removed-items', ALL),
  // Words typed concurrently stay whole after a merge, since the text CRDT orders characters by id, not by time.
  merged('page-whole', 'pages-whole', ALL),
  backwards('page-backwards', 'pages-whole', ALL),
  // Each city sells the full stock of seats to its own buyers, so the merged counter goes negative.
  merged('seats-left', 'seats-left', SEAT_COUNT - ALL * SEAT_COUNT),
  escrow('seats-shared-sold', 'seats-sold', SEAT_COUNT),
  // With escrow, each city sells only its own share of the seats. If all buyers are in one city, only that share is
  // sold.
  oneCity('seats-one-city', 'seats-sold', SEAT_COUNT / ALL),
];
