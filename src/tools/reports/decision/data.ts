/** Exports the results of a consistency-level comparison (a `Decision`) as JSON and CSV. */
import { ENGINE_REVISION } from '../../../engine/internal.ts';
import {
  DEFAULT_SURVIVAL_GOAL,
  goalStatusOf,
  dynamoTimersOf,
  raftTimersOf,
  yearlyLevelCostsOf,
} from '../../model.ts';
import type { Scenario } from '../../../engine/internal.ts';
import type {
  CellSummary,
  Estimate,
  LayoutChange,
  GridPlan,
  Percentiles,
  LevelAssessment,
} from '../../model.ts';
import { toCsv } from '../../../formats/csv.ts';
import { survivalJson } from '../survival.ts';
import { siteOutcomesOf } from './by-site.ts';
import { recommendedSettings } from './settings.ts';
import { caveatsOf, siteLossWarnings } from './caveats.ts';
import { recommendationDoubts, decisionStatusOf } from './doubts.ts';
import type { MeasuredGrid, DecisionNote } from './text.ts';

/** Converts an infinite latency (an unanswered request) to null, since JSON has no Infinity. */
const finite = (ms: number | null): number | null => (ms === Infinity ? null : ms);
const times = ({ p50, p99 }: Percentiles) => ({ p50: finite(p50), p99: finite(p99) });

const rangeOf = ({ low, high }: Estimate) => [low, high];

function levelData(plan: GridPlan, standing: LevelAssessment, row: readonly CellSummary[]) {
  const { decision, columns, rows } = plan;
  const {
    level,
    ruledOutBecause,
    downHours,
    downHoursByCity,
    writeP99,
    maxRequestsPerSecond,
    sitesWithUnreplicatedWrites,
  } = standing;
  return {
    level,
    struck: ruledOutBecause,
    requirements: standing.requirements,
    goal: goalStatusOf(standing.survival, decision.survive),
    survives: survivalJson(standing.survival),
    bySite: siteOutcomesOf(plan, standing, row[0]!).map(
      ({ worstLeader: worst, stops, ...siteOutcome }) => ({
        ...siteOutcome,
        writeP99Ms: finite(siteOutcome.writeP99Ms),
        worstLeader: worst && { ...worst, writeMs: finite(worst.writeMs) },
        stoppedBy: stops.map(({ failure, ...rest }) => ({ ...failure, ...rest })),
      }),
    ),
    unansweredHours: downHours.value,
    unansweredHoursRange: rangeOf(downHours),
    cityHours: downHoursByCity.map((hours, i) => ({ site: decision.sites[i]!.id, hours })),
    writeP99Ms: finite(writeP99),
    ceiling: { requests: maxRequestsPerSecond, writes: maxRequestsPerSecond / 2 },
    siteLoss: row.flatMap(({ destroyedWrites }, i) => {
      const site = columns[i]!.affectedSites[0]!;
      if (columns[i]!.kind !== 'siteLost') return [];
      const { id } = (rows[0]!.run.scenario as Scenario).sites[site]!;
      const loss = standing.survival
        .flatMap(({ outcomes }) => outcomes)
        .find(({ failure }) => failure.kind === 'cut-off-and-lost' && failure.sites[0] === id);
      return {
        site: decision.sites[site]!.id,
        durable: !sitesWithUnreplicatedWrites.includes(site),
        destroyedWrites,
        // The recovery point objective (RPO) is `lossWindow`, the period whose writes were lost.
        // That window is infinite if writes are never replicated out of the lost site, but the RPO
        // must be finite. All earlier writes are lost in that case, so report the time from the
        // start of the run to the failure.
        rpoMs: (loss?.lossWindow === Infinity ? loss.replay.at : (loss?.lossWindow ?? 0)) / 1000,
        rtoMs: loss?.writing === 'continues' ? loss.resumesAfter / 1000 : null,
      };
    }),
  };
}

const witnessData = ({ plan }: LayoutChange) => ({
  site: plan.decision.sites.at(-1),
  roundTripsMs: plan.decision.roundTripsMs.at(-1),
});

