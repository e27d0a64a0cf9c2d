/**
 * Computes the content of the availability and consistency meters. Each meter has a current
 * percentage, the same percentage for each side of a partition, a verdict and a few notes.
 *
 * The screen and the summary for screen readers both use this content, so they cannot disagree.
 */
import { MIN_REQUESTS_FOR_PERCENTAGE } from '../../engine/internal.ts';
import type { AmountRange, Availability, Mode, RecentOutcomes } from '../../engine/internal.ts';
import { displayedDataOf } from '../../app/run/focus.ts';
import { hasConsistencyLevels, isConsensusMode } from '../../app/run/main-service.ts';
import { hasClientsWithOwnWorkload } from '../../app/run/traffic.ts';
import { rupees } from '../text/format.ts';
import { placeName } from '../text/names.ts';
import {
  followsQuorumRules,
  quorumSizesOf,
  displayedServiceSettings,
} from '../../worker/shared/groups.ts';
import type { Metrics } from '../../worker/shared/metrics.ts';
import { agreesDespiteLostWrites } from './agreement.ts';
import { anomalyText } from './anomaly-text.ts';
import { hasPlainWallets } from './plain-wallets.ts';
import { availabilityGrade, availabilityText, isOverdrawn, sumAvailability } from './figures.ts';
import {
  MIN_ANSWERS_PER_KIND,
  laneColour,
  laneName,
  onlyServedKind,
  answeredShareText,
  timeWindowText,
} from './live.ts';
import type { LiveTextContext } from './live.ts';
import { compareReadWriteAvailability, reasonForNeutralVerdict } from './outcomes.ts';
import type { GradedText, Verdicts } from './outcomes.ts';

/**
 * The colour of a meter, named after the request outcome that has the same colour. `plain` is for a
 * value that is neither a pass nor a failure.
 */
type MeterTone = 'right' | 'refused' | 'stale' | 'agreed' | 'plain';

export interface MeterBar {
  readonly name: string;
  /**
   * The colour that the map uses for this bar's side of a partition. Undefined if the bar is not
   * for a side.
   */
  readonly colour?: string;
  /** The bar's value from 0 to 1, or null if there is nothing to count. */
  readonly share: number | null;
  readonly text: string;
}

/** What the availability meter or the consistency meter shows. */
export interface MeterContent {
  readonly term: string;
  /**
   * A label that says what the percentage counts, and over which time. Empty if `statement` is
   * shown.
   */
  readonly gloss: string;
  readonly tone: MeterTone;
  /**
   * The main percentage, from 0 to 1. Null if there is nothing to count, or if `statement` replaces
   * it.
   */
  readonly share: number | null;
  readonly statement: string | null;
  /**
   * The percentage for each side of a partition, or for each place. Empty if there is no partition
   * and all places get similar results.
   */
  readonly bars: readonly MeterBar[];
  /**
   * True if the bars include answers with the outcome `agreed`: answers that match the replicas'
   * value after that value has lost a write. The bars are then not drawn green.
   */
  readonly isAfterLoss?: boolean;
  readonly notes: readonly string[];
  /** An optional explanation of the verdict. A meter shows it only if it has room to spare. */
  readonly hint?: string;
  readonly verdict: GradedText;
}

/** A run's metrics and mode, with the text needed to describe them. */
export interface MeteredRun extends LiveTextContext {
  readonly metrics: Metrics;
  readonly mode: Mode;
}

type AnswerCounts = RecentOutcomes['answers'];

const shareOf = ({ answered, closed }: Availability): number | null =>
  closed === 0 ? null : answered / closed;

const present = (notes: readonly (string | false | null | undefined)[]): string[] =>
  notes.filter((note): note is string => Boolean(note));

/**
 * Returns whether the settings let every working replica answer without contacting another replica,
 * which is what CAP's availability requires.
 */
function guaranteesAvailability({ scenario, metrics, mode }: MeteredRun): boolean {
  const { hosts, policy, dynamo } = displayedServiceSettings(scenario);
  if (
    !hasConsistencyLevels(mode) ||
    !followsQuorumRules(scenario, mode) ||
    !hasPlainWallets(scenario)
  )
    return false;
  if (policy || dynamo?.maxAge !== undefined || metrics.replicaCount < hosts.length) return false;
  const { read, write } = quorumSizesOf(scenario, mode);
  const { answered, closed } = metrics.wholeRun.availability;
  // Besides the quorum sizes, check that every request was really answered. Even with quorums of
  // one, requests can go unanswered because of overload, or because a client reaches no replica.
  return (
    answered === closed &&
    [read, write].every(({ need, where }) => need === 1 && where !== 'every-region')
  );
}

