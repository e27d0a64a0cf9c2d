/** Hinted handoff for Paxos commits: a hint is stored for any replica that is down or does not acknowledge in time. */
import type { ReplicaId, VersionId } from '../../../model.ts';
import { isAlive } from '../failure-detector.ts';
import { hintFor } from '../hinted-handoff.ts';
import type { DynamoStep, DynamoVersion } from '../types.ts';

/** Starts waiting for `owners` to acknowledge a committed version. */
export function trackDelivery(
  step: DynamoStep,
  version: DynamoVersion,
  owners: readonly ReplicaId[],
): void {
  const { state, config, out } = step;
  if (!config.hintedHandoff) return;
  const others = owners.filter((owner) => owner !== state.self);
  for (const owner of others) if (!isAlive(state, owner)) hintFor(step, owner, version);
  const waiting = others.filter((owner) => isAlive(state, owner));
  if (waiting.length === 0) return;
  const { id } = version.value;
  state.paxos.deliveries.set(id, { version, waiting });
  out.setTimer(`paxos/commit/${id}`, config.writeTimeout, config.writeTimeout);
}

export function markCommitDelivered(
  { state, out }: DynamoStep,
  to: ReplicaId,
  id: VersionId,
): void {
  const { deliveries } = state.paxos;
  const delivery = deliveries.get(id);
  if (delivery === undefined) return;
  const waiting = delivery.waiting.filter((owner) => owner !== to);
  if (waiting.length > 0) {
    deliveries.set(id, { ...delivery, waiting });
  } else {
    deliveries.delete(id);
    out.cancelTimer(`paxos/commit/${id}`);
  }
}

export function onDeliveryTimeout(step: DynamoStep, id: VersionId): void {
  const { deliveries } = step.state.paxos;
  const delivery = deliveries.get(id);
  if (delivery === undefined) return;
  deliveries.delete(id);
  for (const owner of delivery.waiting) hintFor(step, owner, delivery.version);
}
