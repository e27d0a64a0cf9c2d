/**
 * Computes the lesson figure that replays a run's payments with every read quorum R and write
 * quorum W.
 */
import { MAX_VIEW_ROWS } from '../../../../engine/mechanism/types.ts';
import { MODE_PRESETS } from '../../../../engine/protocol/modes.ts';
import { walletPaymentAmount } from '../../../../engine/reading/debits.ts';
import { withSettings } from '../../../../formats/lesson/exercise-rules.ts';
import type { ObservedRun } from '../short-forms.ts';
import { manualPaymentsIn, freshSimulationOf } from './replay.ts';

export interface QuorumLevelsCell {
  /** The ids of the clients whose payments were confirmed. */
  readonly paid: readonly string[];
  readonly isLinearizable: boolean;
}

/**
 * Returns the outcome for each pair of quorum sizes, indexed by `[R - 1][W - 1]`. The result is
 * empty unless the run has a payment, uses tunable quorums, and has at most five replicas.
 */
export function quorumLevelsFigureData(seen: ObservedRun): QuorumLevelsCell[][] {
  const { simulation, service, key } = seen;
  const { length } = simulation.replicaHosts(service, key);
  const isTuned = MODE_PRESETS[simulation.mode(service)].numbers === 'chosen';
  if (!isTuned || length > MAX_VIEW_ROWS || !manualPaymentsIn(seen)[0]) return [];
  const cellOf = (read: number, write: number): QuorumLevelsCell => {
    const { settings } = withSettings(simulation.run, [
      { path: `services.${service}.read`, value: read },
      { path: `services.${service}.write`, value: write },
    ]);
    const replay = freshSimulationOf(seen, { settings });
    replay.runUntil(simulation.now);
    const paid = replay.manualOperations
      .filter((operation) => walletPaymentAmount(operation) && operation.outcome === 'ok')
      .map(({ client }) => replay.scenario.clients[client]!.id);
    return { paid: [...new Set(paid)], isLinearizable: replay.measures().violations.length === 0 };
  };
  const sizes = Array.from({ length }, (_, index) => index + 1);
  return sizes.map((read) => sizes.map((write) => cellOf(read, write)));
}