function availabilityVerdict(run: MeteredRun): GradedText {
  const { verdict } = run.text.availability;
  const { answered, closed, waiting, down, lanes } = run.metrics.live.now;
  if (answered < closed) return { grade: 'bad', text: verdict.failed };
  // Give no verdict while a side has only pending requests. Timeouts take longer than answers, so
  // those requests may still fail.
  if (lanes.some((lane) => lane.closed === 0 && lane.waiting > 0) || (closed === 0 && waiting > 0))
    return { grade: 'none', text: verdict.waiting };
  if (closed === 0) return { grade: 'none', text: down > 0 ? verdict.allDown : verdict.untested };
  return { grade: 'good', text: guaranteesAvailability(run) ? verdict.guaranteed : verdict.forNow };
}

/** If more places than this are unserved, they share one bar. */
const MAX_PLACE_BARS = 2;

/**
 * Returns the bars for a run without a partition. The bars compare two groups: the places whose
 * requests are rarely answered, and all other places.
 */
function placeBars({ words, text, scenario, metrics }: MeteredRun): MeterBar[] {
  const places = metrics.live.now.byPlace.map((counts, index) => ({
    ...counts,
    name: placeName(words, scenario.sites[index]!.id),
  }));
  const unserved = places.filter((place) => availabilityGrade(place) === 'bad');
  const others = sumAvailability(places.filter((place) => !unserved.includes(place)));
  if (unserved.length === 0 || others.closed === 0) return [];
  const together = {
    ...sumAvailability(unserved),
    name: text.availability.places({ placeCount: unserved.length }),
  };
  return [
    ...(unserved.length > MAX_PLACE_BARS ? [together] : unserved),
    { ...others, name: text.availability.others },
  ].map((place) => ({
    name: place.name,
    share: shareOf(place),
    text: answeredShareText(text, place),
  }));
}

function availabilityBars(run: MeteredRun): MeterBar[] {
  const { text, metrics } = run;
  const { lanes } = metrics.live.now;
  if (lanes.length < 2) return placeBars(run);
  return lanes.map((lane) => {
    const only = onlyServedKind(lane);
    const nothing = lane.down > 0 ? text.availability.allDown : '–';
    const counted = lane.closed > 0 ? answeredShareText(text, lane) : nothing;
    return {
      name: laneName(run, lane),
      colour: laneColour(metrics, lane),
      share: shareOf(lane),
      text: only ? text.availability.oneKind[only] : counted,
    };
  });
}

/**
 * Returns notes about problems that the percentage of answered requests does not show, such as a
 * backlog or retries.
 */
function availabilityNotes({ words, text, scenario, metrics }: MeteredRun): string[] {
  const { answered, closed, firstTry, down, waiting, reads, writes } = metrics.live.now;
  const { byKind, leftOut } = text.availability;
  // Treat the pending requests as a backlog only if there are more than a healthy system has in
  // flight.
  const hasBacklog = waiting > Math.max(10, closed / 10);
  return present([
    Math.min(reads.closed, writes.closed) >= MIN_ANSWERS_PER_KIND &&
      compareReadWriteAvailability(reads, writes) &&
      byKind[hasPlainWallets(scenario) ? 'payments' : 'writes']({
        reads: availabilityText(reads),
        writes: availabilityText(writes),
      }),
    closed > 0 && down > 0 && leftOut({ count: down }),
    closed > 0 && hasBacklog && words.outcomes.count.waiting({ count: waiting }),
    firstTry < answered &&
      text.availability.firstTry({
        answeredPercent: availabilityText({ answered: firstTry, closed }),
      }),
  ]);
}

/**
 * Returns the label of a meter's percentage. If there were only a few requests, the label gives
 * their count, because a percentage alone would overstate the evidence.
 */
function glossOf(run: MeteredRun, total: number, ofMany: string, ofFew: string): string {
  const { now } = run.metrics.live;
  const isFew = total > 0 && total < MIN_REQUESTS_FOR_PERCENTAGE;
  if (isFew && !now.window) return ofFew;
  return run.text.counted({
    what: isFew ? ofFew : ofMany,
    when: lowerFirst(timeWindowText(run, now)),
  });
}

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

const AVAILABILITY_TONES = {
  good: 'right',
  bad: 'refused',
  partial: 'refused',
  none: 'plain',
} as const;

