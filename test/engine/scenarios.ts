/** Builders for scenario parts, with defaults for tests. */
import type { ClientSettings, Scenario, Workload } from '../../src/engine/scenario/types.ts';
import { ms, SECOND } from './runs.ts';

export const constant = (micros: number) => ({ kind: 'constant', micros }) as const;

type Essentials = Pick<Scenario, 'name' | 'duration' | 'sites' | 'fibres' | 'services'>;

/** Builds a scenario. By default each site has one host of the same name, and there are no clients or faults. */
export const scenarioFrom = (parts: Essentials & Partial<Scenario>): Scenario => ({
  version: 1,
  detectionDelay: ms(200),
  hosts: parts.sites.map(({ id }) => ({ id, site: id })),
  clients: [],
  cuts: [],
  timeline: [],
  ...parts,
});

/** A client of the service `main`, 1 ms from the host that is named after its site. */
export const clientAt = (site: string, more: Partial<ClientSettings> = {}): ClientSettings => ({
  id: site,
  site,
  service: 'main',
  host: site,
  access: constant(ms(1)),
  deadline: SECOND,
  ...more,
});

/** Builds an open-loop workload with `gapMin` to `gapMax` between requests. By default, each pays one rupee. */
export const openLoop = (gapMin: number, gapMax: number, more: Partial<Workload>): Workload => ({
  kind: 'open-loop',
  gapMin,
  gapMax,
  start: 0,
  keys: ['wallet'],
  readShare: 0,
  payMin: 1,
  payMax: 1,
  ...more,
});
