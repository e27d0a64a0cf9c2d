import type { ReactNode } from 'react';
import type { RequestFilter } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { loadDashboard } from '../../i18n/dashboard/load.ts';
import { shortTime } from '../../i18n/format.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import { useVerdicts } from './use-verdict.ts';
import { GradeMark } from './grade-mark.tsx';
import { availabilityText } from '../../wording/figures.ts';
import type { Grade } from '../../wording/figures.ts';
import { hasStretchedDelays } from '../../wording/map-choice.ts';
import { outcomeGrade } from '../../wording/outcomes.ts';
import { sideTitle } from '../../wording/sides.ts';
import { metricsOf, outcomesIn } from '../../worker/shared/metrics.ts';
import './headline-figures.css';

/** The dashboard's three figures in one row, for a panel that covers it. */
export function HeadlineFigures() {
  const words = useMessages();
  const labels = usePanelChunk(loadDashboard);
  const scenario = useApp((state) => state.scenario);
  const metrics = useApp((state) => metricsOf(state.summary));
  const isWholeRun = useApp((state) => state.showWholeRun);
  const outcomes = outcomesIn(metrics, isWholeRun);
  const { availability, sides, anomalies, overdue, latency } = outcomes;
  const { consistency, convergence, brokenInvariant } = useVerdicts(scenario, metrics, outcomes);
  if (!labels) return null;
  return (
    <section className="headline-figures" aria-label={labels.headline}>
      <Figure
        glossaryTerm={labels.availability.term}
        figure="availability"
        grade={outcomeGrade(outcomes)}
        value={availabilityText(availability)}
      >
        {sides.length === 0 && labels.availability.of(availability)}
        {sides.toReversed().map((side, index) => (
          <span key={side.id}>
            {index > 0 && ' · '}
            <b style={{ color: `var(--group-${side.sideColour})` }}>
              {sideTitle(words, scenario, side)}
            </b>{' '}
            {labels.availability.of(side)}
          </span>
        ))}
        {overdue > 0 && ` · ${words.outcomes.count.overdue({ count: overdue })}`}
      </Figure>
      <Figure
        glossaryTerm={labels.consistency.term}
        figure={anomalies > 0 ? 'anomalies' : 'requests'}
        grade={consistency.grade}
        value={consistency.text}
      >
        {anomalies > 0 && <b>{words.outcomes.count.anomalies({ count: anomalies })}</b>}{' '}
        {brokenInvariant !== null ? (
          <b>{brokenInvariant}</b>
        ) : (
          focusOf(scenario).merges && convergence.text
        )}
      </Figure>
      <Figure
        glossaryTerm={labels.latency.term}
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
  readonly glossaryTerm: string;
  readonly figure: RequestFilter['figure'];
  readonly grade: Grade;
  readonly value: string;
  readonly children: ReactNode;
}) {
  const { openRequests } = useActions();
  return (
    <button type="button" onClick={() => openRequests({ figure: props.figure })}>
      <span>{props.glossaryTerm}</span>{' '}
      <strong data-grade={props.grade}>
        <GradeMark grade={props.grade} />
        {props.value}
      </strong>{' '}
      <small>{props.children}</small>
    </button>
  );
}
