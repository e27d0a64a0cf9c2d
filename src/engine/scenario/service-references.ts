/** Services: their hosts exist, and what is set of each protocol fits them. */
import { checkIds, unknown } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { refused } from '../format/problem.ts';
import type { Unit } from '../data/board/units.ts';
import { KINDS } from '../data/index.ts';
import type { KindName } from '../data/index.ts';
import type { Kind } from '../data/record.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import type { ProtocolRecord } from '../protocol/record.ts';
import { actsOf } from './acts.ts';
import { checkFlow } from './flow-references.ts';
import { groundOf } from './ground.ts';
import type { Names } from './names.ts';
import { resolveServices } from './presets.ts';
import type { KeySettings, Scenario } from './types.ts';

/** What people announce, and what they add to and take from; nothing else has a unit. */
const UNITS_OF: Partial<Record<KindName, readonly Unit[]>> = {
  board: ['minutes', 'platform'],
  counter: ['likes', 'seats'],
  shares: ['likes', 'seats'],
};

const RECORDS: readonly ProtocolRecord[] = Object.values(PROTOCOLS);

export function checkServices(scenario: Scenario, known: Names): Refused | null {
  for (const service of resolveServices(scenario)) {
    const path = `services.${service.id}`;
    const strange = checkIds(service.hosts, known.hosts, 'host', `${path}.hosts`);
    if (strange) return strange;
    const names = Object.keys(service.initial);
    const group = Object.keys(service.settings.keys ?? {}).find(
      (beginning) => !names.some((key) => key.startsWith(beginning)),
    );
    if (group !== undefined) return unknown('key', group, `${path}.keys.${group}`);
    const begun = names.find(
      (key) => service.initial[key] !== 0 && actsOf(service.settings, key).length > 0,
    );
    if (begun !== undefined) {
      const parameters = { expected: '0', received: service.initial[begun]! };
      return refused('out-of-range', `${path}.initial.${begun}`, parameters);
    }
    for (const [beginning, keys] of Object.entries(service.settings.keys ?? {})) {
      const misfit = checkKind(keys, `${path}.keys.${beginning}`);
      if (misfit) return misfit;
    }
    // Those that do not run it now may come to: its mode can be switched.
    for (const { name, check } of RECORDS) {
      const problem = check(groundOf(service, scenario, { protocol: name }), path);
      if (problem) return problem;
    }
  }
  return null;
}

/** Only what its kind of data can do with two versions, and counts. */
function checkKind(
  { kind, join = 'last-writer', unit, limit, every, flow }: KeySettings,
  path: string,
): Refused | null {
  const takesLimit = kind === 'ledger' || (kind === 'terminal' && limit !== 'share');
  if (limit !== undefined && !takesLimit)
    return refused('contradicts', `${path}.limit`, { with: `${path}.kind` });
  if (every !== undefined && kind !== 'clearing')
    return refused('contradicts', `${path}.every`, { with: `${path}.kind` });
  if (flow && kind !== 'flow')
    return refused('contradicts', `${path}.flow`, { with: `${path}.kind` });
  if (!flow && kind === 'flow') return refused('missing', `${path}.flow`);
  const wrong = flow && checkFlow(flow, `${path}.flow`);
  if (wrong) return wrong;
  const { join: merges, siblings, greatest }: Kind = KINDS[kind];
  // Shares that overwrite each other forget what was sold, and sell it again.
  const joins = [
    ...(kind === 'shares' ? [] : ['last-writer']),
    ...(merges ? ['merge'] : []),
    ...(siblings ? ['siblings'] : []),
    ...(greatest ? ['greatest'] : []),
  ];
  if (!joins.includes(join))
    return refused('out-of-range', `${path}.join`, { expected: joins.join(' | '), received: join });
  if (unit === undefined) return null;
  const units = UNITS_OF[kind];
  if (!units) return refused('contradicts', `${path}.unit`, { with: `${path}.kind` });
  return units.includes(unit)
    ? null
    : refused('out-of-range', `${path}.unit`, { expected: units.join(' | '), received: unit });
}
