/**
 * The `india-five-cities` scenario has one replica in each of five cities, so different cuts leave
 * different majorities. The client Asha is in Bengaluru, and the client Ravi is in Delhi.
 *
 * The delays are assumed values at the scale of real networks, and are not exaggerated. They equal
 * those of the `india` scenario and of the systems that use the same cities. The routes are not
 * real cable maps.
 */
import type { ClientSettings, Fibre, Scenario, Site } from '../types.ts';
import { uniformLatencyFibre, CITY_ACCESS_LATENCY, ms, NO_CROWD } from '../common.ts';
import { india } from './india.ts';

const SITES: Site[] = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076 },
  { id: 'delhi', lon: 77.209, lat: 28.6139 },
  { id: 'hyderabad', lon: 78.4867, lat: 17.385 },
  { id: 'bengaluru', lon: 77.5946, lat: 12.9716 },
  { id: 'chennai', lon: 80.2707, lat: 13.0827 },
];

const CITIES = SITES.map(({ id }) => id);

const link = (a: string, b: string, oneWayMs: number): Fibre =>
  uniformLatencyFibre(`${a}-${b}`, a, b, ms(oneWayMs - 0.5), ms(oneWayMs + 0.5));

const phone = (id: string, city: string): ClientSettings => ({
  id,
  site: city,
  service: 'main',
  host: city,
  access: CITY_ACCESS_LATENCY,
  deadline: ms(1000),
  key: 'wallet',
});

export const indiaFiveCities: Scenario = {
  ...india,
  name: 'india-five-cities',
  sites: SITES,
  fibres: [
    link('mumbai', 'delhi', 20),
    link('mumbai', 'hyderabad', 14),
    link('mumbai', 'bengaluru', 25),
    link('delhi', 'hyderabad', 17),
    link('hyderabad', 'bengaluru', 12),
    link('hyderabad', 'chennai', 12),
    link('bengaluru', 'chennai', 8),
  ],
  hosts: CITIES.map((id) => ({ id, site: id })),
  services: {
    main: {
      mode: 'cp',
      switchable: true,
      hosts: CITIES,
      initial: { wallet: 600 },
      raft: india.services['main']!.raft!,
    },
  },
  clients: [phone('asha', 'bengaluru'), phone('ravi', 'delhi')],
  crowd: NO_CROWD,
  cuts: [
    {
      id: 'south-off',
      fibres: ['mumbai-bengaluru', 'hyderabad-bengaluru', 'hyderabad-chennai'],
      groups: [{ name: 'south', hosts: ['bengaluru', 'chennai'] }],
    },
    {
      id: 'north-off',
      fibres: ['mumbai-hyderabad', 'mumbai-bengaluru', 'delhi-hyderabad'],
      groups: [{ name: 'north', hosts: ['mumbai', 'delhi'] }],
    },
    {
      id: 'delhi-off',
      fibres: ['mumbai-delhi', 'delhi-hyderabad'],
      groups: [{ name: 'delhi', hosts: ['delhi'] }],
    },
  ],
};
