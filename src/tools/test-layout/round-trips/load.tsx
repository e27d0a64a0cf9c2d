/**
 * Shows how each consistency level performs under load. The measurements stop when the section
 * unmounts.
 */
import { useCallback } from 'react';
import { scaleLog } from 'd3';
import { useStore } from 'zustand';
import {
  DECISION_LIMITS,
  DEFAULT_DECISION,
  throughputLimitOf,
  serviceMicrosOf,
} from '../../model.ts';
import type { DecisionInput, LoadTestPoint, TaskResultRequester } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { count } from '../../../ui/text/format.ts';
import { formatExactDuration } from '../../../ui/text/problems.ts';
import { loadTestTable, type LoadTestPointsByLevel } from '../../reports/decision/parts.ts';
import { decisionLevelName, machineSourceLabel } from '../../reports/decision/text.ts';
import { table } from '../../reports/report.ts';
import { renderReportNode } from '../../reports/report-view.tsx';
import { MeasurementProgress } from '../progress.tsx';
import {
  createMeasurementCache,
  useCachedMeasurement,
  useMeasurement,
} from '../use-measurement.ts';
import { Chart } from '../../../ui/kit/chart/chart.tsx';
import { decisionDraft } from './state/draft.ts';
import { DecisionNumberField } from './number-field.tsx';
import { ScrollableRegion } from './results.tsx';

const BOX = { width: 360, height: 200, left: 42, right: 14, top: 8, bottom: 36 };
/** Dash patterns that, combined with the colours, distinguish up to eleven chart lines. */
const DASHES = ['', '7 3', '2 3', '9 3 2 3', '13 4'];
const COLOURS = ['var(--act)', 'var(--group-1)', 'var(--group-2)', 'var(--group-3)'];
const styleOf = (i: number) => ({
  colour: COLOURS[i % COLOURS.length],
  dashes: DASHES[i % DASHES.length],
});

function logAxis(values: readonly number[], range: readonly [number, number]) {
  const scale = scaleLog([Math.min(30, ...values) / 1.2, Math.max(100, ...values) * 1.2], range);
  const ticks = scale.ticks(20).filter((tick) => /^[13]0*$/.test(String(tick)));
  return { scale, ticks, format: count };
}

const cache = createMeasurementCache();

/**
 * Returns the function that measures each level under load. It uses only the inputs that affect the
 * load, so that changing a price or a goal does not repeat any simulation.
 */
function useLoadMeasure({ data, deadline, sites, roundTripsMs, levels, machine }: DecisionInput) {
  return useCallback(
    (need: TaskResultRequester): LoadTestPointsByLevel => {
      const decision = { ...DEFAULT_DECISION, data, deadline, sites, roundTripsMs, machine };
      const tasks = levels.map((level) => ({ decision, level }));
      return need('load', tasks, Infinity).map((points) => points ?? []);
    },
    [data, deadline, sites, roundTripsMs, levels, machine],
  );
}

/**
 * Returns the cached load measurements if they are complete, and otherwise null. It starts no
 * simulation.
 */
export function useCompletedLoadResults(decision: DecisionInput): LoadTestPointsByLevel | null {
  const { value, next } = useCachedMeasurement(cache, useLoadMeasure(decision));
  return next ? null : value;
}

export function LoadSection(props: {
  readonly text: DecideMessages;
  readonly decision: DecisionInput;
}) {
  const { text, decision } = props;
  const { machine } = useStore(decisionDraft.store, ({ file }) => file);
  const { value: points, progress } = useMeasurement(cache, useLoadMeasure(decision));
  const { head, rows } = loadTestTable(
    text,
    decision,
    points,
    progress.doneCount === progress.totalCount,
  );
  return (
    <>
      <p>
        {text.load.lead({
          time: formatExactDuration(serviceMicrosOf(decision)),
          source: machineSourceLabel(text, decision),
        })}
      </p>
      <div className="decide-columns">
        {(['rate', 'busyPercent'] as const).map((name) => (
          <DecisionNumberField
            key={name}
            label={text.load[name]}
            hint=""
            unit={name === 'rate' ? name : 'percent'}
            value={machine[name]}
            range={[1, name === 'rate' ? DECISION_LIMITS.rate : 100]}
            onChange={(value) =>
              decisionDraft.edit({ ownMachine: true, machine: { ...machine, [name]: value } })
            }
          />
        ))}
      </div>
      <MeasurementProgress {...progress} />
      <p className="decide-key">
        {decision.levels.map((level, i) => (
          <span key={level}>
            <svg viewBox="0 0 28 6" aria-hidden="true">
              <path
                d="M0 3H28"
                className="chart-line"
                style={{ color: styleOf(i).colour }}
                strokeDasharray={styleOf(i).dashes}
              />
            </svg>
            {decisionLevelName(text, level)}
          </span>
        ))}
      </p>
      <div className="decide-columns">
        <LoadChart
          text={text}
          title={text.load.answered}
          points={points}
          valueOfPoint={({ answered }) => answered}
        />
        <LoadChart
          text={text}
          title={text.load.p99Answered}
          points={points}
          valueOfPoint={({ p99 }) => p99 ?? 0}
        />
      </div>
      <ScrollableRegion label={text.load.ceiling}>
        {renderReportNode(table(head, rows))}
      </ScrollableRegion>
    </>
  );
}

/** A log-log load chart. A dot marks the highest request rate that each consistency level sustained. */
function LoadChart(props: {
  readonly text: DecideMessages;
  readonly title: string;
  readonly points: LoadTestPointsByLevel;
  readonly valueOfPoint: (point: LoadTestPoint) => number;
}) {
  const { text, title, valueOfPoint } = props;
  const ceilings = props.points.map((all) =>
    throughputLimitOf(all.filter((point) => valueOfPoint(point) > 0)),
  );
  const all = ceilings.flatMap(({ points }) => points);
  const x = logAxis(
    all.map(({ offered }) => offered),
    [BOX.left, BOX.width - BOX.right],
  );
  const pointOf = (point: LoadTestPoint) => ({ at: point.offered, value: valueOfPoint(point) });
  return (
    <figure className="decide-chart">
      <figcaption>{title}</figcaption>
      <Chart
        width={BOX.width}
        height={BOX.height}
        x={{ ...x, title: text.load.offered }}
        y={logAxis(all.map(valueOfPoint), [BOX.height - BOX.bottom, BOX.top])}
        series={ceilings.map(({ points, top }, i) => ({
          ...styleOf(i),
          points: points.map(pointOf),
          marker: 'dot',
          markedPoints: top ? [pointOf(top)] : [],
        }))}
      />
    </figure>
  );
}
