/** The failures of the grid, as interventions in a level's scenario. */
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { apart, cutOff } from '../scenario/failures.ts';
import type { FailureDomain } from '../scenario/failures.ts';
import type { Intervention, Scenario } from '../scenario/types.ts';
import { DESTROYED_AT, FAILURE_SPAN, hasPairs } from './decision.ts';
import type { DecisionInput, FailureKind } from './decision.ts';
import { probeKeyOf } from './scenario.ts';

/** The delay that a slow replica adds to each message, in each direction. */
const SLOW_BY: Micros = 50_000;

export interface GridColumn {
  /** `none`, `off:SITE` (cut off), `apart:SITE:SITE` (pair cut apart), `slow`, `storm` or `lost:SITE` (destroyed). */
  readonly id: string;
  readonly kind: FailureKind;
  readonly affectedSites: readonly number[];
}

export function columnsOf(decision: DecisionInput): GridColumn[] {
  const all = [...decision.sites.keys()];
  const hosting = all.filter((i) => decision.sites[i]!.replicas > 0);
  const column = (kind: FailureKind, ...affectedSites: number[]): GridColumn => ({
    id: [kind, ...affectedSites.map((i) => decision.sites[i]!.id)].join(':'),
    kind,
    affectedSites,
  });
  const pairs = hosting.flatMap((a, i) => hosting.slice(i + 1).map((b) => column('apart', a, b)));
  return [
    column('none'),
    ...all.map((i) => column('off', i)),
    ...(hasPairs(decision) ? pairs : []),
    column('slow'),
    column('storm'),
    ...hosting.map((i) => column('lost', i)),
  ];
}

function placeOf({ sites, hosts }: Scenario, site: number): FailureDomain {
  const { id } = sites[site]!;
  const own = sites.filter(({ region }) => region === id).map((one) => one.id);
  return { id, sites: own, hosts: hosts.flatMap((one) => (own.includes(one.site) ? one.id : [])) };
}

/** If all traffic went to the lost data centre, a client elsewhere keeps writing, so that recovery can be timed. */
function probesOf(
  decision: DecisionInput,
  { clients }: Scenario,
  lost: FailureDomain,
): Intervention[] {
  const survivors = clients.filter(({ host }) => !lost.hosts.includes(host));
  if (survivors.length === 0 || survivors.some(({ workload }) => workload)) return [];
  const gap = Math.max(SECOND / 2, decision.deadline + 1);
  const length = Math.floor((FAILURE_SPAN.to - FAILURE_SPAN.from) / gap);
  return Array.from({ length }, (_, i) => ({
    kind: 'invoke',
    at: FAILURE_SPAN.from + 1 + i * gap,
    client: survivors[0]!.id,
    act: { kind: 'change', key: probeKeyOf(decision), change: { kind: 'add', amount: 1 } },
  }));
}

/** `slowSite` is the data centre whose first replica the failure `slow` delays. */
export function interventionsOf(
  decision: DecisionInput,
  scenario: Scenario,
  { kind, affectedSites }: GridColumn,
  slowSite: number,
): Intervention[] {
  const { from, to } = FAILURE_SPAN;
  const place = placeOf(scenario, affectedSites[0] ?? slowSite);
  switch (kind) {
    case 'none':
      return [];
    case 'off':
      return cutOff(scenario, [place], FAILURE_SPAN);
    case 'apart':
      return apart(place, placeOf(scenario, affectedSites[1]!), FAILURE_SPAN);
    case 'slow': {
      const path = `fibres.${scenario.fibres.find(({ a }) => a === place.hosts[0])!.id}.extra`;
      return [
        { kind: 'set', at: from, path, value: SLOW_BY },
        { kind: 'set', at: to, path, value: 0 },
      ];
    }
    case 'storm': {
      const long = scenario.fibres.filter(
        ({ a }) => !scenario.hosts.some(({ site }) => site === a),
      );
      return [{ kind: 'storm', at: from, fibres: long.map(({ id }) => id), duration: to - from }];
    }
    case 'lost':
      return [
        ...cutOff(scenario, [place], FAILURE_SPAN).filter((one) => one.kind === 'cut'),
        ...place.hosts.map((host): Intervention => ({ kind: 'crash', at: DESTROYED_AT, host })),
        ...probesOf(decision, scenario, place),
      ].toSorted((a, b) => a.at - b.at);
  }
}
