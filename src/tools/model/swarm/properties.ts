import { modeAt, modePreset, resolveServiceInMode } from '../../../engine/scenario/presets.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { hasCrdtKeys } from '../../../engine/scenario/kinds.ts';
import { CUSTOM_PROPERTIES } from './custom/properties.ts';
import { SWARM_RUN_END } from './draw.ts';
import { DYNAMO_PROPERTIES } from './dynamo/properties.ts';
import { NAKAMOTO_PROPERTIES } from './nakamoto/properties.ts';
import { PAYMENT_PROPERTIES, hasBankAccounts } from './raft/payment-properties.ts';
import type { SwarmConditions, SwarmProperty } from './property.ts';
import { RAFT_PROPERTIES } from './raft/properties.ts';
import { TENDERMINT_PROPERTIES } from './tendermint/properties.ts';

export const SWARM_PROPERTIES: readonly SwarmProperty[] = [
  ...RAFT_PROPERTIES,
  ...PAYMENT_PROPERTIES,
  ...DYNAMO_PROPERTIES,
  ...NAKAMOTO_PROPERTIES,
  ...TENDERMINT_PROPERTIES,
];

/** Returns the correctness properties that this scenario's configuration guarantees. */
export function applicableProperties(scenario: Scenario): {
  properties: readonly SwarmProperty[];
  conditions: SwarmConditions;
} {
  const mode = modeAt(scenario, [], 'main', SWARM_RUN_END);
  const service = resolveServiceInMode('main', scenario.services['main']!, mode);
  const faults = new Set(
    scenario.timeline.filter(({ at }) => at < SWARM_RUN_END).map(({ kind }) => kind),
  );
  const conditions = { scenario, service, faults };
  const pays = hasBankAccounts(scenario);
  const merges = hasCrdtKeys(service.settings);
  const properties = [...SWARM_PROPERTIES, ...CUSTOM_PROPERTIES].filter(
    ({ protocol, kind, given, merging, paying, afterSwitch }) =>
      protocol === service.protocol &&
      pays === (paying === true) &&
      (kind === 'liveness' || merges === (merging === true)) &&
      (afterSwitch === true || !faults.has('switch')) &&
      // Skip Raft's properties after a forced takeover, which deliberately gives up its guarantees.
      (modePreset(mode).agreesBy !== 'log' || !faults.has('takeover')) &&
      given(conditions),
  );
  return { properties, conditions };
}
