import { checkIds, unknownReferenceFailure } from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { validationFailure } from '../../validation/problem.ts';
import type { ValueUnit } from '../../datatypes/board/units.ts';
import { DATA_KINDS } from '../../datatypes/index.ts';
import type { DataKindName } from '../../datatypes/index.ts';
import type { DataKind } from '../../datatypes/record.ts';
import { PROTOCOLS } from '../../protocol/index.ts';
import type { ProtocolRecord } from '../../protocol/record.ts';
import { actionSpecsOfKey } from '../key-operations.ts';
import { checkFlow } from './flows.ts';
import { checkPolicy } from './policies.ts';
import { protocolSetup } from '../protocol-setup.ts';
import type { ScenarioIds } from './ids.ts';
import { resolveServices } from '../presets.ts';
import type { KeySettings, Scenario } from '../types.ts';
import { dataKindLookupFor } from '../built-in-kinds.ts';

/** The units allowed for each data type. Types that are not listed have no unit. */
const UNITS_OF: Partial<Record<DataKindName, readonly ValueUnit[]>> = {
  board: ['minutes', 'platform', 'score'],
  counter: ['likes', 'seats', 'pieces'],
  shares: ['likes', 'seats'],
  account: ['count'],
  ledger: ['count', 'seats'],
};

const RECORDS: readonly ProtocolRecord[] = Object.values(PROTOCOLS);

export function checkServices(scenario: Scenario, known: ScenarioIds): ValidationFailure | null {
  for (const service of resolveServices(scenario)) {
    const path = `services.${service.id}`;
    const unknownId = checkIds(service.hosts, known.hosts, 'host', `${path}.hosts`);
    if (unknownId) return unknownId;
    const names = Object.keys(service.initial);
    const group = Object.keys(service.settings.keys ?? {}).find(
      (prefix) => !names.some((key) => key.startsWith(prefix)),
    );
    if (group !== undefined) return unknownReferenceFailure('key', group, `${path}.keys.${group}`);
    const begun = names.find(
      (key) => service.initial[key] !== 0 && actionSpecsOfKey(service.settings, key).length > 0,
    );
    if (begun !== undefined) {
      const parameters = { expected: '0', received: service.initial[begun]! };
      return validationFailure('out-of-range', `${path}.initial.${begun}`, parameters);
    }
    for (const [prefix, keys] of Object.entries(service.settings.keys ?? {})) {
      const misfit = checkKind(keys, `${path}.keys.${prefix}`);
      if (misfit) return misfit;
    }
    // Check the settings of every protocol that the service runs or can be switched to.
    const kindOf = dataKindLookupFor(service.settings);
    for (const { name, check, enter } of RECORDS) {
      if (!enter && name !== service.protocol) continue;
      const problem = check(protocolSetup(service, scenario, { protocol: name, kindOf }), path);
      if (problem) return problem;
    }
    const failure = checkPolicy(
      service.settings,
      protocolSetup(service, scenario, { kindOf }),
      path,
    );
    if (failure) return failure;
  }
  return null;
}

function checkKind(
  { kind, join = 'last-writer', unit, limit, every, idempotent, flow }: KeySettings,
  path: string,
): ValidationFailure | null {
  const takesLimit = kind === 'ledger' || (kind === 'terminal' && limit !== 'share');
  const foreign = (field: string) =>
    validationFailure('contradicts', `${path}.${field}`, { with: `${path}.kind` });
  if (limit !== undefined && !takesLimit) return foreign('limit');
  if (every !== undefined && kind !== 'clearing') return foreign('every');
  if (idempotent !== undefined && kind !== 'account') return foreign('idempotent');
  if (flow && kind !== 'flow') return foreign('flow');
  if (!flow && kind === 'flow') return validationFailure('missing', `${path}.flow`);
  const wrong = flow && checkFlow(flow, `${path}.flow`);
  if (wrong) return wrong;
  const { join: merges, siblings, greatest }: DataKind = DATA_KINDS[kind];
  // List the conflict resolution methods (`joins`) that this data type allows. The `shares` type
  // splits a stock of items among the replicas. It cannot use last-write-wins, which would lose
  // sales and so oversell.
  const joins = [
    ...(kind === 'shares' ? [] : ['last-writer']),
    ...(merges ? ['merge'] : []),
    ...(siblings ? ['siblings'] : []),
    ...(greatest ? ['greatest'] : []),
  ];
  if (!joins.includes(join))
    return validationFailure('out-of-range', `${path}.join`, {
      expected: joins.join(' | '),
      received: join,
    });
  if (unit === undefined) return null;
  const units = UNITS_OF[kind];
  if (!units) return foreign('unit');
  return units.includes(unit)
    ? null
    : validationFailure('out-of-range', `${path}.unit`, {
        expected: units.join(' | '),
        received: unit,
      });
}
