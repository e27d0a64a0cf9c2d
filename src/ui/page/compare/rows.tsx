import { use } from 'react';
import type { ReactNode } from 'react';
import type { Availability } from '../../../engine/index.ts';
import { focusOf } from '../../../store/run/focus.ts';
import { metricsOf } from '../../../worker/shared/metrics.ts';
import type { Metrics } from '../../../store/state/state.ts';
import { count, shortTime } from '../../../i18n/format.ts';
import type { CompareMessages } from '../../../i18n/compare/en.ts';
import { useApp, useMessages } from '../../base/context.ts';
import { useEverySystem } from '../../base/systems.ts';
import {
  availabilityGrade,
  availabilityText,
  consistencyOf,
  hasClients,
  sideColour,
  sumAvailability,
} from '../../text/figures.ts';
import { sideName } from '../../text/sides.ts';
import type { Grade } from '../../text/figures.ts';
import { GradeMark } from '../dashboard/grade-mark.tsx';
import { availabilityBars } from './comparison.ts';
import { Scales } from './scales.tsx';
import { useSeeWhy } from '../dashboard/use-see-why.ts';
import './rows.css';

interface Part {
  readonly says: CompareMessages;
  readonly metrics: Metrics;
}

export function ComparisonRows(props: {
  readonly says: CompareMessages;
  readonly name?: ReactNode;
  readonly children?: ReactNode;
}) {
  const { says: messages, name } = props;
  const scales = use(Scales);
  const metrics = useApp(({ slice }) => metricsOf(slice));
  return (
    <div className="lane-rows">
      {name}
      <AvailabilityRows says={messages} metrics={metrics} />
      <ConsistencyRows says={messages} metrics={metrics} scale={scales.count} />
      <div>
        <LatencyRows says={messages} metrics={metrics} scale={scales.latency} />
        {props.children}
      </div>
    </div>
  );
}

function Group(props: {
  readonly term: string;
  readonly beside: ReactNode;
  readonly note?: string | false;
  readonly children: ReactNode;
}) {
  return (
    <div className="lane-group">
      <p>
        <b>{props.term}</b> {props.beside}
      </p>
      <dl>{props.children}</dl>
      {props.note && (
        <small className="lane-note" data-minor="">
          {props.note}
        </small>
      )}
    </div>
  );
}

/** The number of characters that fit in the label column at its default width. */
const SHORT_LABEL = 12;

function Bar(props: {
  readonly label: string;
  readonly colour?: string;
  readonly share: number;
  readonly grade?: Grade;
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

function AvailabilityRows({ says: messages, metrics }: Part) {
  const words = useMessages();
  const { availability } = messages.rows;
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
      {all && bar(sides.length > 0 ? messages.afterwards : availability.all, all)}
    </Group>
  );
}

const ANOMALIES = ['violations', 'staleReads', 'lostWrites'] as const;

function ConsistencyRows({ says: messages, metrics, scale }: Part & { readonly scale: number }) {
  const words = useMessages();
  const seeWhy = useSeeWhy(metrics);
  const scenario = useApp((state) => state.scenario);
  const { consistency } = messages.rows;
  const { grade, text } = consistencyOf(messages.rows, scenario, metrics);
  // Choose the anomalies to report. CRDT data is not meant to be linearizable, so only its lost writes count.
  const { merges, isRegister } = focusOf(scenario);
  const checked: readonly string[] = isRegister ? ANOMALIES : merges ? ['lostWrites'] : [];
  // The compared runs share one table, so a row that any run needs is shown for all of them.
  const hasRegisters = useEverySystem((apps) =>
    apps.some(({ store }) => focusOf(store.getState().scenario).isRegister),
  );
  const anomalies = ANOMALIES.filter((kind) => hasRegisters || checked.includes(kind));
  // Say "not linearizable" instead of the number of violations, which the next row already shows.
  const verdictText = metrics.violations > 0 ? consistency.notLinearizable : text;
  const verdict = (
    <>
      <strong className="lane-verdict" data-grade={grade} aria-hidden="true">
        <GradeMark grade={grade} />
        {verdictText}
      </strong>
      <button
        type="button"
        aria-label={`${verdictText}. ${words.verdict.seeWhy}`}
        onClick={seeWhy}
      />
    </>
  );
  const note =
    isRegister &&
    grade === 'good' &&
    metrics.lostWrites > 0 &&
    consistency.lostUnseen({ answers: sumAvailability(metrics.byPlace).answered });
  return (
    <Group term={consistency.term} beside={verdict} note={note}>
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

function LatencyRows({ says: messages, metrics, scale }: Part & { readonly scale: number }) {
  const { latency } = messages.rows;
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
