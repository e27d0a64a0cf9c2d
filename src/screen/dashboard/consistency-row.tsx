import { useState } from 'react';
import type { AmountRange } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { hasScriptedClients } from '../../app/run/traffic.ts';
import type { Messages } from '../../i18n/en.ts';
import { rupees } from '../../i18n/format.ts';
import { useApp, useMessages } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { hasPlainWallets } from '../../wording/caption-facts.ts';
import {
  anomalyPoints,
  divergenceSteps,
  earlierAnomalyPoints,
} from '../../wording/chart-series.ts';
import { behindLabel, isOverdrawn } from '../../wording/figures.ts';
import { anomalyText, neutralReason } from '../../wording/outcomes.ts';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import { RowChart } from './chart.tsx';
import { useVerdicts } from '../../views/meters/use-verdict.ts';
import { RowHeading } from './parts.tsx';
import { useSeeWhy } from './use-see-why.ts';
import { rowName } from './view.ts';
import type { WindowOutcomes, DashboardView, ViewProps } from './view.ts';
import { inLesson } from '../../app/player/guided.ts';

/** Lowest allowed maximum for the y axis, so that a single anomaly does not fill the chart. */
const LEAST_MAX = 4;

const COLOURS = {
  good: 'var(--ok)',
  partial: 'var(--wait)',
  bad: 'var(--bad)',
  none: 'var(--ink2)',
} as const;

/** The window may have no answers at all, as when its repair loses a write from before the sides changed. */
const hasAnomaliesOutside = ({ metrics, outcomes }: DashboardView): boolean =>
  outcomes.anomalies === 0 && metrics.wholeRun.anomalies > 0;

/** Background traffic is mostly reads, which no picture shows, so its anomalies need their total. */
const amongAnswers = ({ scenario, outcomes, text, runName }: DashboardView): string | null =>
  scenario.crowd?.size && runName === undefined
    ? text.consistency.among({
        anomalyCount: outcomes.anomalies,
        // An anomaly after the repair counts for the window, though availability leaves its request out.
        answerCount: outcomes.availability.answered + outcomes.later,
      })
    : null;

/** The sentence under a verdict that has no anomalies to list. */
function explanationOf(words: Messages, view: DashboardView, isLesson: boolean): string {
  const { scenario, metrics, outcomes, isTotallyOrdered } = view;
  const { consistency: text } = view.text;
  const { merges, isRegister } = focusOf(scenario);
  if (metrics.oversold) return words.verdict.paidFrom(metrics.oversold);
  if (isOverdrawn(scenario, metrics)) return text.belowZero;
  if (merges) return isTotallyOrdered ? text.ordered : text.merging;
  if (!isRegister) return text.unchecked;
  const reason = neutralReason(metrics, outcomes);
  if (reason) return text.reasons[reason];
  if (outcomes.verdict === 'linearizable') return amongAnswers(view) ?? text.none;
  if (hasAnomaliesOutside(view)) return text.outside;
  if (outcomes.verdict !== 'noAnswers') return words.verdict.notKnown;
  const isTrafficOff = scenario.crowd?.size === 0 && !hasScriptedClients(scenario);
  return isTrafficOff && !isLesson && outcomes.waiting === 0 ? text.idle : '';
}

/** Counts the anomalies. The only one of a scripted run is its point, and no caption tells it. */
function anomaliesText(words: Messages, view: DashboardView): string {
  const { scenario, outcomes } = view;
  const { anomalies, example, foundAfter } = outcomes;
  const { count } = words.outcomes;
  const all = count.anomalies({ count: anomalies });
  // Without this, the curve would seem to rise outside its window.
  const isLate = outcomes.window.kind === 'fault' && foundAfter && view.runName === undefined;
  const total = isLate
    ? `${all}, ${count.later({ count: foundAfter })}`
    : (amongAnswers(view) ?? all);
  const isInCaption = example?.record?.byHand === true && hasPlainWallets(scenario);
  return anomalies === 1 && example && !isInCaption && !scenario.crowd?.size
    ? `${total}: ${anomalyText(words, scenario, example)}`
    : total;
}

