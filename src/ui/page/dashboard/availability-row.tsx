/** Availability: in a partition a figure and a line for each side, else one for all and the worst place. */
import { Fragment } from 'react';
import type { ReactNode } from 'react';
import type { Availability, OperationRecord, Scenario } from '../../../engine/index.ts';
import { latestPartition, worstPlace } from '../../../store/run/metrics.ts';
import type { Metrics, ShownPeriod, ShownSide } from '../../../store/state/state.ts';
import type { Messages } from '../../../words/en.ts';
import { placeName } from '../../../words/names.ts';
import { useWords } from '../../base/context.ts';
import { availabilityLines, recentRequests } from '../../told/chart-series.ts';
import {
  COUNTS_BELOW,
  availabilityGrade,
  availabilityText,
  hasClients,
  percent,
  sideColour,
  total,
} from '../../told/figures.ts';
import { sideName } from '../../told/sides.ts';
import { askedHost } from '../../told/where.ts';
import { Chart } from './chart.tsx';
import type { Curve } from './chart.tsx';
import { GradeMark } from './grade-mark.tsx';
import { Figure, OTHER_COLOUR, OtherFigure, Row } from './parts.tsx';
import type { View } from './view.ts';

/** Some of the requests of the period in force. */
interface Share extends Availability {
  readonly name: string;
  readonly colour?: string;
  /** Those of the last few seconds, where they are known. */
  readonly recent?: Availability;
  readonly has: (operation: OperationRecord) => boolean;
}

/** Letters. */
const NAMES_THAT_FIT = 12;
const ALL_COLOUR = 'var(--led-side-2)';

/** As the engine counts: the side of the replica that was asked, unless the client is cut off from all. */
function sideOf(scenario: Scenario, { sides }: ShownPeriod, operation: OperationRecord) {
  const place = scenario.sites[operation.place]?.id ?? '';
  const host = askedHost(scenario, operation);
  return (
    sides.find(({ hosts, name }) => hosts.length === 0 && name.split('+').includes(place)) ??
    sides.find(({ hosts }) => hosts.includes(host))
  );
}

function sharesOf(words: Messages, { says, scenario, metrics }: View): Share[] {
  const period = metrics.periods.at(-1)!;
  if (period.sides.length > 1) {
    return period.sides
      .filter((side) => hasClients(scenario, side))
      .map((side) => ({
        ...side,
        name: sideName(words, scenario, [side.name]),
        colour: sideColour(side),
        recent: recentRequests(metrics, side),
        has: (operation) => sideOf(scenario, period, operation) === side,
      }));
  }
  const all = {
    ...total(period.byPlace),
    name: says.availability.all,
    recent: recentRequests(metrics, null),
    has: () => true,
  };
  const { place = 0 } = worstPlace(period.byPlace) ?? {};
  const worst = period.byPlace[place];
  // A total hides a place whose replicas are down.
  if (!worst?.closed || worst.closed === all.closed || availabilityGrade(worst) === 'good')
    return [all];
  const name = placeName(words, scenario.sites[place]!.id);
  return [all, { ...worst, name, has: (operation) => operation.place === place }];
}

function otherText(words: Messages, { says, scenario, other }: View): ReactNode {
  const period = other?.metrics.periods.at(-1);
  if (!period) return null;
  if (period.sides.length < 2) return availabilityText(total(period.byPlace));
  const figures = period.sides.map(availabilityText);
  if (new Set(figures).size > 1) {
    const names = period.sides.map(({ name }) => sideName(words, scenario, [name]));
    // Without room for their names the sides are in the order of the figures above.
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
      {figures[0]} <span>{says.availability.everySide({ sides: figures.length })}</span>
    </>
  );
}

function curvesOf(words: Messages, { scenario, metrics, other }: View): Curve[] {
  const isInForce = (period: number): boolean => period === metrics.periods.length - 1;
  // The largest side last, on top of the wider lines of the others.
  const rank = (side: ShownSide | null): number => Number(!side || side.pattern === 2);
  const own = availabilityLines(metrics)
    .toSorted((a, b) => rank(a.side) - rank(b.side))
    .map(({ period, side, points }): Curve => ({
      points,
      colour: side ? sideColour(side) : ALL_COLOUR,
      ...(rank(side) === 0 && { style: 'wide' }),
      ...(side && isInForce(period) && { label: sideName(words, scenario, [side.name]) }),
    }));
  const dashed = (other ? availabilityLines(other.metrics) : []).map(({ points }): Curve => ({
    points,
    colour: OTHER_COLOUR,
    style: 'other',
  }));
  return [...own, ...dashed];
}

function glossOf({ periods }: Metrics) {
  const partition = latestPartition(periods);
  if (partition) return partition.until === null ? 'glossInPartition' : 'glossSinceRepair';
  // A cut may part a site at which nobody is, and begin a period without a partition.
  return periods.length > 1 ? 'glossSinceCut' : 'gloss';
}

/** A long period's total is slow to follow a crash or a restart: the grade is that of the last seconds. */
function gradeOf({ says: { availability: says }, metrics }: View, share: Share) {
  const { recent } = share;
  const grade = availabilityGrade(recent && recent.closed >= COUNTS_BELOW ? recent : share);
  if (grade === 'none')
    return { grade, word: metrics.seconds.length > 0 ? says.noNewRequests : says.noRequests };
  const word = says.grades[grade];
  return { grade, word: grade === availabilityGrade(share) ? word : says.now({ grade: word }) };
}

export function AvailabilityRow({ view }: { readonly view: View }) {
  const words = useWords();
  const { availability: says } = view.says;
  const { since } = view.metrics.periods.at(-1)!;
  const shares = sharesOf(words, view);
  const curves = curvesOf(words, view);
  const chart = <Chart view={view} label={says.chart} curves={curves} max={1} topLabel={percent} />;
  return (
    <Row name="availability" term={says.term} gloss={says[glossOf(view.metrics)]} chart={chart}>
      <div className="live-shares" data-many={shares.length > 2 || undefined}>
        {shares.map((share) => {
          const { grade, word } = gradeOf(view, share);
          return (
            <Figure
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
              <small>{word}</small>
            </Figure>
          );
        })}
      </div>
      <OtherFigure view={view} text={otherText(words, view)} />
    </Row>
  );
}