export function availabilityMeterContent(run: MeteredRun): MeterContent {
  const { term, gloss, ofFew } = run.text.availability;
  const { now } = run.metrics.live;
  const verdict = availabilityVerdict(run);
  return {
    term,
    gloss: glossOf(run, now.closed, gloss, ofFew(now)),
    tone: AVAILABILITY_TONES[verdict.grade],
    share: shareOf(now),
    statement: null,
    bars: availabilityBars(run),
    notes: availabilityNotes(run),
    verdict,
  };
}

/**
 * Counts all answers, and those among them that are not anomalies. The counts are returned as an
 * `Availability`, so that the formatters for availability can be reused.
 */
const notAnomalous = ({ right, agreed, anomalous }: AnswerCounts): Availability => ({
  answered: right + agreed,
  closed: right + agreed + anomalous,
});

function lossText({ text, scenario, metrics }: MeteredRun, withAmount: boolean): string | null {
  const { count, excess } = metrics.live.erased;
  if (count === 0) return null;
  const { erased, tooHigh, tooLow } = text.consistency;
  const isMoney = hasPlainWallets(scenario) && displayedDataOf(scenario).valueKind === 'rupees';
  const loss = erased[isMoney ? 'payments' : 'writes']({ count });
  if (!withAmount || !isMoney || !excess) return loss;
  // Use a no-break space to keep the count on the same line as its noun.
  const parts = { amount: rupees(Math.abs(excess)), erased: loss.replace(' ', '\u00a0') };
  return excess > 0 ? tooHigh(parts) : tooLow(parts);
}

function balanceText({ text }: MeteredRun, { least, most }: AmountRange): string {
  const { overspent, shouldBe, range } = text.consistency;
  const dashed = (from: number, to: number) => [...new Set([from, to])].map(rupees).join('–');
  if (most < 0) return overspent({ amount: dashed(-most, -least) });
  // Write a range with a negative amount in words, because a dash would look like a second minus
  // sign.
  if (least < 0) return shouldBe({ amount: range({ from: rupees(least), to: rupees(most) }) });
  return shouldBe({ amount: dashed(least, most) });
}

/**
 * Explains a verdict that is not based on anomalies. Returns null for a pass that needs no
 * explanation.
 */
function explanationOf(run: MeteredRun, isScripted: boolean): string | null {
  const { words, scenario, metrics, mode } = run;
  const text = run.text.consistency;
  const { judged } = metrics.live;
  const { merges, isRegister } = displayedDataOf(scenario);
  if (metrics.oversold) return words.verdict.paidFrom(metrics.oversold);
  if (isOverdrawn(scenario, metrics)) return text.belowZero;
  if (merges) return isConsensusMode(mode) ? text.ordered : text.merging;
  if (!isRegister) return text.unchecked;
  const reason = reasonForNeutralVerdict(metrics, judged);
  // Skip the reason 'unpromised' here, because the meter shows it as its hint.
  if (reason) return reason === 'unpromised' ? null : text.reasons[reason];
  if (judged.verdict === 'linearizable') return null;
  if (metrics.wholeRun.anomalies > 0) return text.outside;
  if (judged.verdict !== 'noAnswers') return words.verdict.notKnown;
  const isTrafficOff = scenario.crowd?.size === 0 && !hasClientsWithOwnWorkload(scenario);
  return isTrafficOff && !isScripted && judged.waiting === 0 ? text.idle : null;
}

/**
 * Describes the anomalies behind a failed verdict. Returns null if the percentage or a note about
 * lost writes already shows them.
 */
function anomaliesText({ words, text, scenario, metrics }: MeteredRun): string | null {
  const { now, judged, erased } = metrics.live;
  const { anomalies, example } = judged;
  // If a run without background traffic has exactly one anomaly, describe that anomaly in the
  // meter. Skip this if the anomaly is in one of the user's own requests, because the caption then
  // describes it already.
  const isInCaption = example?.record?.byHand === true && hasPlainWallets(scenario);
  if (anomalies === 1 && example && !isInCaption && !scenario.crowd?.size)
    return anomalyText(words, scenario, example);
  const isShown = now.answers.anomalous > 0 || erased.count > 0;
  return isShown ? null : text.consistency.earlier({ count: anomalies });
}

interface ConsistencyFacts {
  readonly verdicts: Verdicts;
  /**
   * The balance that the confirmed payments should leave. It is set only if some replica holds a
   * different balance.
   */
  readonly expectedBalance: AmountRange | undefined;
  /** True if a phone's balance is wrong, although its answer was not an anomaly. */
  readonly isPhoneWrong: boolean;
  /**
   * True during a lesson. The meter must not then suggest switching the background traffic on,
   * because the user cannot do that in a lesson.
   */
  readonly isScripted: boolean;
}

