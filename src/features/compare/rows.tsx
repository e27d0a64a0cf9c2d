import { use } from 'react';
import type { ReactNode } from 'react';
import type { Availability } from '../../engine/index.ts';
import { ANOMALY_OUTCOMES } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { metricsOf, outcomesIn } from '../../worker/shared/metrics.ts';
import type { Metrics, ShownOutcomes } from '../../worker/shared/metrics.ts';
import { availabilityNotes } from '../../formats/report/outcomes.ts';
import { count, shortTime } from '../../i18n/format.ts';
import type { CompareMessages } from '../../i18n/compare/en.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { useAcrossRuns } from '../../views/compare/compared-apps.ts';
import { LEAST_FOR_P99, availabilityText, sideColour } from '../../wording/figures.ts';
import { outcomeGrade, gradedVerdict, windowName } from '../../wording/outcomes.ts';
import { hasStretchedDelays } from '../../wording/map-choice.ts';
import { sideName } from '../../wording/sides.ts';
import type { Grade } from '../../wording/figures.ts';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import type { ComparedSystem } from './comparison.ts';
import { Scales } from './scales.tsx';
import { useAlignedSides } from './aligned-sides.ts';
import { useSeeWhy } from '../../screen/dashboard/use-see-why.ts';
import './rows.css';

interface Part {
  readonly text: CompareMessages;
  readonly metrics: Metrics;
  readonly outcomes: ShownOutcomes;
}

export function ComparisonRows(props: {
  readonly text: CompareMessages;
  readonly name?: ReactNode;
  readonly children?: ReactNode;
}) {
  const { text, name } = props;
  const scales = use(Scales);
  const metrics = useApp(({ summary }) => metricsOf(summary));
  const outcomes = useApp(({ summary, showWholeRun }) => outcomesIn(summary, showWholeRun));
  const part = { text, metrics, outcomes };
  return (
    <div className="lane-rows">
      {name}
      <AvailabilityRows {...part} />
      <ConsistencyRows {...part} axisMax={scales.count} />
      <div>
        <LatencyRows {...part} axisMax={scales.latency} />
        {props.children}
      </div>
    </div>
  );
}

function MetricGroup(props: {
  readonly glossaryTerm: string;
  readonly headingExtra: ReactNode;
  readonly note?: string;
  readonly children: ReactNode;
}) {
  return (
    <div className="lane-group">
      <p>
        <b>{props.glossaryTerm}</b> {props.headingExtra}
      </p>
      <dl>{props.children}</dl>
      {props.note && <small className="lane-note">{props.note}</small>}
    </div>
  );
}

/** The number of characters that fit in the label column at its default width. */
const SHORT_LABEL = 13;

function MetricBar(props: {
  readonly label: string;
  readonly colour?: string;
  readonly filledFraction: number;
  readonly grade?: Grade;
  readonly isSecondary?: boolean;
  readonly children: ReactNode;
}) {
  const { label, colour, filledFraction, grade, isSecondary, children } = props;
  return (
    <div className="lane-bar" data-grade={grade} data-minor={isSecondary ? '' : undefined}>
      <dt
        style={{ color: colour }}
        title={label}
        data-long={label.length > SHORT_LABEL ? '' : undefined}
      >
        {label}
      </dt>
      <dd>
        <span className="lane-bar-track">
          <span style={{ width: `${100 * Math.min(1, filledFraction)}%` }} />
        </span>
        <b>{children}</b>
      </dd>
    </div>
  );
}

