/** Why the best level may not fit although it missed nothing in the runs. With any such doubt, the result is undecided. */
import { WITHIN_SITE_MS, goalStatusOf, isGiven, totalRateOf, usesPaxos } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { decisionLevelName, decisionNoteText, sentences } from './text.ts';
import type { MeasuredGrid, WordedNote } from './text.ts';

type DoubtOfRuns = 'capacity-untested' | keyof DecideMessages['verdict']['doubts'];

/** The ceiling is an upper bound: under load, levels stop keeping up at about 95% of it. */
const AT_CEILING = 0.9;

/** A time that was left unread, or that cannot be true, may hide an error of any size. */
const isMisread = ({ kind, parameters }: WordedNote): boolean =>
  kind === 'unread-time' ||
  kind === 'faster-than-light' ||
  (kind === 'slow-within' && Number(parameters['within']) > WITHIN_SITE_MS);

/** How many times longer than the one used a round trip could be. No range ends above twice its middle. */
function marginOf({ kind, parameters }: WordedNote): number {
  const { there, back, within, ms } = parameters;
  if (kind === 'uneven') return Math.max(Number(there), Number(back)) / Number(ms);
  if (kind === 'slow-within') return Number(within) / Number(ms);
  return kind === 'cell-range' || kind === 'estimated' ? 2 : 1;
}

/** `warnings` are those about the input. Empty if no level fits. */
export function doubtsOf(
  { plan, cells, recommendation: { chosen, standings } }: MeasuredGrid,
  warnings: readonly WordedNote[],
): (DoubtOfRuns | WordedNote)[] {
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
      isGiven(decision, 'machine') &&
      totalRateOf(decision) > AT_CEILING * chosen.maxRequestsPerSecond,
    'busier-keys': usesPaxos(chosen.level) && keyRateRatio > 1,
    // Latency grows at most in proportion to the round trips.
    'rough-round-trips': margin > 1 && margin * slowestMs > decision.deadline / 1000,
  };
  return [...misread, ...(Object.keys(applies) as DoubtOfRuns[]).filter((kind) => applies[kind])];
}

/** A missed goal is a result, whatever else is in doubt. An untested goal is never met. */
export function statusOf(outcome: MeasuredGrid, warnings: readonly WordedNote[]) {
  const { chosen } = outcome.recommendation;
  const { survive } = outcome.plan.decision;
  const goal = chosen ? goalStatusOf(chosen.survival, survive) : 'missed';
  if (goal === 'missed') return 'missed';
  if (doubtsOf(outcome, warnings).length > 0) return 'undecided';
  return goal === 'met' ? 'met' : 'missed';
}

/** Null unless the result is undecided. */
export function undecidedText(
  text: DecideMessages,
  outcome: MeasuredGrid,
  warnings: readonly WordedNote[],
) {
  if (statusOf(outcome, warnings) !== 'undecided') return null;
  const { verdict, survival } = text;
  const level = decisionLevelName(text, outcome.recommendation.chosen!.level);
  const reasons = doubtsOf(outcome, warnings).map((doubt) => {
    if (typeof doubt !== 'string') return decisionNoteText(text, doubt);
    return doubt === 'capacity-untested' ? verdict.assumedCeiling : verdict.doubts[doubt];
  });
  return {
    headline: survival.sentence({ text: verdict.undecided({ level }) }),
    reason: sentences(...reasons),
  };
}
