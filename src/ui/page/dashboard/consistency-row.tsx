/** Consistency: the checker's verdict with its counts, or how far data that merges has diverged. */
import { lookedAt, sights } from '../../../store/run/looked.ts';
import { markedIds } from '../../../store/run/marked.ts';
import type { Metrics, Slice } from '../../../store/state/state.ts';
import { count } from '../../../words/format.ts';
import { divergenceSteps, violationSteps } from '../../told/chart-series.ts';
import { answersOf } from '../../told/evidence.ts';
import { consistencyOf } from '../../told/figures.ts';
import { Chart, greatest } from './chart.tsx';
import type { Curve } from './chart.tsx';
import { GradeMark } from './grade-mark.tsx';
import { Figure, OTHER_COLOUR, OtherFigure, Row } from './parts.tsx';
import type { View } from './view.ts';

/** One violation is not drawn as a wall. */
const LEAST_MAX = 4;

const COLOURS = {
  good: 'var(--led-ok)',
  partial: 'var(--led-number)',
  bad: 'var(--led-bad)',
  none: 'var(--led-dim)',
} as const;

/** The answers that revealed a violation; without any, all that were checked. */
const judged = ({ violations, operations }: Slice) =>
  violations.length > 0 ? violations.map(({ blame }) => blame) : answersOf(operations);

/** Where a line is too short, it breaks after the number and nowhere else. */
function Count({ text }: { readonly text: string }) {
  const [number, ...name] = text.split(' ');
  return (
    <>
      {number} <span>{name.join(' ')}</span>
    </>
  );
}

export function ConsistencyRow({ view }: { readonly view: View }) {
  const { scenario, metrics, other } = view;
  const { consistency: says } = view.says;
  const { merges, isRegister } = lookedAt(scenario);
  const { grade, text } = consistencyOf(view.says, scenario, metrics);
  const stepsOf: (metrics: Metrics) => Curve['points'] = merges ? divergenceSteps : violationSteps;
  // A line at zero would say that no violation was found.
  const isChecked = merges || isRegister;
  const curves: Curve[] = isChecked
    ? [{ points: stepsOf(metrics), colour: COLOURS[merges ? 'partial' : grade], steps: true }]
    : [];
  if (other && isChecked)
    curves.push({
      points: stepsOf(other.metrics),
      colour: OTHER_COLOUR,
      steps: true,
      style: 'other',
    });
  const behind = sights(scenario).length > 1 ? says.behindAnywhere : says.behind;
  const chart = (
    <Chart
      view={view}
      label={merges ? says.mergingChart : says.chart}
      curves={curves}
      max={Math.max(LEAST_MAX, greatest(...curves.map(({ points }) => points)))}
      topLabel={isChecked ? (top) => `${count(top)} ${merges ? behind : says.perSecond}` : null}
    />
  );
  return (
    <Row
      name="consistency"
      term={says.term}
      gloss={merges ? says.mergingGloss : says.gloss}
      chart={chart}
    >
      <Figure view={view} className="live-main" grade={grade} behind={judged}>
        <GradeMark grade={grade} />
        {text}
      </Figure>
      <div className="live-counts">
        {isRegister && (
          <Figure view={view} className="live-count" behind={(slice) => markedIds(slice, 'stale')}>
            <Count text={says.staleReads({ n: metrics.staleReads })} />
          </Figure>
        )}
        {(isRegister || metrics.lostWrites > 0) && (
          <Figure
            view={view}
            className="live-count"
            behind={({ lostWrites }) => lostWrites.map(({ version }) => version)}
          >
            <Count text={says.lostWrites({ n: metrics.lostWrites })} />
          </Figure>
        )}
      </div>
      <OtherFigure
        view={view}
        text={other && consistencyOf(view.says, scenario, other.metrics).text}
      />
    </Row>
  );
}
