/** Checks the meters, the caption and the spoken summary against each other and against the engine's outcomes. */
import type { State } from '../../../../src/app/state/state.ts';
import { outcomeCounterFor } from '../../../../src/engine/analysis/outcomes.ts';
import { ANOMALY_OUTCOMES, SECOND } from '../../../../src/engine/internal.ts';
import type { Simulation } from '../../../../src/engine/internal.ts';
import { en as labels } from '../../../../src/ui/meters/text/en.ts';
import { en as words } from '../../../../src/ui/text/en.ts';
import { meterFiguresText } from '../../../../src/ui/summary/sentences.ts';
import { en as text } from '../../../../src/ui/summary/text/en.ts';
import { showsWrongBalanceOnPhone } from '../../../../src/ui/wording/expected-balance.ts';
import { sharePercentText } from '../../../../src/ui/wording/figures.ts';
import { latencyLineText } from '../../../../src/ui/wording/latency-line.ts';
import { cableSlowdownOf } from '../../../../src/ui/wording/map-choice.ts';
import {
  availabilityMeterContent,
  consistencyMeterContent,
} from '../../../../src/ui/wording/meters.ts';
import { verdictsOf } from '../../../../src/ui/wording/outcomes.ts';
import { captionOfRun } from '../../../../src/ui/wording/run-caption.ts';
import { metricsOf } from '../../../../src/worker/shared/metrics.ts';

/** What the screen would show for a run's state. */
export function readingsOf({
  scenario,
  summary,
  mode,
}: Pick<State, 'scenario' | 'summary' | 'mode'>) {
  const metrics = metricsOf(summary);
  const run = { words, text: labels, scenario, metrics, mode };
  return {
    availability: availabilityMeterContent(run),
    consistency: consistencyMeterContent(run, {
      verdicts: verdictsOf(words, scenario, metrics, metrics.live.judged),
      expectedBalance: summary.expectedBalance,
      isPhoneWrong: showsWrongBalanceOnPhone(summary),
      isScripted: false,
    }),
    latency: latencyLineText(run),
  };
}

export function* meterErrors(state: State, simulation: Simulation) {
  const readings = readingsOf(state);
  const { availability, consistency, latency } = readings;
  const { faultsChangedAt, wholeRun, live } = state.summary;
  const ended = simulation.history.filter(({ outcome }) => outcome !== null);
  const outcomesOf = (requests: typeof ended) =>
    requests.map((request) => outcomeCounterFor(simulation).judge.outcome(request));
  const isAnomaly = (outcome: string) => ANOMALY_OUTCOMES.some((anomaly) => anomaly === outcome);
  const sinceChange = ended.filter(({ invokedAt }) => invokedAt >= faultsChangedAt);
  // The meters count at least these. A second's margin allows for the time that a request was queued.
  const latest = sinceChange.filter(
    ({ invokedAt, finishedAt }) =>
      invokedAt >= faultsChangedAt + SECOND && finishedAt > simulation.now - 5 * SECOND,
  );
  const recent = outcomesOf(latest);
  const all = outcomesOf(ended);
  const hasUnanswered = recent.some((outcome) => outcome === 'refused' || outcome === 'timedOut');

  if (availability.verdict.grade === 'good' && hasUnanswered && live.now.down === 0)
    yield '“Available” stands beside an unanswered request';
  if ((availability.verdict.grade === 'bad') !== (availability.share ?? 1) < 1)
    yield 'availability’s verdict contradicts its figure';
  if (availability.verdict.text.includes('guaranteed') && state.mode === 'cp')
    yield 'CP is said to guarantee availability';

  if (consistency.tone === 'right' && (all.some(isAnomaly) || consistency.share !== 1))
    yield 'consistency is green beside an anomaly, or without answers';
  if (consistency.share === 1 && recent.some(isAnomaly)) yield '100 % hides an anomaly';
  if ((consistency.share ?? 1) < 1 && !outcomesOf(sinceChange).some(isAnomaly))
    yield 'consistency counts an anomaly that did not happen';
  if (
    consistency.shouldBe &&
    (consistency.verdict.grade === 'good' || consistency.tone === 'right')
  )
    yield 'a tick stands beside a wrong balance';
  if (consistency.tone === 'agreed' && (consistency.share !== null || !all.includes('lostWrite')))
    yield 'the replicas are said to agree on a loss that did not happen';
  const erased = Number(/(\d+)\spayments? erased/.exec(consistency.notes.join())?.[1] ?? 0);
  if (erased !== all.filter((outcome) => outcome === 'lostWrite').length - (wholeRun.atRisk ?? 0))
    yield 'the meter miscounts the erased payments';

  const [headline] = captionOfRun(words, state);
  const lost = /(\d+) payments? (?:is|are) lost/.exec(headline)?.[1];
  if (lost && Number(lost) !== erased) yield 'the caption and the meter count different losses';
  if (consistency.tone === 'agreed' && /balances|still differ|No answer was wrong/.test(headline))
    yield 'the caption denies that the replicas agree';

  if (latency.figures.length > 0) {
    if (hasUnanswered && !latency.note.includes('not counting'))
      yield 'latency does not name whom it leaves out';
    if (latency.note.includes('cables slowed') !== (cableSlowdownOf(state.scenario) !== null))
      yield 'latency is wrong about the cables';
  }

  const spoken = meterFiguresText({ words, text, labels }, readings);
  const shown = [availability, consistency].flatMap(({ share, verdict, bars }) => [
    verdict.text,
    share === null ? '' : sharePercentText(share),
    ...bars.flatMap((bar) => (bar.share === null ? [] : `${bar.name} ${bar.text}`)),
  ]);
  if (!shown.every((part) => spoken.includes(part))) yield 'the summary omits a figure';
}
