import { useState } from 'react';
import type { AmountRange } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { currentMode, isVoted } from '../../app/run/main-service.ts';
import { hasScriptedClients } from '../../app/run/traffic.ts';
import { rupees } from '../../i18n/format.ts';
import { useApp } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { hasPlainWallets } from '../../wording/caption-facts.ts';
import { isOverdrawn } from '../../wording/figures.ts';
import { anomalyText } from '../../wording/anomaly-text.ts';
import { neutralReason, windowLabel } from '../../wording/outcomes.ts';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import { useVerdicts } from '../../views/meters/use-verdict.ts';
import { RowHeading } from './row-heading.tsx';
import { useSeeWhy } from './use-see-why.ts';
import { rowName } from './view.ts';
import type { DashboardView, ViewProps } from './view.ts';
import { inLesson } from '../../app/player/guided.ts';

/** The sentence under a verdict that has no anomalies to list. */
function explanationOf(view: DashboardView, isTotallyOrdered: boolean, isLesson: boolean): string {
  const { words, scenario, metrics } = view;
  const outcomes = metrics.live.judged;
  const { consistency: text } = view.text;
  const { merges, isRegister } = focusOf(scenario);
  if (metrics.oversold) return words.verdict.paidFrom(metrics.oversold);
  if (isOverdrawn(scenario, metrics)) return text.belowZero;
  if (merges) return isTotallyOrdered ? text.ordered : text.merging;
  if (!isRegister) return text.unchecked;
  const reason = neutralReason(metrics, outcomes);
  if (reason) return text.reasons[reason];
  if (outcomes.verdict === 'linearizable') return text.none;
  if (metrics.wholeRun.anomalies > 0) return text.outside;
  if (outcomes.verdict !== 'noAnswers') return words.verdict.notKnown;
  const isTrafficOff = scenario.crowd?.size === 0 && !hasScriptedClients(scenario);
  return isTrafficOff && !isLesson && outcomes.waiting === 0 ? text.idle : '';
}

/** How the latest answers went, and what is lost. The only anomaly of a scripted run is its point, and no caption tells it. */
function anomaliesText({ words, text: { consistency: text }, scenario, metrics }: DashboardView) {
  const { anomalies, lostWrite, atRisk = 0, example } = metrics.live.judged;
  const { count, wrong } = metrics.live.latestAnswers;
  const isMoney = hasPlainWallets(scenario);
  const isInCaption = example?.record?.byHand === true && isMoney;
  if (anomalies === 1 && example && !isInCaption && !scenario.crowd?.size)
    return anomalyText(words, scenario, example);
  // A loss cannot be undone, so it is news for longer than an answer that was stale.
  const lost = lostWrite - atRisk;
  if (wrong > lost) return text.latest({ wrong, count });
  const past =
    lost > 0
      ? text.lost[isMoney ? 'payments' : 'writes']({ count: lost })
      : text.earlier({ count: anomalies });
  return wrong === 0 && count > 1 ? `${past}; ${text.latestRight({ count })}` : past;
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
  const { words, scenario, metrics } = view;
  const outcomes = metrics.live.judged;
  // Under a consensus mode even a CRDT's writes are applied in one order.
  const isTotallyOrdered = useApp((state) => isVoted(currentMode(state)));
  const { consistency: strings } = view.text;
  const { anomalies } = outcomes;
  const { merges, isRegister, settings } = focusOf(scenario);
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
  const { window } = outcomes;
  const scope = window.kind === 'run' ? undefined : windowLabel(words, window);
  const note = scope ?? (gloss === strings.gloss ? undefined : gloss);
  const hasMoreToSay =
    !isRegister || grade === 'bad' || metrics.wholeRun.anomalies > 0 || explainedMode === mode;
  return (
    <section className="live-row" data-row="consistency" aria-label={rowName(view, term)}>
      <RowHeading glossaryTerm={term} gloss={gloss} note={note} />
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
          {anomalies > 0 ? (
            anomaliesText(view)
          ) : (
            <span className="live-reason">{explanationOf(view, isTotallyOrdered, isLesson)}</span>
          )}
        </p>
        {isBalanceWrong && (
          <p className="live-balance" title={isRange ? strings.whyRange : undefined}>
            {balance}
          </p>
        )}
        {hasMoreToSay && metrics.wholeRun.availability.answered > 0 && (
          <button
            type="button"
            className="live-why"
            data-in-heading={note === undefined || undefined}
            onClick={explain}
          >
            {words.verdict.seeWhy}
            <ToolIcon kind="onward" />
          </button>
        )}
      </div>
    </section>
  );
}
