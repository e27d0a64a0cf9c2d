import type {
  OperationFilter,
  Reading,
  NamedReading,
  Readings,
} from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  PARTITION_EVENT,
  REPLICA_SWITCH_EVENT,
  HEAL_EVENT,
  RIDER_IDS,
  CLOCK_SKEW_EVENT,
  STORM_EVENT,
  RIDER_TRACK,
  sendIntervalSettings,
} from './scenario.ts';

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  partition: { timeline: [PARTITION_EVENT, CLOCK_SKEW_EVENT, REPLICA_SWITCH_EVENT, HEAL_EVENT] },
  skew: { timeline: [CLOCK_SKEW_EVENT, REPLICA_SWITCH_EVENT] },
  rain: {
    timeline: [STORM_EVENT, REPLICA_SWITCH_EVENT],
    settings: RIDER_IDS.flatMap((id) => sendIntervalSettings(id, 20)),
  },
};

/** Converts a measured time to the distance in metres that a delivery rider covers in that time. */
export const metresTravelledIn = (time: Reading): NamedReading => ({
  op: 'ratio',
  of: [time, 3600 / RIDER_TRACK.speed],
  unit: 'metres',
});
/**
 * Returns a metric for the distance, in metres, by which a rider's displayed position lags behind
 * the real one. The metric takes the given percentile over the selected reads.
 */
export const positionLagReading = (percentile: number, filter: OperationFilter) =>
  metresTravelledIn({ measure: 'valueAge', percentile, ...filter });

const asha = { client: RIDER_TRACK.watcher };
const calm = { from: ms(5000), to: PARTITION_EVENT.at };
const inCut = { from: PARTITION_EVENT.at, to: HEAL_EVENT.at };
/**
 * Selects the requests at the isolated site during the partition. It skips the partition's first
 * 0.5 s, which the replicas need to detect it, and its last 1 s.
 */
const cutOff = {
  site: 'andheri',
  from: PARTITION_EVENT.at + ms(500),
  to: HEAL_EVENT.at - ms(1000),
};
const inRain = { from: ms(40_000) };

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  median: positionLagReading(50, asha),
  worst: positionLagReading(100, asha),
  back: metresTravelledIn({ measure: 'largestDrop', ...asha }),
  leap: metresTravelledIn({ measure: 'largestRise', ...asha, from: HEAL_EVENT.at }),
  standstill: { measure: 'longestUnchanged', ...asha, unit: 'ms' },
  refused: { measure: 'unanswered', ...asha, unit: 'count' },
  'calm-median': positionLagReading(50, calm),
  'calm-worst': positionLagReading(100, calm),
  'cut-worst': positionLagReading(100, inCut),
  availability: { measure: 'availability', operation: 'read', unit: 'share' },
  'cut-off-reads': { measure: 'requests', operation: 'read', ...cutOff, unit: 'count' },
  'cut-off-answers': { measure: 'ok', ...cutOff, unit: 'count' },
  // The largest jump in a rider's displayed position during the partition, in metres. The riders
  // report from the isolated site Andheri, and their positions are read at the site Vashi.
  'cut-off-riders': metresTravelledIn({ measure: 'largestRise', ...cutOff, site: 'vashi' }),
  'healed-standstill': { measure: 'longestUnchanged', ...asha, from: HEAL_EVENT.at, unit: 'ms' },
  'healed-worst': positionLagReading(100, { ...asha, from: HEAL_EVENT.at + ms(7000) }),
  'all-back': metresTravelledIn({ measure: 'largestDrop' }),
  'rain-median': positionLagReading(50, inRain),
  'rain-worst': positionLagReading(100, inRain),
  'rain-writes': {
    measure: 'requests',
    operation: 'write',
    ...inRain,
    to: ms(100_000),
    unit: 'count',
  },
} satisfies Readings;

const claimBuilder = (strategy: string, variant = 'partition') =>
  claimBuilderFor<typeof READINGS>({ variant, strategy });
const clock = claimBuilder('clock');
const logical = claimBuilder('logical');
const sequence = claimBuilder('sequence');
const majority = claimBuilder('majority');
const skew = claimBuilder('clock', 'skew');
const rain = claimBuilder('clock', 'rain');
const atHeal = { at: HEAL_EVENT.at };
const soonAfter = { at: ms(80_000) };

export const EXPECTED_RESULTS = [
  // The median error in a rider's displayed position is about 18 m. A position is 0 to 5 s old when
  // it is read, and spends another 0.1 s in transit. So its median age is 2.6 s, and the rider
  // moves at 6.94 m/s.
  clock('calm-median', 'calm-median', [14, 21]),
  clock('calm-worst', 'calm-worst', [0, 40]),
  clock('available', 'availability', 1),
  // The largest error in a delivery rider's displayed position, in metres. The rider moves at 6.94 m/s, and the
  // position is not updated for the 32 s partition plus up to 5 s before it.
  clock('cut-worst', 'cut-worst', [220, 265]),
  // One clock is a minute fast, so last-write-wins prefers an old position to newer ones. The rider
  // appears to jump back, freeze, and then leap ahead.
  clock('clock-back', 'back', [100, 175]),
  clock('clock-standstill', 'healed-standstill', [33_000, 48_100]),
  clock('clock-leap', 'leap', [415, 490]),
  // With logical clocks, the rider appears to jump back in about 70% of runs. In the rest, the outdated position is
  // overwritten before anyone reads it.
  logical('logical-back', 'back', [0, 175], { ...soonAfter, mean: [65, 110] }),
  logical('logical-recovers', 'healed-worst', [0, 40], soonAfter),
  sequence('sequence-back', 'all-back', 0, soonAfter),
  // The position is written every 5 s and read every 3 s, so a reader sees it stand still for 3 s or 6 s.
  sequence('sequence-standstill', 'healed-standstill', [2900, 6100], soonAfter),
  // Nine clients are on the minority side. Each makes 10 or 11 reads during the partition, so 90 to 99 in all.
  majority('majority-reads', 'cut-off-reads', [90, 99], atHeal),
  majority('majority-answers', 'cut-off-answers', 0, atHeal),
  majority('majority-riders', 'cut-off-riders', 0, atHeal),
  // A 60 s clock skew freezes the rider's displayed position for 60 to 65 s. The range is a little wider because reads
  // are 3 s apart.
  skew('skew-standstill', 'standstill', [59_900, 66_100]),
  skew('skew-back', 'back', 0),
  rain('rain-median', 'rain-median', [60, 85]),
  rain('rain-worst', 'rain-worst', [0, 165]),
  // The 25 riders each send a position every 20 s instead of every 5 s: 75 writes a minute instead of 300.
  rain('rain-writes', 'rain-writes', 75),
];
