import { useRef } from 'react';
import type { CSSProperties, ReactNode } from 'react';
import type { LogRange, LogRow, LogSnapshot } from '../../engine/internal.ts';
import { count } from '../../i18n/format.ts';
import { personName, placeName } from '../../i18n/names.ts';
import { useMeasured, widthAndFontSize } from '../../kit/use-measured.ts';
import type { Labels } from './labels.ts';
import { Frame, RequestNote, RowName } from './parts.tsx';
import './log.css';

export interface DrawnLog extends Pick<LogRow, 'ranges' | 'authors'> {
  readonly name: ReactNode;
  readonly status: ReactNode;
  /** The index of the row that answered the latest read sent to this one. */
  readonly answeredBy?: number;
}

/** A log of so few entries leaves its width to the words beside it. */
const SHORT_LOG = 3;
const LEAST_COLUMNS = 6;
/** In a longer log, each range is one bar with its length. */
const MAX_BOXES = 20;

export function Logs(props: {
  readonly labels: Labels;
  readonly rows: readonly DrawnLog[];
  readonly fork: number | null;
}) {
  const { labels, rows, fork } = props;
  const { words, text } = labels;
  const ref = useRef<HTMLUListElement>(null);
  const { width, fontSizePx } = useMeasured(ref, widthAndFontSize, { width: 720, fontSizePx: 15 });
  const fitting = Math.max(LEAST_COLUMNS, Math.floor(width / fontSizePx / 4.4));
  const edges = rows.flatMap(({ ranges }) => ranges.flatMap(({ from, to }) => [from, to]));
  const end = Math.max(0, ...edges);
  const isShort = end <= SHORT_LOG;
  const hasBars = end > MAX_BOXES;
  const most = Math.max(fitting, end);
  const hasNumbers = hasBars || end <= 1.5 * fitting;
  const ends = hasBars
    ? [...new Set([...edges, fork ?? 0])].filter(Boolean).toSorted((a, b) => a - b)
    : Array.from({ length: end }, (_, at) => at + 1);
  const columns = ends.map((to, at) => ({ from: ends[at - 1] ?? 0, to }));
  const widths = hasBars
    ? columns.map(({ from, to }) => 1 + (3 * (to - from)) / end)
    : Array.from({ length: isShort ? SHORT_LOG : most }, () => 1);
  const lineAt = (position: number) => 1 + columns.filter(({ to }) => to <= position).length;
  const widthOf = (count: number) => widths.slice(0, count).reduce((sum, one) => sum + one, 0);
  const style = {
    '--columns': widths.map((one) => `minmax(0, ${one}fr)`).join(' '),
    '--fork': widthOf(lineAt(fork ?? 0) - 1) / widthOf(widths.length),
  } as CSSProperties;
  return (
    <ul
      className="mechanism-rows log-view"
      ref={ref}
      style={style}
      data-short={isShort || undefined}
      data-fork={fork === null ? undefined : ''}
      data-reads={rows.some(({ answeredBy = -1 }) => answeredBy >= 0) || undefined}
      data-dense={rows.length > 3 || undefined}
    >
      {rows.map(({ name, ranges, authors, status, answeredBy = -1 }, row) => (
        <li key={row}>
          {name}
          <span className="log-entries" aria-hidden="true">
            {row === 0 && fork !== null && (
              <em>{fork > 0 ? text.log.fork(fork) : text.log.forkAtStart}</em>
            )}
            {columns.length === 0 && <small>{text.log.empty}</small>}
            {(hasBars ? ranges : columns).map(({ from, to }) => {
              const state = ranges.find((range) => range.from <= from && to <= range.to)?.state;
              const names = authors
                .filter(({ position }) => from < position && position <= to)
                .map(({ client }) => personName(words, client));
              return (
                <i
                  key={to}
                  data-state={state}
                  style={{ gridColumn: `${lineAt(from)} / ${lineAt(to)}` }}
                >
                  {state && hasNumbers && (hasBars ? to - from : state !== 'missing' && to)}
                  {names.length > 0 && <small>{[...new Set(names)].join(', ')}</small>}
                </i>
              );
            })}
            {answeredBy >= 0 && (
              <b
                className="log-read"
                data-way={['up', 'here', 'down'][Math.sign(answeredBy - row) + 1]}
                style={
                  {
                    '--rows': Math.abs(answeredBy - row),
                    '--end': widthOf(columns.length) / widthOf(widths.length),
                  } as CSSProperties
                }
              />
            )}
          </span>
          <span className="mechanism-status">{status}</span>
        </li>
      ))}
    </ul>
  );
}

