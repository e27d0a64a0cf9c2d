import type { CSSProperties } from 'react';
import type {
  LanesMechanism,
  LanesSnapshot,
  ReplicaLane,
  RequestLane,
} from '../../engine/internal.ts';
import { shortTime } from '../../i18n/format.ts';
import { placeName } from '../../i18n/names.ts';
import { IntervalKey, Intervals } from './intervals.tsx';
import { RESULT_TONES, actionText, resultText, seenText } from './labels.ts';
import type { Labels } from './labels.ts';
import { Bar, Frame, RowName, roundUp } from './parts.tsx';
import './lanes.css';

const TRIP_TONES = {
  answered: 'ok',
  late: 'plain',
  waiting: 'active',
  unreachable: 'bad',
} as const;

/** In µs. */
const LEAST_SPAN = 50_000;

interface LaneProps {
  readonly labels: Labels;
  readonly lane: RequestLane;
  readonly span: number;
}

const nameOf = (labels: Labels, { name, request }: RequestLane): string =>
  name === null
    ? actionText(labels, request!)
    : (labels.custom(`lane.${name}`) ?? placeName(labels.words, name));

export function LanesView(props: {
  readonly labels: Labels;
  readonly snapshot: LanesSnapshot;
  readonly mechanism: LanesMechanism;
}) {
  const { labels, mechanism } = props;
  const { lanes } = props.snapshot;
  const { lanes: text } = labels.text;
  const by = !mechanism.by || mechanism.by === 'call' ? 'request' : mechanism.by;
  // A request that times out would squeeze all the others, so it runs off the axis.
  const longest = Math.max(
    0,
    ...lanes.map(({ request }) =>
      !request || request.result === 'timedOut' ? 0 : request.latency,
    ),
  );
  const least = mechanism.span ?? LEAST_SPAN;
  const span = longest <= least ? least : roundUp(longest, [1, 1.5, 2, 3, 5, 10]);
  return (
    <Frame
      labels={labels}
      title={text[by]}
      legend={text[`${by}Key`]}
      summary={by === 'time' && <IntervalKey labels={labels} lanes={lanes} />}
    >
      {lanes.length === 0 && <p className="mechanism-empty">{text.none}</p>}
      {lanes.length > 0 && by === 'replica' && (
        <div className="lanes-quorums">
          {lanes.map((lane, at) => (
            <Quorum key={at} labels={labels} lane={lane} span={span} />
          ))}
        </div>
      )}
      {lanes.length > 0 && by === 'time' && (
        <ul className="mechanism-rows lanes-time" data-few={lanes.length < 3 || undefined}>
          {lanes.map((lane, at) => (
            <li key={at}>
              <RowName name={nameOf(labels, lane)} />
              <Intervals labels={labels} lane={lane} />
              <span className="mechanism-status">
                <Totals labels={labels} lane={lane} />
                {!lane.request && text.none}
                {lane.settled > 0 && lane.unanswered + lane.anomalies === 0 && (
                  <b data-tone="ok">{text.allAnswered}</b>
                )}
              </span>
            </li>
          ))}
        </ul>
      )}
      {lanes.length > 0 && (by === 'request' || by === 'median') && (
        <ul className="mechanism-rows lanes-view" data-dense={lanes.length > 3 || undefined}>
          {lanes.map((lane, at) => (
            <Request key={at} isMedian={by === 'median'} labels={labels} lane={lane} span={span} />
          ))}
          <li className="lanes-axis" aria-hidden="true">
            <span>
              {[0, span / 2, span].map((time) => (
                <small key={time}>{shortTime(time)}</small>
              ))}
            </span>
          </li>
        </ul>
      )}
    </Frame>
  );
}

function Totals({ labels: { text }, lane }: Omit<LaneProps, 'span'>) {
  const { unanswered, stale, lost, anomalies } = lane;
  const totals = [
    unanswered > 0 && text.unanswered(unanswered),
    lost > 0 && text.lost(lost),
    stale > 0 && text.stale(stale),
    anomalies > 0 && stale + lost === 0 && text.anomalies(anomalies),
  ];
  return (
    <b className="lanes-totals" data-tone={lost + unanswered > 0 || stale === 0 ? 'bad' : 'wait'}>
      {totals.flatMap((total) => (total ? total.replace(' ', '\u00a0') : [])).join(', ')}
    </b>
  );
}

