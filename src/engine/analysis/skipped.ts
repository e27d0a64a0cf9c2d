/** Finds the requests that were never sent because their client was still waiting for an earlier reply. */
import type { Simulation } from '../simulation/simulation.ts';
import type { Intervention } from '../scenario/types.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

export type SkippedRequest = Extract<Intervention, { kind: 'invoke' }>;

/**
 * Returns the scripted and manual requests that were skipped, in time order. A request is skipped
 * if its client is still waiting for an earlier reply.
 */
export function skippedRequestsIn({
  scenario,
  played,
  manualOperations,
  now,
}: Simulation): readonly SkippedRequest[] {
  const sent = new Map<string, number>();
  for (const { client, invokedAt } of manualOperations) {
    const name = `${invokedAt} ${scenario.clients[client]!.id}`;
    sent.set(name, (sent.get(name) ?? 0) + 1);
  }
  const skipped: SkippedRequest[] = [];
  for (const intervention of playedInterventions(scenario, played)) {
    if (intervention.kind !== 'invoke' || intervention.at > now) continue;
    const name = `${intervention.at} ${intervention.client}`;
    const left = sent.get(name) ?? 0;
    if (left > 0) sent.set(name, left - 1);
    else skipped.push(intervention);
  }
  return skipped.sort((a, b) => a.at - b.at);
}
