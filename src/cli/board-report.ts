/**
 * Adjusts `simulate` for whiteboard runs, which the user steps through by hand, so that its numbers
 * match the whiteboard's.
 */
import type { Intervention, Run, Simulation } from '../engine/internal.ts';

/**
 * Returns a copy of the whiteboard's run in which every client that is still waiting gives up at
 * the end. Requests never time out on a whiteboard, and the metrics count only finished requests.
 * Without this step, the waiting clients would be left out of the availability.
 */
export function abandonPendingRequests({ run, scenario, history, now }: Simulation): Run {
  const giveUps = history
    .filter(({ outcome }) => outcome === null)
    .map(({ client }): Intervention => ({
      kind: 'give-up',
      client: scenario.clients[client]!.id,
      at: now,
    }));
  return {
    ...run,
    interventions: [...run.interventions.filter(({ at }) => at <= now), ...giveUps],
  };
}
