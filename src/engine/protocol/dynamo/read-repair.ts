import type { OperationId, ReplicaId } from '../../model.ts';
import { isCrdtVersion } from './crdt-versions.ts';
import { applyVersion, newestVersionOf, wouldUpdate } from './store.ts';
import type { DynamoConfig, ReadAnswer, DynamoStep, DynamoVersion } from './types.ts';

export function findStaleReplicas(
  answers: readonly ReadAnswer[],
  config: DynamoConfig,
): { readonly newest: DynamoVersion; readonly stale: readonly ReplicaId[] } {
  const beats = (a: DynamoVersion, b: DynamoVersion): boolean =>
    config.bug === 'repair-writes-older' ? wouldUpdate(b, a, config) : wouldUpdate(a, b, config);
  const versions = answers.map(({ version }) => version);
  const newest = versions.some(isCrdtVersion)
    ? newestVersionOf(versions, config)
    : versions.reduce((best, version) => (beats(version, best) ? version : best));
  const stale = answers.filter(({ version }) => beats(newest, version)).map(({ from }) => from);
  return { newest, stale };
}

/**
 * Writes `newest` to the `stale` replicas. Returns the replicas that were sent a message, which
 * excludes this replica. `operation` is the read that waits for their acknowledgements, or 0 if
 * none are needed.
 */
export function sendReadRepair(
  step: DynamoStep,
  newest: DynamoVersion,
  stale: readonly ReplicaId[],
  operation: OperationId,
): readonly ReplicaId[] {
  if (stale.length === 0) return stale;
  const { state, out } = step;
  const version = withRepairStamp(step, newest);
  out.note({
    kind: 'read-repaired',
    key: version.key,
    version: version.value.id,
    replicas: stale,
  });
  const others = stale.filter((replica) => replica !== state.self);
  if (others.length < stale.length) applyRepair(step, version);
  for (const replica of others) out.send(replica, { kind: 'read-repair', operation, version });
  return others;
}

export function onReadRepair(
  step: DynamoStep,
  from: ReplicaId,
  operation: OperationId,
  version: DynamoVersion,
): void {
  applyRepair(step, version);
  if (operation !== 0) step.out.send(from, { kind: 'read-repair-ack', operation });
}

/** Applies a repair. The injected bug `repair-writes-older` overwrites even a newer version. */
const applyRepair = (step: DynamoStep, version: DynamoVersion): void =>
  applyVersion(step, version, step.config.bug === 'repair-writes-older');

/** Returns `version` unchanged, unless an injected bug makes read repair give it a new timestamp. */
function withRepairStamp(
  { state, config, now }: DynamoStep,
  version: DynamoVersion,
): DynamoVersion {
  if (config.bug !== 'read-repair-writes-new-stamp') return version;
  return { ...version, stamp: [now, state.self] };
}