function AvailabilityRows({ text, metrics, outcomes }: Part) {
  const words = useMessages();
  const { availability } = text.rows;
  const scenario = useApp((state) => state.scenario);
  const isWholeRun = useApp((state) => state.showWholeRun);
  const { openRequests } = useActions();
  const sides = useAlignedSides(outcomes);
  const bar = (label: string, figure: Availability, colour?: string) => {
    const grade = outcomeGrade(outcomes, figure);
    const filledFraction = figure.answered / Math.max(1, figure.closed);
    return (
      <MetricBar key={label} {...{ label, grade, filledFraction }} {...(colour && { colour })}>
        <GradeMark grade={grade} />
        {availabilityText(figure)}
        {grade !== 'none' && <span className="sr-only">, {availability.grades[grade]}</span>}
      </MetricBar>
    );
  };
  const beside = (
    <>
      <small>{windowName(words, outcomes.window, metrics.time, isWholeRun)}</small>
      <button
        type="button"
        aria-label={words.outcomes.answered(outcomes.availability)}
        onClick={() => openRequests({ figure: 'availability' })}
      />
    </>
  );
  return (
    <MetricGroup
      glossaryTerm={availability.term}
      headingExtra={beside}
      note={availabilityNotes(words, outcomes).join(' · ')}
    >
      {sides.map((side) => bar(sideName(words, scenario, [side.name]), side, sideColour(side)))}
      {sides.length === 0 && bar(availability.all, outcomes.availability)}
    </MetricGroup>
  );
}

const countsAnomalies = ({ scenario, summary }: ComparedSystem): boolean =>
  focusOf(scenario).isRegister || summary.wholeRun.anomalies > 0;

function ConsistencyRows({
  text,
  metrics,
  outcomes,
  axisMax,
}: Part & { readonly axisMax: number }) {
  const words = useMessages();
  const seeWhy = useSeeWhy(metrics);
  const scenario = useApp((state) => state.scenario);
  const { overwritten } = outcomes;
  const { grade, text: verdictText } = gradedVerdict(words, scenario, metrics, outcomes);
  // Where no checker applies, a zero would suggest that the run had passed.
  const isCounted = useApp(countsAnomalies);
  // The compared runs share one table, so a row that any run needs is shown for all of them.
  const hasRows = useAcrossRuns((apps) =>
    apps.some(({ store }) => countsAnomalies(store.getState())),
  );
  const verdict = (
    <>
      <strong className="lane-verdict" data-grade={grade} aria-hidden="true">
        <GradeMark grade={grade} />
        {verdictText}
      </strong>
      <button
        type="button"
        aria-label={`${verdictText}. ${words.verdict.seeWhy}`}
        onClick={seeWhy}
      />
    </>
  );
  const note = overwritten > 0 ? words.outcomes.count.overwritten({ count: overwritten }) : '';
  return (
    <MetricGroup glossaryTerm={text.rows.consistency.term} headingExtra={verdict} note={note}>
      {(hasRows ? (['anomalies', ...ANOMALY_OUTCOMES] as const) : []).map((figure, index) => (
        <MetricBar
          key={figure}
          label={text.anomalies[figure]}
          filledFraction={outcomes[figure] / axisMax}
          grade={outcomes[figure] > 0 ? 'bad' : isCounted ? 'good' : 'none'}
          isSecondary={index > 0}
        >
          {isCounted ? count(outcomes[figure]) : '–'}
        </MetricBar>
      ))}
    </MetricGroup>
  );
}

function LatencyRows({ text, outcomes, axisMax }: Part & { readonly axisMax: number }) {
  const { latency } = text.rows;
  const isStretched = useApp(({ scenario }) => hasStretchedDelays(scenario));
  return (
    <MetricGroup
      glossaryTerm={latency.term}
      headingExtra={isStretched && <small>{latency.stretched}</small>}
    >
      {(['p50', 'p99'] as const).map((quantile, index) => {
        const isTooFew = quantile === 'p99' && outcomes.latency.count < LEAST_FOR_P99;
        const micros = isTooFew ? null : outcomes.latency[quantile];
        return (
          <MetricBar
            key={quantile}
            label={latency[quantile]}
            filledFraction={(micros ?? 0) / axisMax}
            isSecondary={index > 0}
          >
            {micros === null ? '–' : shortTime(micros)}
          </MetricBar>
        );
      })}
    </MetricGroup>
  );
}
