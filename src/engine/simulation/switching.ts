import { resolveServiceInMode } from '../scenario/presets.ts';
import type { Scenario } from '../scenario/types.ts';
import { hasFullEngine, getProtocolRecord } from './plain-parts.ts';
import type { EngineParts } from './plain-parts.ts';
import type { ModeSwitchResolver } from './resolve-intervention.ts';
import { createServiceRandomSource } from './topology.ts';

/**
 * Returns a function that prepares a switch of mode during a run. That function finds the new
 * protocol, and builds the transition that converts each replica to it.
 */
export function createModeSwitchResolver(
  scenario: Scenario,
  seed: number,
  parts: EngineParts,
): ModeSwitchResolver {
  return (id, mode, at) => {
    if (!hasFullEngine(parts)) throw new Error('modes are switched with the whole engine only');
    const service = resolveServiceInMode(id, scenario.services[id]!, mode, parts.rules);
    const draw = createServiceRandomSource(seed, Object.keys(scenario.services).indexOf(id));
    return {
      protocol: getProtocolRecord(parts, service.protocol),
      succeed: parts.succession(parts, service, scenario, draw, at),
    };
  };
}
