/**
 * Updates a scenario's strategies (named sets of settings) so that they stay valid after hosts are removed from a
 * service.
 */
import type { Scenario, Setting } from '../../../engine/internal.ts';
import { matchesId, renameInSetting, mapStrategySettings } from './strategies.ts';

function hostsUnder(draft: Scenario, all: readonly Setting[], service: string): readonly string[] {
  const set = all.findLast(({ path }) => path === `services.${service}.hosts`)?.value;
  return Array.isArray(set) ? set.map(String) : (draft.services[service]?.hosts ?? []);
}

/** True if the setting path points into a policy or policy rule that the edit removed. */
function isInLostRule(before: Scenario, after: Scenario, path: string): boolean {
  const [, id = '', field, , ruleId] = path.split('.');
  const was = before.services[id]?.policy;
  const now = after.services[id]?.policy;
  if (field !== 'policy' || !was) return false;
  const hasRule = ({ rules }: typeof was): boolean =>
    rules.some((policyRule) => policyRule.id === ruleId);
  return !now || (hasRule(was) && !hasRule(now));
}

/**
 * Completes a strategy's settings (`all`) so that every client uses a host of its own service. If a
 * client would use any other host, adds a setting that moves the client to the service's first
 * host.
 */
function withClientsHosted(draft: Scenario, all: readonly Setting[]): Setting[] {
  const newHosts = new Map<string, string>();
  for (const [index, client] of draft.clients.entries()) {
    const under = (field: 'service' | 'host'): string => {
      const set = all.findLast(({ path }) => {
        const [list, who = '', last] = path.split('.');
        const isOwn = matchesId(who, client.id) || who === String(index);
        return list === 'clients' && last === field && isOwn;
      });
      return String(set?.value ?? client[field]);
    };
    const hosts = hostsUnder(draft, all, under('service'));
    if (hosts[0] === undefined || hosts.includes(under('host'))) continue;
    newHosts.set(client.id, hosts[0]);
  }
  const moves = new Map<string, string>();
  for (const [id, host] of newHosts) {
    // If numbered clients such as `fan-1` and `fan-2` all move to the same host, write one setting
    // for `fan-*`. That saves settings, of which a strategy can hold only a limited number.
    const wildcard = id.replace(/-\d+$/, '-*');
    const group = draft.clients.filter((client) => matchesId(wildcard, client.id));
    const isShared = group.length > 1 && group.every((client) => newHosts.get(client.id) === host);
    moves.set(`clients.${isShared ? wildcard : id}.host`, host);
  }
  return [
    ...all.filter(({ path }) => !moves.has(path)),
    ...[...moves].map(([path, value]) => ({ path, value })),
  ];
}

/**
 * Updates the strategies after an edit has removed hosts. Drops references to those hosts, and
 * moves their clients to a remaining host.
 */
export function fitStrategiesToHosts(before: Scenario, after: Scenario): Scenario {
  const draft = mapStrategySettings(after, (setting, all) => {
    const [list, id = '', field] = setting.path.split('.');
    // In each strategy setting that changes a service, remove references to hosts that no longer
    // exist. Skip a setting that replaces the service's `hosts` list, because a strategy may use
    // that list to add hosts.
    if (list !== 'services' || field === 'hosts') return [setting];
    if (isInLostRule(before, after, setting.path)) return [];
    const hosts = hostsUnder(after, all, id);
    return renameInSetting(setting, 'hosts', (host) => (hosts.includes(host) ? host : null));
  });
  if (!draft.strategies) return draft;
  const all = Object.entries(draft.strategies);
  const strategies = all.map(([name, settings]) => [name, withClientsHosted(draft, settings)]);
  return { ...draft, strategies: Object.fromEntries(strategies) };
}
