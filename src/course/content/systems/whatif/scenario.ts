/**
 * Compares network technologies, from today's latencies down to almost zero. Uses the `india` topology, with Delhi cut
 * off from 10 s to 30 s. Replicas take no time to process a request.
 */
import type { Micros } from '../../../../engine/model.ts';
import { NO_CROWD, uniformLatencyFibre, ms } from '../../../../engine/scenario/common.ts';
import { INDIA_CUTS, INDIA_FIBRES, india } from '../../../../engine/scenario/library/india.ts';
import type { Scenario, Setting } from '../../../../engine/scenario/types.ts';

const WALLET = 'family-1';

const DELHI_OFF = INDIA_CUTS[0]!;
export const DELHI_SATELLITE_FIBRES = DELHI_OFF.fibres.map((id) => `${id}-satellite`);

/**
 * Backup satellite links, used only when the fibres are cut. Light needs 7.5 ms from Mumbai to Delhi via a 550 km
 * orbit; the rest of the latency is assumed ground-station delay.
 */
const SATELLITES = INDIA_FIBRES.slice(0, 3).map(({ id, a, b }) => ({
  ...uniformLatencyFibre(`${id}-satellite`, a, b, ms(25), ms(35)),
  medium: 'satellite' as const,
}));

const between = (path: string, min: Micros, max = min): Setting[] => [
  { path: `${path}.min`, value: min },
  { path: `${path}.max`, value: max },
];
const delay = (fibre: string, min: Micros, max = min): Setting[] =>
  between(`fibres.${fibre}.latency`, min, max);

/** Assumed access latency of a 4G phone. */
const PHONE = { kind: 'uniform', min: ms(18), max: ms(22) } as const;
/** Two clients that send requests only on the user's command. They share `WALLET` with the background traffic. */
const PHONES = india.clients
  .slice(0, 2)
  .map((client) => ({ ...client, key: WALLET, access: PHONE }));
const access = (min: Micros, max = min): Setting[] =>
  ['crowd', ...PHONES.map(({ id }) => `clients.${id}`)].flatMap((who) =>
    between(`${who}.access`, min, max),
  );
/** Assumed 6G access latency: ITU-R M.2160 targets 0.1 to 1 ms over the air. */
const RADIO = access(100, ms(1));

const SATELLITES_STAY_UP: Setting[] = [
  { path: 'timeline.satellites-down.off', value: true },
  { path: 'timeline.satellites-up.off', value: true },
];

const onlyVoter = (host: string): Setting[] => [
  { path: 'services.main.raft.members', value: [host] },
];

export const whatifScenario: Scenario = {
  ...india,
  name: 'whatif',
  fibres: [...INDIA_FIBRES, ...SATELLITES],
  services: { main: { ...india.services['main']!, initial: { [WALLET]: NO_CROWD.balance } } },
  clients: PHONES,
  crowd: {
    ...NO_CROWD,
    at: india.crowd!.at!,
    size: 60,
    first: true,
    skew: 0,
    access: PHONE,
  },
  cuts: [
    { ...DELHI_OFF, fibres: [...DELHI_OFF.fibres, ...DELHI_SATELLITE_FIBRES] },
    { id: 'cables-only', fibres: DELHI_OFF.fibres, groups: [] },
  ],
  timeline: [
    { id: 'cables-cut', by: 'storm', kind: 'cut', at: ms(10_000), fibres: DELHI_OFF.fibres },
    {
      id: 'satellites-down',
      by: 'storm',
      kind: 'cut',
      at: ms(10_000),
      fibres: DELHI_SATELLITE_FIBRES,
    },
    { id: 'cables-repaired', by: 'crew', kind: 'heal', at: ms(30_000), fibres: DELHI_OFF.fibres },
    {
      id: 'satellites-up',
      by: 'crew',
      kind: 'heal',
      at: ms(30_000),
      fibres: DELHI_SATELLITE_FIBRES,
    },
  ],
  strategies: {
    today: access(PHONE.min, PHONE.max),
    radio: RADIO,
    // Straight-line fibre between the cities: 1,148, 845 and 1,740 km at 200 km per ms.
    straight: [
      ...RADIO,
      ...delay('mumbai-delhi', 5700),
      ...delay('mumbai-bengaluru', 4200),
      ...delay('delhi-bengaluru', 8700),
    ],
    // Every link takes 1 µs, the engine's smallest time step: a physically impossible best case.
    nothing: [...access(1), ...INDIA_FIBRES.flatMap(({ id }) => delay(id, 1))],
    'low-satellites': SATELLITES_STAY_UP,
    // A geostationary satellite orbits at 35,786 km, so light needs 239 ms to get there and back.
    'high-satellite': [
      ...SATELLITES_STAY_UP,
      ...SATELLITES.flatMap(({ id }) => delay(id, ms(240), ms(250))),
    ],
    // These two strategies model a coin toss whose result all cities learn without messages (by quantum entanglement).
    // Heads makes a Delhi host the only Raft voter, and tails a Mumbai host.
    heads: onlyVoter('delhi-1'),
    tails: onlyVoter('mumbai-1'),
  },
};
