/**
 * Charts the load over time against one machine's capacity. Bars below the chart show the results
 * of the requests.
 */
import type { MachineLoad, LoadRequestResult, LoadSnapshot } from '../../../engine/internal.ts';
import { count, shortDuration } from '../../text/format.ts';
import { placeName } from '../../text/names.ts';
import { resultCountTexts } from '../../text/scoreboard.ts';
import type { MechanismTextContext, StatusTone } from './labels.ts';
import { MechanismFigure } from './parts.tsx';
import { cssPercent } from './scales.ts';
import './load.css';

interface Props {
  readonly labels: MechanismTextContext;
  readonly snapshot: LoadSnapshot;
}

/** The kinds of work, in the order in which the chart stacks them from the bottom up. */
const KINDS = ['requests', 'replication', 'checks'] as const;
const RESULTS: readonly (readonly [LoadRequestResult, StatusTone])[] = [
  ['ok', 'ok'],
  ['waiting', 'plain'],
  ['late', 'wait'],
  ['pending', 'wait'],
  ['breaker', 'active'],
  ['timedOut', 'bad'],
  ['refused', 'bad'],
];

const sumOf = (load: MachineLoad, kinds: number = KINDS.length): number =>
  KINDS.slice(0, kinds).reduce((sum, kind) => sum + load[kind], 0);

function Chart({ labels: { text, words, custom }, snapshot }: Props) {
  const { columns, from, span, step, now, events, ceiling, adaptedIn } = snapshot;
  const totals = columns.map((load) => sumOf(load));
  const peak = Math.max(0, ...totals);
  const top = Math.max(ceiling, 1.15 * peak);
  const end = Math.min(columns.length * step, now - from) / span;
  const area = (kinds: number): string => {
    const heights = columns.map((load) => 1 - sumOf(load, kinds) / top);
    const points = heights.map((y, at) => `L${Math.min(end, ((at + 0.5) * step) / span)} ${y}`);
    return `M0 1V${heights[0]}${points.join('')}H${end}V1z`;
  };
  const drawn = KINDS.filter((kind) => columns.some((load) => load[kind] > 0));
  return (
    <>
      <p className="load-key">
        {drawn.map((kind) => (
          <span key={kind}>
            <i data-kind={kind} /> {custom(kind) ?? text.load.kinds[kind]}{' '}
          </span>
        ))}
      </p>
      <div className="load-chart">
        <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
          <rect width="1" height={1 - 1 / top} />
          {drawn.toReversed().map((kind) => (
            <path key={kind} data-kind={kind} d={area(KINDS.indexOf(kind) + 1)} />
          ))}
          {peak > 1 && (
            <svg width="1" height={1 - 1 / top}>
              <path className="load-excess" d={area(KINDS.length)} />
            </svg>
          )}
        </svg>
        {events.map(({ kind, at }) => (
          <span
            key={kind}
            className="load-event"
            data-kind={kind}
            data-late={at - from > 0.6 * span || undefined}
            style={{ left: cssPercent(at - from, span) }}
          >
            <small className="load-event-name">
              {kind === 'policy' && `${placeName(words, adaptedIn!)}: `}
              {custom(kind) ?? text.load.events[kind]}{' '}
            </small>
          </span>
        ))}
        <span
          className="load-capacity"
          data-above={peak <= 1 || adaptedIn !== null || undefined}
          style={{ bottom: cssPercent(1, top) }}
        >
          <b>{text.load.capacity} </b>
        </span>
        {peak > 0 && (
          <b className="load-peak" data-tone={peak > 1 ? 'bad' : 'ok'}>
            {text.load.peak(Math.round(100 * peak))}{' '}
          </b>
        )}
      </div>
    </>
  );
}

function Levels({ labels: { text, words }, snapshot: { levels } }: Props) {
  return (
    <p className="load-levels">
      {levels.map(({ place, asked, of }) => (
        <span key={place}>
          <span>
            {placeName(words, place)}: <b>{asked > 0 ? text.load.asks(asked) : '–'}</b>{' '}
          </span>
          <span aria-hidden="true">
            {Array.from({ length: of }, (_, at) => (
              <i key={at} data-asked={at < asked || undefined} />
            ))}
          </span>
        </span>
      ))}
    </p>
  );
}

/**
 * A full-height bar represents at least this many stale reads. Without the minimum, a single stale
 * read could fill its column.
 */
const MIN_STALE_SCALE = 10;

/**
 * Draws the stale reads as bars with their own scale, because they would be too few to see among
 * all requests.
 */
function StaleReads({ labels: { words }, snapshot: { lanes, span, step } }: Props) {
  const columns = lanes[0]!.columns.map((_, at) =>
    lanes.reduce((sum, lane) => sum + (lane.columns[at]!.stale ?? 0), 0),
  );
  const stale = columns.reduce((sum, column) => sum + column, 0);
  const top = Math.max(MIN_STALE_SCALE, ...columns);
  if (stale === 0) return null;
  return (
    <div className="load-stale" data-tone="wait">
      <div aria-hidden="true">
        {columns.slice(0, Math.ceil(span / step)).map((column, at) => (
          <i key={at} style={{ width: cssPercent(step, span), height: cssPercent(column, top) }} />
        ))}
      </div>
      <b>✕ {resultCountTexts(words, { stale }, ['stale'])} </b>
    </div>
  );
}

export function LoadChartView({ labels, snapshot }: Props) {
  const { text, words, custom } = labels;
  const { lanes, span, step } = snapshot;
  const names = { ...words.outcomes.result, ...text.queue.places };
  return (
    <MechanismFigure labels={labels} title={text.load.title} className="large-frame">
      {snapshot.levels.length > 0 && <Levels labels={labels} snapshot={snapshot} />}
      <Chart labels={labels} snapshot={snapshot} />
      <small className="load-axis">{text.timeAxis(shortDuration(span))}</small>
      {lanes.map(({ id, columns, counts }) => (
        <div key={id} className="load-lane">
          <b>{id === null ? text.load.outcomes : (custom(`lane.${id}`) ?? id)} </b>
          <div className="load-bars" aria-hidden="true">
            {columns.slice(0, Math.ceil(span / step)).map((column, at) => (
              <span key={at} style={{ width: cssPercent(step, span) }}>
                {RESULTS.map(
                  ([result]) =>
                    column[result] && (
                      <i key={result} data-result={result} style={{ flexGrow: column[result] }} />
                    ),
                )}
              </span>
            ))}
          </div>
          <p className="load-key">
            {RESULTS.map(
              ([result, tone]) =>
                counts[result] && (
                  <span key={result} data-tone={tone}>
                    <i data-result={result} /> <b>{count(counts[result])}</b> {names[result]}{' '}
                  </span>
                ),
            )}
          </p>
        </div>
      ))}
      <StaleReads labels={labels} snapshot={snapshot} />
    </MechanismFigure>
  );
}
