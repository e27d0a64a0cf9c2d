import { isAnswered, LAYOUT_MAPS, SECOND } from '../../engine/internal.ts';
import type { Micros, OperationRecord, Simulation } from '../../engine/internal.ts';
import type { DisplayedData } from '../shared/focus.ts';
import type { RunSummary } from '../shared/summary-types.ts';
import { leaderlessGapOf } from './election.ts';
import { reachabilityOf } from './reach.ts';
import { hasSlowOrLossyFault } from '../shared/situation.ts';

/** Only requests that were sent within this time are examined. */
const RECENT: Micros = 10_000_000;
/**
 * A replica counts as unresponsive if this many of its latest finished requests all went
 * unanswered.
 */
const IN_A_ROW = 3;

/**
 * Finds the replicas whose recent requests all went unanswered. The check runs only during faults
 * that can keep a replica from answering even though it has a quorum:
 * - blocked, held or delayed messages
 * - a pending forced takeover
 */
export function findUnresponsiveHosts(
  simulation: Simulation,
  { service, settings }: DisplayedData,
  since: Micros = 0,
): Pick<RunSummary, 'unansweredByHost'> {
  const { operations, faults, now, scenario, run } = simulation;
  const isTakingOver = [...scenario.timeline.filter(({ off }) => !off), ...run.interventions].some(
    (intervention) =>
      intervention.kind === 'takeover' &&
      intervention.at <= now &&
      now < intervention.at + (intervention.delay ?? 0),
  );
  // Count delays only on the playground's maps (`LAYOUT_MAPS`). A built-in system explains its
  // delays in its own narration.
  const isSlowed = LAYOUT_MAPS.has(run.scenario) && hasSlowOrLossyFault(faults);
  if (faults.blocked.length + faults.held.length === 0 && !isTakingOver && !isSlowed) return {};
  const { sideOf, sideOfSite } = reachabilityOf(simulation);
  const ended = settings.hosts.map((): OperationRecord[] => []);
  for (let i = operations.length - 1; i >= 0; i--) {
    const operation = operations.at(i)!;
    if (operation.invokedAt < Math.max(since, now - RECENT)) break;
    // Ignore a request from across a partition. It never arrived, so it says nothing about the
    // replica.
    const hasArrived = sideOfSite[operation.place] === sideOf(settings.hosts[operation.replica]!);
    if (hasArrived && operation.service === service && operation.outcome !== null)
      ended[operation.replica]?.push(operation);
  }
  const unansweredByHost: Record<string, 'refuses' | 'timesOut'> = {};
  for (const [replica, host] of settings.hosts.entries()) {
    const last = ended[replica]!.slice(0, IN_A_ROW);
    if (last.length === IN_A_ROW && !last.some(isAnswered))
      unansweredByHost[host] = last.every(({ outcome }) => outcome === 'failed')
        ? 'refuses'
        : 'timesOut';
  }
  return { unansweredByHost };
}

/**
 * Finds the followers that miss heartbeats because of a slow or lossy fibre. Such a follower
 * believes that there is no leader, so it is recognized by recent "no leader" failures while the
 * leader did not change.
 */
export function findHostsMissingHeartbeats(
  simulation: Simulation,
  { service, settings }: DisplayedData,
  since: Micros,
): Pick<RunSummary, 'hostsMissingHeartbeats'> {
  const { operations, faults, now, run } = simulation;
  if (!LAYOUT_MAPS.has(run.scenario) || Object.keys(faults.fibres).length === 0) return {};
  const gap = leaderlessGapOf(simulation);
  // Ignore the first second after an election, because the new leader's first heartbeat needs time
  // to reach every follower.
  const ledSince = gap ? (gap.endedAt ?? now) + SECOND : 0;
  const replicas = new Set<number>();
  for (let i = operations.length - 1; i >= 0; i--) {
    const { invokedAt, why, replica, service: asked } = operations.at(i)!;
    if (invokedAt < Math.max(since, ledSince, now - RECENT)) break;
    if (asked === service && (why === 'no-leader' || why === 'stepped-down')) replicas.add(replica);
  }
  const hosts = settings.hosts.filter((_, replica) => replicas.has(replica));
  return hosts.length > 0 ? { hostsMissingHeartbeats: hosts } : {};
}
