/** A system's availability, consistency and latency as bars, each kind on one scale for all systems. */
import { use } from 'react';
import type { ReactNode } from 'react';
import type { Availability } from '../../../engine/index.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import { metricsOf } from '../../../store/run/metrics.ts';
import type { Metrics } from '../../../store/state/state.ts';
import { count, shortTime } from '../../../words/format.ts';
import type { LaneMessages } from '../../../words/load-lanes.ts';
import { useActions, useApp, useWords } from '../../base/context.ts';
import { useEverySystem } from '../../base/systems.ts';
import {
  availabilityGrade,
  availabilityText,
  consistencyOf,
  hasClients,
  sideColour,
} from '../../told/figures.ts';
import { sideName } from '../../told/sides.ts';
import type { Grade } from '../../told/figures.ts';
import { GradeMark } from '../dashboard/grade-mark.tsx';
import { availabilityBars } from './comparison.ts';
import { Scales } from './scales.tsx';
import './rows.css';

interface Part {
  readonly says: LaneMessages;
  readonly metrics: Metrics;
}

export function Rows(props: {
  readonly says: LaneMessages;
  /** Shown where the rows stand away from their map. */
  readonly name?: ReactNode;
  readonly children?: ReactNode;
}) {
  const { says, name } = props;
  const scales = use(Scales);
  const metrics = useApp(({ slice }) => metricsOf(slice));
  return (
    <div className="lane-rows">
      {name}
      <AvailabilityRows says={says} metrics={metrics} />
      <ConsistencyRows says={says} metrics={metrics} scale={scales.count} />
      <div>
        <LatencyRows says={says} metrics={metrics} scale={scales.latency} />
        {props.children}
      </div>
    </div>
  );
}

function Group(props: {
  readonly term: string;
  readonly beside: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className="lane-group">
      <p>
        <b>{props.term}</b> {props.beside}
      </p>
      <dl>{props.children}</dl>
    </div>
  );
}

/** Letters that fit the usual column of labels. */
const SHORT_LABEL = 12;

function Bar(props: {
  readonly label: string;
  readonly colour?: string;
  readonly share: number;
  readonly grade?: Grade;
  /** Room view leaves it out. */
  readonly minor?: boolean;
  readonly children: ReactNode;
}) {
  const { label, colour, share, grade, minor, children } = props;
  return (
    <div className="lane-bar" data-grade={grade} data-minor={minor ? '' : undefined}>
      <dt
        style={{ color: colour }}
        title={label}
        data-long={label.length > SHORT_LABEL ? '' : undefined}
      >
        {label}
      </dt>
      <dd>
        <span className="lane-bar-track">
          <span style={{ width: `${100 * Math.min(1, share)}%` }} />
        </span>
        <b>{children}</b>
      </dd>
    </div>
  );
}

function AvailabilityRows({ says, metrics }: Part) {
  const words = useWords();
  const { availability } = says.rows;
  const scenario = useApp((state) => state.scenario);
  const { sides, all } = availabilityBars(metrics);
  const bar = (label: string, figure: Availability, colour?: string) => {
    const grade = availabilityGrade(figure);
    const share = figure.answered / Math.max(1, figure.closed);
    return (
      <Bar key={label} {...{ label, grade, share }} {...(colour && { colour })}>
        <GradeMark grade={grade} />
        {availabilityText(figure)}
        {grade !== 'none' && <span className="sr-only">, {availability.grades[grade]}</span>}
      </Bar>
    );
  };
  const when = sides.length > 0 ? availability.inPartition : availability.gloss;
  return (
    <Group term={availability.term} beside={<small>{when}</small>}>
      {sides
        .filter((side) => hasClients(scenario, side))
        .map((side) => bar(sideName(words, scenario, [side.name]), side, sideColour(side)))}
      {all && bar(sides.length > 0 ? says.afterwards : availability.all, all)}
    </Group>
  );
}

const ANOMALIES = ['violations', 'staleReads', 'lostWrites'] as const;

function ConsistencyRows({ says, metrics, scale }: Part & { readonly scale: number }) {
  const words = useWords();
  const { openPanel } = useActions();
  const scenario = useApp((state) => state.scenario);
  const { consistency } = says.rows;
  const { grade, text } = consistencyOf(says.rows, scenario, metrics);
  // Data that merges is not meant to be linearizable: only what it loses counts against it.
  const { merges, isRegister } = lookedAt(scenario);
  const checked: readonly string[] = isRegister ? ANOMALIES : merges ? ['lostWrites'] : [];
  // The systems are columns of one table, so each has the rows that any of them needs.
  const hasRegisters = useEverySystem((apps) =>
    apps.some(({ store }) => lookedAt(store.getState().scenario).isRegister),
  );
  const anomalies = ANOMALIES.filter((kind) => hasRegisters || checked.includes(kind));
  // The dashboard's text is then the number of violations, which is the next row here.
  const said = metrics.violations > 0 ? consistency.notLinearizable : text;
  const verdict = (
    <>
      <strong className="lane-verdict" data-grade={grade} aria-hidden="true">
        <GradeMark grade={grade} />
        {said}
      </strong>
      <button
        type="button"
        aria-label={`${said}. ${words.verdict.seeWhy}`}
        onClick={() => openPanel('why')}
      />
    </>
  );
  return (
    <Group term={consistency.term} beside={verdict}>
      {anomalies.map((kind, index) => (
        <Bar
          key={kind}
          label={consistency.names[kind]}
          share={checked.includes(kind) ? metrics[kind] / scale : 0}
          grade={!checked.includes(kind) ? 'none' : metrics[kind] === 0 ? 'good' : 'bad'}
          minor={index > 0}
        >
          {checked.includes(kind) ? count(metrics[kind]) : '–'}
        </Bar>
      ))}
    </Group>
  );
}

function LatencyRows({ says, metrics, scale }: Part & { readonly scale: number }) {
  const { latency } = says.rows;
  return (
    <Group term={latency.term} beside={<small>{latency.gloss}</small>}>
      {(['p50', 'p99'] as const).map((quantile, index) => {
        const micros = metrics.writeLatency[quantile];
        return (
          <Bar
            key={quantile}
            label={latency[quantile]}
            share={(micros ?? 0) / scale}
            minor={index > 0}
          >
            {micros === null ? '–' : shortTime(micros)}
          </Bar>
        );
      })}
    </Group>
  );
}
