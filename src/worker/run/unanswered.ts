import { isServed, LAYOUT_MAPS, SECOND } from '../../engine/internal.ts';
import type { Micros, OperationRecord, Simulation } from '../../engine/internal.ts';
import type { Focus } from '../shared/focus.ts';
import type { RunSummary } from '../shared/summary-types.ts';
import { leaderlessGapOf } from './election.ts';
import { reachIn } from './reach.ts';
import { hasDelays } from '../shared/situation.ts';

/** A replica is marked if, of the requests sent to it this recently, the last `IN_A_ROW` to end all went unanswered. */
const RECENT: Micros = 10_000_000;
const IN_A_ROW = 3;

/** Finds the replicas that answer nobody while messages are blocked, held or slow, or a takeover waits. A quorum does not rule that out. */
export function unansweredIn(
  simulation: Simulation,
  { service, settings }: Focus,
  since: Micros = 0,
): Pick<RunSummary, 'unansweredByHost'> {
  const { operations, faults, now, scenario, run } = simulation;
  const isTakingOver = [...scenario.timeline.filter(({ off }) => !off), ...run.interventions].some(
    (one) => one.kind === 'takeover' && one.at <= now && now < one.at + (one.delay ?? 0),
  );
  // A system's story tells of its own delays.
  const isSlowed = LAYOUT_MAPS.has(run.scenario) && hasDelays(faults);
  if (faults.blocked.length + faults.held.length === 0 && !isTakingOver && !isSlowed) return {};
  const { sideOf, sideOfSite } = reachIn(simulation);
  const ended = settings.hosts.map((): OperationRecord[] => []);
  for (let i = operations.length - 1; i >= 0; i--) {
    const operation = operations.at(i)!;
    if (operation.invokedAt < Math.max(since, now - RECENT)) break;
    // A request from across a cut never arrived, and says nothing about the replica.
    const hasArrived = sideOfSite[operation.place] === sideOf(settings.hosts[operation.replica]!);
    if (hasArrived && operation.service === service && operation.outcome !== null)
      ended[operation.replica]?.push(operation);
  }
  const unansweredByHost: Record<string, 'refuses' | 'timesOut'> = {};
  for (const [replica, host] of settings.hosts.entries()) {
    const last = ended[replica]!.slice(0, IN_A_ROW);
    if (last.length === IN_A_ROW && !last.some(isServed))
      unansweredByHost[host] = last.every(({ outcome }) => outcome === 'failed')
        ? 'refuses'
        : 'timesOut';
  }
  return { unansweredByHost };
}

/** Finds the followers whose requests a bad cable has recently cost, although the leader stayed. */
export function gaveUpIn(
  simulation: Simulation,
  { service, settings }: Focus,
  since: Micros,
): Pick<RunSummary, 'hostsMissingHeartbeats'> {
  const { operations, faults, now, run } = simulation;
  if (!LAYOUT_MAPS.has(run.scenario) || Object.keys(faults.fibres).length === 0) return {};
  const gap = leaderlessGapOf(simulation);
  // A new leader's first heartbeat needs a moment to reach everybody.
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
