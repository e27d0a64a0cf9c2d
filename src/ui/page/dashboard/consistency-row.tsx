import { focusOf } from '../../../store/run/focus.ts';
import { markedIds } from '../../../store/run/marked.ts';
import type { Metrics, RunSummary } from '../../../store/state/state.ts';
import { count } from '../../../i18n/format.ts';
import { divergenceSteps, violationSteps } from '../../text/chart-series.ts';
import { operationsWithReplies } from '../../text/evidence.ts';
import { behindLabel, consistencyOf } from '../../text/figures.ts';
import { DashboardChart, greatest } from './chart.tsx';
import type { DashboardCurve } from './chart.tsx';
import { GradeMark } from './grade-mark.tsx';
import { DashboardFigure, OTHER_COLOUR, OtherFigure, DashboardRow } from './parts.tsx';
import type { DashboardView } from './view.ts';

/** Lowest allowed maximum for the y axis, so that a single violation does not fill the chart. */
const LEAST_MAX = 4;

const COLOURS = {
  good: 'var(--led-ok)',
  partial: 'var(--led-number)',
  bad: 'var(--led-bad)',
  none: 'var(--led-dim)',
} as const;

/** The operations that revealed a violation or, if there are none, all checked operations. */
const judged = ({ violations, operations }: RunSummary) =>
  violations.length > 0 ? violations.map(({ blame }) => blame) : operationsWithReplies(operations);

function Count({ text }: { readonly text: string }) {
  const [number, ...name] = text.split(' ');
  return (
    <>
      {number} <span>{name.join(' ')}</span>
    </>
  );
}

export function ConsistencyRow({ view }: { readonly view: DashboardView }) {
  const { scenario, metrics, other } = view;
  const { consistency: messages } = view.says;
  const { merges, isRegister, service, settings } = focusOf(scenario);
  const { grade, text } = consistencyOf(view.says, scenario, metrics);
  const stepsOf = (of: Metrics) => (merges ? divergenceSteps(of, service) : violationSteps(of));
  // If the checker does not cover this data type, draw no line: zero would suggest that it passed.
  const isChecked = merges || isRegister;
  const curves: DashboardCurve[] = isChecked
    ? [{ points: stepsOf(metrics), colour: COLOURS[merges ? 'partial' : grade], steps: true }]
    : [];
  if (other && isChecked)
    curves.push({
      points: stepsOf(other.metrics),
      colour: OTHER_COLOUR,
      steps: true,
      style: 'other',
    });
  const behind = behindLabel(view.says, scenario);
  const chart = (
    <DashboardChart
      view={view}
      label={merges ? messages.mergingChart : messages.chart}
      curves={curves}
      max={Math.max(LEAST_MAX, greatest(...curves.map(({ points }) => points)))}
      topLabel={isChecked ? (top) => `${count(top)} ${merges ? behind : messages.perSecond}` : null}
    />
  );
  return (
    <DashboardRow
      name="consistency"
      term={messages.term}
      gloss={merges ? messages[view.isOrdered ? 'orderedGloss' : 'mergingGloss'] : messages.gloss}
      chart={chart}
    >
      <DashboardFigure view={view} className="live-main" grade={grade} behind={judged}>
        <GradeMark grade={grade} />
        {text}
      </DashboardFigure>
      <div className="live-counts">
        {isRegister && (
          <DashboardFigure
            view={view}
            className="live-count"
            behind={(slice) => markedIds(slice, 'stale')}
          >
            <Count text={messages.staleReads({ n: metrics.staleReads })} />
          </DashboardFigure>
        )}
        {(isRegister || metrics.lostWrites > 0) && (
          <DashboardFigure
            view={view}
            className="live-count"
            behind={({ lostWrites }) => lostWrites.map(({ version }) => version)}
          >
            <Count text={messages.lostWrites({ n: metrics.lostWrites })} />
          </DashboardFigure>
        )}
      </div>
      <OtherFigure
        view={view}
        text={other && consistencyOf(view.says, scenario, other.metrics).text}
        note={view.isOrdered && settings.raft?.reads === 'local' ? messages.localReads : undefined}
      />
    </DashboardRow>
  );
}
