/**
 * Five railway display boards in Mumbai, each with one replica. The boards are connected in a
 * chain, so cutting any cable causes a partition. Each cable takes 8 ms, which fits an assumed
 * latency of 15 to 40 ms across the city.
 */
import type {
  ClientSettings,
  NamedCut,
  Scenario,
  Site,
  Workload,
} from '../../../../engine/scenario/types.ts';
import { uniformLatencyFibre, ms } from '../../../../engine/scenario/common.ts';

const STATIONS: readonly Site[] = [
  { id: 'churchgate', lon: 72.8272, lat: 18.9352 },
  { id: 'mumbai-central', lon: 72.8194, lat: 18.9696 },
  { id: 'dadar', lon: 72.843, lat: 19.0186 },
  { id: 'andheri', lon: 72.8464, lat: 19.1197 },
  { id: 'borivali', lon: 72.8574, lat: 19.2291 },
];
const HOSTS = STATIONS.map(({ id }) => id);
/** Cutting this fibre separates the two northern stations from the rest. */
export const NORTH_FIBRE_ID = 'dadar-andheri';
/** Cutting this fibre leaves the control room on the minority side of the partition. */
export const CONTROL_ROOM_FIBRE_ID = 'mumbai-central-dadar';

/** Returns a client that connects to the replica at its own station. */
const clientAt = (station: string, id: string, more: Partial<ClientSettings>): ClientSettings => ({
  id,
  site: station,
  service: 'boards',
  host: station,
  access: { kind: 'constant', micros: ms(1) },
  deadline: ms(1000),
  ...more,
});

/** The client through which the user makes train announcements. */
export const announcerClient = clientAt('mumbai-central', 'announcer', { key: 'expected' });

const PASSENGERS = 4;
const looksUp: Workload = {
  kind: 'open-loop',
  keys: ['expected'],
  readShare: 1,
  payMin: 1,
  payMax: 1,
  gapMin: ms(2000),
  gapMax: ms(3000),
  start: ms(1000),
};

const passengers = HOSTS.flatMap((station) =>
  Array.from({ length: PASSENGERS }, (_, i) =>
    clientAt(station, `${station}-${i + 1}`, { workload: looksUp }),
  ),
);

/** A workload that announces the minutes until the next fast train, writing without reading first. */
const announces: Workload = {
  kind: 'open-loop',
  keys: ['expected'],
  readShare: 0,
  blind: true,
  payMin: 1,
  payMax: 15,
  gapMin: ms(4000),
  gapMax: ms(6000),
  start: ms(2000),
};

const part = (id: string, fibres: string[], south: number): NamedCut => ({
  id,
  fibres,
  groups: [
    { name: 'south', hosts: HOSTS.slice(0, south) },
    { name: 'north', hosts: HOSTS.slice(south) },
  ],
});

const MODE = 'services.boards.mode';

const strategies: NonNullable<Scenario['strategies']> = {
  wait: [{ path: MODE, value: 'cp' }],
  guess: [{ path: MODE, value: 'ap' }],
  'say-how-old': [
    { path: MODE, value: 'ap' },
    { path: 'services.boards.dynamo.reportsStaleness', value: true },
    { path: 'services.boards.dynamo.maxAge', value: ms(10_000) },
  ],
};

export const trainsScenario: Scenario = {
  version: 1,
  name: 'trains',
  duration: ms(60_000),
  detectionDelay: ms(200),
  sites: [...STATIONS],
  fibres: HOSTS.slice(1).map((station, i) =>
    uniformLatencyFibre(`${HOSTS[i]!}-${station}`, HOSTS[i]!, station, ms(7), ms(9)),
  ),
  hosts: HOSTS.map((id) => ({ id, site: id })),
  services: {
    boards: {
      mode: 'cp',
      switchable: true,
      hosts: HOSTS,
      initial: { expected: 7, platform: 0 },
      keys: {
        expected: { kind: 'board', unit: 'minutes' },
        platform: { kind: 'board', unit: 'platform' },
      },
    },
  },
  clients: [
    announcerClient,
    clientAt('borivali', 'kabir', { key: 'expected', onlyReads: true }),
    clientAt('churchgate', 'meera', { key: 'expected', onlyReads: true }),
    clientAt('mumbai-central', 'control-room', { workload: announces }),
    clientAt('andheri', 'station-master', { key: 'platform' }),
    ...passengers,
  ],
  cuts: [
    part('north-off', [NORTH_FIBRE_ID], 3),
    part('control-off', [CONTROL_ROOM_FIBRE_ID], 2),
    {
      id: 'both-off',
      fibres: [CONTROL_ROOM_FIBRE_ID, NORTH_FIBRE_ID],
      groups: [
        { name: 'south', hosts: HOSTS.slice(0, 2) },
        { name: 'dadar', hosts: ['dadar'] },
        { name: 'north', hosts: HOSTS.slice(3) },
      ],
    },
  ],
  timeline: [
    { kind: 'cut', at: ms(20_000), fibres: [NORTH_FIBRE_ID] },
    { kind: 'heal', at: ms(40_000), fibres: [NORTH_FIBRE_ID] },
  ],
  invariants: [
    { name: 'linearizable', guaranteedIn: ['cp'] },
    { name: 'converged', guaranteedIn: ['cp', 'ap', 'tunable'] },
    { name: 'no-older-than-told', guaranteedIn: ['say-how-old'] },
  ],
  strategies,
};
