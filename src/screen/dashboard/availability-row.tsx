import { LEAST_FOR_SHARE } from '../../engine/internal.ts';
import type { Scenario } from '../../engine/internal.ts';
import { focusOf, focusOptions } from '../../app/run/focus.ts';
import { placeName } from '../../i18n/names.ts';
import { useActions, useShell } from '../../kit/context.ts';
import { systemMessage } from '../../views/choices/controls.ts';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import { availabilityGrade, availabilityText, sumAvailability } from '../../wording/figures.ts';
import { laneColour, laneName, laneShare, shareText, whenText } from '../../wording/live.ts';
import { RowHeading } from './row-heading.tsx';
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

/** More places than this share one figure. */
const MOST_PLACES = 2;

/** Without a partition, the places that nobody answers, if others are answered. */
function unservedPlaces({ words, text, scenario, metrics }: DashboardView): string[] {
  const { now } = metrics.live;
  if (now.lanes.length > 1 || availabilityGrade(now) === 'bad') return [];
  const worst = now.byPlace.flatMap((share, place) =>
    availabilityGrade(share) === 'bad' ? { ...share, place } : [],
  );
  if (worst.length > MOST_PLACES) {
    const share = shareText(text, sumAvailability(worst));
    return [`${text.availability.places({ placeCount: worst.length })}: ${share}`];
  }
  return worst.map(
    (one) => `${placeName(words, scenario.sites[one.place]!.id)} ${shareText(text, one)}`,
  );
}

/** What the share of answered requests alone would hide. */
function notesOf(view: DashboardView, service: string | undefined): string[] {
  const { availability: text } = view.text;
  const { now } = view.metrics.live;
  const { answered, closed, firstTry, down, waiting, lanes } = now;
  const notes = [
    ...unservedPlaces(view),
    closed > 0 && down > 0 && (lanes.length > 1 ? text.notCounted : text.leftOut({ count: down })),
    closed > 0 &&
      // More wait than a healthy system has in flight.
      waiting > Math.max(10, closed / 10) &&
      view.words.outcomes.count.waiting({ count: waiting }),
    firstTry < answered &&
      text.firstTry({ answeredPercent: availabilityText({ answered: firstTry, closed }) }),
    service && text.only({ service }),
  ].filter((note) => typeof note === 'string');
  if (notes.length > 0 || lanes.length > 1 || closed === 0) return notes;
  return [closed < LEAST_FOR_SHARE || answered < closed ? text.gloss : text.everywhere];
}

export function AvailabilityRow({ view }: ViewProps) {
  const { text, metrics, scenario } = view;
  const { openPanel } = useActions();
  const { term, gloss } = text.availability;
  const { now } = metrics.live;
  const notes = notesOf(view, useCountedService(scenario));
  const counts = now.lanes
    .filter(({ closed }) => closed >= LEAST_FOR_SHARE)
    .map((lane) => `${laneName(view, lane)}: ${view.words.outcomes.answered(lane)}`);
  return (
    <section className="live-row" data-row="availability" aria-label={rowName(view, term)}>
      <RowHeading glossaryTerm={term} gloss={gloss} note={whenText(view, now)} />
      <button
        type="button"
        className="live-figure"
        title={[...counts, text.showTotals].join('. ')}
        onClick={() => openPanel('measures')}
      >
        {now.lanes.map((lane) => {
          const share = laneShare(view, lane);
          return (
            <span key={lane.id} className="live-share" data-grade={share.grade}>
              <b>
                <GradeMark grade={share.grade} />
                {share.text}
              </b>{' '}
              {lane.sides.length > 0 && (
                <span className="live-side" style={{ color: laneColour(metrics, lane) }}>
                  {laneName(view, lane)}{' '}
                </span>
              )}
            </span>
          );
        })}
        {notes.length > 0 && <span className="live-notes">{notes.join(' · ')}</span>}
      </button>
    </section>
  );
}
