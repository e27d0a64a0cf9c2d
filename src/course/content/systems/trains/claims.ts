import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';

const CUT = { from: ms(20_000), to: ms(40_000) };
const NORTH = ['andheri', 'borivali'];

const reads = { operation: 'read' } as const;
const inCut = { ...reads, from: 'partition', to: 'heal' } as const;
const north = { ...inCut, site: NORTH };
const south = { ...inCut, site: ['churchgate', 'mumbai-central', 'dadar'] };
const fromDadar = { ...inCut, site: ['dadar', ...NORTH] };
/**
 * Selects reads at the northern stations during the partition. Skips the first 500 ms, to allow for failure detection
 * or an election.
 */
const northAfterDetection = { ...north, from: CUT.from + ms(500) };
/** Selects reads from Dadar station northwards during the partition, after allowing 1 s for an election. */
const fromDadarAfterElection = { ...fromDadar, from: CUT.from + ms(1000) };
const platform = { operation: 'write', key: 'platform' } as const;
const announcements = { operation: 'write', key: 'expected', from: 'partition' } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'read-availability': { measure: 'availability', ...reads, unit: 'share' },
  'slowest-read': { measure: 'latency', percentile: 100, ...reads, unit: 'ms' },
  'stale-reads': { measure: 'staleReads', ...reads, unit: 'count' },
  'age-violations': { measure: 'ageViolations', unit: 'count' },
  'north-requests': { measure: 'requests', ...northAfterDetection, unit: 'count' },
  'north-ok': { measure: 'ok', ...northAfterDetection, unit: 'count' },
  'north-availability': { measure: 'availability', ...north, unit: 'share' },
  'north-stale-reads': { measure: 'staleReads', ...north, unit: 'count' },
  'north-staleness': { measure: 'staleness', ...north, unit: 'ms' },
  'north-age': { measure: 'age', ...north, unit: 'ms' },
  'south-availability': { measure: 'availability', ...south, unit: 'share' },
  'from-dadar-availability': { measure: 'availability', ...fromDadarAfterElection, unit: 'share' },
  'from-dadar-stale-reads': { measure: 'staleReads', ...fromDadar, unit: 'count' },
  'announcements-ok': { measure: 'ok', ...announcements, unit: 'count' },
  'platform-ok': { measure: 'ok', ...platform, unit: 'count' },
  'platform-failed': { measure: 'requests', ...platform, outcome: 'failed', unit: 'count' },
  'platform-4-lost': { measure: 'lostWrites', ...platform, client: 'announcer', unit: 'count' },
  'boards-with-4': { measure: 'replicas', key: 'platform', holding: 4, unit: 'count' },
  'boards-with-6': { measure: 'replicas', key: 'platform', holding: 6, unit: 'count' },
} as const satisfies Readings;

const on = claimBuilderFor<typeof READINGS>;
const wholeCp = on({ variant: 'whole', strategy: 'wait' });
const wholeAp = on({ variant: 'whole', strategy: 'guess' });
const cutCp = on({ variant: 'cut', strategy: 'wait' });
const cutAp = on({ variant: 'cut', strategy: 'guess' });
const cutBounded = on({ variant: 'cut', strategy: 'say-how-old' });
const controlCp = on({ variant: 'control', strategy: 'wait' });

const BEFORE_HEAL = { at: CUT.to - 1 };
const AFTER_HEAL = { at: CUT.to + ms(1000) };

export const EXPECTED_RESULTS = [
  wholeCp('whole-cp-answered', 'read-availability', 1),
  wholeCp('whole-cp-behind', 'stale-reads', 0),
  wholeAp('whole-ap-answered', 'read-availability', 1),
  wholeAp('whole-ap-slowest', 'slowest-read', [0, 5]),
  // Few reads are stale, because each of the 11 writes reaches all replicas within 24 ms.
  wholeAp('whole-ap-behind', 'stale-reads', [0, 6]),
  // Expect about 62 requests: 8 passengers in the north each read every 2.5 s, for 19.5 s of the partition.
  cutCp('cut-cp-north-asked', 'north-requests', [50, 75]),
  cutCp('cut-cp-north-answered', 'north-ok', 0, BEFORE_HEAL),
  // If the leader was in the north, the south elects a new one within a second.
  cutCp('cut-cp-south-answered', 'south-availability', [0.88, 1]),
  cutAp('cut-ap-north-answered', 'north-availability', 1),
  // The range is wide because reads turn stale only once the north misses a write, 0 to 6 s into the partition.
  cutAp('cut-ap-north-behind', 'north-stale-reads', [38, 70]),
  cutAp('cut-ap-north-oldest', 'north-staleness', [0, 20_000]),
  // Replicas refuse reads once their data may be 10 s old, so they answer for half of the 20 s partition.
  cutBounded('dark-north-answered', 'north-availability', [0.35, 0.65]),
  cutBounded('dark-north-oldest', 'north-age', [0, 10_000]),
  cutBounded('dark-older-than-told', 'age-violations', 0),
  cutAp('platform-ap-taken', 'platform-ok', 2),
  cutAp('platform-ap-six', 'boards-with-6', 5, AFTER_HEAL),
  cutAp('platform-ap-lost', 'platform-4-lost', 1),
  // One write of a train's platform number fails, because its client is on the minority side of the partition.
  cutCp('platform-cp-refused', 'platform-failed', 1),
  cutCp('platform-cp-four', 'boards-with-4', 5, AFTER_HEAL),
  // The majority side (three of five replicas) keeps answering, after an election if needed.
  controlCp('control-cp-answered', 'from-dadar-availability', 1),
  controlCp('control-cp-behind', 'from-dadar-stale-reads', 0),
  // No announcement succeeds, because the control room that sends them is on the minority side.
  controlCp('control-cp-announced', 'announcements-ok', 0, BEFORE_HEAL),
];
