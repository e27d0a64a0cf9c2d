/**
 * Finds reasons to doubt the recommended consistency level, although it met every requirement in
 * the simulated runs. Examples are unreliable input, and a load near the level's capacity. If there
 * is any such doubt, the result is reported as undecided.
 */
import {
  MAX_LOCAL_ROUND_TRIP_MS,
  goalStatusOf,
  isUserSupplied,
  totalRateOf,
  usesPaxos,
} from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { decisionLevelName, decisionNoteText, joinSentences } from './text.ts';
import type { MeasuredGrid, DecisionNote } from './text.ts';

type DoubtOfRuns = 'capacity-untested' | keyof DecideMessages['verdict']['doubts'];

/**
 * A level's capacity is in doubt if the traffic exceeds this share of its computed maximum
 * throughput (the "ceiling"). The ceiling is optimistic: under load, levels stop keeping up at
 * about 95% of it.
 */
const AT_CEILING = 0.9;

/**
 * Returns true for a warning about a round-trip time that could not be parsed or that is
 * implausible. Such a time may be wrong by any amount.
 */
const isMisread = ({ kind, parameters }: DecisionNote): boolean =>
  kind === 'unread-time' ||
  kind === 'faster-than-light' ||
  (kind === 'slow-within' && Number(parameters['within']) > MAX_LOCAL_ROUND_TRIP_MS);

/**
 * Given a warning about an imprecise round-trip time, returns the factor by which the real time
 * could exceed the simulated one. For an estimated time, the factor is 2. It is also 2 for a range,
 * whose upper end is at most twice its midpoint.
 */
function marginOf({ kind, parameters }: DecisionNote): number {
  const { there, back, within, ms } = parameters;
  if (kind === 'uneven') return Math.max(Number(there), Number(back)) / Number(ms);
  if (kind === 'slow-within') return Number(within) / Number(ms);
  return kind === 'cell-range' || kind === 'estimated' ? 2 : 1;
}

/**
 * Returns the doubts about the recommended level, or an empty list if no level is recommended.
 * `warnings` are the warnings about the user's input.
 */
export function recommendationDoubts(
  { plan, cells, recommendation: { chosen, standings } }: MeasuredGrid,
  warnings: readonly DecisionNote[],
): (DoubtOfRuns | DecisionNote)[] {
  if (!chosen) return [];
  const { decision, keyRateRatio } = plan;
  const misread = warnings.filter(isMisread);
  const margin = Math.max(1, ...warnings.filter((warning) => !isMisread(warning)).map(marginOf));
  const slowestMs = Math.max(
    ...cells[standings.indexOf(chosen)]![0]!.sites.flatMap(({ readMs, writeMs }) =>
      [readMs, writeMs].map(({ p99 }) => p99 ?? 0),
    ),
  );
  const applies: Record<DoubtOfRuns, boolean> = {
    'capacity-untested': chosen.exceedsAssumedCeiling,
    'at-ceiling':
      isUserSupplied(decision, 'machine') &&
      totalRateOf(decision) > AT_CEILING * chosen.maxRequestsPerSecond,
    'busier-keys': usesPaxos(chosen.level) && keyRateRatio > 1,
    // Check whether the deadline could be missed if the real round trips are `margin` times longer.
    // Latency grows at most in proportion to the round trips, so `margin * slowestMs` is the worst
    // case.
    'rough-round-trips': margin > 1 && margin * slowestMs > decision.deadline / 1000,
  };
  return [...misread, ...(Object.keys(applies) as DoubtOfRuns[]).filter((kind) => applies[kind])];
}

/**
 * Returns whether the user's survival goal is met, missed or undecided. A missed goal is reported
 * as missed regardless of any doubts. A goal that was not tested never counts as met.
 */
export function decisionStatusOf(outcome: MeasuredGrid, warnings: readonly DecisionNote[]) {
  const { chosen } = outcome.recommendation;
  const { survive } = outcome.plan.decision;
  const goal = chosen ? goalStatusOf(chosen.survival, survive) : 'missed';
  if (goal === 'missed') return 'missed';
  if (recommendationDoubts(outcome, warnings).length > 0) return 'undecided';
  return goal === 'met' ? 'met' : 'missed';
}

/**
 * Returns the headline and the reasons for an undecided result, or null if the result is decided.
 */
export function undecidedText(
  text: DecideMessages,
  outcome: MeasuredGrid,
  warnings: readonly DecisionNote[],
) {
  if (decisionStatusOf(outcome, warnings) !== 'undecided') return null;
  const { verdict, survival } = text;
  const level = decisionLevelName(text, outcome.recommendation.chosen!.level);
  const reasons = recommendationDoubts(outcome, warnings).map((doubt) => {
    if (typeof doubt !== 'string') return decisionNoteText(text, doubt);
    return doubt === 'capacity-untested' ? verdict.assumedCeiling : verdict.doubts[doubt];
  });
  return {
    headline: survival.sentence({ text: verdict.undecided({ level }) }),
    reason: joinSentences(...reasons),
  };
}
