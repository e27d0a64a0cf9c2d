/** One run's diagram. Positions are percentages, so it needs no measuring. */
import { useId } from 'react';
import type { CSSProperties } from 'react';
import type {
  SequenceArrow,
  SequenceDiagram,
  SequenceRow,
  SequenceSnapshot,
} from '../../../engine/internal.ts';
import { personName, shortPlaceName } from '../../../i18n/names.ts';
import { RESULT_TONES, resultNames, valueText } from '../labels.ts';
import type { Labels } from '../labels.ts';

interface PlotProps {
  readonly labels: Labels;
  readonly snapshot: SequenceSnapshot;
  readonly diagram: SequenceDiagram;
}

interface RowProps extends PlotProps {
  readonly row: SequenceRow;
}

const shareOf = ({ from, span }: SequenceSnapshot, time: number): number =>
  Math.min(1, Math.max(0, (time - from) / span));

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

const stretch = (snapshot: SequenceSnapshot, from: number, to = from): CSSProperties => ({
  left: percent(shareOf(snapshot, from)),
  width: percent(shareOf(snapshot, to) - shareOf(snapshot, from)),
});

/** A message that is lost on the way is drawn this far towards its receiver. */
const LOST_AT = 0.5;
/** A message lost at once would be a vertical line, so it gets at least this share of the axis. */
const LEAST_LOST = 0.04;
/** A message that has only just left would hide what its sender did. */
const LEAST_PROGRESS = 0.06;

function endOf({ sentAt, endsAt, lost }: SequenceArrow, { span }: SequenceSnapshot): number {
  return Math.max(endsAt, sentAt + (lost ? LEAST_LOST * span : 1));
}

export const isVisible = (arrow: SequenceArrow, snapshot: SequenceSnapshot): boolean =>
  snapshot.now - arrow.sentAt >= LEAST_PROGRESS * (endOf(arrow, snapshot) - arrow.sentAt);

function Arrow(props: PlotProps & { readonly arrow: SequenceArrow; readonly markers: string }) {
  const { snapshot, diagram, markers } = props;
  const { from, to, sentAt, lost, kind } = props.arrow;
  const { now } = snapshot;
  const endsAt = endOf(props.arrow, snapshot);
  const progressAt = (time: number) =>
    Math.min(1, Math.max(0, (time - sentAt) / (endsAt - sentAt)));
  const pointAt = (progress: number) => [
    percent(shareOf(snapshot, sentAt + progress * (endsAt - sentAt))),
    percent(
      (from + 0.5 + progress * (lost === 'onTheWay' ? LOST_AT : 1) * (to - from)) /
        diagram.rows.length,
    ),
  ];
  if (!isVisible(props.arrow, snapshot)) return null;
  const [x1, y1] = pointAt(progressAt(snapshot.from));
  const [x2, y2] = pointAt(progressAt(now));
  const head = now < endsAt ? 'flying' : lost ? 'lost' : kind;
  return <line data-kind={kind} {...{ x1, y1, x2, y2 }} markerEnd={`url(#${markers}${head})`} />;
}

const HEADS = { flying: 'M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0', lost: 'M-5-5l10 10m0-10l-10 10' };

function Arrows(props: PlotProps) {
  const markers = useId();
  const { arrows } = props.diagram;
  const kinds = [...new Set(arrows.map(({ kind }) => kind))];
  const heads = [...Object.entries(HEADS), ...kinds.map((kind) => [kind, 'M0 0l-8-3.5v7z'])];
  return (
    <svg className="sequence-arrows" aria-hidden="true">
      {heads.map(([name, path]) => (
        <marker
          key={name}
          id={markers + name}
          data-kind={name}
          markerUnits="userSpaceOnUse"
          orient={name === 'lost' ? 0 : 'auto'}
          overflow="visible"
        >
          <path d={path} />
        </marker>
      ))}
      {arrows.map((arrow) => (
        <Arrow key={arrow.id} {...props} arrow={arrow} markers={markers} />
      ))}
    </svg>
  );
}

