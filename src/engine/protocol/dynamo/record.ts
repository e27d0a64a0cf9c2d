import { newestVersionPerKey } from '../../causality/stamp.ts';
import type { ProtocolSetup, ProtocolRecord } from '../record.ts';
import { localStalenessBound, tracksStaleness } from './staleness-bounds.ts';
import { dynamoProtocol as protocol } from './dynamo.ts';
import { journalAfterSwitchToDynamo } from './inherit.ts';
import { inspectDynamo } from './inspect.ts';
import { isCrdtVersion } from './crdt-versions.ts';
import { DYNAMO_MODES } from './modes.ts';
import { DYNAMO_UPSTREAM_DEFAULTS } from './upstream-defaults.ts';
import { readWriteAbilityOf, preferenceListForConfig } from './quorum-math.ts';
import { newestVersionOf } from './store.ts';
import type { DynamoConfig, DynamoState, DynamoVersion } from './types.ts';
import { resolveDynamoConfig, resolveSyncInterval } from './resolve-config.ts';
import { validateDynamoSettings, dynamoSettingsSchema } from './settings-schema.ts';
import type { DynamoScenarioSettings } from './settings-schema.ts';

/** The factor by which random jitter can lengthen the anti-entropy interval. */
const MAX_JITTER_FACTOR = 1.25;

/**
 * Returns an upper bound on the time that the replicas need to converge after the last fault has
 * ended.
 */
function convergenceBound({
  antiEntropyInterval,
  hintedHandoff,
  hintInterval,
  writeTimeout,
  members,
  heartbeat,
  suspectAfter,
  readRepair,
}: DynamoConfig): number {
  const noticed = heartbeat + suspectAfter;
  // The longest delay before a hint (a missed write) is sent: the write must time out, and then up
  // to one `hintInterval` passes.
  const hints = hintedHandoff ? writeTimeout + hintInterval : 0;
  // Anti-entropy visits one peer per round, so comparing with all of them takes `members.length - 1` rounds.
  const compared = MAX_JITTER_FACTOR * antiEntropyInterval * (members.length - 1);
  if (hints + compared === 0) return readRepair === 'off' ? noticed : Infinity;
  return noticed + hints + compared;
}

function ownersOf(setup: ProtocolSetup, key: string): readonly number[] {
  const { n, perRegion, coordinator } = setup.settings as DynamoScenarioSettings;
  const everywhere = n === undefined && perRegion === undefined && coordinator !== 'outside';
  return everywhere
    ? [...setup.hosts.keys()]
    : preferenceListForConfig(resolveDynamoConfig(setup), key).owners;
}

/**
 * Describes Dynamo to the rest of the engine: its modes and settings, and how to build, inspect and
 * switch its replicas.
 */
export const dynamoProtocolRecord = {
  name: protocol.name,
  agreesBy: protocol.agreesBy,
  modes: DYNAMO_MODES,
  settings: dynamoSettingsSchema,
  check: validateDynamoSettings,
  originals: DYNAMO_UPSTREAM_DEFAULTS,
  build: (setup) => {
    const config = resolveDynamoConfig(setup);
    const syncInterval = resolveSyncInterval(setup);
    return { protocol, configs: setup.hosts.map(() => config), syncInterval };
  },
  inside: (state) => inspectDynamo(state as DynamoState),
  owners: ownersOf,
  deciders: ownersOf,
  abilities: (setup, key, joined) => {
    const config = resolveDynamoConfig(setup);
    const walk = preferenceListForConfig(config, key);
    return joined.map((member) =>
      readWriteAbilityOf(config, walk, member, (replica) => joined.includes(replica)),
    );
  },
  age: (setup, state, monotonicNow) => {
    const config = resolveDynamoConfig(setup);
    if (!tracksStaleness(config)) return undefined;
    const age = localStalenessBound({ state: state as DynamoState, monotonicNow });
    if (age > config.maxAge) return null;
    return config.reportsStaleness && age < Infinity ? age : undefined;
  },
  heartbeat: (setup) => resolveDynamoConfig(setup).heartbeat,
  settles: (setup) => convergenceBound(resolveDynamoConfig(setup)),
  withLevels: (config, { read, write }) => ({
    ...config,
    ...(read && { read }),
    ...(write && { write }),
  }),
  leave: (was, setup) => {
    const hints = was.protocol.hintsFor(was.state!).map(({ version }) => version);
    const all = [...was.protocol.versions(was.state!), ...hints] as DynamoVersion[];
    const chosen = newestVersionPerKey(all.filter((version) => !isCrdtVersion(version)));
    const merging = all.filter(isCrdtVersion);
    const keys = [...new Set(merging.map(({ key }) => key))];
    const joined = keys.map((key) =>
      newestVersionOf(
        merging.filter((version) => version.key === key),
        resolveDynamoConfig(setup),
      ),
    );
    return [...chosen, ...joined];
  },
  enter: (setup, at) => {
    const config = resolveDynamoConfig(setup);
    const successor = { protocol, config, syncInterval: resolveSyncInterval(setup) };
    return {
      again: { ...successor, journal: null },
      from: (replica, versions) => ({
        ...successor,
        journal: journalAfterSwitchToDynamo(replica, config, versions, at),
      }),
    };
  },
} satisfies ProtocolRecord<DynamoScenarioSettings>;
