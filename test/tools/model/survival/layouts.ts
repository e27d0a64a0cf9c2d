/** Writes a layout as a scenario for the battery. Its sites are `s0`, `s1`…, and their machines `s0-1`, `s0-2`… */
import '../../../../src/entries/systems.ts';
import { newRunOf } from '../../../../src/formats/scenario/run-file.ts';
import { survivalTasksByFamily } from '../../../../src/tools/model.ts';
import type { Run, Scenario } from '../../../../src/engine/internal.ts';
import { measureFailureFamily } from '../../../../src/tools/model/survival/measure.ts';
import { shop } from '../operate/shop.ts';
import { SECOND, ms } from '../../../engine/runs.ts';
import type { Layout } from './arithmetic.ts';

export const timing = { warmUp: SECOND, shortest: 1.5 * SECOND, longest: 5 * SECOND };
export const tableOf = (run: Run) =>
  survivalTasksByFamily({ run, timing }).map(measureFailureFamily);

/** Sites with lower numbers are nearer, and no detour is quicker than a cable. */
export const oneWayMs = (a: number, b: number): number => 6 + a + b;

export const meshOf = (length: number): number[][] =>
  Array.from({ length }, (_, b) => Array.from({ length: b }, (__, a) => [a, b])).flat();

export function runOfLayout({ level, sites, cables }: Layout, service: object = {}) {
  const { scenario: model } = shop();
  const machines = (site: number, length: number) =>
    Array.from({ length }, (_, nth) => `s${site}-${nth + 1}`);
  const hosts = sites.flatMap(({ voters, learners }, site) => machines(site, voters + learners));
  const mode =
    level === 'RAFT'
      ? { raft: { members: sites.flatMap(({ voters }, site) => machines(site, voters)) } }
      : { mode: 'tunable', read: level.replace('EACH', 'LOCAL'), write: level };
  const scenario = {
    ...model,
    sites: sites.map((_, i) => ({ id: `s${i}`, region: `s${i}`, lon: 74 + i, lat: 19 + (i % 2) })),
    fibres: cables.map(([a, b]) => ({
      id: `s${a}-s${b}`,
      a: `s${a}`,
      b: `s${b}`,
      latency: { kind: 'constant', micros: ms(oneWayMs(a!, b!)) },
    })),
    hosts: hosts.map((id) => ({ id, site: id.slice(0, 2) })),
    services: { till: { ...model.services['till'], hosts, ...mode, ...service } },
    clients: sites.flatMap(({ home }, i) =>
      home === null
        ? []
        : { ...model.clients[0], id: `app${i}`, site: `s${i}`, host: `s${home}-1` },
    ),
  } as Scenario;
  return { ...newRunOf(scenario), scenario };
}
