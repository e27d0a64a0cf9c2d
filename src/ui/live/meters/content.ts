/**
 * Computes the content of the availability and consistency meters: a count such as "9 of 15", a
 * verdict, and for some runs a few notes.
 *
 * If the background clients only check the balance, the meters count those people, and need no
 * notes. Otherwise they count requests, and name the time span.
 *
 * The screen and the summary for screen readers both use this content, so they cannot disagree.
 */
import type { Mode, Outcomes } from '../../../engine/internal.ts';
import { displayedDataOf } from '../../../app/run/focus.ts';
import { isConsensusMode } from '../../../app/run/main-service.ts';
import type { Metrics } from '../../../engine/summary/metrics.ts';
import { hasAsked, isAwaitingAnswers, sidesTooSmallToPay } from '../caption/facts.ts';
import { count, formatWholeSeconds } from '../../text/format.ts';
import { availabilityText, isOverdrawn } from '../../wording/figures.ts';
import { MIN_ANSWERS_PER_KIND, timeWindowText } from './wording.ts';
import type { LiveTextContext } from './wording.ts';
import { compareReadWriteAvailability, reasonForNeutralVerdict } from '../../wording/outcomes.ts';
import type { GradedText, Verdicts } from '../../wording/outcomes.ts';
import { hasPlainWallets } from '../../wording/plain-wallets.ts';
import { sideId, sideName } from '../../wording/sides.ts';

/**
 * The colour of a meter, named after the request outcome that has the same colour. `plain` is for a
 * value that is neither a pass nor a failure.
 */
type MeterTone = 'right' | 'refused' | 'stale' | 'plain';

/** A count such as "9 of 15", in which `part` is "9" and `outOf` is " of 15". */
export interface MeterFigure {
  readonly part: string;
  readonly outOf: string;
}

/** What the availability meter or the consistency meter shows. */
export interface MeterContent {
  readonly term: string;
  readonly tone: MeterTone;
  /** The count. It is null if there is nothing to count, or if `statement` replaces it. */
  readonly figure: MeterFigure | null;
  readonly statement: string | null;
  /** A label that says what is counted, or that there is nothing to count. */
  readonly gloss: string;
  readonly notes: readonly string[];
  readonly verdict: GradedText;
}

export interface ConsistencyMeterContent extends MeterContent {
  /** True if the checker has something to explain. */
  readonly hasExplanation: boolean;
}

/** A run's metrics and mode, with the text needed to describe them. */
export interface MeteredRun extends LiveTextContext {
  readonly metrics: Metrics;
  readonly mode: Mode;
}

const present = (notes: readonly (string | false | null | undefined)[]): string[] =>
  notes.filter((note): note is string => Boolean(note));

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/**
 * Returns the outcomes on which the consistency verdict rests. A relative's answer is wrong if it
 * lacks any payment of the run, even one that was lost before a switch of mode, so the verdict below
 * their count covers the whole run too.
 */
export const judgedOutcomesOf = ({ snapshot, wholeRun, live }: Metrics): Outcomes =>
  snapshot.countsPeople ? wholeRun : live.judged;

function countedFigure(
  run: MeteredRun,
  [part, total]: readonly [number, number],
  gloss: Readonly<Record<'people' | 'requests' | 'latest', string>>,
  emptyGloss: string,
): Pick<MeterContent, 'figure' | 'statement' | 'gloss'> {
  const { text, metrics } = run;
  if (total === 0) return { figure: null, statement: null, gloss: emptyGloss };
  const { snapshot, live } = metrics;
  // Without traffic, the counted requests can be minutes old, so they are not called "now".
  const isUntimed = !live.now.window && !snapshot.people.some(({ isBackground }) => isBackground);
  const when = lowerFirst(timeWindowText(run, live.now));
  const ofRequests = isUntimed ? gloss.latest : text.counted({ what: gloss.requests, when });
  return {
    figure: { part: count(part), outOf: text.outOf({ total: count(total) }) },
    statement: null,
    gloss: snapshot.countsPeople ? gloss.people : ofRequests,
  };
}

/**
 * Returns true if the counts include a request, sent since the latest fault or repair, that a working
 * replica did not answer.
 */
function hasFailureAtWorkingReplica({ snapshot, live }: Metrics): boolean {
  if (!snapshot.countsPeople)
    return snapshot.counts.asked > 0 && live.now.answered < live.now.closed;
  return snapshot.people.some(
    ({ isBackground, latest }) =>
      isBackground &&
      latest?.result === 'unanswered' &&
      !latest.wasReplicaDown &&
      !latest.isBeforeLatestChange,
  );
}

