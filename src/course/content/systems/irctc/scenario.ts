/**
 * Booking opens for one night train: 240 people ask for 60 berths within 2 s. The train's berths are kept by the
 * reservation centre in Delhi. A simplified model, not affiliated with Indian Railways.
 */
import {
  CITY_ACCESS_LATENCY,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import type {
  ClientSettings,
  NamedCut,
  Scenario,
  ServiceSettings,
  Setting,
} from '../../../../engine/scenario/types.ts';

export const BERTH_COUNT = 60;
export const BERTHS_KEY = 'train:berths';
/** The simulated time at which booking opens, which the demos call ten o'clock. */
export const BOOKING_OPENS_AT = ms(5000);
export const PARTITION_HEALS_AT = ms(40_000);
const RUSH = ms(2000);

const CENTRES = [
  { id: 'delhi', lon: 77.209, lat: 28.6139, people: 120, service: 'train', phone: 'kabir' },
  { id: 'mumbai', lon: 72.8777, lat: 19.076, people: 72, service: 'mumbai-quota', phone: 'meera' },
  { id: 'kolkata', lon: 88.3639, lat: 22.5726, people: 36, service: 'kolkata-quota' },
  { id: 'chennai', lon: 80.2707, lat: 13.0827, people: 12, service: 'chennai-quota' },
];
const OTHERS = CENTRES.slice(1);
const hostsIn = (centre: string): string[] => [1, 2, 3].map((n) => `${centre}-${n}`);

const centre = (id: string, berths: number): ServiceSettings => ({
  mode: 'cp',
  hosts: hostsIn(id),
  serviceMicros: ms(10),
  initial: { [BERTHS_KEY]: berths },
  keys: { [BERTHS_KEY]: { kind: 'ledger', join: 'merge', unit: 'seats' } },
  // Start the election timer of each centre's first host early, so that this host, to which the
  // clients connect, becomes the Raft leader.
  raft: { start: { [`${id}-1`]: { elapsed: ms(300) } } },
  retry: { backoff: [1000, 2000, 4000, 8000].map(ms), id: 'same' },
});

const person = (id: string, site: string): ClientSettings => ({
  id,
  site,
  service: 'train',
  host: 'delhi-1',
  failsOver: true,
  access: CITY_ACCESS_LATENCY,
  deadline: ms(1900),
});

/**
 * A workload of exactly one request. There is no second request, because the gap between requests
 * equals the workload's whole duration.
 */
const ONE_TAP = {
  kind: 'open-loop' as const,
  start: BOOKING_OPENS_AT,
  end: BOOKING_OPENS_AT + RUSH,
  gapMin: RUSH,
  gapMax: RUSH,
  keys: [BERTHS_KEY],
  readShare: 0,
  payMin: 1,
  payMax: 1,
};

/** Returns settings that set `field` to `value` for every client in a city. */
const settingsForCity = (
  { id, phone }: (typeof CENTRES)[number],
  field: string,
  value: string,
): Setting[] =>
  [`from-${id}-*`, ...(phone ? [phone] : [])].map((who) => ({
    path: `clients.${who}.${field}`,
    value,
  }));

const ASK_OWN_CENTRE = OTHERS.flatMap((city) => settingsForCity(city, 'host', `${city.id}-1`));

const MUMBAI_FIBRE_IDS = ['mumbai-delhi', 'mumbai-chennai'];

/** Settings that isolate Mumbai. The partition starts just before booking opens and heals at `PARTITION_HEALS_AT`. */
export const ISOLATE_MUMBAI_SETTINGS: Setting[] = [
  { path: 'timeline.cut.off', value: false },
  { path: 'timeline.repair.off', value: false },
];

const alone = (city: string, fibres: string[]): NamedCut => ({
  id: `${city}-off`,
  fibres,
  groups: [
    { name: city, hosts: hostsIn(city) },
    { name: 'other-centres', hosts: CENTRES.flatMap(({ id }) => (id === city ? [] : hostsIn(id))) },
  ],
});

export const irctcScenario: Scenario = {
  version: 1,
  name: 'irctc',
  duration: ms(60_000),
  detectionDelay: ms(200),
  sites: CENTRES.flatMap(({ id, lon, lat }) =>
    [id, ...hostsIn(id)].map((site) => ({ id: site, lon, lat, region: id })),
  ),
  fibres: [
    uniformLatencyFibre('mumbai-delhi', 'mumbai', 'delhi', 19_500, 20_500),
    uniformLatencyFibre('delhi-kolkata', 'delhi', 'kolkata', 22_500, 23_500),
    uniformLatencyFibre('mumbai-chennai', 'mumbai', 'chennai', 17_500, 18_500),
    uniformLatencyFibre('kolkata-chennai', 'kolkata', 'chennai', 23_500, 24_500),
    ...CENTRES.flatMap(({ id }) =>
      hostsIn(id).map((host) => uniformLatencyFibre(`${host}-link`, host, id, 500, 700)),
    ),
  ],
  hosts: CENTRES.flatMap(({ id }) => hostsIn(id)).map((id) => ({ id, site: id })),
  // Delhi starts with all the berths. Only the `split` strategy gives the other booking centres a quota.
  services: Object.fromEntries(
    CENTRES.map(({ id, service }) => [service, centre(id, service === 'train' ? BERTH_COUNT : 0)]),
  ),
  clients: [
    ...CENTRES.flatMap(({ id, people }) =>
      Array.from({ length: people }, (_, i) => ({
        ...person(`from-${id}-${i + 1}`, id),
        workload: ONE_TAP,
      })),
    ),
    ...CENTRES.flatMap(({ id, phone }) =>
      phone ? [{ ...person(phone, id), key: BERTHS_KEY }] : [],
    ),
  ],
  waitingRoom: { rate: 0 },
  cuts: [
    alone('mumbai', MUMBAI_FIBRE_IDS),
    alone('delhi', ['mumbai-delhi', 'delhi-kolkata']),
    { id: 'one-line', fibres: ['mumbai-delhi'], groups: [] },
  ],
  timeline: [
    { id: 'cut', off: true, kind: 'cut', at: ms(4000), fibres: MUMBAI_FIBRE_IDS },
    { id: 'repair', off: true, kind: 'heal', at: PARTITION_HEALS_AT, fibres: MUMBAI_FIBRE_IDS },
  ],
  invariants: [{ name: 'not-below-zero', guaranteedIn: ['cp'] }],
  strategies: {
    plain: [{ path: 'waitingRoom.rate', value: 0 }],
    room: [{ path: 'waitingRoom.rate', value: 25 }],
    split: [
      ...CENTRES.map(({ service }) => ({
        path: `services.${service}.initial.${BERTHS_KEY}`,
        value: BERTH_COUNT / CENTRES.length,
      })),
      ...OTHERS.flatMap((city) => settingsForCity(city, 'service', city.service)),
      ...ASK_OWN_CENTRE,
    ],
    later: [
      { path: 'services.train.mode', value: 'ap' },
      { path: 'services.train.hosts', value: CENTRES.map(({ id }) => `${id}-1`) },
      { path: 'services.train.dynamo.n', value: CENTRES.length },
      ...ASK_OWN_CENTRE,
    ],
  },
};
