/**
 * Builds the violations that the live linearizability checker reports. Each violation carries its
 * proof: a few operations, with ordering constraints (edges) that no total order can satisfy. The
 * sentences that explain a violation to the user are built in ui/wording/.
 */
import type { HistoryEvent } from '../history/history.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { OperationId, VersionId } from '../model.ts';
import type { RetiredVersion } from './retired-versions.ts';
import type { EdgeReason, Violation } from './verdict.ts';
import type { ChainBlock, VersionCluster } from './zones.ts';

export type EvidenceEdge = readonly [from: OperationId, to: OperationId, why: EdgeReason];

function violation(
  event: HistoryEvent,
  kind: Violation['kind'],
  versions: readonly VersionId[],
  edges: readonly EvidenceEdge[],
): Violation {
  // Drop edges from an operation to itself, and edges to id 0. That id stands for the initial value
  // or a discarded version, not for a real operation.
  const real = edges.filter(([from, to]) => from !== to && to !== 0);
  const operations = new Set([...real.flatMap(([from, to]) => [from, to]), event.operation]);
  operations.delete(INITIAL_VERSION_ID);
  return {
    model: 'linearizability',
    kind,
    key: event.key,
    at: event.index,
    time: event.time,
    blame: event.operation,
    operations: [...operations].toSorted((a, b) => a - b),
    versions,
    edges: real.map(([from, to, why]) => ({ from, to, why })),
    basis: 'values',
  };
}

/**
 * Builds the violation for a "thin-air" read, which returned a value whose write had failed or not
 * yet begun. The edges in `shown` prove that the value was read.
 */
export function thinAirViolation(
  event: HistoryEvent,
  version: VersionId,
  shown: readonly EvidenceEdge[] = [],
): Violation {
  return violation(event, 'thin-air', [version], shown);
}

/**
 * Builds the violation for a fork: the updates `first` and `second` both replaced the version
 * `from`. The edges in `shown` prove that both updates took effect.
 */
export function forkViolation(
  event: HistoryEvent,
  from: VersionId,
  first: VersionId,
  second: VersionId,
  shown: readonly EvidenceEdge[] = [],
): Violation {
  return violation(
    event,
    'fork',
    [first, second],
    [
      [from, first, 'update'],
      [from, second, 'update'],
      [second, event.operation, 'reads-from'],
      ...shown,
    ],
  );
}

/**
 * Builds the violation for a stale read of `version`. `chain` lists the updates that had superseded
 * `version` before the read, oldest first.
 */
export function staleInChainViolation(
  event: HistoryEvent,
  version: VersionId,
  chain: readonly VersionCluster[],
): Violation {
  const newer = chain.at(-1)!;
  const links = [version, ...chain.map((cluster) => cluster.version)];
  return violation(
    event,
    newer.isFirstCompletedRead ? 'backwards' : 'stale',
    [version, newer.version],
    [
      [version, event.operation, 'reads-from'],
      ...links.slice(1).map((to, i): EvidenceEdge => [links[i]!, to, 'update']),
      [newer.version, newer.firstCompletedOp, 'reads-from'],
      [newer.firstCompletedOp, event.operation, 'real-time'],
    ],
  );
}

/**
 * Builds the violation for two chains of updates, `u` and `v`, where each chain must come before
 * the other. The offending operation began at event index `call`, and read `version`, which belongs
 * to `u`. `links` are the edges within the chains.
 */
export function chainConflictViolation(
  event: HistoryEvent,
  version: VersionId,
  call: number,
  [u, v]: readonly [ChainBlock, ChainBlock],
  links: readonly EvidenceEdge[],
): Violation {
  const kind =
    v.firstCompletionIndex < call ? (v.isFirstCompletedRead ? 'backwards' : 'stale') : 'order';
  return violation(
    event,
    kind,
    [version, v.firstCompletedVersion],
    [
      [version, event.operation, 'reads-from'],
      ...endsOf(u),
      ...endsOf(v),
      ...links,
      [v.firstCompletedOp, u.lastInvokedOp, 'real-time'],
      [u.firstCompletedOp, v.lastInvokedOp, 'real-time'],
    ],
  );
}

/**
 * Returns the reads-from edges of two operations in `block`: the operation that completed first,
 * and the operation that began last.
 */
function endsOf(block: ChainBlock): EvidenceEdge[] {
  return [
    [block.firstCompletedVersion, block.firstCompletedOp, 'reads-from'],
    [block.lastInvokedVersion, block.lastInvokedOp, 'reads-from'],
  ];
}

/**
 * Builds the violation for a read of a retired version, that is, a version that had certainly been
 * overwritten. `shown` is used only if the violation is a fork (two updates replaced `version`).
 * Its edges prove that both updates took effect.
 */
export function retiredReadViolation(
  event: HistoryEvent,
  version: VersionId,
  dead: RetiredVersion,
  shown: readonly EvidenceEdge[] = [],
): Violation {
  if (event.f === 'update' && dead.nextInChain !== null) {
    return forkViolation(event, version, dead.nextInChain, event.version ?? event.operation, shown);
  }
  const { newerVersion, newerOp, newerByRead, newerStart, olderOp } = dead.proof;
  return violation(
    event,
    newerByRead ? 'backwards' : 'stale',
    [version, newerVersion],
    [
      [version, event.operation, 'reads-from'],
      [version, olderOp, 'reads-from'],
      [newerVersion, newerOp, 'reads-from'],
      [olderOp, newerStart, 'real-time'],
      [newerOp, event.operation, 'real-time'],
    ],
  );
}

/**
 * Builds a violation of the catch-all kind `order`, for a conflict between `version` and `other`. The edges in `shown`
 * prove that `other` was written.
 */
export function orderViolation(
  event: HistoryEvent,
  version: VersionId,
  other: VersionId,
  shown: readonly EvidenceEdge[] = [],
): Violation {
  return violation(
    event,
    'order',
    [version, other],
    [[version, event.operation, 'reads-from'], [version, other, 'overwrite'], ...shown],
  );
}

/**
 * Builds the violation for an answer about a merging wallet. `version` is the latest payment in the
 * answer. `isSameBalance` is true if the operation and the missed payment started from equal balances.
 */
export function mergedValueViolation(
  event: HistoryEvent,
  version: VersionId,
  merged: NonNullable<Violation['merged']>,
  isSameBalance: boolean,
): Violation {
  const { missed, witness } = merged;
  if (witness === null) {
    const concurrent = isSameBalance
      ? forkViolation(event, version, missed, event.operation)
      : violation(event, 'order', [version, missed], [[event.operation, missed, 'overwrite']]);
    return { ...concurrent, merged };
  }
  const edges: EvidenceEdge[] = [
    [missed, witness, 'reads-from'],
    [witness, event.operation, 'real-time'],
  ];
  const kind = witness === missed ? 'stale' : 'backwards';
  return { ...violation(event, kind, [version, missed], edges), merged };
}