function Request({ labels, lane, span, isMedian }: LaneProps & { readonly isMedian: boolean }) {
  const { text, words } = labels;
  const { name, request, isCutOff } = lane;
  // A median stands for all the lane's answers, so what this one returned is beside the point.
  const isTypical = isMedian && ['ok', 'stale', 'lost'].includes(request?.result ?? '');
  const tone = isTypical || !request ? 'active' : RESULT_TONES[request.result];
  return (
    <li>
      <RowName
        name={nameOf(labels, lane)}
        detail={name === null ? placeName(words, request!.host) : isCutOff ? text.cutOff : ''}
        isPlain={name === null}
      />
      <span className="mechanism-track">
        {request && <Bar from={0} to={request.latency / span} tone={tone} />}
      </span>
      <span className="mechanism-status">
        {!request && text.lanes.none}
        {request && isTypical && <strong data-tone={tone}>{shortTime(request.latency)} </strong>}
        {request && !isTypical && (
          <span>
            <b data-tone={tone}>
              {resultText(labels, lane.isManual ? request : { ...request, seen: null })}
            </b>
            {request.result !== 'refused' && ` · ${shortTime(request.latency)}`}{' '}
          </span>
        )}
        {name !== null && <Totals labels={labels} lane={lane} />}
      </span>
    </li>
  );
}

function Trips({
  replica: { trips, state },
  span,
}: {
  readonly replica: ReplicaLane;
  readonly span: number;
}) {
  const decisive = trips.findLastIndex((trip) => trip.state === state);
  return (
    <span className="mechanism-track">
      {trips.length === 0 && state === 'unreachable' && <Bar from={0} to={0} tone="bad" />}
      {trips.slice(0, decisive + 1).map((trip, at) => (
        <Bar
          key={at}
          from={trip.from / span}
          to={trip.to / span}
          tone={TRIP_TONES[trip.state]}
          isMinor={at < decisive || state === 'late'}
        />
      ))}
    </span>
  );
}

function Quorum({ labels, lane, span }: LaneProps) {
  const { text, words } = labels;
  const { request, replicas } = lane;
  if (!request) return <p className="mechanism-empty">{text.lanes.none}</p>;
  const seen = request.op.f !== 'read' && seenText(labels, request);
  const counted = (state: ReplicaLane['state']) =>
    replicas.filter((one) => one.state === state).length;
  const unreachable = counted('unreachable');
  const isAnswered = !['waiting', 'refused', 'timedOut'].includes(request.result);
  return (
    <div
      className="lanes-quorum"
      style={{ '--answer': Math.min(1, request.latency / span) } as CSSProperties}
    >
      <p>
        <span>
          <b>{nameOf(labels, lane)}</b>
          {seen && `, ${text.request.saw(seen)}`}
        </span>{' '}
        <b data-tone={RESULT_TONES[request.result]}>
          {resultText(labels, request)} · {shortTime(request.latency)}
        </b>
      </p>
      {[...new Set(replicas.map(({ region }) => region))].map((region) => (
        <div key={region} className="lanes-region" aria-hidden="true">
          <RowName name={placeName(words, region)} />
          <div data-tone={RESULT_TONES[request.result]}>
            {replicas
              .filter((one) => one.region === region)
              .map((one) => (
                <Trips key={one.host} replica={one} span={span} />
              ))}
          </div>
        </div>
      ))}
      <small>
        {(isAnswered || counted('answered') > 0 || unreachable === 0) && (
          <b>
            {text.lanes[isAnswered ? 'waitedFor' : 'heard'](
              counted('answered'),
              replicas.length,
            )}{' '}
          </b>
        )}
        {unreachable > 0 && (
          <span className="lanes-unreachable" data-tone="bad">
            {text.lanes.unreachable(unreachable)}
          </span>
        )}
      </small>
    </div>
  );
}
