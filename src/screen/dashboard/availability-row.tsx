import type { ComponentProps, CSSProperties } from 'react';
import type { Availability, Scenario } from '../../engine/internal.ts';
import { focusOf, focusOptions } from '../../app/run/focus.ts';
import type { ShownOutcomes } from '../../worker/shared/metrics.ts';
import type { Messages } from '../../i18n/en.ts';
import { placeName } from '../../i18n/names.ts';
import { answeredText, hasBacklog } from '../../i18n/scoreboard.ts';
import { useMessages, useShell } from '../../kit/context.ts';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import { systemMessage } from '../../views/choices/controls.ts';
import { availabilitySteps } from '../../wording/chart-series.ts';
import {
  availabilityGrade,
  availabilityText,
  sharePercentText,
  sumAvailability,
} from '../../wording/figures.ts';
import type { Grade } from '../../wording/figures.ts';
import { outcomeGrade, availabilityByKind } from '../../wording/outcomes.ts';
import { sideTitle } from '../../wording/sides.ts';
import { RowChart } from './chart.tsx';
import type { ChartLine } from './chart.tsx';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import { Figure, RowHeading } from './parts.tsx';
import { rowName } from './view.ts';
import type { DashboardView, ViewProps } from './view.ts';

/** The name of the service whose requests the dashboard counts, or undefined if the page already makes that clear. */
function useCountedService(scenario: Scenario): string | undefined {
  const shell = useShell();
  const { service, isFlow, hasFrontServices } = focusOf(scenario);
  const isOneOfMany =
    shell.system?.record.views?.length === 1 &&
    focusOptions(scenario).some((one) => one.service !== service);
  return isOneOfMany && !isFlow && !hasFrontServices
    ? systemMessage(shell, `service.${service}`)
    : undefined;
}

/** More places than this share one figure, which opens all requests. */
const MOST_PLACES = 3;

type Side = ShownOutcomes['sides'][number];

const lineOf = (words: Messages, scenario: Scenario, side: Side | undefined): ChartLine => ({
  name: side && sideTitle(words, scenario, side),
  colour: side ? `var(--group-${side.sideColour})` : 'var(--act)',
  pointsOf: (run) => availabilitySteps(run.metrics, side?.id),
});

const byKindText = (
  { text }: DashboardView,
  { reads, writes }: Readonly<Record<'reads' | 'writes', Availability>>,
): string =>
  text.availability.byKind({ reads: availabilityText(reads), writes: availabilityText(writes) });

export function AvailabilityRow({ view }: ViewProps) {
  const { availability: text } = view.text;
  const { sides } = view.outcomes;
  const service = useCountedService(view.scenario);
  const [first, ...others] = sides.toReversed();
  const words = useMessages();
  const line = (side: Side | undefined) => lineOf(words, view.scenario, side);
  return (
    <section className="live-row" data-row="availability" aria-label={rowName(view, text.term)}>
      <RowHeading glossaryTerm={text.term} gloss={text.gloss} />
      <div className="live-lanes" data-sides={sides.length > 2 ? 'many' : sides.length}>
        {sides.length === 0 && <Lane view={view} />}
        {sides.toReversed().map((side) => (
          <Lane key={side.id} view={view} side={side} />
        ))}
      </div>
      <p className="live-notes">
        <Qualifiers view={view} />
        {service && <span>{text.only({ service })}</span>}
      </p>
      {view.isScrubbed && (
        <AvailabilityChart view={view} lines={[line(first), ...others.map(line)]} />
      )}
    </section>
  );
}

