/**
 * Implements hinted handoff for Paxos commits. If a replica is down or does not acknowledge a
 * commit in time, the committed version is stored as a hint and delivered later.
 */
import type { ReplicaId, VersionId } from '../../../model.ts';
import { isAlive } from '../failure-detector.ts';
import { storeHintIfWithinWindow } from '../hinted-handoff.ts';
import type { DynamoStep, DynamoVersion } from '../types.ts';

/** Starts waiting for `owners` to acknowledge a committed version. */
export function trackCommitDelivery(
  step: DynamoStep,
  version: DynamoVersion,
  owners: readonly ReplicaId[],
): void {
  const { state, config, out } = step;
  if (!config.hintedHandoff) return;
  const others = owners.filter((owner) => owner !== state.self);
  for (const owner of others)
    if (!isAlive(state, owner)) storeHintIfWithinWindow(step, owner, version);
  const awaitedReplicas = others.filter((owner) => isAlive(state, owner));
  if (awaitedReplicas.length === 0) return;
  const { id } = version.value;
  state.paxos.pendingCommits.set(id, { version, awaitedReplicas });
  out.setTimer(`paxos/commit/${id}`, config.writeTimeout, config.writeTimeout);
}

export function markCommitDelivered(
  { state, out }: DynamoStep,
  to: ReplicaId,
  id: VersionId,
): void {
  const { pendingCommits } = state.paxos;
  const delivery = pendingCommits.get(id);
  if (delivery === undefined) return;
  const awaitedReplicas = delivery.awaitedReplicas.filter((owner) => owner !== to);
  if (awaitedReplicas.length > 0) {
    pendingCommits.set(id, { ...delivery, awaitedReplicas });
  } else {
    pendingCommits.delete(id);
    out.cancelTimer(`paxos/commit/${id}`);
  }
}

/** Stores hints for the replicas that have not acknowledged the committed version `id` in time. */
export function onCommitDeliveryTimeout(step: DynamoStep, id: VersionId): void {
  const { pendingCommits } = step.state.paxos;
  const delivery = pendingCommits.get(id);
  if (delivery === undefined) return;
  pendingCommits.delete(id);
  for (const owner of delivery.awaitedReplicas)
    storeHintIfWithinWindow(step, owner, delivery.version);
}
