/** Finds out which replicas hold a confirmed write, and whether the write has been lost. */
import { calleeOf } from '../../datatypes/flow/record.ts';
import type { OperationRecord } from '../../history/history.ts';
import type { ReplicaView } from '../../kernel/ports.ts';
import type { OperationId } from '../../model.ts';
import { createFlowStateQueries } from '../../money/flow-state.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { contactedHostOf, latestPartitionOf, replicasByHost } from '../source.ts';
import type { MechanismSource } from '../source.ts';
import { MAX_VIEW_ROWS } from '../types.ts';
import type { LogRow, LossLookup } from './types.ts';
import { playedInterventions } from '../../scenario/layout/absent.ts';

interface Holder extends LogRow {
  readonly has: (write: OperationRecord) => boolean;
}

/** Returns the role to display for a replica, such as `leader` or `down`. */
export function displayedRoleOf(simulation: Simulation, { slot }: ReplicaView) {
  const role = simulation.facts(slot)?.role ?? 'down';
  return role === 'member' ? 'replica' : role;
}

/**
 * Creates a function that reports whether a write is lost or at risk. The index of losses is
 * cached, so each call of this factory reads only the new losses.
 */
export function createLossLookup({ simulation, cached }: MechanismSource): LossLookup {
  const { lostWrites, measurer } = simulation.requests;
  const ordinals = cached('losses', () => new Map<OperationId, number>());
  // `ordinals` caches each lost write's position in `lostWrites`. That list normally only grows,
  // but an entry is removed if a lost write reappears. So rebuild the cache if its last position no
  // longer matches the list.
  const last = Math.min(ordinals.size, lostWrites.length) - 1;
  if (last >= 0 && ordinals.get(lostWrites[last]!.version) !== last) ordinals.clear();
  for (let at = ordinals.size; at < lostWrites.length; at++)
    ordinals.set(lostWrites[at]!.version, at);
  let atRisk: ReadonlySet<OperationId> | undefined;
  return (id) => {
    const loss = lostWrites[ordinals.get(id) ?? Infinity];
    // A write that was rolled back after the log forked is only `at-risk` as long as a live replica
    // still holds it. A write that was lost in any other way is always `lost`.
    if (loss?.cause !== 'rollback') return loss && 'lost';
    return (atRisk ??= measurer.writesAtRisk(lostWrites)).has(id) ? 'at-risk' : 'lost';
  };
}

/**
 * Creates a function that looks up in the recorded history whether `replica` has a write. The
 * function returns undefined if there is no record, as for CRDTs and for writes from before a
 * change of protocol.
 */
function recordedAt(simulation: Simulation, replica: ReplicaView) {
  const { writes, requests } = simulation;
  const { branches, agreesBy } = replica.protocol;
  const { versions, marks } = writes.ofService(replica.service);
  const start = marks.at(0);
  let logged: ReadonlySet<OperationId | undefined> | undefined;
  return ({ id, service, op, invokedAt }: OperationRecord): boolean | undefined => {
    if (start?.kind === 'switch' && invokedAt < start.at) return undefined;
    if (branches || ('log' in replica.protocol && agreesBy === 'log')) {
      const { entries, length } = writes.ofReplica(replica.slot).log;
      // Collect the ids of the operations in the replica's log. Ask the protocol if it can list
      // them, because `entries` lacks the writes that a snapshot has replaced.
      logged ??= new Set(
        branches?.operations(replica, 0) ??
          entries.slice(0, length).map((entry) => entry.request?.id),
      );
      return logged.has(id);
    }
    const position = versions.positionOf(id);
    if (position === undefined || !writes.covers(replica.service)) return undefined;
    if (requests.measurer.world.merges?.(service, op.key)) return undefined;
    // If no replica has the write, a later write may have overwritten it on purpose. `versions`
    // then cannot tell whether this replica had it, so return undefined.
    return versions.isHeld(position) ? versions.is('has', position, replica.id) : undefined;
  };
}

/**
 * Creates a function that estimates whether `replica` has a write when the recorded history cannot
 * tell. The estimate is yes if the write could reach the replica, and the replica holds that
 * write's version or a later version.
 */
function presumedAt(simulation: Simulation, host: string, replica: ReplicaView): Holder['has'] {
  const { scenario, played: run, now } = simulation;
  const latest = latestPartitionOf(simulation);
  const crashedAt = Math.max(
    ...playedInterventions(scenario, run).map((intervention) =>
      intervention.kind === 'crash' && intervention.host === host && intervention.at <= now
        ? intervention.at
        : 0,
    ),
  );
  // The replica is still cut off (`isApart`) in two cases: the latest partition is still active, or
  // the replica crashed before that partition was repaired and is still down.
  const isApart = latest && (latest.until === null || (!replica.up && crashedAt <= latest.until));
  const ownSide = latest?.sides.find(({ hosts }) => hosts.includes(host))?.hosts ?? [];
  return (write) => {
    if (
      isApart &&
      write.invokedAt >= latest.since &&
      !ownSide.includes(contactedHostOf(simulation, write))
    )
      return false;
    if (!replica.up) return write.finishedAt < crashedAt;
    const version = simulation.held(replica.slot, write.op.key);
    const writer = version && simulation.operation(version.id);
    return !!writer && (writer.outcome !== 'ok' || writer.finishedAt >= write.invokedAt);
  };
}

/**
 * Returns the possible holders of a write, each of which gets a row in the log grid. They are
 * normally the service's replicas. For a flow (a request that calls other services, such as a dual
 * write), they are the services that it writes to.
 */
export function writeHoldersOf({ simulation, service, key }: MechanismSource, lossOf: LossLookup) {
  const flows = simulation.flows && createFlowStateQueries(simulation);
  const callees = Object.entries(flows?.tableOf(service, key)?.calls ?? {})
    .filter(([, call]) => call.of === undefined)
    .slice(0, MAX_VIEW_ROWS)
    .map(([name, call]): Holder => ({
      // The payee's service differs from one payment to the next, so name that row after the call.
      host:
        call.party === 'payee' && !call.service && !call.key ? name : calleeOf(call, key).service,
      role: 'service',
      has: (write) => !lossOf(write.id) && flows!.effectOf(write, name)?.effect === 'done',
    }));
  if (callees.length > 0) return callees;
  return [...replicasByHost(simulation, service)].map(([host, replica]): Holder => {
    const recorded = recordedAt(simulation, replica);
    let presumed: Holder['has'] | undefined;
    return {
      host,
      role: displayedRoleOf(simulation, replica),
      has: (write) =>
        recorded(write) ??
        (!lossOf(write.id) && (presumed ??= presumedAt(simulation, host, replica))(write)),
    };
  });
}
