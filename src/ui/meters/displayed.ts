/**
 * Defines which session guarantees and replicas are reported, so that the screen and the exported
 * metrics agree.
 */
import type { Scenario, SessionStatus } from '../../engine/internal.ts';
import { displayedDataOf, focusOptions } from '../../app/run/focus.ts';

export const DISPLAYED_GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const satisfies readonly (keyof SessionStatus)[];

/** Lists the host of each replica, service by service. */
export function replicaHosts(scenario: Scenario): readonly string[] {
  return Object.values(scenario.services).flatMap(({ hosts }) => hosts);
}

/**
 * Returns the number of replicas to display: those of the service being viewed, or all replicas if
 * the scenario offers no choice of service or key.
 */
export const shownReplicaCount = (scenario: Scenario): number =>
  (focusOptions(scenario).length > 1
    ? displayedDataOf(scenario).settings.hosts
    : replicaHosts(scenario)
  ).length;
