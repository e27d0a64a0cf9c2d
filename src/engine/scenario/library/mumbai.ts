/**
 * The `mumbai` scenario: five data centres, seven fibres (network connections), one shared wallet
 * and two user-driven clients. The shortest route between any two sites takes an assumed 15-40 ms.
 * The fibres follow real roads and railways, and not real cable maps.
 */
import type { Fibre, NamedCut, Scenario, Site } from '../types.ts';
import {
  uniformLatencyFibre,
  CITY_ACCESS_LATENCY,
  ms,
  NO_CROWD,
  DEFAULT_INVARIANTS,
} from '../common.ts';

/** The five sites. A creek divides the city: Nariman Point and Worli lie south of it, the others north. */
export const MUMBAI_SITES: Site[] = [
  { id: 'nariman-point', lon: 72.8225, lat: 18.9256 },
  { id: 'worli', lon: 72.8169, lat: 19.0096 },
  { id: 'bkc', lon: 72.8687, lat: 19.066 },
  { id: 'andheri', lon: 72.8464, lat: 19.1197 },
  { id: 'vashi', lon: 72.9986, lat: 19.0631 },
];

const route = (id: string, a: string, b: string, min: number, max: number): Fibre =>
  uniformLatencyFibre(id, a, b, ms(min), ms(max));

export const MUMBAI_FIBRES: Fibre[] = [
  route('coast-road', 'nariman-point', 'worli', 16, 18),
  route('mahim-causeway', 'worli', 'bkc', 15, 17),
  route('dadar-sion-rail', 'nariman-point', 'bkc', 19, 21),
  route('harbour', 'nariman-point', 'vashi', 23, 26),
  route('western-line', 'bkc', 'andheri', 17, 19),
  route('sion-panvel-bridge', 'bkc', 'vashi', 18, 21),
  route('airoli', 'andheri', 'vashi', 22, 25),
];

export const MUMBAI_CUTS: NamedCut[] = [
  {
    id: 'island-city',
    fibres: ['mahim-causeway', 'dadar-sion-rail', 'harbour'],
    // Where along each fibre the cut is drawn, in thousandths of its length. These points lie on
    // the creek that divides the city.
    where: [400, 500, 500],
    groups: [
      { name: 'south', hosts: ['nariman-point', 'worli'] },
      { name: 'north', hosts: ['bkc', 'andheri', 'vashi'] },
    ],
  },
  {
    id: 'western-suburbs',
    fibres: ['western-line', 'airoli'],
    groups: [
      { name: 'north', hosts: ['andheri'] },
      { name: 'south', hosts: ['nariman-point', 'worli', 'bkc', 'vashi'] },
    ],
  },
  {
    id: 'navi-mumbai',
    fibres: ['harbour', 'sion-panvel-bridge', 'airoli'],
    groups: [
      { name: 'navi-mumbai', hosts: ['vashi'] },
      { name: 'mumbai', hosts: ['nariman-point', 'worli', 'bkc', 'andheri'] },
    ],
  },
];

export const mumbai: Scenario = {
  version: 1,
  name: 'mumbai',
  duration: ms(60_000),
  detectionDelay: ms(200),
  sites: MUMBAI_SITES,
  fibres: MUMBAI_FIBRES,
  hosts: MUMBAI_SITES.map((site) => ({ id: site.id, site: site.id })),
  services: {
    main: {
      mode: 'cp',
      switchable: true,
      hosts: MUMBAI_SITES.map((site) => site.id),
      initial: { wallet: 600 },
    },
  },
  clients: [
    {
      id: 'asha',
      site: 'nariman-point',
      // The coordinates of Churchgate station, where the client Asha is drawn.
      lon: 72.8272,
      lat: 18.9352,
      service: 'main',
      host: 'nariman-point',
      access: CITY_ACCESS_LATENCY,
      deadline: ms(1000),
      key: 'wallet',
    },
    {
      id: 'ravi',
      site: 'andheri',
      lon: 72.8464,
      lat: 19.1197,
      service: 'main',
      host: 'andheri',
      access: CITY_ACCESS_LATENCY,
      deadline: ms(1000),
      key: 'wallet',
    },
  ],
  crowd: NO_CROWD,
  cuts: MUMBAI_CUTS,
  timeline: [],
  invariants: DEFAULT_INVARIANTS,
};