/** A replica's value wherever it changes, and wherever it answers a read. */
function Values({ labels, snapshot, diagram, row }: RowProps) {
  const position = diagram.rows.indexOf(row);
  const changes = row.states.filter(
    ({ value }, at) => at === 0 || value?.data !== row.states[at - 1]!.value?.data,
  );
  const answers = diagram.arrows
    .filter(({ from, kind }) => from === position && kind === 'value')
    .map(({ sentAt }) => ({ ...row.states.findLast(({ at }) => at <= sentAt)!, at: sentAt }));
  return [...changes, ...answers]
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, value, isNew }, index) => (
      <b
        key={index}
        className="sequence-value"
        data-new={isNew || undefined}
        data-first={index === 0 || undefined}
        style={{ left: percent(shareOf(snapshot, at)) }}
      >
        {valueText(labels, value)}{' '}
      </b>
    ));
}

function Requests({ labels, snapshot, row }: RowProps) {
  const { sequence: text } = labels.text;
  return row.requests.map((request) => {
    const { id, at, latency, op, written, result, seen, isNew, isViolation } = request;
    const isValue = op.f === 'read' && seen !== null;
    return (
      <span
        key={id}
        className="sequence-request"
        data-open={result === 'waiting' || undefined}
        style={stretch(snapshot, at, at + latency)}
      >
        <small>
          {op.f === 'read' ? text.read : text.write(written ? valueText(labels, written) : '')}{' '}
        </small>
        {result !== 'waiting' && (
          <b
            className={isValue ? 'sequence-value' : undefined}
            data-new={isNew || undefined}
            data-violation={isViolation || undefined}
            data-tone={isValue ? undefined : RESULT_TONES[result]}
          >
            {isViolation && '✕ '}
            {isValue
              ? valueText(labels, seen)
              : result === 'ok'
                ? text.ok
                : resultNames(labels)[result]}{' '}
          </b>
        )}
      </span>
    );
  });
}

function Row(props: RowProps) {
  const { labels, snapshot, row } = props;
  const { states, ballot, cutSince } = row;
  const { now, from, span, by } = snapshot;
  const text = labels.text.sequence;
  const isAlike = snapshot.alike.includes(row.id);
  // A cross at the start of the axis would look like a crash at that moment.
  const downBefore = states.findIndex(({ at, role }) => role === 'down' && at <= from + 1);
  const timeoutAt = ballot?.timeoutAt ?? Infinity;
  return (
    <li data-alike={isAlike || undefined}>
      <span className="sr-only">{rowName(labels, row)}: </span>
      {cutSince !== null && (
        <i className="sequence-cut" style={stretch(snapshot, cutSince, from + span)}>
          {text.partition}{' '}
        </i>
      )}
      {states.map(({ at, role, isNew }, index) => (
        <i
          key={index}
          className="sequence-state"
          data-role={by === 'vote' || role === 'down' ? role : undefined}
          data-new={(by === 'request' && isNew) || undefined}
          style={stretch(snapshot, at, states[index + 1]?.at ?? now)}
        >
          {/* In an election, arrows would cover it, and the standings say that the replica is down. */}
          {index === downBefore && (
            <small className={by === 'vote' ? 'sr-only' : undefined}>{text.alreadyDown} </small>
          )}
        </i>
      ))}
      {timeoutAt < Infinity && (
        <i
          className="sequence-timer"
          data-ends={timeoutAt <= from + span || undefined}
          style={stretch(snapshot, now, timeoutAt)}
        />
      )}
      {by === 'request' && <Values {...props} />}
      <Requests {...props} />
      {isAlike && <small className="sequence-alike">{text.alike}</small>}
    </li>
  );
}

export const rowName = ({ words }: Labels, { id, isClient }: SequenceRow): string =>
  (isClient ? personName : shortPlaceName)(words, id);

export function Plot(props: PlotProps) {
  return (
    <div className="sequence-plot">
      <Arrows {...props} />
      <ul>
        {props.diagram.rows.map((row) => (
          <Row key={row.id} {...props} row={row} />
        ))}
      </ul>
    </div>
  );
}
