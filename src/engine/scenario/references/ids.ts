import type { ClientSettings, Scenario } from '../types.ts';

export interface ScenarioIds {
  readonly sites: ReadonlySet<string>;
  readonly fibres: ReadonlySet<string>;
  readonly hosts: ReadonlySet<string>;
  readonly clients: ReadonlyMap<string, ClientSettings>;
}

export function scenarioIdsOf(scenario: Scenario): ScenarioIds {
  return {
    sites: new Set(scenario.sites.map((site) => site.id)),
    fibres: new Set(scenario.fibres.map((fibre) => fibre.id)),
    hosts: new Set(scenario.hosts.map((host) => host.id)),
    clients: new Map(scenario.clients.map((client) => [client.id, client])),
  };
}
