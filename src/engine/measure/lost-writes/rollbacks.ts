/**
 * Finds the acknowledged writes that a fork of a replicated log has rolled back. These are the
 * writes that are missing from the winning branch. The list is computed anew each time, because the
 * winning branch can change.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { ReplicaView } from '../../kernel/ports.ts';
import { INITIAL_VERSION_ID, parentOperationId } from '../../model.ts';
import type { Micros, OperationId } from '../../model.ts';
import { branchRankOf, replicasOnSurvivingBranch } from '../branches.ts';
import type { ServiceCallHop } from '../call-paths.ts';
import type { LostWrite } from '../measures.ts';
import type { LiveRunState, IndexedScenario } from '../world.ts';

type Service = IndexedScenario['services'][number];

/**
 * Caches the `LostWrite` object of each rolled-back write. The Web Worker compares these objects by
 * identity to tell which ones it has already sent to the main thread.
 */
const described = new WeakMap<OperationRecord, LostWrite>();

function describe(write: OperationRecord): LostWrite {
  const { id: version, op, data = null, finishedAt: at } = write;
  const lost =
    described.get(write) ??
    ({
      version,
      key: op.key,
      data,
      replacedBy: INITIAL_VERSION_ID,
      at,
      cause: 'rollback',
    } as const);
  described.set(write, lost);
  return lost;
}

/**
 * Returns a service's replicas, except those that have missed a mode switch. The log of such a
 * replica is from before the switch, and lacks every later write.
 */
export const replicasInCurrentMode = (
  { slots }: Service,
  { replicas }: LiveRunState,
): ReplicaView[] => slots.map((slot) => replicas[slot]!).filter(({ outdated }) => !outdated);

export const hasForked = (service: Service, watched: LiveRunState): boolean =>
  replicasInCurrentMode(service, watched).some((replica) => branchRankOf(replica) > 0);

/** Returns the client operations in the logs of the live replicas that are on a losing branch. */
export function operationsOnLosingBranches(service: Service, watched: LiveRunState): OperationId[] {
  const all = replicasInCurrentMode(service, watched);
  const surviving = replicasOnSurvivingBranch(all);
  return all
    .filter((replica) => replica.state && !surviving.includes(replica))
    .flatMap((replica) => replica.protocol.branches?.operations(replica, 0) ?? [])
    .map(parentOperationId);
}

/**
 * Returns the writes to `service` that were rolled back because its log forked. Only writes from
 * the time `since` onwards are considered.
 *
 * `selectReplicas` picks the replicas whose logs count, by default those on the winning branch. A
 * write survives if it is in one of these logs, unless that log's branch rejected the write.
 *
 * A rolled-back write may have been a call from another service. The result then lists the client
 * operation that caused the call.
 */
export function findRolledBackWrites(
  service: Service,
  watched: LiveRunState,
  since: Micros,
  selectReplicas = replicasOnSurvivingBranch<ReplicaView>,
): LostWrite[] {
  if (!hasForked(service, watched)) return [];
  const { history, calls } = watched;
  const surviving = new Set<number>();
  const replicas = selectReplicas(replicasInCurrentMode(service, watched));
  for (const branch of new Set(replicas.map(branchRankOf))) {
    const on = replicas.filter((replica) => branchRankOf(replica) === branch);
    const rejected = new Set(
      on.flatMap((replica) => replica.protocol.branches?.rejected?.(replica) ?? []),
    );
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
