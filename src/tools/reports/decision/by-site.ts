/**
 * The part of the decision report that shows, for one consistency level, each site's share of the
 * traffic, its write latency, and the failures that stop its writes.
 */
import {
  MIN_SERVED_SHARE,
  failuresThatStopSite,
  totalRateOf,
  slowestLeaderFor,
} from '../../model.ts';
import type { Scenario } from '../../../engine/internal.ts';
import type { CellSummary, GridPlan, LevelAssessment, SiteWriteOutage } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { trafficShareText, siteListText } from '../survival.ts';
import type { SiteTable, SurvivalWording } from '../survival.ts';
import { siteName, siteNames, writeP99Text } from './text.ts';

/**
 * Returns how one consistency level performs at each site that has clients. `calm` holds that
 * level's results without any failure.
 */
export function siteOutcomesOf(plan: GridPlan, { survival }: LevelAssessment, calm: CellSummary) {
  const { decision } = plan;
  const hubs = (plan.rows[0]!.run.scenario as Scenario).sites.map(({ id }) => id);
  return decision.sites.flatMap(({ id, rate }, i) => {
    if (rate === 0) return [];
    const worst = slowestLeaderFor(survival, hubs[i]!);
    return {
      site: id,
      share: rate / totalRateOf(decision),
      writeP99Ms: calm.sites[i]!.writeMs.p99,
      isServed: (calm.sites[i]!.writeAvailability ?? 1) >= MIN_SERVED_SHARE,
      worstLeader: worst && {
        site: decision.sites[hubs.indexOf(worst.leader)]!.id,
        writeMs: worst.latency / 1000,
      },
      stops: failuresThatStopSite(survival, hubs[i]!),
    };
  });
}

/**
 * Lists the kinds of failure that stop a site's writes, naming each kind once. The combined failure
 * `site-and-machine` is left out if the loss of just a site, or of just a machine, is enough to
 * stop the writes.
 */
function stopsText(
  { bySite }: DecideMessages,
  w: SurvivalWording,
  stops: readonly SiteWriteOutage[],
) {
  const families = new Set(stops.map(({ family }) => family));
  if (families.has('machine') || families.has('site')) families.delete('site-and-machine');
  const causes = [...families].map((family) => {
    const own = stops.filter((stop) => stop.family === family);
    const sites = [...new Set(own.flatMap(({ failure }) => failure.sites.slice(0, 1)))];
    const cause = bySite.causes[family]({ names: siteListText(w, sites, w.text.or) });
    return own.every((stop) => stop.dependsOnLeader) ? bySite.underSomeLeaders({ cause }) : cause;
  });
  return causes.join('; ');
}

export function siteOutcomeTable(
  text: DecideMessages,
  wording: SurvivalWording,
  plan: GridPlan,
  standing: LevelAssessment,
  calm: CellSummary,
): SiteTable {
  const { bySite } = text;
  const sites = siteOutcomesOf(plan, standing, calm);
  const hasLeaders = sites.some(({ worstLeader }) => worstLeader);
  const best = bySite.ledBy({ name: siteNames(text, plan, [plan.leaderSite]) });
  const isWhole = standing.survival.every(({ outcomes, total }) => outcomes.length === total);
  return {
    head: [
      bySite.site,
      bySite.share,
      ...(hasLeaders ? [best, bySite.worstLeader] : [bySite.write]),
      bySite.stoppedBy,
    ],
    rows: sites.map(({ site, share, writeP99Ms, isServed, worstLeader: worst, stops }) => [
      siteName(text, site),
      trafficShareText(share),
      writeP99Text(text, plan, writeP99Ms),
      ...(worst
        ? [`${writeP99Text(text, plan, worst.writeMs)} (${siteName(text, worst.site)})`]
        : []),
      !isServed ? bySite.tooSlow : stopsText(text, wording, stops) || (isWhole ? bySite.none : '?'),
    ]),
  };
}

type Measured = readonly [plan: GridPlan, calm: CellSummary];

const NAMED_MAX = 3;

/**
 * Lists the busiest sites whose write latency differs after a change of layout, each with its new
 * p99.
 */
export function changedWriteLatenciesText(
  text: DecideMessages,
  before: Measured,
  after: Measured,
): string {
  const p99In = ([plan, calm]: Measured, site: number): string =>
    writeP99Text(text, plan, calm.sites[site]!.writeMs.p99);
  const changed = [...before[0].decision.sites.entries()]
    .filter(([i, { rate }]) => rate > 0 && p99In(before, i) !== p99In(after, i))
    .sort(([, a], [, b]) => b.rate - a.rate)
    .map(([i, { id }]) => `${siteName(text, id)} ${p99In(after, i)}`);
  const named = changed.length > NAMED_MAX ? [...changed.slice(0, NAMED_MAX), '…'] : changed;
  return changed.length > 0 ? text.verdict.p99({ p99: named.join(', ') }) : '';
}
