/**
 * Describes each requirement that a consistency level must meet, together with what the simulated
 * runs showed.
 */
import { isUserSupplied, totalRateOf, roundToTwoFigures } from '../../model.ts';
import type { CellSummary, GridPlan, LevelAssessment, RequirementStatus } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { count } from '../../../ui/text/format.ts';
import { STATUS_MARKS } from '../survival.ts';
import { formatRoughNumber } from './rounding.ts';
import { usesCounters } from './settings.ts';
import { formatFlooredPercent, siteNames } from './text.ts';

export interface RequirementLine {
  readonly status: RequirementStatus;
  readonly name: string;
  readonly finding: string;
}

function capacityText(
  { steps, requirements }: DecideMessages,
  { decision }: GridPlan,
  standing: LevelAssessment,
) {
  const rate = totalRateOf(decision);
  const { shortfall, maxRequestsPerSecond: most } = standing;
  if (shortfall === 'too-slow') return requirements.noCeiling;
  if (shortfall === 'hot-keys') return steps['hot-keys'];
  // Round the maximum throughput (`most`) to two significant digits, unless that would change how
  // it compares with the request rate. For example, a maximum of 996 must not be shown as 1,000
  // beside a rate of 998.
  const isOver = most <= rate;
  const isClear = isOver ? roundToTwoFigures(most) < rate : roundToTwoFigures(most) > rate;
  const figures = {
    ceiling: isClear ? formatRoughNumber(most) : count(isOver ? Math.floor(most) : Math.ceil(most)),
    rate: rate < 10 ? formatRoughNumber(rate) : count(rate),
  };
  return shortfall
    ? steps['over-capacity']({ ...figures, writes: formatRoughNumber(most / 2) })
    : requirements.ceiling({ ...figures, isOwn: isUserSupplied(decision, 'machine') });
}

/**
 * Returns the sentence that says that the level guarantees safety. For a counter, the guarantee
 * holds only if clients do not retry, because an increment is not idempotent.
 */
export const guaranteeText = (
  { steps }: DecideMessages,
  { decision }: GridPlan,
  { level, runs }: LevelAssessment,
): string =>
  steps[usesCounters(decision, level) ? 'withoutRetries' : 'guaranteed']({ runCount: runs });

export function requirementLines(
  text: DecideMessages,
  plan: GridPlan,
  standing: LevelAssessment,
  row: readonly CellSummary[],
): RequirementLine[] {
  const { steps, requirements } = text;
  const { ruledOutBecause, runs: runCount, lostWrites, doubledWrites } = standing;
  const destroyed = row.reduce((sum, cell) => sum + cell.destroyedWrites, 0);
  const { sites, worstSite } = row[0]!;
  const inTime = {
    name: siteNames(text, plan, [worstSite]),
    reads: formatFlooredPercent(sites[worstSite]!.readAvailability),
    writes: formatFlooredPercent(sites[worstSite]!.writeAvailability),
  };
  // Take the minimum separately for reads and writes, because a different city may be the worst for
  // each.
  const lowest = (share: 'readAvailability' | 'writeAvailability'): string =>
    formatFlooredPercent(Math.min(1, ...sites.flatMap((site) => site[share] ?? [])));
  const found = { runCount, lost: count(lostWrites - destroyed), doubled: count(doubledWrites) };
  const names = siteNames(text, plan, standing.sitesWithUnreplicatedWrites);
  const isUnsafe = ruledOutBecause === 'breaks' || ruledOutBecause === 'not-guaranteed';
  const leader = requirements.oneLeader({ name: siteNames(text, plan, [plan.leaderSite]) });
  const findings = {
    conflicts: isUnsafe ? steps[ruledOutBecause](found) : guaranteeText(text, plan, standing),
    deadline:
      standing.shortfall === 'too-slow'
        ? steps['too-slow'](inTime)
        : requirements.inTime({
            reads: lowest('readAvailability'),
            writes: lowest('writeAvailability'),
          }) + (standing.level === 'RAFT' ? leader : ''),
    capacity: capacityText(text, plan, standing),
    durability: names ? steps['site-loss']({ names }) : requirements.offSite,
    replication: standing.isConfirmedByOne ? steps['one-replica'] : requirements.twoReplicas,
  };
  return standing.requirements.map(({ id, status }) => ({
    status,
    name: requirements[id],
    finding: findings[id],
  }));
}

/**
 * Joins the findings of the missed requirements into one phrase. Returns '' if all requirements are
 * met.
 */
export const missedRequirementsText = (lines: readonly RequirementLine[]): string =>
  lines.flatMap(({ status, finding }) => (status === 'missed' ? finding : [])).join('; ');

export const requirementText = (
  { requirements }: DecideMessages,
  { status, name, finding }: RequirementLine,
): string => `${STATUS_MARKS[status]} ${requirements[status]}: ${name} – ${finding}`;