export interface ConsistencyMeterContent extends MeterContent {
  /** The sentence that states the correct balance, or null if the balance is not wrong. */
  readonly shouldBe: string | null;
  /** True if the checker has something to explain. */
  readonly hasExplanation: boolean;
}

/**
 * Returns the checker's verdict for the meter. A pass is normally reworded as a guarantee, and gets
 * a tick. If the balance is wrong, a pass gets neither that wording nor the tick.
 */
function consistencyVerdict(run: MeteredRun, { consistency }: Verdicts, isBalanceWrong: boolean) {
  if (consistency.grade !== 'good') return consistency;
  return isBalanceWrong
    ? ({ grade: 'none', text: consistency.text } as const)
    : ({ grade: 'good', text: run.text.consistency.guaranteed } as const);
}

function consistencyBars(run: MeteredRun): MeterBar[] {
  const { lanes } = run.metrics.live.now;
  if (lanes.length < 2) return [];
  return lanes.map((lane) => {
    const counts = notAnomalous(lane.answers);
    return {
      name: laneName(run, lane),
      colour: laneColour(run.metrics, lane),
      share: shareOf(counts),
      text: counts.closed > 0 ? answeredShareText(run.text, counts) : '–',
    };
  });
}

export function consistencyMeterContent(
  run: MeteredRun,
  { verdicts, expectedBalance, isPhoneWrong, isScripted }: ConsistencyFacts,
): ConsistencyMeterContent {
  const { scenario, metrics, mode } = run;
  const text = run.text.consistency;
  const { now, judged } = metrics.live;
  const { merges, isRegister, settings } = displayedDataOf(scenario);
  const hasAnomalies = metrics.wholeRun.anomalies > 0;
  // A replica whose balance differs from the expected one may just be lagging. So call the balance
  // wrong only if there is further evidence, such as a wrong answer.
  const isBalanceWrong =
    !!expectedBalance && (hasAnomalies || isPhoneWrong || (merges && !isConsensusMode(mode)));
  const verdict = consistencyVerdict(run, verdicts, isBalanceWrong);
  const isAgreed = agreesDespiteLostWrites(metrics);
  const common = {
    term: text.term,
    verdict,
    shouldBe: isBalanceWrong ? balanceText(run, expectedBalance) : null,
    hasExplanation:
      (!isRegister || verdict.grade === 'bad' || hasAnomalies) &&
      metrics.wholeRun.availability.answered > 0,
    notes: present([
      isRegister && verdicts.brokenInvariant,
      lossText(run, isAgreed),
      judged.anomalies > 0 ? anomaliesText(run) : explanationOf(run, isScripted),
      isConsensusMode(mode) && settings.raft?.reads === 'local' && text.localReads,
    ]),
  };
  const withoutFigure = { ...common, share: null, bars: [] };
  if (isAgreed) return { ...withoutFigure, gloss: '', tone: 'agreed', statement: text.agreed };
  if (!isRegister) {
    // No checker judges these answers individually, so report on the replicas' convergence or on
    // the invariant instead.
    const isBroken = verdicts.brokenInvariant !== null || verdict.grade === 'bad';
    return {
      ...withoutFigure,
      gloss: merges ? text[isConsensusMode(mode) ? 'orderedGloss' : 'mergingGloss'] : '',
      tone: isBroken ? 'stale' : 'plain',
      statement: verdicts.brokenInvariant ?? (merges ? verdicts.convergence.text : null),
    };
  }
  const counts = notAnomalous(now.answers);
  const isClean = counts.closed > 0 && verdict.grade === 'good';
  const hasAgreed = now.answers.agreed > 0;
  const isUnpromised =
    common.notes.length === 0 && reasonForNeutralVerdict(metrics, judged) === 'unpromised';
  const few = text.ofFew({ right: counts.answered, count: counts.closed });
  return {
    ...common,
    // An answer with the outcome `agreed` lacks only writes that were already lost. Such an answer
    // is not correct, but it still raises the percentage. So if there are any, use a `gloss` (the
    // percentage's label) that does not call the answers "right".
    gloss: hasAgreed
      ? glossOf(run, Infinity, text.glossAfterLoss, few)
      : glossOf(run, counts.closed, text.gloss, few),
    tone: now.answers.anomalous > 0 ? 'stale' : isClean ? 'right' : 'plain',
    share: shareOf(counts),
    statement: null,
    bars: consistencyBars(run),
    isAfterLoss: hasAgreed,
    ...(isUnpromised && { hint: text.reasons.unpromised }),
  };
}
