import { Fragment } from 'react';
import type { ReactNode } from 'react';
import type { Availability, OperationRecord, Scenario } from '../../../engine/index.ts';
import { latestPartition, worstPlace } from '../../../engine/index.ts';
import { focusOf, focusOptions } from '../../../store/run/focus.ts';
import type { Metrics, ShownPeriod, ShownSide } from '../../../store/state/state.ts';
import type { Messages } from '../../../i18n/en.ts';
import { placeName } from '../../../i18n/names.ts';
import { useApp, useMessages, useShell } from '../../base/context.ts';
import { systemMessage } from '../../base/controls.ts';
import { availabilityLines, recentRequests } from '../../text/chart-series.ts';
import {
  COUNTS_BELOW,
  availabilityGrade,
  availabilityText,
  hasClients,
  sharePercentText,
  sideColour,
  sumAvailability,
} from '../../text/figures.ts';
import { sideName } from '../../text/sides.ts';
import { askedHost } from '../../text/client-location.ts';
import { DashboardChart } from './chart.tsx';
import type { DashboardCurve } from './chart.tsx';
import { GradeMark } from './grade-mark.tsx';
import { DashboardFigure, OTHER_COLOUR, OtherFigure, DashboardRow } from './parts.tsx';
import { hasOpenRequest } from './view.ts';
import type { DashboardView } from './view.ts';

interface Share extends Availability {
  readonly name: string;
  readonly colour?: string;
  readonly recent?: Availability;
  readonly has: (operation: OperationRecord) => boolean;
}

/** Partition side names are shown only if they total at most this many characters. */
const NAMES_THAT_FIT = 12;
const ALL_COLOUR = 'var(--led-side-2)';

/**
 * The partition side of the replica that an operation was sent to. If the client is cut off from all hosts, returns the
 * client's side.
 */
function sideOf(scenario: Scenario, { sides }: ShownPeriod, operation: OperationRecord) {
  const place = scenario.sites[operation.place]?.id ?? '';
  const host = askedHost(scenario, operation);
  return (
    sides.find(({ hosts, name }) => hosts.length === 0 && name.split('+').includes(place)) ??
    sides.find(({ hosts }) => hosts.includes(host))
  );
}

/**
 * The label for the clients on one side of a partition: the side's name, or "All clients" if every client is on that
 * side.
 */
function clientsName(words: Messages, { says, scenario, metrics }: DashboardView, side: ShownSide) {
  const asked = metrics.periods.at(-1)!.sides.filter((one) => hasClients(scenario, one));
  return asked.length === 1 && asked[0]!.name === side.name
    ? says.availability.all
    : sideName(words, scenario, [side.name]);
}

function sharesOf(words: Messages, view: DashboardView): Share[] {
  const { says: messages, scenario, metrics } = view;
  const period = metrics.periods.at(-1)!;
  if (period.sides.length > 1) {
    return period.sides
      .filter((side) => hasClients(scenario, side))
      .map((side) => ({
        ...side,
        name: clientsName(words, view, side),
        colour: sideColour(side),
        recent: recentRequests(metrics, side),
        has: (operation) => sideOf(scenario, period, operation) === side,
      }));
  }
  const all = {
    ...sumAvailability(period.byPlace),
    name: messages.availability.all,
    recent: recentRequests(metrics, null),
    has: () => true,
  };
  const { place = 0 } = worstPlace(period.byPlace) ?? {};
  const worst = period.byPlace[place];
  // Also show the worst site if it is degraded, because the total can hide a site whose replicas are down.
  if (!worst?.closed || worst.closed === all.closed || availabilityGrade(worst) === 'good')
    return [all];
  const name = placeName(words, scenario.sites[place]!.id);
  return [all, { ...worst, name, has: (operation) => operation.place === place }];
}

function otherText(words: Messages, { says: messages, scenario, other }: DashboardView): ReactNode {
  const period = other?.metrics.periods.at(-1);
  if (!period) return null;
  if (period.sides.length < 2) return availabilityText(sumAvailability(period.byPlace));
  const figures = period.sides.map(availabilityText);
  if (new Set(figures).size > 1) {
    const names = period.sides.map(({ name }) => sideName(words, scenario, [name]));
    // If the names of the partition's sides do not fit, list only each side's availability.
    if (names.join('').length > NAMES_THAT_FIT) return figures.join(' · ');
    return names.map((name, index) => (
      <Fragment key={name}>
        {index > 0 && ' · '}
        <span>{name} </span>
        {figures[index]}
      </Fragment>
    ));
  }
  return (
    <>
      {figures[0]} <span>{messages.availability.everySide({ sides: figures.length })}</span>
    </>
  );
}

