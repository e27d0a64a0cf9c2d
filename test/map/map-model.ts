import { MUMBAI } from '../../src/map/atlas/mumbai.ts';
import type { MapModel } from '../../src/map/render/map-model.ts';

export const MODEL: MapModel = {
  signs: Object.keys(MUMBAI.hosts).map((host) => ({
    host,
    name: host,
    shortName: host,
    value: '₹600',
    lamp: 'running',
    leader: false,
    stale: false,
    label: `${host}: 600 rupees`,
    dimmed: false,
  })),
  cables: MUMBAI.cables.map(({ fibre }) => ({
    fibre,
    name: fibre,
    state: 'normal',
    where: 500,
    label: `Cable ${fibre}`,
  })),
  people: [
    { client: 'asha', initial: 'A', shape: 'disc', label: 'Asha at Churchgate' },
    { client: 'ravi', initial: 'R', shape: 'square', label: 'Ravi at Andheri' },
  ],
  chips: [],
  counter: null,
};