/** Says where a payment would fail. It names no place if a payment would fail everywhere. */
function failingPaymentText({ words, text, scenario, metrics: { snapshot } }: MeteredRun): string {
  const small = sidesTooSmallToPay(snapshot);
  const isEverywhere = snapshot.sides.every((side) => side.working === 0 || small.includes(side));
  const ids = small.map((side) => sideId(scenario, side));
  const sideNames = isEverywhere ? null : sideName(words, scenario, ids, 'sentence');
  return text.availability.verdict.paymentWouldFail({ sideNames });
}

/**
 * Gives the tick only if every request to a working replica since the latest fault was answered,
 * including the user's own.
 */
function availabilityVerdict(run: MeteredRun): GradedText {
  const { text, metrics } = run;
  const { verdict } = text.availability;
  const { snapshot, live } = metrics;
  const { asked, answered } = snapshot.counts;
  if (hasFailureAtWorkingReplica(metrics)) return { grade: 'bad', text: verdict.failed };
  if (isAwaitingAnswers(snapshot)) return { grade: 'none', text: verdict.waiting };
  // A lesson or a system may name a time span, and is then judged on that span alone.
  const isWholeRun = live.now.window?.kind !== 'named';
  // Relatives never pay, so their answers say nothing about payments.
  if (isWholeRun && snapshot.countsPeople && sidesTooSmallToPay(snapshot).length > 0)
    return { grade: 'partial', text: failingPaymentText(run) };
  if (answered < asked) return { grade: 'none', text: verdict.onlyDown };
  const { unansweredAt } = snapshot.past;
  if (isWholeRun && unansweredAt !== null)
    return {
      grade: 'partial',
      text: verdict.lastFailure({ time: formatWholeSeconds(unansweredAt) }),
    };
  // Give no verdict while a side has only pending requests. Timeouts take longer than answers, so
  // those requests may still fail.
  const isWaiting = live.now.lanes.some(({ closed, waiting }) => closed === 0 && waiting > 0);
  if (isWaiting && !snapshot.countsPeople) return { grade: 'none', text: verdict.waiting };
  return asked === 0
    ? { grade: 'none', text: verdict.untested }
    : { grade: 'good', text: verdict.available };
}

/** Returns notes about problems that a count of requests does not show, such as a backlog or retries. */
function availabilityNotes({ words, text, scenario, metrics }: MeteredRun): string[] {
  const { answered, closed, firstTry, waiting, reads, writes } = metrics.live.now;
  // Treat the pending requests as a backlog only if there are more than a healthy system has in
  // flight.
  const hasBacklog = waiting > Math.max(10, closed / 10);
  return present([
    Math.min(reads.closed, writes.closed) >= MIN_ANSWERS_PER_KIND &&
      compareReadWriteAvailability(reads, writes) &&
      text.availability.byKind[hasPlainWallets(scenario) ? 'payments' : 'writes']({
        reads: availabilityText(reads),
        writes: availabilityText(writes),
      }),
    closed > 0 && hasBacklog && words.outcomes.count.waiting({ count: waiting }),
    firstTry < answered &&
      text.availability.firstTry({
        answeredPercent: availabilityText({ answered: firstTry, closed }),
      }),
  ]);
}

export function availabilityMeterContent(run: MeteredRun): MeterContent {
  const { term, gloss, notAsked, notAskedSince } = run.text.availability;
  const { snapshot, live } = run.metrics;
  const hasRequests = hasAsked(snapshot) || snapshot.countsPeople || live.now.waiting > 0;
  const emptyGloss = hasRequests ? notAskedSince : notAsked;
  const { asked, answered } = snapshot.counts;
  const toneOfCount = answered < asked ? 'refused' : 'right';
  return {
    term,
    ...countedFigure(run, [answered, asked], gloss, emptyGloss),
    tone: asked === 0 ? 'plain' : toneOfCount,
    notes: run.metrics.snapshot.countsPeople ? [] : availabilityNotes(run),
    verdict: availabilityVerdict(run),
  };
}

/**
 * Explains a verdict that is not based on anomalies. Returns null for a pass that needs no
 * explanation.
 */
