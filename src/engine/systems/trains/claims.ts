/** What the boards must show, and why a run comes to such numbers. */
import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { claimsOn } from '../system.ts';

const CUT = { from: ms(20_000), to: ms(40_000) };
const NORTH = ['andheri', 'borivali'];

const reads = { operation: 'read' } as const;
const inCut = { ...reads, from: 'partition', to: 'heal' } as const;
const north = { ...inCut, site: NORTH };
const south = { ...inCut, site: ['churchgate', 'mumbai-central', 'dadar'] };
const fromDadar = { ...inCut, site: ['dadar', ...NORTH] };
/** Long enough to notice the cut, or to choose a new leader. */
const noticed = { ...north, from: CUT.from + ms(500) };
/** Where a new leader may be needed. */
const led = { ...fromDadar, from: CUT.from + ms(1000) };
const platform = { operation: 'write', key: 'platform' } as const;
const announcements = { operation: 'write', key: 'expected', from: 'partition' } as const;

export const READINGS = {
  'read-availability': { measure: 'availability', ...reads, unit: 'share' },
  'slowest-read': { measure: 'latency', percentile: 100, ...reads, unit: 'ms' },
  'stale-reads': { measure: 'staleReads', ...reads, unit: 'count' },
  'age-violations': { measure: 'ageViolations', unit: 'count' },
  'north-requests': { measure: 'requests', ...noticed, unit: 'count' },
  'north-ok': { measure: 'ok', ...noticed, unit: 'count' },
  'north-availability': { measure: 'availability', ...north, unit: 'share' },
  'north-stale-reads': { measure: 'staleReads', ...north, unit: 'count' },
  'north-staleness': { measure: 'staleness', ...north, unit: 'ms' },
  'north-age': { measure: 'age', ...north, unit: 'ms' },
  'south-availability': { measure: 'availability', ...south, unit: 'share' },
  'from-dadar-availability': { measure: 'availability', ...led, unit: 'share' },
  'from-dadar-stale-reads': { measure: 'staleReads', ...fromDadar, unit: 'count' },
  'announcements-ok': { measure: 'ok', ...announcements, unit: 'count' },
  'platform-ok': { measure: 'ok', ...platform, unit: 'count' },
  'platform-failed': { measure: 'requests', ...platform, outcome: 'failed', unit: 'count' },
  'platform-4-lost': { measure: 'lostWrites', ...platform, client: 'announcer', unit: 'count' },
  'boards-with-4': { measure: 'replicas', key: 'platform', holding: 4, unit: 'count' },
  'boards-with-6': { measure: 'replicas', key: 'platform', holding: 6, unit: 'count' },
} as const satisfies Readings;

const on = claimsOn<typeof READINGS>;
const wholeCp = on({ variant: 'whole', strategy: 'wait' });
const wholeAp = on({ variant: 'whole', strategy: 'guess' });
const cutCp = on({ variant: 'cut', strategy: 'wait' });
const cutAp = on({ variant: 'cut', strategy: 'guess' });
const cutBounded = on({ variant: 'cut', strategy: 'say-how-old' });
const controlCp = on({ variant: 'control', strategy: 'wait' });

const BEFORE_HEAL = { at: CUT.to - 1 };
const AFTER_HEAL = { at: CUT.to + ms(1000) };

export const CLAIMS = [
  wholeCp('whole-cp-answered', 'read-availability', 1),
  // A read asks a majority.
  wholeCp('whole-cp-behind', 'stale-reads', 0),
  wholeAp('whole-ap-answered', 'read-availability', 1),
  wholeAp('whole-ap-slowest', 'slowest-read', [0, 5]),
  // An announcement takes 8 to 24 ms to the other boards: 0.1 such looks each, and 11 of them.
  wholeAp('whole-ap-behind', 'stale-reads', [0, 6]),
  // 8 people, 19.5 s, a look every 2.5 s.
  cutCp('cut-cp-north-asked', 'north-requests', [50, 75]),
  // Two of five replicas are no majority.
  cutCp('cut-cp-north-answered', 'north-ok', 0, BEFORE_HEAL),
  // If the leader was in the north, a new one is there within a second.
  cutCp('cut-cp-south-answered', 'south-availability', [0.88, 1]),
  cutAp('cut-ap-north-answered', 'north-availability', 1),
  // From the first announcement after the cut on, which comes 0 to 6 s later.
  cutAp('cut-ap-north-behind', 'north-stale-reads', [38, 70]),
  cutAp('cut-ap-north-oldest', 'north-staleness', [0, 20_000]),
  // 10 of 20 s.
  cutBounded('dark-north-answered', 'north-availability', [0.35, 0.65]),
  cutBounded('dark-north-oldest', 'north-age', [0, 10_000]),
  cutBounded('dark-older-than-told', 'age-violations', 0),
  cutAp('platform-ap-taken', 'platform-ok', 2),
  // The newer clock wins.
  cutAp('platform-ap-six', 'boards-with-6', 5, AFTER_HEAL),
  cutAp('platform-ap-lost', 'platform-4-lost', 1),
  // The station master is with two of five.
  cutCp('platform-cp-refused', 'platform-failed', 1),
  cutCp('platform-cp-four', 'boards-with-4', 5, AFTER_HEAL),
  // Three of five go on, with a new leader if need be.
  controlCp('control-cp-answered', 'from-dadar-availability', 1),
  controlCp('control-cp-behind', 'from-dadar-stale-reads', 0),
  // The control room is with two of five.
  controlCp('control-cp-announced', 'announcements-ok', 0, BEFORE_HEAL),
];
