/**
 * Shows how far one write has spread. The replicas are drawn in a row, joined by their cables.
 * Below each replica are the value that it held and the reads that reached it.
 */
import type { SpreadSnapshot } from '../../engine/internal.ts';
import { shortTime } from '../text/format.ts';
import { placeName } from '../text/names.ts';
import { UNANSWERED, resultCounts } from '../text/scoreboard.ts';
import { resultText, valueText } from './labels.ts';
import type { Labels } from './labels.ts';
import { Frame, RowName } from './parts.tsx';
import './spread.css';

interface Props {
  readonly labels: Labels;
  readonly snapshot: SpreadSnapshot;
}

const nameOf = ({ custom, words }: Labels, host: string): string =>
  custom(`row.${host}`) ?? placeName(words, host);

/**
 * Returns the CSS grid columns that span the replicas with the given indexes. The grid's columns
 * alternate between replicas and cables.
 */
const columnsSpanning = (...rows: number[]) => ({
  gridColumn: `${2 * Math.min(...rows) + 1} / ${2 * Math.max(...rows) + 2}`,
});

function Reads({ labels, snapshot: { rows } }: Props) {
  const { text, words } = labels;
  return rows.map(({ host, asked, reads: { median, counts } }, own) => {
    const reached = rows.flatMap((row, at) => (at !== own && asked.includes(row.host) ? [at] : []));
    const others = asked.filter((other) => other !== host).map((other) => nameOf(labels, other));
    const problems = resultCounts(words, counts, [...UNANSWERED, 'stale']).join(', ');
    return (
      <div key={host} className="spread-read" data-end={2 * own >= rows.length || undefined}>
        <p style={asked.length > 0 || problems ? undefined : columnsSpanning(own)}>
          <b>{nameOf(labels, host)}</b>{' '}
          {asked.length > 0 &&
            (others.length > 0 ? text.spread.asks(others.join(', ')) : text.spread.alone)}{' '}
          {problems && <b data-tone="bad">✕ {problems} </b>}
        </p>
        {reached.map((at) => (
          <i key={at} style={columnsSpanning(own, at)} data-back={at < own || undefined} />
        ))}
        <b style={columnsSpanning(own)}>
          {median === 'never' ? text.waits.never : median === null ? '–' : shortTime(median)}{' '}
        </b>
      </div>
    );
  });
}

export function SpreadView({ labels, snapshot }: Props) {
  const { text, custom } = labels;
  const { write, rows } = snapshot;
  const gaps = rows.slice(0, -1).map(({ cable }) => cable?.roundTrip || 1);
  const longest = gaps.indexOf(Math.max(...gaps));
  const columns = `var(--replica) ${gaps.map((gap) => `minmax(0, ${gap}fr) var(--replica)`).join(' ')}`;
  return (
    <Frame labels={labels} title={text.spread.title} className="large-frame" showsLatency>
      <div className="spread-view" style={{ gridTemplateColumns: columns }}>
        {rows.map(({ host, isNew }, at) => (
          <i key={host} style={columnsSpanning(at)} data-new={isNew || undefined} />
        ))}
        <div className="spread-places">
          {rows.map(({ host, cable }, at) => [
            <RowName key={host} name={nameOf(labels, host)} />,
            at < gaps.length && (
              <span key={at} data-cable={cable && (cable.isCut ? 'cut' : 'whole')}>
                {cable && (
                  <small>
                    {cable.isCut
                      ? `✕ ${text.load.events.cut}`
                      : `${at === longest ? text.spread.cable : ''} ${shortTime(cable.roundTrip)}`}{' '}
                  </small>
                )}
              </span>
            ),
          ])}
        </div>
        <div className="spread-values">
          <p>
            {write
              ? text.spread.wrote(
                  nameOf(labels, write.host),
                  shortTime(write.latency),
                  resultText(labels, write),
                )
              : text.log.empty}{' '}
          </p>
          {rows.map(({ host, value, isNew }, at) => (
            <b
              key={host}
              style={columnsSpanning(at)}
              data-tone={write ? (isNew ? 'ok' : 'wait') : undefined}
              data-writer={host === write?.host || undefined}
            >
              {write && value && (
                <small>
                  {text.spread[isNew ? (host === write.host ? 'here' : 'new') : 'old']}{' '}
                </small>
              )}
              {valueText(labels, value)}{' '}
            </b>
          ))}
        </div>
        <b>{custom('reads') ?? text.spread.reads} </b>
        <Reads labels={labels} snapshot={snapshot} />
      </div>
    </Frame>
  );
}
