/**
 * Assigns the clients to the lanes (rows) of the time line, according to their side of a partition.
 */
import { ALL_CLIENTS_LANE_ID } from '../measure/outcomes/types.ts';
import type { HostSide } from '../scenario/sides.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Partition } from './fault-timeline.ts';
import type { OutcomeCounter } from './outcomes.ts';

/**
 * A lane of the time line, which shows the requests from one side of a partition. If there are more
 * than three sides, the third lane shows all sides after the second. Without a partition there is a
 * single lane, and `sides` is empty.
 */
export interface SideLane {
  readonly id: number;
  readonly sides: readonly HostSide[];
}

const MAX_LANES = 3;

/**
 * Returns the lanes for a partition, and the id of the lane of each site. The side with the most
 * hosts comes first. A side without clients gets no lane.
 */
export function sideLanesOf(
  { scenario }: Simulation,
  counter: OutcomeCounter,
  partition?: Partition | null,
) {
  const asked = counter.wholeRun.places.bySide(partition?.sideOf);
  const homes = scenario.clients.map(({ site }) => {
    const place = scenario.sites.findIndex(({ id }) => id === site);
    return partition?.sideOf(place);
  });
  const sides = (partition?.sides ?? [])
    .filter(({ id }) => id in asked || homes.includes(id))
    .toReversed()
    .sort((a, b) => b.hosts.length - a.hosts.length);
  const own = sides.slice(0, MAX_LANES);
  const lanes: SideLane[] = own.map(({ id }, at) => ({
    id,
    sides: sides.slice(at, at < MAX_LANES - 1 ? at + 1 : undefined),
  }));
  const laneByPlace = scenario.sites.map((_, place) => {
    const side = partition?.sideOf(place);
    return (own.find(({ id }) => id === side) ?? own.at(-1))?.id ?? ALL_CLIENTS_LANE_ID;
  });
  return {
    lanes: lanes.length > 0 ? lanes : [{ id: ALL_CLIENTS_LANE_ID, sides: [] }],
    laneByPlace,
  };
}
