/** Collects the ids that a system may refer to, by kind of entity. */
import { DATA_KINDS } from '../datatypes/index.ts';
import { validIdsByFilterField } from '../reading/schema.ts';
import type { Scenario } from '../scenario/types.ts';
import { idsOf } from './reference-checks.ts';

type Ids = ReturnType<typeof validIdsByFilterField>;

export function knownIdsByKind(scenarios: readonly Scenario[]): Ids {
  const flows = scenarios
    .flatMap(({ services }) => Object.values(services))
    .flatMap(({ keys = {} }) => Object.values(keys))
    .flatMap(({ kind, flow = DATA_KINDS[kind].flow }) => flow ?? []);
  const calls = flows.flatMap((flow) => Object.keys(flow.calls));
  const more = {
    applied: calls,
    notApplied: calls,
    duplicated: calls,
    fibre: scenarios.flatMap(({ fibres }) => idsOf(fibres)),
    stage: flows.flatMap(({ stages }) => Object.keys(stages)),
    calls: flows.flatMap(({ calls }) => Object.values(calls).map(({ act }) => act)),
  };
  const distinct = Object.entries(more).map(([what, ids]) => [what, [...new Set(ids)]] as const);
  return new Map([...validIdsByFilterField(scenarios), ...distinct]);
}
