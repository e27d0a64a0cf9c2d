import type { WaitsSnapshot } from '../../engine/internal.ts';
import { shortTime } from '../text/format.ts';
import { placeName } from '../text/names.ts';
import type { Labels } from './labels.ts';
import { Frame, RowName } from './parts.tsx';
import { percent, spanFor } from './scales.ts';
import { WaitBar } from './wait-bar.tsx';

/**
 * Shows the median latency that each place sees, as one group of bars for each period of the run.
 */
export function WaitsView(props: {
  readonly labels: Labels;
  readonly snapshot: WaitsSnapshot;
  readonly span: number;
}) {
  const { labels } = props;
  const { text, words, custom } = labels;
  const { periods, deadline } = props.snapshot;
  const span = spanFor(
    props.span,
    periods.flatMap(({ rows }) => rows.map(({ median }) => median)),
  );
  const nameOf = (place: string): string => custom(`row.${place}`) ?? placeName(words, place);
  return (
    <Frame labels={labels} title={text.waits.title} className="large-frame" showsLatency>
      <div className="waits-view">
        {deadline !== null && deadline <= span && (
          <span className="waits-deadline">
            <span style={{ width: percent(deadline, span) }}>
              <b>{text.waits.deadline(shortTime(deadline))} </b>
            </span>
          </span>
        )}
        {periods.map(({ kind, rows }) => {
          const cutOff = rows.filter(({ isCutOff }) => isCutOff).map(({ place }) => nameOf(place));
          return (
            <div key={kind} data-period={kind}>
              <b>{cutOff.length > 0 ? text.waits.cutOff(cutOff.join(', ')) : text.waits[kind]} </b>
              {rows.length === 0 && <small>{text.lanes.none}</small>}
              {rows.map(({ place, median, counts, isCutOff }) => (
                <p key={place} data-cut-off={isCutOff || undefined}>
                  <RowName
                    name={nameOf(place)}
                    detail={isCutOff ? `✕ ${text.waits.noRoute}` : ''}
                  />
                  <WaitBar
                    labels={labels}
                    median={median}
                    counts={counts}
                    span={span}
                    isLate={cutOff.length === 0 && counts.timedOut > counts.refused}
                  />
                </p>
              ))}
            </div>
          );
        })}
      </div>
    </Frame>
  );
}
