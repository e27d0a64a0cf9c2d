/** A delivery system: riders write their positions to three replicas, and customers read them. */
import { ms } from '../../../../engine/scenario/common.ts';
import { mumbai } from '../../../../engine/scenario/library/mumbai.ts';
import type { ClientSettings, Intervention, Scenario } from '../../../../engine/scenario/types.ts';
import type { Setting, Workload } from '../../../../engine/scenario/types.ts';
import type { TrackSettings } from '../../../../engine/systems/track.ts';

/** Use only the sites near the rider's route, so that the map zooms in on it. */
const PLACES = ['bkc', 'andheri', 'vashi'];
const FIBRES = mumbai.fibres.filter(({ a, b }) => PLACES.includes(a) && PLACES.includes(b));

/** The delivery rider shown on the map. He reaches the middle of his 6.4 km route after 44 s. */
export const RIDER_TRACK: TrackSettings = {
  client: 'imran',
  watcher: 'asha',
  fromSite: 'bkc',
  toSite: 'andheri',
  speed: 25,
  start: 2900,
};

const client = (
  id: string,
  site: string,
  key: string,
  gap: number,
  work: Pick<Workload, 'readShare' | 'blind' | 'writesTime'>,
): ClientSettings => ({
  id,
  site,
  service: 'positions',
  host: site,
  access: { kind: 'uniform', min: ms(20), max: ms(40) },
  deadline: ms(1000),
  workload: {
    kind: 'open-loop',
    start: 0,
    gapMin: ms(gap),
    gapMax: ms(gap),
    keys: [key],
    payMin: 0,
    payMax: 0,
    ...work,
  },
});

/** Two clients: a delivery rider who writes a position every 5 s, and a customer who reads it every 3 s. */
function ride(n: number, place: number, rider = `rider-${n}`, customer = `customer-${n}`) {
  const key = `ride-${n}`;
  return {
    key,
    rider: client(rider, PLACES[place]!, key, 5000, {
      readShare: 0,
      blind: true,
      writesTime: true,
    }),
    customer: client(customer, PLACES[(place + 1) % PLACES.length]!, key, 3000, { readShare: 1 }),
  };
}

const RIDES = [
  ride(0, PLACES.indexOf(RIDER_TRACK.fromSite), RIDER_TRACK.client, RIDER_TRACK.watcher),
  ...Array.from({ length: 24 }, (_, i) => ride(i + 1, i % PLACES.length)),
];
export const RIDER_IDS = RIDES.map(({ rider }) => rider.id);

/** Returns settings that make the rider send a position every `seconds`. */
export const sendIntervalSettings = (rider: string, seconds: number): Setting[] =>
  ['gapMin', 'gapMax'].map((gap) => ({
    path: `clients.${rider}.workload.${gap}`,
    value: ms(seconds * 1000),
  }));

const fibres = ['western-line', 'airoli'];

export const PARTITION_EVENT = { kind: 'cut', at: ms(30_000), fibres } satisfies Intervention;
export const CLOCK_SKEW_EVENT = {
  kind: 'skew',
  at: ms(31_000),
  host: 'bkc',
  offset: ms(60_000),
} satisfies Intervention;
/** Halfway along the route, the rider switches to Andheri's replica, which is then the nearest. */
export const REPLICA_SWITCH_EVENT = {
  kind: 'move',
  at: ms(44_000),
  client: RIDER_TRACK.client,
  host: 'andheri',
} satisfies Intervention;
export const HEAL_EVENT = { kind: 'heal', at: ms(62_000), fibres } satisfies Intervention;
/**
 * A storm that makes every fibre (network connection) unreliable, from 20 s until the end of the
 * run.
 */
export const STORM_EVENT = {
  kind: 'storm',
  at: ms(20_000),
  fibres: FIBRES.map(({ id }) => id),
  duration: ms(100_000),
} satisfies Intervention;

const RAW_TIMESTAMPS_PATH = 'services.positions.dynamo.rawTimestamps';

export const deliveryScenario: Scenario = {
  version: 1,
  name: 'delivery',
  duration: ms(120_000),
  detectionDelay: mumbai.detectionDelay,
  sites: mumbai.sites.filter(({ id }) => PLACES.includes(id)),
  fibres: FIBRES,
  hosts: PLACES.map((id) => ({ id, site: id })),
  services: {
    positions: {
      mode: 'ap',
      hosts: PLACES,
      initial: Object.fromEntries(RIDES.map(({ key }) => [key, 0])),
      keys: { ride: { kind: 'board' } },
      dynamo: { rawTimestamps: true },
    },
  },
  clients: RIDES.flatMap(({ rider, customer }) => [rider, customer]),
  cuts: [{ id: 'western-suburbs', fibres, groups: [] }],
  timeline: [REPLICA_SWITCH_EVENT],
  invariants: [{ name: 'linearizable', guaranteedIn: ['cp'] }],
  strategies: {
    clock: [{ path: RAW_TIMESTAMPS_PATH, value: true }],
    logical: [{ path: RAW_TIMESTAMPS_PATH, value: false }],
    sequence: [{ path: 'services.positions.keys.ride.join', value: 'greatest' }],
    majority: [{ path: 'services.positions.mode', value: 'cp' }],
  },
};