function curvesOf(words: Messages, view: DashboardView): DashboardCurve[] {
  const { metrics, other } = view;
  const isInForce = (period: number): boolean => period === metrics.periods.length - 1;
  // Draw the largest partition side's line (`pattern` 2) last. It is thin, so the wider lines would hide it.
  const rank = (side: ShownSide | null): number => Number(!side || side.pattern === 2);
  const own = availabilityLines(metrics)
    .toSorted((a, b) => rank(a.side) - rank(b.side))
    .map(({ period, side, points }): DashboardCurve => ({
      points,
      colour: side ? sideColour(side) : ALL_COLOUR,
      ...(rank(side) === 0 && { style: 'wide' }),
      ...(side && isInForce(period) && { label: clientsName(words, view, side) }),
    }));
  const dashed = (other ? availabilityLines(other.metrics) : []).map(
    ({ points }): DashboardCurve => ({
      points,
      colour: OTHER_COLOUR,
      style: 'other',
    }),
  );
  return [...own, ...dashed];
}

function glossOf({ periods }: Metrics) {
  const partition = latestPartition(periods);
  if (partition) return partition.until === null ? 'glossInPartition' : 'glossSinceRepair';
  // Availability is counted afresh after any link cut, even one that causes no partition. Say "since the cut" then.
  return periods.length > 1 ? 'glossSinceCut' : 'gloss';
}

/** Labels availability with a word. Prefers recent requests, so that the label reacts quickly to a crash. */
function statusOf({ says: { availability: messages }, metrics }: DashboardView, share: Share) {
  const { recent } = share;
  const grade = availabilityGrade(recent && recent.closed >= COUNTS_BELOW ? recent : share);
  if (grade === 'none')
    return {
      grade,
      word: metrics.seconds.length > 0 ? messages.noNewRequests : messages.noRequests,
    };
  const word = messages.grades[grade];
  if (grade !== availabilityGrade(share)) return { grade, word: messages.now({ grade: word }) };
  // Write "24 % answered, so unavailable", because "24 % unavailable" would read as the share that failed.
  const isSomePercent = share.closed >= COUNTS_BELOW && 100 * share.answered >= share.closed;
  return grade === 'bad' && isSomePercent ? { grade, ...messages.fewAnswered } : { grade, word };
}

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

export function AvailabilityRow({ view }: { readonly view: DashboardView }) {
  const words = useMessages();
  const { availability: messages } = view.says;
  const { since } = view.metrics.periods.at(-1)!;
  const isWaiting = useApp(hasOpenRequest);
  const counted = useCountedService(view.scenario);
  const shares = sharesOf(words, view);
  const curves = curvesOf(words, view);
  const chart = (
    <DashboardChart
      view={view}
      label={messages.chart}
      curves={curves}
      max={1}
      topLabel={sharePercentText}
    />
  );
  return (
    <DashboardRow
      name="availability"
      term={messages.term}
      gloss={messages[glossOf(view.metrics)]}
      chart={chart}
    >
      <div className="live-shares" data-many={shares.length > 2 || undefined}>
        {shares.map((share) => {
          const grade = availabilityGrade(share);
          const status = statusOf(view, share);
          return (
            <DashboardFigure
              key={share.name}
              view={view}
              className="live-share"
              grade={grade}
              behind={({ operations }) =>
                operations.filter(
                  (one) => one.outcome !== null && one.invokedAt >= since && share.has(one),
                )
              }
            >
              <b>
                <GradeMark grade={grade} />
                {availabilityText(share)}
              </b>{' '}
              <span className="live-side" style={{ color: share.colour }}>
                {share.name}
              </span>{' '}
              <small data-grade={status.grade}>
                {status.grade === 'none' && isWaiting ? messages.waiting : status.word}
                {'more' in status && <span>{status.more}</span>}
              </small>
            </DashboardFigure>
          );
        })}
      </div>
      <OtherFigure
        view={view}
        text={otherText(words, view)}
        note={counted && messages.only({ service: counted })}
      />
    </DashboardRow>
  );
}
