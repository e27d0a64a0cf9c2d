/**
 * Applies the default settings of the real systems, such as etcd and Cassandra (the `--as-shipped`
 * option). Each protocol lists these defaults in its upstream-defaults.ts. Changing a default
 * changes the results of runs, so it requires a new engine revision.
 */
import { PROTOCOLS } from '../protocol/index.ts';
import type { UpstreamDefault, UpstreamSettings, ProtocolRecord } from '../protocol/record.ts';
import { protocolSetup } from './protocol-setup.ts';
import { resolveService, protocolSettingsOf } from './presets.ts';
import type { Mode, Scenario, ServiceSettings } from './types.ts';

type Protocols = typeof PROTOCOLS;
type Row = Protocols[keyof Protocols]['originals'][number];
export type UpstreamDefaultId = Row['id'];

const RECORDS: readonly ProtocolRecord[] = Object.values(PROTOCOLS);

/** A default setting of a real system, with its id. `whose` names that system. */
export interface NamedUpstreamDefault extends UpstreamDefault {
  readonly id: UpstreamDefaultId;
  readonly whose: Row['whose'];
}

/**
 * The default settings of the real systems that the protocols model, such as etcd and Cassandra.
 */
export const UPSTREAM_DEFAULTS = Object.values(PROTOCOLS).flatMap(
  ({ originals }): readonly NamedUpstreamDefault[] => originals,
);

/**
 * Returns the path of each given setting within a service: `read`, `write`, or `<protocol>.<name>`
 * for the protocol-specific settings in `own`.
 */
const pathsOf = (
  protocol: string,
  { read, write, own = {} }: UpstreamSettings,
): readonly string[] => [
  ...(read === undefined ? [] : ['read']),
  ...(write === undefined ? [] : ['write']),
  ...Object.keys(own).map((name) => `${protocol}.${name}`),
];

const explicitPaths = (settings: ServiceSettings): readonly string[] =>
  RECORDS.flatMap(({ name }) =>
    pathsOf(name, { ...settings, own: protocolSettingsOf(settings, name) }),
  );

/** Returns `mode` and the first mode of each other protocol, since a run may switch protocol midway. */
function reachableModes(mode: Mode): readonly string[] {
  const firsts = RECORDS.flatMap(({ modes }) =>
    mode in modes ? [] : Object.keys(modes).slice(0, 1),
  );
  return [mode, ...firsts];
}

interface UpstreamDefaults {
  readonly id: UpstreamDefaultId;
  readonly protocol: string;
  readonly fields: UpstreamSettings;
}

function upstreamDefaultsFor(
  modes: readonly string[],
  scenario: Scenario,
  id: string,
): UpstreamDefaults[] {
  const service = resolveService(id, scenario.services[id]!);
  return RECORDS.flatMap(({ name, originals }) => {
    const setup = protocolSetup(service, scenario, { protocol: name });
    return originals
      .filter((original) => original.modes.some((mode) => modes.includes(mode)))
      .map(({ id: original, sets }) => ({
        id: original as UpstreamDefaultId,
        protocol: name,
        fields: (typeof sets === 'function' ? sets(setup) : sets) ?? {},
      }));
  });
}

/**
 * Applies the default settings of the real systems (such as etcd and Cassandra). The defaults come in groups of related
 * settings, and a group is skipped if the scenario sets any setting in it.
 */
export function withUpstreamDefaults(scenario: Scenario): Scenario {
  const services = Object.entries(scenario.services).map(([id, service]) => {
    const explicit = explicitPaths(service);
    const shipped = upstreamDefaultsFor(reachableModes(service.mode), scenario, id)
      .filter(
        ({ protocol, fields }) =>
          !pathsOf(protocol, fields).some((path) => explicit.includes(path)),
      )
      .reduce<ServiceSettings>(
        (all, { protocol, fields: { own, ...levels } }) => ({
          ...all,
          ...levels,
          ...(own && { [protocol]: { ...protocolSettingsOf(all, protocol), ...own } }),
        }),
        service,
      );
    return [id, shipped];
  });
  return { ...scenario, services: Object.fromEntries(services) };
}

/** A setting that the scenario sets explicitly, which `withUpstreamDefaults` therefore leaves unchanged. */
export interface OverriddenUpstreamDefault {
  readonly service: string;
  readonly original: UpstreamDefaultId;
  readonly path: string;
}

export function overriddenUpstreamDefaults(
  scenario: Scenario,
): readonly OverriddenUpstreamDefault[] {
  return Object.entries(scenario.services).flatMap(([service, settings]) => {
    const explicit = explicitPaths(settings);
    return upstreamDefaultsFor([settings.mode], scenario, service).flatMap(
      ({ id, protocol, fields }) =>
        pathsOf(protocol, fields)
          .filter((path) => explicit.includes(path))
          .map((path) => ({ service, original: id, path: `services.${service}.${path}` })),
    );
  });
}
