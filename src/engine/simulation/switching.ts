import { resolveServiceInMode } from '../scenario/presets.ts';
import type { Scenario } from '../scenario/types.ts';
import { hasFullEngine, getProtocolRecord } from './plain-parts.ts';
import type { EngineParts } from './plain-parts.ts';
import type { ModeSwitchResolver } from './resolve-intervention.ts';
import { createServiceRandomSource } from './topology.ts';

/**
 * Returns a `ModeSwitchResolver`, which prepares a service's switch to another mode during a run.
 * The resolver finds the new protocol, and builds the function that converts each replica to that
 * protocol.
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