function explanationOf(run: MeteredRun): string | null {
  const { words, scenario, metrics, mode } = run;
  const text = run.text.consistency;
  const { judged } = metrics.live;
  const { merges, isRegister } = displayedDataOf(scenario);
  if (metrics.oversold) return words.verdict.paidFrom(metrics.oversold);
  if (isOverdrawn(scenario, metrics)) return text.belowZero;
  if (merges && !isRegister) return isConsensusMode(mode) ? text.ordered : text.merging;
  if (!isRegister) return text.unchecked;
  const reason = reasonForNeutralVerdict(metrics, judged);
  if (reason) return text.reasons[reason];
  if (judged.verdict === 'linearizable') return null;
  if (metrics.wholeRun.anomalies > 0) return text.outside;
  return judged.verdict === 'noAnswers' ? null : words.verdict.notKnown;
}

function consistencyNotes(run: MeteredRun, verdicts: Verdicts, isScripted: boolean): string[] {
  const { scenario, metrics, mode } = run;
  const text = run.text.consistency;
  const { judged, erased } = metrics.live;
  const { isRegister, settings } = displayedDataOf(scenario);
  // The headline and the sum already report on a wallet's lost payments.
  const hasSum = metrics.snapshot.wallet !== null && !scenario.system && !isScripted;
  return present([
    !hasSum && isRegister && verdicts.brokenInvariant,
    !hasSum &&
      erased.count > 0 &&
      text.erased[metrics.snapshot.wallet ? 'payments' : 'writes'](erased),
    !hasSum && judged.anomalies === 0 && explanationOf(run),
    isConsensusMode(mode) && settings.raft?.reads === 'local' && text.localReads,
  ]);
}

/**
 * Returns the checker's verdict, worded to fit the count above it. A failure that the count no
 * longer shows is about the past, and says so. A pass gets no tick beside a wrong answer, which can
 * happen if the write that the answer lacks was lost before the span that the checker judged.
 */
function consistencyVerdict({ text, metrics }: MeteredRun, { consistency }: Verdicts): GradedText {
  const { right, wrong } = metrics.snapshot.counts;
  if (right + wrong === 0 && consistency.grade === 'good') return { ...consistency, grade: 'none' };
  const { wrongAnswers, lostWrites } = metrics.snapshot.past;
  if (wrong > 0)
    return consistency.grade === 'good' ? { ...consistency, grade: 'none' } : consistency;
  const isWholeRun = metrics.live.now.window?.kind !== 'named';
  if (consistency.grade !== 'bad' || !wrongAnswers || !isWholeRun) return consistency;
  const { oneStale, oneWrong, lastWrong } = text.consistency;
  const ofOne = wrongAnswers.areAllStale ? oneStale : oneWrong;
  // The time line also counts the confirmation of a lost write as a wrong answer.
  const sentence = wrongAnswers.count === 1 && lostWrites === 0 ? ofOne : lastWrong;
  return { grade: 'partial', text: sentence({ time: formatWholeSeconds(wrongAnswers.latestAt) }) };
}

/**
 * Returns the consistency meter. `isScripted` is true during a lesson, which shows no sum, so the
 * meter reports lost payments itself.
 */
export function consistencyMeterContent(
  run: MeteredRun,
  verdicts: Verdicts,
  isScripted: boolean,
): ConsistencyMeterContent {
  const { scenario, metrics, mode } = run;
  const text = run.text.consistency;
  const { merges, isRegister } = displayedDataOf(scenario);
  const verdict = consistencyVerdict(run, verdicts);
  const common = {
    term: text.term,
    verdict,
    notes: consistencyNotes(run, verdicts, isScripted),
    hasExplanation:
      (!isRegister || verdict.grade === 'bad' || metrics.wholeRun.anomalies > 0) &&
      metrics.wholeRun.availability.answered > 0,
  };
  if (!isRegister) {
    // No checker judges these answers individually, so report on the replicas' convergence or on
    // the invariant instead.
    const isBroken = verdicts.brokenInvariant !== null || verdict.grade === 'bad';
    return {
      ...common,
      figure: null,
      gloss: merges ? text[isConsensusMode(mode) ? 'orderedGloss' : 'mergingGloss'] : '',
      tone: isBroken ? 'stale' : 'plain',
      statement: verdicts.brokenInvariant ?? (merges ? verdicts.convergence.text : null),
    };
  }
  const { right, wrong } = metrics.snapshot.counts;
  const isClean = right > 0 && verdict.grade !== 'bad' && verdicts.brokenInvariant === null;
  const toneWithoutWrong = isClean ? 'right' : 'plain';
  const emptyGloss = metrics.snapshot.past.wrongAnswers ? text.notAnsweredSince : text.notAnswered;
  return {
    ...common,
    ...countedFigure(run, [right, right + wrong], text.gloss, emptyGloss),
    tone: wrong > 0 ? 'stale' : toneWithoutWrong,
  };
}
