import { simulateRun } from '../../src/cli/report.ts';
import type { Intervention, Run, Scenario } from '../../src/library.ts';
import type { ServiceSettings } from '../../src/engine/scenario/types.ts';
import { bothWays, check, ms, runOf, update } from './runs.ts';
import { clientAt, constant, scenarioFrom } from './scenarios.ts';

export const HOSTS = ['north', 'east', 'west'];

/** Three hosts 2 ms apart that hold the key `stock`. Each has a client of the same name with a 10 s deadline. */
export function triangle(
  service: Partial<ServiceSettings>,
  more: Partial<Scenario> = {},
): Scenario {
  return scenarioFrom({
    name: 'triangle',
    duration: ms(20_000),
    sites: HOSTS.map((id, i) => ({ id, lon: 73 + i, lat: 19 + (i % 2) })),
    fibres: HOSTS.map((a, i) => ({
      id: `f${i}`,
      a,
      b: HOSTS[(i + 1) % 3]!,
      latency: constant(ms(2)),
    })),
    services: { main: { mode: 'ap', hosts: HOSTS, initial: { stock: 900 }, ...service } },
    clients: HOSTS.map((id) => clientAt(id, { deadline: ms(10_000), key: 'stock' })),
    ...more,
  });
}

export const changes = (
  at: number,
  client: string,
  change: Parameters<typeof update>[3],
  key = 'stock',
): Intervention => update(ms(at), client, key, change);

export const pays = (at: number, client: string, amount: number): Intervention =>
  changes(at, client, { kind: 'pay', amount });

export const reads = (at: number, client: string): Intervention => check(ms(at), client, 'stock');

/** Blocks or unblocks messages between `host` and `others` in both directions. `at` is in ms. */
export const isolation = (
  kind: 'block' | 'unblock',
  at: number,
  host: string,
  others = HOSTS.filter((other) => other !== host),
): Intervention => ({
  kind,
  at: ms(at),
  pairs: others.flatMap((other) => bothWays(host, other)),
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
