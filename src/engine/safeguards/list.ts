/**
 * Lists the safeguards (protective features, such as Raft's pre-vote) of all protocols, and finds
 * out which of them a service has switched on.
 */
import { DYNAMO_SAFEGUARDS } from '../protocol/dynamo/safeguards.ts';
import { RAFT_SAFEGUARDS } from '../protocol/raft/safeguards.ts';
import type { Safeguard } from '../protocol/safeguard.ts';
import { protocolSettingsOf, resolveServiceInMode } from '../scenario/presets.ts';
import type { Mode, Scenario, Setting } from '../scenario/types.ts';

const BY_PROTOCOL = { raft: RAFT_SAFEGUARDS, dynamo: DYNAMO_SAFEGUARDS };

export type SafeguardId = (typeof BY_PROTOCOL)[keyof typeof BY_PROTOCOL][number]['id'];

interface ListedSafeguard extends Safeguard {
  readonly id: SafeguardId;
  readonly hiddenBy?: readonly SafeguardId[];
  readonly protocol: string;
}

export const SAFEGUARDS = Object.entries(BY_PROTOCOL).flatMap(([protocol, safeguards]) =>
  safeguards.map((safeguard): ListedSafeguard => ({ ...safeguard, protocol })),
);

/**
 * Identifies the service whose safeguards are meant. `mode` is needed only if the service has
 * switched mode during the run.
 */
export interface SafeguardScope {
  readonly service: string;
  readonly mode?: Mode | undefined;
}

export interface SafeguardState extends Pick<ListedSafeguard, 'id' | 'hiddenBy' | 'upstream'> {
  readonly isOn: boolean;
  /** The setting changes that toggle the safeguard. A value of null removes the setting. */
  readonly toggle: readonly { readonly path: string; readonly value: Setting['value'] | null }[];
}

/**
 * Returns the safeguards that are relevant under the service's settings, each with its on/off
 * state.
 */
export function safeguardsOf(
  { services }: Pick<Scenario, 'services'>,
  { service: name, mode }: SafeguardScope,
): SafeguardState[] {
  const settings = services[name];
  if (!settings) return [];
  const service = resolveServiceInMode(name, settings, mode ?? settings.mode);
  const own = protocolSettingsOf(settings, service.protocol) as never;
  return SAFEGUARDS.flatMap((safeguard) => {
    const isOn = safeguard.protocol === service.protocol ? safeguard.isOn(own, service) : null;
    if (isOn === null) return [];
    const toggle = Object.entries(safeguard[isOn ? 'off' : 'on'](own)).map(([field, value]) => ({
      path: `services.${name}.${field}`,
      value,
    }));
    return { ...safeguard, isOn, toggle };
  });
}

/** Returns true if the injected bug called `name` merely switches a safeguard off. */
export const isSafeguardBug = (name: string): boolean => SAFEGUARDS.some(({ bug }) => bug === name);
