/** Three sites 14 ms apart. Clients at `a` and `b` pay one rupee at a time from one wallet, or read it. */
import { parseScenario } from '../../../../src/library.ts';
import { ENGINE_REVISION } from '../../../../src/engine/scenario/types.ts';
import type { Run } from '../../../../src/engine/scenario/types.ts';

export const MS = 1000;
export const S = 1000 * MS;
export const BALANCE = 1_000_000;
const HOSTS = ['a', 'b', 'c'];
const constant = (micros: number) => ({ kind: 'constant', micros });

export const sites = (raft: object, timeline: readonly object[]) => ({
  version: 1,
  name: 'shipping',
  duration: 12 * S,
  detectionDelay: 50 * MS,
  sites: HOSTS.map((id, at) => ({ id, lon: 73 + 3 * at, lat: 19 - at * at })),
  fibres: ['a-b', 'a-c', 'b-c'].map((id) => ({
    id,
    a: id[0],
    b: id[2],
    latency: constant(14 * MS),
  })),
  hosts: HOSTS.map((id) => ({ id, site: id, disk: constant(2 * MS) })),
  services: { main: { mode: 'cp', hosts: HOSTS, initial: { x: BALANCE }, raft } },
  clients: Array.from({ length: 24 }, (_, at) => ({
    id: `client-${at}`,
    site: HOSTS[at % 2],
    host: HOSTS[at % 2],
    service: 'main',
    access: constant(MS),
    deadline: 400 * MS,
    workload: {
      kind: 'open-loop',
      gapMin: 410 * MS,
      gapMax: 600 * MS,
      start: S,
      end: 11 * S,
      keys: ['x'],
      readShare: 0.3,
      payMin: 1,
      payMax: 1,
    },
  })),
  cuts: [],
  timeline,
});

/** Builds a run from `scenario`, validating it as if it had been loaded from a file. */
export function runOf(scenario: object, seed = 1): Run {
  const parsed = parseScenario(scenario);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed));
  return {
    scenario: parsed.value,
    settings: [],
    seed,
    interventions: [],
    engineRevision: ENGINE_REVISION,
  };
}
