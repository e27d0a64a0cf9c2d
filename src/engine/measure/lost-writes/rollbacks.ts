/**
 * Finds acknowledged writes that are lost because the log forked and they are not on the winning branch. Nothing is
 * cached, since the winner can change.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { ReplicaView } from '../../kernel/ports.ts';
import { INITIAL, parentOperation } from '../../model.ts';
import type { Micros, OperationId } from '../../model.ts';
import { branchOf, onSurvivingBranch } from '../branches.ts';
import type { ServiceCallHop } from '../call-paths.ts';
import type { LostWrite } from '../measures.ts';
import type { LiveRunState, World } from '../world.ts';

type Service = World['services'][number];

/** Caches each `LostWrite`, so that the worker can tell by identity which ones it has sent to the main thread. */
const described = new WeakMap<OperationRecord, LostWrite>();

function describe(write: OperationRecord): LostWrite {
  const { id: version, op, data = null, finishedAt: at } = write;
  const lost =
    described.get(write) ??
    ({ version, key: op.key, data, replacedBy: INITIAL, at, cause: 'rollback' } as const);
  described.set(write, lost);
  return lost;
}

/** Leaves out a replica that has missed a mode switch: its log is from before the switch, and lacks every later write. */
export const replicasOf = ({ slots }: Service, { replicas }: LiveRunState): ReplicaView[] =>
  slots.map((slot) => replicas[slot]!).filter(({ outdated }) => !outdated);

export const hasForked = (service: Service, watched: LiveRunState): boolean =>
  replicasOf(service, watched).some((replica) => branchOf(replica) > 0);

/** The client operations in the logs of the live replicas whose branch is losing. */
export function onLosingBranch(service: Service, watched: LiveRunState): OperationId[] {
  const all = replicasOf(service, watched);
  const surviving = onSurvivingBranch(all);
  return all
    .filter((replica) => replica.state && !surviving.includes(replica))
    .flatMap((replica) => replica.protocol.branches?.operations(replica, 0) ?? [])
    .map(parentOperation);
}

/**
 * Returns the writes to `service` since time `since` that were rolled back after its log forked. A write is rolled back
 * if no replica selected by `counted` has it on a branch that accepted it. A write made by another service is reported
 * as its client operation.
 */
export function rolledBack(
  service: Service,
  watched: LiveRunState,
  since: Micros,
  counted = onSurvivingBranch<ReplicaView>,
): LostWrite[] {
  if (!hasForked(service, watched)) return [];
  const { history, calls } = watched;
  const surviving = new Set<number>();
  const replicas = counted(replicasOf(service, watched));
  for (const branch of new Set(replicas.map(branchOf))) {
    const on = replicas.filter((replica) => branchOf(replica) === branch);
    const rejected = new Set(on.flatMap((one) => one.protocol.branches?.rejected?.(one) ?? []));
    for (const replica of on)
      for (const id of replica.protocol.branches?.operations(replica, 0) ?? [])
        if (!rejected.has(id)) surviving.add(id);
  }
  const isGone = (id: OperationId, to: string, askedAt: Micros): boolean =>
    to === service.name && askedAt >= since && !surviving.has(id);
  const isCallGone = ({ call, service: callee, askedAt, answer }: ServiceCallHop): boolean =>
    answer?.yes === true && isGone(call, callee, askedAt);
  const lost: LostWrite[] = [];
  for (let at = 0; at < history.length; at++) {
    const write = history.at(at)!;
    const { id, op, outcome } = write;
    if (op.f === 'read' || outcome === null) continue;
    const isOwnGone = outcome === 'ok' && isGone(id, write.service, write.invokedAt);
    if (isOwnGone || calls?.of(id).some(isCallGone)) lost.push(describe(write));
  }
  return lost;
}
