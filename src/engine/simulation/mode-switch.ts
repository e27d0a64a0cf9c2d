import type { ModeSwitchContext } from '../datatypes/record.ts';
import type { ModeTransition, ReplicaAfterSwitch } from '../kernel/spec.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { HeldVersion, Micros } from '../model.ts';
import type { ProtocolSetup } from '../protocol/record.ts';
import { protocolSetup } from '../scenario/protocol-setup.ts';
import { getProtocolRecord } from './plain-parts.ts';
import type { FullEngineParts } from './plain-parts.ts';
import type { ResolvedService } from '../scenario/presets.ts';
import type { Scenario } from '../scenario/types.ts';

/** Converts a replica's stored values for a new consistency mode, using each data type's `move` hook. */
function migrateVersions(
  versions: readonly HeldVersion[],
  { kindOf, initial }: ProtocolSetup,
  moving: ModeSwitchContext,
): readonly HeldVersion[] {
  const keys = Object.keys(initial).filter((key) => kindOf(key).move);
  if (keys.length === 0) return versions;
  const others = versions.filter(({ key }) => !keys.includes(key));
  const own = keys.map((key): HeldVersion => {
    const kind = kindOf(key);
    const held = versions.find((version) => version.key === key);
    const value = held?.value ?? { id: INITIAL_VERSION_ID, ...kind.initial(initial[key]!) };
    // A key that was never written gets a placeholder timestamp, which CRDTs ignore.
    const version = held ?? { key, stamp: [0, 0] as const };
    return { ...version, value: { ...value, ...kind.move!(value, moving) } };
  });
  return [...others, ...own];
}

/**
 * Builds the function that moves a replica to a new consistency mode at time `at`. `service` must
 * already have the settings of the new mode.
 */
export type ModeTransitionFactory = (
  parts: FullEngineParts,
  service: ResolvedService,
  scenario: Scenario,
  draw: ProtocolSetup['draw'],
  at: Micros,
) => ModeTransition;

export const createModeTransition: ModeTransitionFactory = (parts, service, scenario, draw, at) => {
  const kindOf = parts.kindsOf(service.settings);
  const now = protocolSetup(service, scenario, { draw, kindOf });
  const { enter, agreesBy: to } = getProtocolRecord(parts, service.protocol);
  // The non-null assertion is safe: scenario validation allows a mode switch only to a protocol that defines `enter`.
  const entering = enter!(now, at);
  const withPolicy = (next: ReplicaAfterSwitch): ReplicaAfterSwitch => ({
    ...next,
    protocol: parts.policies.wrap(next.protocol, service.settings),
  });
  return (was) => {
    const before = was.protocol.name;
    if (before === service.protocol) return entering.again && withPolicy(entering.again);
    const previousSetup = protocolSetup(service, scenario, { protocol: before, draw, kindOf });
    const versions = getProtocolRecord(parts, before).leave(was, previousSetup);
    const moving = { replica: was.id, replicaCount: now.hosts.length, since: at, to };
    return withPolicy(entering.from(was.id, migrateVersions(versions, now, moving)));
  };
};
