/**
 * Judges an adaptive policy's decisions by comparing the run with the same run without the policy.
 * See docs/system-fields.md.
 */
import { isAnswered } from '../history/history.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { hasPolicy } from '../scenario/references/policies.ts';
import type { PolicyChange, Simulation } from '../simulation/simulation.ts';
import { matchesNamePattern } from './select.ts';
import type { MeasureParameters, PolicyFilter } from './types.ts';

/**
 * The time limit for deciding whether a policy rule fired needlessly. The same run is simulated
 * again without the policy. The rule was needed only if a request in that second run fails within
 * this time after the rule fired.
 */
const NEEDED_WITHIN = 5 * SECOND;
/** Unanswered requests at most this far apart belong to one outage. */
const OUTAGE_GAP = SECOND;
const LATE_AFTER = 2 * SECOND;
const BLIND_AFTER = 5 * SECOND;
/** Three policy changes within this time count as an oscillation. */
const OSCILLATING_WITHIN = 10 * SECOND;

/**
 * Returns the policy changes of each selected replica, with the replica's service and its index in
 * that service.
 */
export function policyChangesByReplica(run: Simulation, filter: PolicyFilter) {
  const { services, hosts } = run.scenario;
  return run.replicas.flatMap(({ slot, host, service: index, id: replica }) => {
    const service = Object.keys(services)[index]!;
    if (
      !matchesNamePattern(filter.service, service) ||
      !matchesNamePattern(filter.host, hosts[host]!.id)
    )
      return [];
    return [
      { service, replica, changes: run.policyChanges.filter((change) => change.slot === slot) },
    ];
  });
}

/** Keeps only the rule changes that the policy chose. Drops those caused by a crash or mode switch (`seen` is null). */
export const deliberatePolicyChanges = (
  changes: readonly PolicyChange[],
): readonly PolicyChange[] => changes.filter(({ seen }) => seen !== null);

export const countOscillations = (changes: readonly PolicyChange[]): number =>
  deliberatePolicyChanges(changes).filter(
    ({ time }, index, all) => time - (all[index - 2]?.time ?? -Infinity) < OSCILLATING_WITHIN,
  ).length;

/**
 * Returns the sorted start times of a replica's failed requests, except those made while the
 * replica was down.
 */
const failuresAt = (run: Simulation, service: string, replica: number): Micros[] =>
  run.history
    .filter((request) => request.replica === replica && request.service === service)
    .filter(
      (request) =>
        request.outcome !== null && !isAnswered(request) && request.why !== 'replica-down',
    )
    .map(({ invokedAt }) => invokedAt);

function outagesOf(failures: readonly Micros[]): { from: Micros; to: Micros }[] {
  const outages: { from: Micros; to: Micros }[] = [];
  for (const at of failures) {
    const last = outages.at(-1);
    if (last && at - last.to <= OUTAGE_GAP) last.to = at;
    else outages.push({ from: at, to: at });
  }
  return outages;
}

/**
 * Counts how often an adaptive policy acted needlessly, acted late or missed an outage, as chosen
 * by `verdict`. `companion` is the same run without the policy.
 */
export function countPolicyVerdicts(
  run: Simulation,
  companion: Simulation,
  { verdict, ...filter }: MeasureParameters['policyVerdicts'],
): number | null {
  if (!Object.values(run.scenario.services).some(hasPolicy)) return null;
  let count = 0;
  for (const { service, replica, changes } of policyChangesByReplica(run, filter)) {
    const without = failuresAt(companion, service, replica);
    const own = outagesOf(failuresAt(run, service, replica));
    // The times at which requests fail both with and without the policy.
    const inBoth = without.filter((at) =>
      own.some(({ from, to }) => at >= from - OUTAGE_GAP && at <= to + OUTAGE_GAP),
    );
    let isBlind = false;
    // Loop over the periods in which no policy rule was active.
    for (const [index, start] of [{ time: 0, rule: null }, ...changes].entries()) {
      if (start.rule) continue;
      const end = changes[index]?.time ?? Infinity;
      const outages = outagesOf(inBoth.filter((at) => at >= start.time && at < end));
      const ended = (outages.at(-1)?.to ?? -Infinity) >= end - OUTAGE_GAP ? outages.pop() : null;
      isBlind ||= outages.some(({ from, to }) => to - from >= BLIND_AFTER);
      if (verdict === 'late' && ended && end - ended.from >= LATE_AFTER) count++;
      const isJudged = verdict === 'needless' && end + NEEDED_WITHIN <= run.now;
      if (isJudged && !without.some((at) => at >= end && at < end + NEEDED_WITHIN)) count++;
    }
    if (verdict === 'blind' && isBlind) count++;
  }
  return count;
}
