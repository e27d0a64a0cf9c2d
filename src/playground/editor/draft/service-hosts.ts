/** Updates the host names in a service's settings when hosts are renamed or removed. */
import type { ServiceSettings } from '../../../engine/internal.ts';
import type { IdRenamer } from './strategies.ts';

type Rule = NonNullable<ServiceSettings['policy']>['rules'][number];

/** Paths of the service settings that map host ids to values. */
export const HOST_KEYED_PATHS = ['raft.start', 'raft.shipEvery', 'nakamoto.hashPower'];
const HOST_LISTS = ['raft.members', 'tendermint.byzantine'];

const renameAll = (ids: readonly string[], rename: IdRenamer): string[] =>
  ids.flatMap((id) => rename(id) ?? []);

/**
 * Renames the hosts in a policy rule. If one of the rule's host lists becomes empty, returns [] so
 * that the rule is dropped.
 */
function renameInRule(rule: Rule, rename: IdRenamer): Rule[] {
  const hosts = rule.hosts && renameAll(rule.hosts, rename);
  const members = rule.members && renameAll(rule.members, rename);
  const silent = Array.isArray(rule.when?.silent) ? renameAll(rule.when.silent, rename) : undefined;
  if ([hosts, members, silent].some((list) => list?.length === 0)) return [];
  const when = silent && { when: { ...rule.when, silent } };
  return [{ ...rule, ...(hosts && { hosts }), ...(members && { members }), ...when }];
}

export function renameHostsInService(service: ServiceSettings, rename: IdRenamer): ServiceSettings {
  const { policy, ...rest } = service;
  const next: Record<string, unknown> = { ...rest, hosts: renameAll(service.hosts, rename) };
  for (const path of [...HOST_KEYED_PATHS, ...HOST_LISTS]) {
    const [group = '', field = ''] = path.split('.');
    const settings = next[group] as Record<string, object | undefined> | undefined;
    const value = settings?.[field];
    if (!value) continue;
    const now = Array.isArray(value)
      ? renameAll(value, rename)
      : Object.fromEntries(
          Object.entries(value).flatMap(([host, hostValue]) =>
            renameAll([host], rename).map((id) => [id, hostValue]),
          ),
        );
    next[group] = { ...settings, [field]: now };
  }
  const rules = policy?.rules.flatMap((rule) => renameInRule(rule, rename)) ?? [];
  if (rules.length > 0) next['policy'] = { ...policy, rules };
  return next as unknown as ServiceSettings;
}
