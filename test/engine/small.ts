import { simulateRun } from '../../src/cli/report.ts';
import type { Change, Intervention, Run, Scenario } from '../../src/engine/index.ts';
import type { ServiceSettings } from '../../src/engine/scenario/types.ts';
import { ms, runOf } from './runs.ts';

export const HOSTS = ['north', 'east', 'west'];
const fixed = (time: number) => ({ kind: 'constant', micros: ms(time) }) as const;

/** Three hosts 2 ms apart that hold the key `stock`. Each has a client of the same name with a 10 s deadline. */
export function triangle(
  service: Partial<ServiceSettings>,
  more: Partial<Scenario> = {},
): Scenario {
  return {
    version: 1,
    name: 'triangle',
    duration: ms(20_000),
    detectionDelay: ms(200),
    sites: HOSTS.map((id, i) => ({ id, lon: 73 + i, lat: 19 + (i % 2) })),
    fibres: HOSTS.map((a, i) => ({ id: `f${i}`, a, b: HOSTS[(i + 1) % 3]!, latency: fixed(2) })),
    hosts: HOSTS.map((id) => ({ id, site: id })),
    services: { main: { mode: 'ap', hosts: HOSTS, initial: { stock: 900 }, ...service } },
    clients: HOSTS.map((id) => ({
      id,
      site: id,
      service: 'main',
      host: id,
      access: fixed(1),
      deadline: ms(10_000),
      key: 'stock',
    })),
    cuts: [],
    timeline: [],
    ...more,
  };
}

/** Returns a request that changes `key`. `at` is in ms. */
export const changes = (
  at: number,
  client: string,
  change: Change | { kind: 'set'; amount: number },
  key = 'stock',
): Intervention => ({ kind: 'invoke', at: ms(at), client, act: { kind: 'change', key, change } });

export const pays = (at: number, client: string, amount: number): Intervention =>
  changes(at, client, { kind: 'pay', amount });

export const reads = (at: number, client: string): Intervention => ({
  kind: 'invoke',
  at: ms(at),
  client,
  act: { kind: 'check', key: 'stock' },
});

/** Blocks or unblocks messages between `host` and `others` in both directions. `at` is in ms. */
export const isolation = (
  kind: 'block' | 'unblock',
  at: number,
  host: string,
  others = HOSTS.filter((other) => other !== host),
): Intervention => ({
  kind,
  at: ms(at),
  pairs: others.flatMap((other): [string, string][] => [
    [host, other],
    [other, host],
  ]),
});

export function reported(
  scenario: Run['scenario'],
  interventions: Intervention[],
  more: Partial<Run> = {},
  until: number | null = null,
) {
  const run = runOf({ scenario, interventions, ...more });
  const { simulation, report } = simulateRun(run, until === null ? null : ms(until));
  const answers = simulation.history.map(({ outcome, why }) => [outcome, why].join(' ').trim());
  return { simulation, report, answers };
}
