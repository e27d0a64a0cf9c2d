/**
 * Presents the writes of a service without a log as columns of the log grid. A replica counts as
 * having a write if its data is that version, or was built on it.
 */
import type { ReplicaView } from '../../kernel/ports.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { binarySearchFirst } from '../../bisect.ts';
import type { LogCellState, InsertedColumn, LossLookup, WriteSequence } from './types.ts';

export function versionSequenceOf(
  simulation: Simulation,
  replicas: readonly ReplicaView[],
  lossOf: LossLookup,
  showsQuorums: boolean,
): WriteSequence {
  const { writes } = simulation;
  const { service } = replicas[0]!;
  const { versions, marks } = writes.ofService(service);

  /**
   * Returns a column for the user's latest read, if any. A payment counts as a read too, because it
   * reads before it writes.
   */
  function latestRead(): InsertedColumn[] {
    const name = Object.keys(simulation.scenario.services)[service];
    const read = simulation.manualOperations.findLast(
      (operation) => operation.service === name && operation.seen,
    );
    const start = marks.at(0);
    if (!read || (start?.kind === 'switch' && read.invokedAt < start.at)) return [];
    const { id, invokedAt, reply } = read;
    const state = simulation.requests.measurer.staleness(id) ? 'stale' : 'read';
    return [
      {
        id: `read ${id}`,
        position: binarySearchFirst(
          0,
          versions.length,
          (position) => versions.at(position).madeAt >= invokedAt,
        ),
        at: invokedAt,
        index: null,
        cells: replicas.map((replica) =>
          reply!.answeredBy.includes(replica.id) ? { state, request: id } : null,
        ),
      },
    ];
  }

  return {
    hasLog: false,
    first: 0,
    end: versions.length,
    inserted: showsQuorums ? latestRead() : [],
    positionOf: (id) => versions.positionOf(id),
    at(position) {
      const { id } = versions.at(position);
      const outcome = simulation.operation(id)?.outcome;
      const loss = lossOf(id);
      const stateAt = (has: boolean): LogCellState | null => {
        if (loss) return loss;
        // A confirmed write that no replica has, but that is not lost, was overwritten on purpose.
        // Keep showing it as confirmed.
        if (outcome === 'ok') return has || !versions.isHeld(position) ? 'confirmed' : null;
        if (!outcome) return has ? 'waiting' : null;
        return has ? 'applied' : 'discarded';
      };
      return replicas.map(({ id: replica }) => {
        const isAcknowledger = outcome === 'ok' && versions.is('acknowledged', position, replica);
        if (!isAcknowledger && !versions.is('had', position, replica)) return null;
        const state = stateAt(versions.is('has', position, replica));
        const isLate = versions.is('late', position, replica);
        return (
          state && { state, request: id, isAcknowledger: showsQuorums && isAcknowledger, isLate }
        );
      });
    },
  };
}