function Status({
  labels,
  row,
  hasFork,
}: {
  readonly labels: Labels;
  readonly row: LogRow;
  readonly hasFork: boolean;
}) {
  const { text } = labels;
  const { ranges, request, unanswered } = row;
  const last: LogRange | undefined = ranges.find(({ state }) => state === 'lost') ?? ranges.at(-1);
  const length = last ? last.to - last.from : 0;
  const has = ['plain', text.log.has(last?.to ?? 0)];
  const [tone, words] = {
    lost: ['bad', labels.words.outcomes.count.lost({ count: length })],
    rival: ['wait', text.log.rival(length)],
    missing: ['wait', text.log[row.role === 'service' ? 'missing' : 'behind'](length)],
    new: hasFork ? ['active', text.log.added(length)] : has,
    shared: has,
    late: has,
    unconfirmed: has,
  }[last?.state ?? 'shared'];
  const late = ranges.find(({ state }) => state === 'late');
  // A confirmed write is named on its entry.
  const isNoted = request && (request.op.f === 'read' || !['ok', 'lost'].includes(request.result));
  const refusals = unanswered > 0 && labels.custom('unanswered')?.replace('#', count(unanswered));
  // A system's own label makes the count the headline. Otherwise it follows, unless the note already gives the only one.
  const isOnlyNoted =
    unanswered === 1 && isNoted && ['refused', 'timedOut'].includes(request.result);
  const total = unanswered > 0 && !refusals && !isOnlyNoted && (
    <b data-tone="bad"> {labels.words.outcomes.count.refused({ count: unanswered })}</b>
  );
  // A short log can be counted at a glance, so what the phone saw takes the place of its length.
  if (isNoted && (ranges.at(-1)?.to ?? 0) <= SHORT_LOG && last?.state !== 'lost')
    return (
      <span className="log-request">
        <RequestNote labels={labels} request={request} />
        {total}
      </span>
    );
  // There is no room for three facts, and the bar already shows how many entries are missing.
  const headline =
    total && isNoted && last?.state === 'missing'
      ? labels.words.outcomes.count.refused({ count: unanswered })
      : refusals;
  return (
    <>
      <strong data-tone={headline ? 'bad' : tone}>{headline || words}</strong>{' '}
      {headline && isNoted && <span className="sr-only">{words} </span>}
      <small>
        {isNoted ? <RequestNote labels={labels} request={request} /> : refusals && words}
        {!headline && total}
        {late && !isNoted && !refusals && !total && text.log.caughtUp(late.to - late.from)}
      </small>
    </>
  );
}

export function LogView({
  labels,
  snapshot,
}: {
  readonly labels: Labels;
  readonly snapshot: LogSnapshot;
}) {
  const { words, text, custom } = labels;
  const { fork, confirmed, everywhere, lost } = snapshot;
  const nameOf = (id: string) => custom(`row.${id}`) ?? placeName(words, id);
  const rows = snapshot.rows.map((row): DrawnLog => {
    const places = row.places.length > 1 ? '' : nameOf(row.places[0]!);
    const role = custom(row.role) ?? (row.role === 'service' ? '' : text.log.roles[row.role]);
    const { request } = row;
    const isRead = request?.op.f === 'read' && ['ok', 'stale'].includes(request.result);
    return {
      ...row,
      answeredBy: snapshot.rows.findIndex((one) => isRead && one.places[0] === request.answeredBy),
      name:
        row.role === 'discarded' ? (
          <RowName name={role} detail={places} isPlain />
        ) : (
          <RowName name={places} detail={row.isCutOff ? `${role}, ${text.cutOff}` : role} />
        ),
      status: <Status labels={labels} row={row} hasFork={fork !== null} />,
    };
  });
  const partly = confirmed - everywhere - lost;
  const ahead = snapshot.rows.filter(({ ranges }) =>
    ranges.some(({ state }) => state === 'new' || state === 'rival'),
  );
  const own = ahead.length === 1 ? ahead[0]!.ranges.at(-1)! : null;
  const terms = [
    everywhere > 0 && text.log.everywhere(everywhere),
    partly > 0 &&
      (own && own.to - own.from === partly
        ? text.log.onlyAt(partly, nameOf(ahead[0]!.places[0]!))
        : text.log.notEverywhere(partly)),
    (lost > 0 || partly === 0) && labels.words.outcomes.count.lost({ count: lost }),
  ];
  return (
    <Frame
      labels={labels}
      title={text.log.title}
      legend={text.log.key}
      summary={
        confirmed > 1 && (
          <>
            <b>{text.log.confirmed(confirmed)}</b> = {terms.filter(Boolean).join(' + ')}
          </>
        )
      }
    >
      <Logs labels={labels} rows={rows} fork={fork} />
    </Frame>
  );
}