/** The figure and the chart of one side of the window's partition, or of all clients. */
function Lane({ view, side }: ViewProps & { readonly side?: Side }) {
  const words = useMessages();
  const { text, scenario, outcomes } = view;
  const share = side ?? outcomes.availability;
  const grade = outcomeGrade(outcomes, share);
  const line = lineOf(words, scenario, side);
  const byKind = availabilityByKind(view.metrics, outcomes, side);
  const isCompact = useBreakpoint('compact');
  // Without traffic a share stands for a handful of requests, so their number is shown too.
  const isFew = !scenario.crowd?.size;
  return (
    <div className="live-lane" style={{ '--side': line.colour } as CSSProperties}>
      {share.closed === 0 ? (
        <p className="live-none">
          {outcomes.waiting > 0 && !side
            ? answeredText(words, outcomes)
            : text.availability[outcomes.down > 0 ? 'allDown' : 'noRequests']}
        </p>
      ) : (
        <p
          className="live-share"
          data-grade={byKind?.only ? 'bad' : grade}
          data-by-kind={byKind?.only ?? undefined}
          title={text.availability.of(share)}
        >
          {byKind?.only ? (
            <b>{isCompact ? text.availability.oneKind[byKind.only] : byKindText(view, byKind)}</b>
          ) : (
            <b>
              <GradeMark grade={grade} />
              {availabilityText(share)}
            </b>
          )}{' '}
          <span>
            {side && <span className="live-side">{sideTitle(words, scenario, side)} </span>}
            <span className={isFew ? 'live-of' : 'sr-only'}>{text.availability.of(share)}</span>
          </span>
        </p>
      )}
      {!view.isScrubbed && <AvailabilityChart view={view} lines={[line]} />}
    </div>
  );
}

function AvailabilityChart({
  view,
  lines,
}: Pick<ComponentProps<typeof RowChart>, 'view' | 'lines'>) {
  const label = view.text.availability.chart;
  return (
    <RowChart
      view={view}
      label={label}
      lines={lines}
      valueText={sharePercentText}
      minScaleTop={1}
      isStepped
      isFirst
    />
  );
}

/** What the share of answered requests alone would hide. */
function Qualifiers({ view }: ViewProps) {
  const words = useMessages();
  const { overdue, firstTry, down, sides, byPlace, availability } = view.outcomes;
  const { availability: text } = view.text;
  const graded = (grade: Grade) =>
    byPlace.flatMap((share, place) =>
      availabilityGrade(share) === grade ? { ...share, place } : [],
    );
  // The share leaves out who still waits and counts every retry, so two strategies would not compare.
  const isSystem = useShell().system !== undefined;
  const isShareMisleading =
    isSystem && availability.closed > 0 && overdue === 0 && hasBacklog(view.outcomes);
  const lowest = graded('bad').length > 0 ? 'bad' : 'partial';
  const byKind = availabilityByKind(view.metrics, view.outcomes);
  const isInFigure = (sides.length > 0 ? sides : [undefined]).some(
    (side) => availabilityByKind(view.metrics, view.outcomes, side)?.only,
  );
  const worst =
    sides.length === 0 && lowest !== availabilityGrade(availability) ? graded(lowest) : [];
  return (
    <>
      {byKind && !isInFigure && (
        <Figure view={view} grade="partial" requestFilter={{ figure: 'availability' }}>
          {byKindText(view, byKind)}
        </Figure>
      )}
      {isShareMisleading && (
        <Figure view={view} requestFilter={{ figure: 'requests' }}>
          {answeredText(words, view.outcomes)}
        </Figure>
      )}
      {overdue > 0 && (
        <Figure view={view} grade="partial" requestFilter={{ figure: 'overdue' }}>
          {words.outcomes.count.overdue({ count: overdue })}
        </Figure>
      )}
      {firstTry && (
        <Figure view={view} requestFilter={{ figure: 'firstTry' }}>
          {text.firstTry({ answeredPercent: availabilityText(firstTry) })}
        </Figure>
      )}
      {down > 0 && (
        <Figure view={view} requestFilter={{ figure: 'down' }}>
          {text.notCounted}: {words.outcomes.count.down({ count: down })}
        </Figure>
      )}
      {worst.length > MOST_PLACES ? (
        <Figure view={view} grade={lowest} requestFilter={{ figure: 'availability' }}>
          {text.places({ placeCount: worst.length })}: {availabilityText(sumAvailability(worst))}
        </Figure>
      ) : (
        worst.map(({ place, ...share }) => (
          <Figure
            key={place}
            view={view}
            grade={lowest}
            requestFilter={{ figure: 'availability', place }}
          >
            {placeName(words, view.scenario.sites[place]!.id)} {availabilityText(share)}
          </Figure>
        ))
      )}
    </>
  );
}
