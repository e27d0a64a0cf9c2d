/**
 * The default Dynamo settings. The timeouts, hint window, read repair and fanout match Cassandra's.
 * upstream-defaults.ts lists the settings that differ.
 */
import { SECOND } from '../../model.ts';
import type { DataKindLookup } from '../../datatypes/record.ts';
import { walletKindForEveryKey } from '../../datatypes/wallet/record.ts';
import type { ReplicaId } from '../../model.ts';
import type { DynamoConfig } from './types.ts';

/**
 * The delay before a coordinator hedges, which means sending a slow request to every live replica
 * that has not answered. The delay is longer than a round trip on the built-in city and country
 * networks, so a request is seldom hedged unless there is a fault.
 */
export const HEDGE_DELAY_MICROS = SECOND / 10;

const DEFAULTS = {
  read: 'QUORUM',
  write: 'QUORUM',
  quorum: 'strict',
  readRepair: 'blocking',
  initial: {},
  kindOf: walletKindForEveryKey,
  perRegion: null,
  hintedHandoff: true,
  hintInterval: SECOND,
  handOffAt: 'return',
  hintWindow: 3 * 3600 * SECOND,
  antiEntropyInterval: 2 * SECOND,
  writeTimeout: 2 * SECOND,
  readTimeout: 5 * SECOND,
  heartbeat: SECOND / 10,
  suspectAfter: (3 * SECOND) / 10,
  timestampSource: 'coordinator',
  rawTimestamps: false,
  readFanout: 'quorum',
  writeFanout: 'all',
  salt: 0,
  outside: [],
  membersCoordinate: false,
  speculativeRetry: 0,
  hedgeAfter: 0,
  commitLog: 'batch',
  reportsStaleness: false,
  maxAge: Infinity,
} as const satisfies Omit<DynamoConfig, 'members' | 'regions' | 'n'>;

function withInjectedBug({ kindOf, bug }: Pick<DynamoConfig, 'kindOf' | 'bug'>): DataKindLookup {
  if (bug === undefined) return kindOf;
  return (key) => {
    const kind = kindOf(key);
    const override = kind.join && kind.mistakes?.[bug];
    return override ? { ...kind, ...override } : kind;
  };
}

/**
 * Returns a complete configuration, with defaults for the settings that are not given. By default
 * there is one region, and `n` is the number of members that store data.
 */
export function dynamoConfig(
  members: readonly ReplicaId[],
  given: Partial<Omit<DynamoConfig, 'members'>> = {},
): DynamoConfig {
  const n = members.length - (given.outside ?? []).length;
  const config = { ...DEFAULTS, regions: members.map(() => ''), n, ...given, members };
  return { ...config, kindOf: withInjectedBug(config) };
}
