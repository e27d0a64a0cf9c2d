/** The mode and the dashboard's figures, which the drawer would otherwise cover. */
import type { ReactNode } from 'react';
import type { RequestFilter } from '../../engine/internal.ts';
import { loadDashboard } from '../../i18n/catalogues.ts';
import { shortTime } from '../../i18n/format.ts';
import { useActions, useApp, useMessages } from '../../ui/base/context.ts';
import { usePanelChunk } from '../../ui/base/lazy.ts';
import { SystemLabel } from '../../ui/base/panel/panel.tsx';
import { Replaying } from '../../ui/base/replaying.tsx';
import { GradeMark } from '../../ui/page/dashboard/grade-mark.tsx';
import { ModeRow } from '../../ui/page/mode/mode.tsx';
import { availabilityText } from '../../ui/text/figures.ts';
import type { Grade } from '../../ui/text/figures.ts';
import { hasStretchedDelays } from '../../ui/text/map-choice.ts';
import { anomalyParts, gradedVerdict, outcomeGrade, windowName } from '../../ui/text/outcomes.ts';
import { sideName } from '../../ui/text/sides.ts';
import { metricsOf, outcomesIn } from '../../worker/shared/metrics.ts';
import type { ViewProps } from './tab.ts';

export function Headline({ text }: ViewProps) {
  const words = useMessages();
  const title = useApp(({ slice, showWholeRun }) =>
    windowName(words, outcomesIn(slice, showWholeRun).window, slice.time, showWholeRun),
  );
  // The opening has no figures yet, and side by side each run keeps its own in view.
  const hasFigures = useApp(
    (state) => state.openingStep === null && state.comparedRuns.length === 0,
  );
  const isLesson = useApp((state) => state.lesson !== null);
  return (
    <div className="inspect-head">
      <h2>
        {title}
        <SystemLabel />
      </h2>
      {hasFigures && !isLesson && <ModeRow />}
      {hasFigures && <Figures text={text} />}
      <Replaying />
    </div>
  );
}

function Figures({ text }: ViewProps) {
  const words = useMessages();
  const labels = usePanelChunk(loadDashboard);
  const scenario = useApp((state) => state.scenario);
  const metrics = useApp((state) => metricsOf(state.slice));
  const isWholeRun = useApp((state) => state.showWholeRun);
  if (!labels) return null;
  const outcomes = outcomesIn(metrics, isWholeRun);
  const { availability, sides, anomalies, overdue, latency } = outcomes;
  const verdict = gradedVerdict(words, scenario, metrics, outcomes);
  const parts = anomalyParts(words, outcomes).map((part) => part.text);
  return (
    <section className="inspect-figures" aria-label={text.figures}>
      <Figure
        term={labels.availability.term}
        figure="availability"
        grade={outcomeGrade(outcomes)}
        value={availabilityText(availability)}
      >
        {sides.length === 0 && labels.availability.of(availability)}
        {sides.toReversed().map((side, index) => (
          <span key={side.id}>
            {index > 0 && ' · '}
            <b style={{ color: `var(--group-${side.pattern})` }}>
              {sideName(words, scenario, [side.name])}
            </b>{' '}
            {labels.availability.of(side)}
          </span>
        ))}
        {overdue > 0 && ` · ${words.outcomes.count.overdue({ n: overdue })}`}
      </Figure>
      <Figure
        term={labels.consistency.term}
        figure={anomalies > 0 ? 'anomalies' : 'requests'}
        grade={verdict.grade}
        value={verdict.text}
      >
        {anomalies > 0 && (
          <>
            <b>{words.outcomes.count.anomalies({ n: anomalies })}</b> = {parts.join(' + ')}
          </>
        )}
      </Figure>
      <Figure
        term={labels.latency.term}
        figure="latency"
        grade="none"
        value={latency.p50 === null ? '–' : shortTime(latency.p50)}
      >
        {labels.latency.gloss}
        {hasStretchedDelays(scenario) && ` · ${labels.latency.stretched}`}
      </Figure>
    </section>
  );
}

function Figure(props: {
  readonly term: string;
  readonly figure: RequestFilter['figure'];
  readonly grade: Grade;
  readonly value: string;
  readonly children: ReactNode;
}) {
  const { openRequests } = useActions();
  return (
    <button type="button" onClick={() => openRequests({ figure: props.figure })}>
      <span>{props.term}</span>{' '}
      <strong data-grade={props.grade}>
        <GradeMark grade={props.grade} />
        {props.value}
      </strong>{' '}
      <small>{props.children}</small>
    </button>
  );
}
