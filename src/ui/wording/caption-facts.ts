/**
 * Helpers that derive the facts a caption needs, such as which hosts work and which side of a
 * partition has a majority.
 */
import type { Availability } from '../../engine/internal.ts';
import type { Messages } from '../text/en.ts';
import { list } from '../text/format.ts';
import { cutName, placeName } from '../text/names.ts';
import { otherShardsOf } from '../../app/run/focus.ts';
import { currentMode, isConsensusMode } from '../../app/run/main-service.ts';
import type { PartitionSide, State } from '../../app/state/state.ts';
import { hasVoterMajority, displayedServiceSettings } from '../../worker/shared/groups.ts';
import { sideId, sideName } from './sides.ts';
import { sumAvailability } from './figures.ts';

/** The parts of the app's state from which a run's caption is built. */
export type CaptionInput = Pick<
  State,
  'summary' | 'mode' | 'scenario' | 'run' | 'playhead' | 'lock'
> &
  Partial<Pick<State, 'showWholeRun'>>;

/**
 * A caption's headline and its second line. The headline is shown only for runs that store simple
 * wallet balances, so the second line must make sense on its own.
 */
export type HeadlineAndLine = readonly [headline: string, line: string];

/**
 * This many consecutive unanswered requests count as an outage. An ordinary leader election makes
 * fewer requests fail than this.
 */
export const MIN_REQUESTS_FOR_OUTAGE = 15;

/** The number of characters that fit on one line on a phone. */
export const MAX_HEADLINE_LENGTH = 40;

/** Returns the side of the partition whose live hosts form a majority, if any. */
export function majoritySide(state: CaptionInput): PartitionSide | undefined {
  const out = state.summary.downHosts;
  return state.summary.groups.find(({ voterSets, hosts }) =>
    hasVoterMajority(voterSets, withoutHosts(hosts, out)),
  );
}

export const withoutHosts = (hosts: readonly string[], out: readonly string[]): readonly string[] =>
  hosts.filter((host) => !out.includes(host));

export const workingHosts = ({ scenario, summary }: CaptionInput): readonly string[] =>
  withoutHosts(displayedServiceSettings(scenario).hosts, summary.downHosts);

/**
 * Returns the sides of the partition that have a working replica of the displayed data. A side with
 * only other services' hosts does not count.
 */
export function workingSides({ scenario, summary }: CaptionInput): readonly PartitionSide[] {
  const own = [displayedServiceSettings(scenario), ...otherShardsOf(scenario)].flatMap(
    ({ hosts }) => hosts,
  );
  const working = withoutHosts(own, summary.downHosts);
  return summary.groups.filter(({ hosts }) => hosts.some((host) => working.includes(host)));
}

/** Returns, for each working replica, which requests it refuses because it has no quorum. */
export const refusalsOf = (state: CaptionInput) =>
  workingHosts(state).map((host) => state.summary.refusedByHost?.[host]);

/**
 * Counts the requests that have finished since the latest fault or repair, and how many of them
 * were answered. Only requests to working replicas are counted.
 */
export const availabilitySinceLatestFault = ({
  summary,
}: Pick<CaptionInput, 'summary'>): Availability =>
  sumAvailability(summary.series.filter(({ at }) => at >= summary.faultsChangedAt));

/**
 * Returns true if the dashboard is showing the time window of a fault, and that fault has ended.
 */
export const isRepaired = ({ summary: { outcomes } }: Pick<CaptionInput, 'summary'>): boolean =>
  outcomes.window.kind === 'fault' && outcomes.window.until !== null;

/**
 * Returns true if there is an outage: enough requests have failed, and none was answered. Requests
 * are normally counted from the latest fault. If answers continued after that fault and stopped
 * only when a delay or loss rate changed, requests are counted from that change.
 */
export function isOutageMeasured({ run, summary }: CaptionInput): boolean {
  const { series, faultsChangedAt } = summary;
  const answeredAt = series.findLast(({ answered }) => answered > 0)?.at ?? -1;
  const since =
    answeredAt < faultsChangedAt
      ? faultsChangedAt
      : run.interventions.find(({ kind, at }) => kind === 'set' && at > answeredAt)?.at;
  const after = series.filter(({ at }) => at >= (since ?? Infinity));
  return sumAvailability(after).closed >= MIN_REQUESTS_FOR_OUTAGE;
}

export const hostNameList = (words: Messages, hosts: readonly string[]): string =>
  list(
    hosts.map((host) => placeName(words, host)),
    words.and,
  );

/** The maximum number of hosts that one line of a caption names. */
const MAX_NAMES = 3;

/** Formats hosts as the subject of a sentence: their names or, if there are many, their number. */
export const hostsAsSubject = (words: Messages, hosts: readonly string[]) => ({
  names:
    hosts.length > MAX_NAMES
      ? words.caption.replicas({ replicaCount: hosts.length })
      : hostNameList(words, hosts),
  isPlural: hosts.length > 1,
});

/**
 * Names the part of the network that is cut off. Uses the name of a matching predefined partition if there is one.
 * Otherwise names every side except the majority (or largest) side.
 */
export function cutOffPartName(words: Messages, state: CaptionInput): string {
  const { summary, scenario } = state;
  const named = scenario.cuts.find(
    (cut) =>
      cut.groups.length === summary.groups.length &&
      cut.groups.every((side) => summary.groups.some((group) => sameHosts(group, side.hosts))),
  );
  if (named) return cutName(words, named.id);
  const bySize = summary.groups.toSorted((a, b) => a.replicaCount - b.replicaCount);
  const decides = isConsensusMode(currentMode(state)) ? majoritySide(state) : undefined;
  const off = bySize.filter((group) => group !== (decides ?? bySize.at(-1)));
  return sideName(
    words,
    scenario,
    off.map((side) => sideId(scenario, side)),
  );
}

function sameHosts(group: PartitionSide, hosts: readonly string[]): boolean {
  return group.hosts.length === hosts.length && hosts.every((host) => group.hosts.includes(host));
}