function balanceText(
  text: DashboardView['text']['consistency'],
  { least, most }: AmountRange,
): string {
  const range = (from: number, to: number) => [...new Set([from, to])].map(rupees).join('–');
  if (most < 0) return text.overspent({ amount: range(-most, -least) });
  // Beside a minus sign, a dash would read as another.
  if (least < 0)
    return text.shouldBe({ amount: text.range({ from: rupees(least), to: rupees(most) }) });
  return text.shouldBe({ amount: range(least, most) });
}

export function ConsistencyRow({ view }: ViewProps) {
  const words = useMessages();
  const { scenario, metrics, outcomes, isTotallyOrdered } = view;
  const { consistency: strings } = view.text;
  const { anomalies } = outcomes;
  const { merges, isRegister, service, settings } = focusOf(scenario);
  const { consistency, convergence, brokenInvariant } = useVerdicts(scenario, metrics, outcomes);
  const { grade, text } = consistency;
  const { term } = strings;
  const beside =
    brokenInvariant === null
      ? merges && convergence
      : { grade: 'bad' as const, text: brokenInvariant };
  const balance = useApp(
    ({ summary: { expectedBalance: range } }) => range && balanceText(strings, range),
  );
  const isRange = useApp(({ summary: { expectedBalance: range } }) => range?.least !== range?.most);
  // While no answer has been wrong, a replica with another balance is only behind.
  const isBalanceWrong =
    balance && (metrics.wholeRun.anomalies > 0 || (merges && !isTotallyOrdered));
  const seeWhy = useSeeWhy(metrics);
  const isLesson = useApp(inLesson);
  // Where no checker applies, a zero would suggest that the run had passed.
  const isCounted = isRegister || anomalies > 0;
  const pointsOf = (run: WindowOutcomes) =>
    isCounted ? anomalyPoints(run.outcomes, run.metrics) : divergenceSteps(run.metrics, service);
  const registerGloss =
    isTotallyOrdered && settings.raft?.reads === 'local' ? strings.localReads : strings.gloss;
  const gloss = merges
    ? strings[isTotallyOrdered ? 'orderedGloss' : 'mergingGloss']
    : registerGloss;
  // The explanation can go back to before the anomaly. The button must outlast that, to take the focus again.
  const mode = useApp((state) => state.mode);
  const [explainedMode, setExplainedMode] = useState<string | null>(null);
  const explain = (): void => {
    setExplainedMode(mode);
    seeWhy();
  };
  const hasMoreToSay =
    !isRegister || grade === 'bad' || hasAnomaliesOutside(view) || explainedMode === mode;
  return (
    <section className="live-row" data-row="consistency" aria-label={rowName(view, term)}>
      <div className="live-figures">
        <RowHeading glossaryTerm={term} gloss={gloss} isNews={gloss !== strings.gloss} />
        <p className="live-main" data-grade={grade}>
          <GradeMark grade={grade} />
          {text}
        </p>
        <div className="live-sum">
          <p className="live-finding">
            {beside && (
              <b data-grade={beside.grade}>
                <GradeMark grade={beside.grade} />
                {beside.text}.{' '}
              </b>
            )}
            {anomalies > 0 ? anomaliesText(words, view) : explanationOf(words, view, isLesson)}
          </p>
          {isBalanceWrong && (
            <p className="live-balance" title={isRange ? strings.whyRange : undefined}>
              {balance}
            </p>
          )}
          {hasMoreToSay && metrics.wholeRun.availability.answered > 0 && (
            <button type="button" className="live-why" onClick={explain}>
              {words.verdict.seeWhy}
              <ToolIcon kind="onward" />
            </button>
          )}
        </div>
      </div>
      {(isCounted || merges) && (
        <RowChart
          view={view}
          label={
            isCounted
              ? strings.chart
              : `${strings.mergingChart} (${behindLabel(view.text, scenario)})`
          }
          lines={[{ colour: COLOURS[isCounted ? grade : 'none'], pointsOf }]}
          minScaleTop={LEAST_MAX}
          isStepped={!isCounted}
          earlierPointsOf={
            isCounted ? (run) => earlierAnomalyPoints(run.outcomes, run.metrics) : undefined
          }
        />
      )}
    </section>
  );
}
