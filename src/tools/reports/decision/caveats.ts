import { sum } from 'd3-array';
import {
  FINAL_RUN_COUNT,
  goalStatusOf,
  simulatesPairPartitions,
  isUserSupplied,
  isP99OverDeadline,
  raftTimersOf,
  totalRateOf,
} from '../../model.ts';
import { requiredFailover } from '../survival.ts';
import { ETCD_MEMBERS_MAX, needsNonCounterColumn, usesCounters } from './settings.ts';
import { NEAR_CEILING_SHARE, cellsOfLevel } from './verdict.ts';
import type { MeasuredGrid, DecisionNote } from './text.ts';

/**
 * Returns warnings about consistency levels that confirm a write while only one data centre has it.
 * Losing that data centre would lose the write. A level gets a warning only if it is recommended,
 * or was ruled out for this reason.
 */
export const siteLossWarnings = ({ plan, recommendation }: MeasuredGrid): DecisionNote[] =>
  recommendation.standings
    .filter(
      (standing) =>
        standing.ruledOutBecause === 'site-loss' ||
        (standing === recommendation.chosen && standing.sitesWithUnreplicatedWrites.length > 0),
    )
    .map(({ level, sitesWithUnreplicatedWrites }) => ({
      kind: 'site-loss',
      parameters: {
        level,
        names: sitesWithUnreplicatedWrites.map((i) => plan.decision.sites[i]!.id).join(', '),
      },
    }));

/**
 * Returns the caveats for the consistency level that the report presents. That is the recommended
 * level or, if no level meets the requirements, the one that comes closest.
 */
export function caveatsOf(outcome: MeasuredGrid) {
  const { plan, recommendation, runs } = outcome;
  const { decision } = plan;
  const shown = recommendation.chosen ?? recommendation.leastUnsafe[0]!;
  const { level, survival, maxRequestsPerSecond: ceiling } = shown;
  const cases = survival.flatMap(({ outcomes }) => outcomes);
  const { advisedMs, electionMs } = raftTimersOf(decision);
  return Object.entries({
    'capacity-untested': shown.exceedsAssumedCeiling || shown.shortfall === 'too-slow',
    'near-ceiling':
      isUserSupplied(decision, 'machine') && totalRateOf(decision) > NEAR_CEILING_SHARE * ceiling,
    'late-p99': isP99OverDeadline(cellsOfLevel(outcome, shown)[0]!),
    'stale-reads': cellsOfLevel(outcome, shown).some(({ staleReads }) => staleReads > 0),
    'retries-double': usesCounters(decision, level),
    'ordinary-column': needsNonCounterColumn(decision, level),
    'goal-untested': goalStatusOf(survival, decision.survive) === 'not-tested',
    'needs-failover': survival.some(requiredFailover),
    'stand-in': cases.some(({ standIn }) => standIn),
    'depends-on-leader': cases.some(({ leader }) => leader),
    'short-election': level === 'RAFT' && advisedMs > electionMs,
    'many-members':
      level === 'RAFT' && sum(decision.sites, (site) => site.replicas) > ETCD_MEMBERS_MAX,
    'other-key-rate': plan.keyRateRatio !== 1,
    'pairs-not-run': !simulatesPairPartitions(decision),
    'few-runs': runs < FINAL_RUN_COUNT,
  }).flatMap(([kind, applies]) => (applies ? { kind, parameters: { level } } : []));
}
