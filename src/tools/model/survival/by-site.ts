/**
 * Queries the table of survived failures for a single site: which failures stop its writes, and
 * which placement of the leader makes them slowest.
 */
import type { Micros } from '../../../engine/model.ts';
import type { LayoutFailure, FailureFamily, SurvivalTable } from './table.ts';

export interface SiteWriteOutage {
  readonly family: FailureFamily;
  readonly failure: LayoutFailure;
  readonly dependsOnLeader: boolean;
}

/**
 * Returns the failures under which clients at `site` cannot write in time, other than a failure of
 * that whole site. This includes a failure that leaves the site in an isolated minority, even
 * though the system as a whole survives it.
 */
export const failuresThatStopSite = (table: SurvivalTable, site: string): SiteWriteOutage[] =>
  table.flatMap(({ family, outcomes }) =>
    outcomes.flatMap(({ failure, stoppedSites, stoppedUnderSomeLeaders }) => {
      const dependsOnLeader = stoppedUnderSomeLeaders.includes(site);
      const isOwn = family.includes('site') && failure.sites[0] === site;
      return !isOwn && (dependsOnLeader || stoppedSites.includes(site))
        ? { family, failure, dependsOnLeader }
        : [];
    }),
  );

/**
 * Finds the position of the leader that makes writes from `site` slowest. Returns the leader's site
 * and the resulting latency. Returns null if the protocol has no leader, or if only one site can
 * lead.
 */
export const slowestLeaderFor = (
  table: SurvivalTable,
  site: string,
): { readonly leader: string; readonly latency: Micros } | null =>
  table
    .flatMap(({ writesByLeader }) => writesByLeader.filter((write) => write.site === site))
    .sort((a, b) => b.latency - a.latency || 0)[0] ?? null;