const layoutChangeData = ({
  plan,
  row,
  standing,
  isCure,
  yearlyCost,
  yearlySaving,
  returnOnCost,
  recommended,
}: LayoutChange) => ({
  sites: plan.decision.sites,
  isCure,
  hours: plan.decision.hours,
  recommended: recommended ?? null,
  runs: row[0]!.runs,
  cost: yearlyCost,
  returnOnCost,
  saving: yearlySaving.value,
  savingRange: rangeOf(yearlySaving),
  ...levelData(plan, standing, row),
});

export function decisionJson(outcome: MeasuredGrid, warnings: readonly DecisionNote[]) {
  const { plan, cells, recommendation, runs, change } = outcome;
  const years = yearlyLevelCostsOf(
    plan,
    cells,
    (recommendation.chosen ?? recommendation.leastUnsafe[0]!).level,
  );
  const { decision, rows, columns, leaderSite } = plan;
  const best = recommendation.chosen?.level ?? null;
  const isUndecided = decisionStatusOf(outcome, warnings) === 'undecided';
  const doubts = recommendationDoubts(outcome, warnings).map((doubt) =>
    typeof doubt === 'string' ? doubt : doubt.kind,
  );
  return {
    sites: decision.sites,
    roundTripsMs: decision.roundTripsMs,
    data: decision.data,
    deadlineMs: decision.deadline / 1000,
    survive: decision.survive ?? DEFAULT_SURVIVAL_GOAL,
    runs,
    engineRevision: ENGINE_REVISION,
    warnings: [...warnings, ...siteLossWarnings(outcome), ...caveatsOf(outcome)].map(
      ({ kind, parameters }) => ({
        kind,
        parameters,
      }),
    ),
    leader: decision.sites[leaderSite]!.id,
    recommended: isUndecided ? null : best,
    undecided: isUndecided ? { level: best, because: [...new Set(doubts)] } : null,
    nearest: recommendation.leastUnsafe.map(({ level }) => level),
    levels: recommendation.standings.map((standing, row) => levelData(plan, standing, cells[row]!)),
    rupees: years.map((year) => ({
      ...year,
      refused: year.refused.value,
      lost: year.lost.value,
      late: year.late.value,
      total: year.total.value,
      totalRange: rangeOf(year.total),
    })),
    extraSite:
      change && change.plan.decision.sites.length > decision.sites.length
        ? { ...witnessData(change), ...layoutChangeData(change) }
        : null,
    change: change ? layoutChangeData(change) : null,
    remedies: (outcome.remedies ?? []).map(({ level, change: { deadline, keys, machine } }) => ({
      level,
      deadlineMs: deadline ? deadline / 1000 : null,
      keys: keys ?? null,
      machineRate: machine?.rate ?? null,
    })),
    timers: { raft: raftTimersOf(decision), dynamo: dynamoTimersOf(decision) },
    settings: recommendedSettings(outcome),
    cells: rows.flatMap(({ level }, row) =>
      columns.flatMap(({ id: failure }, column) =>
        cells[row]![column]!.sites.map((site, i) => ({
          level,
          failure,
          site: decision.sites[i]!.id,
          availability: site.availability,
          readMs: times(site.readMs),
          writeMs: times(site.writeMs),
          lostWrites: site.lostWrites,
          doubledWrites: site.doubledWrites,
          staleReads: site.staleReads,
          longestOutageMs: site.outageMs,
          readAvailability: site.readAvailability,
          writeAvailability: site.writeAvailability,
        })),
      ),
    ),
  };
}

export function decisionCsv(outcome: MeasuredGrid): string {
  const rows = decisionJson(outcome, []).cells.map(
    ({ readMs, writeMs, readAvailability, writeAvailability, ...others }) => ({
      ...others,
      readP50Ms: readMs.p50,
      readP99Ms: readMs.p99,
      writeP50Ms: writeMs.p50,
      writeP99Ms: writeMs.p99,
      readAvailability,
      writeAvailability,
    }),
  );
  return toCsv([Object.keys(rows[0]!), ...rows.map((row) => Object.values(row))]);
}
