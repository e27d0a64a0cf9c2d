import type { CSSProperties } from 'react';
import type {
  LanesMechanism,
  LanesSnapshot,
  ReplicaLane,
  RequestLane,
} from '../../engine/internal.ts';
import { shortTime } from '../../i18n/format.ts';
import { placeName } from '../../i18n/names.ts';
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
  const by = mechanism.by === 'replica' ? 'replica' : 'request';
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
    <Frame labels={labels} title={text[by]} legend={text[`${by}Key`]}>
      {lanes.length === 0 && <p className="mechanism-empty">{text.none}</p>}
      {lanes.length > 0 && by === 'replica' && (
        <div className="lanes-quorums">
          {lanes.map((lane, at) => (
            <Quorum key={at} labels={labels} lane={lane} span={span} />
          ))}
        </div>
      )}
      {lanes.length > 0 && by === 'request' && (
        <ul className="mechanism-rows lanes-view" data-dense={lanes.length > 3 || undefined}>
          {lanes.map((lane, at) => (
            <Request key={at} labels={labels} lane={lane} span={span} />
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

function Request({ labels, lane, span }: LaneProps) {
  const { text, words } = labels;
  const { name, request, unanswered, stale, lost, anomalies, isCutOff } = lane;
  const others = anomalies - stale - lost;
  const totals = [
    unanswered > 0 && text.unansweredOf(unanswered, lane.settled),
    lost > 0 && text.lost(lost),
    stale > 0 && text.stale(stale),
    others > 0 && text[others < anomalies ? 'otherAnomalies' : 'anomalies'](others),
  ];
  return (
    <li>
      <RowName
        name={nameOf(labels, lane)}
        detail={name === null ? placeName(words, request!.host) : isCutOff ? text.cutOff : ''}
        isPlain={name === null}
      />
      <span className="lanes-track">
        {request && (
          <Bar from={0} to={request.latency / span} tone={RESULT_TONES[request.result]} />
        )}
      </span>
      <span className="mechanism-status">
        {request ? (
          <span>
            <b data-tone={RESULT_TONES[request.result]}>
              {resultText(labels, lane.isManual ? request : { ...request, seen: null })}
            </b>{' '}
            · {shortTime(request.latency)}{' '}
          </span>
        ) : (
          text.lanes.none
        )}
        {name !== null && (
          <small data-tone={anomalies > stale || unanswered > 0 ? 'bad' : 'wait'}>
            {totals.filter(Boolean).join(', ')}
          </small>
        )}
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
    <span className="lanes-track">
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
        {unreachable > 0 && <span data-tone="bad">{text.lanes.unreachable(unreachable)}</span>}
      </small>
    </div>
  );
}
