import type { Micros, ReplicaId } from '../../model.ts';
import type { ProtocolSetup } from '../record.ts';
import { dynamoConfig } from './config.ts';
import type { DynamoConfig } from './types.ts';
import type { DynamoScenarioSettings } from './settings-schema.ts';

/**
 * Returns the replicas that only coordinate requests and store no data. With `coordinator:
 * 'outside'`, these are the replicas that clients contact.
 */
export const coordinatorOnlyReplicas = ({
  settings,
  asked,
}: Pick<ProtocolSetup, 'settings' | 'asked'>): readonly ReplicaId[] =>
  (settings as DynamoScenarioSettings).coordinator === 'outside' ? asked() : [];

export function resolveDynamoConfig(setup: ProtocolSetup): DynamoConfig {
  const { hosts, read, write, quorum, readRepair, initial, kindOf } = setup;
  // Leave out `commitLogInterval`, which configures the disk, not the protocol.
  const {
    commitLogInterval: _,
    coordinator,
    ...settings
  } = setup.settings as DynamoScenarioSettings;
  return dynamoConfig([...hosts.keys()], {
    ...settings,
    regions: setup.regions(),
    read,
    write,
    quorum,
    readRepair,
    initial,
    kindOf,
    salt: Math.floor(setup.draw('quorums') * 2 ** 32),
    outside: coordinatorOnlyReplicas(setup),
    membersCoordinate: coordinator === 'member',
    commitLog: resolveCommitLog(settings),
  });
}

/**
 * Returns the commit log's sync mode. It is always `batch` (sync before acknowledging) if staleness is tracked, because
 * staleness bounds assume that no acknowledged write is lost.
 */
function resolveCommitLog({
  reportsStaleness,
  maxAge,
  commitLog = 'batch',
}: DynamoScenarioSettings): DynamoConfig['commitLog'] {
  return reportsStaleness === true || maxAge !== undefined ? 'batch' : commitLog;
}

/** The default of Cassandra's commitlog_sync_period. */
const COMMIT_LOG_INTERVAL: Micros = 10_000_000;

/**
 * Returns how long an acknowledged write may stay unsynced. The result is 0 if writes are synced
 * before they are acknowledged.
 */
export function resolveSyncInterval({ settings }: ProtocolSetup): Micros {
  const { commitLogInterval = COMMIT_LOG_INTERVAL } = settings as DynamoScenarioSettings;
  return resolveCommitLog(settings) === 'periodic' ? commitLogInterval : 0;
}
