/** A column for each replica and a row for each event, so that runs can be read, and compared, from top to bottom. */
import { Fragment } from 'react';
import type { CSSProperties } from 'react';
import { eventsShown } from '../../../engine/internal.ts';
import type { LessonStep, ReplicaPart, RunEvent, RunEvents } from '../../../engine/internal.ts';
import { rupees } from '../../../i18n/format.ts';
import { personInitial, personName, shortPlaceName } from '../../../i18n/names.ts';
import { FLAG } from '../../log-grid/cell.tsx';
import { electionHeadline, lineOf, requestHeadline, valueText } from './event-text.ts';
import type { EventContext, Headline } from './event-text.ts';
import type { DrawingProps } from './props.ts';
import './events.css';

type Figure = NonNullable<LessonStep['figure']>;

interface Row extends Headline {
  readonly replicas?: readonly ReplicaPart[];
  readonly asked?: { readonly client: string; readonly host: string };
  readonly isEnd?: true;
}

/** A busy run would not fit, so only its latest rows are drawn. */
const MAX_ROWS = 12;
const TONE_MARKS = { ok: '✓ ', failed: '✕ ', unknown: '… ' };

function verdictOf(context: EventContext, { isLinearizable, paid, initial }: RunEvents): Row[] {
  const text = context.text.figures.events;
  if (isLinearizable === null) return [];
  if (isLinearizable) return [{ what: '', result: text.linearizable, tone: 'ok' }];
  const sums = initial !== null &&
    paid > initial && { paid: rupees(paid), initial: rupees(initial) };
  const result = sums ? `${text.overspent(sums)}: ${text.notLinearizable}` : text.notLinearizable;
  return [{ what: '', result, tone: 'failed' }];
}

function rowsOf(context: EventContext, run: RunEvents, figure: Figure): Row[] {
  const rows: Row[] = [];
  let between: RunEvent[] = [];
  let stamp: number | null = null;
  const endLine = (): void => {
    const what = lineOf(context, between);
    if (what) rows.push({ what, result: '', tone: null });
    between = [];
  };
  for (const event of eventsShown(run, figure)) {
    if (event.is !== 'request' && event.is !== 'election') between.push(event);
    else {
      endLine();
      const { replicas } = event;
      if (event.is === 'election') rows.push({ ...electionHeadline(context, event), replicas });
      else {
        rows.push({ ...requestHeadline(context, event, stamp), replicas, asked: event });
        stamp = event.stamp ?? stamp;
      }
    }
  }
  endLine();
  if (context.shows.includes('end')) {
    const what = context.text.figures.events.end;
    rows.push({ what, result: '', tone: null, replicas: run.replicas, isEnd: true });
  }
  return [...rows, ...(context.shows.includes('verdict') ? verdictOf(context, run) : [])].slice(
    -MAX_ROWS,
  );
}

/** Devanagari cannot be read at this size, so there the mark stays a dot. */
function initialOf({ words }: EventContext, client: string): string {
  const initial = personInitial(words, client);
  return /^[A-Z]$/.test(initial) ? initial : '';
}

function Cell({
  context,
  row,
  index,
}: {
  readonly context: EventContext;
  readonly row: Row;
  readonly index: number;
}) {
  const { words, shows } = context;
  const text = context.text.figures.events;
  const { host, isUp, leads, side, value, lastIndex, ...part } = row.replicas![index]!;
  const own = row.isEnd
    ? 'holds'
    : part.did === 'hint' && !shows.includes('repairs')
      ? undefined
      : part.did;
  const did = own ?? (isUp ? undefined : 'down');
  const before = row.replicas![index - 1];
  const name =
    did === 'answers' || did === 'holds' ? valueText(context, value) : did && text.parts[did];
  return (
    <li data-did={did} data-cut={(before && before.side !== side) || undefined}>
      <span className="sr-only">
        {before && before.side !== side && `${text.faults.cut}, `}
        {shortPlaceName(words, host)}
        {leads && ` (${words.map.leader})`}
        {row.asked?.host === host &&
          `, ${text.askedBy({ name: personName(words, row.asked.client) })}`}
        :{' '}
      </span>
      {row.asked?.host === host && <i aria-hidden="true">{initialOf(context, row.asked.client)}</i>}
      <span>
        {leads && FLAG}
        {name ?? (leads ? words.map.leader : '–')}{' '}
      </span>
      {isUp && shows.includes('logs') && <small>{text.lastEntry({ index: lastIndex })} </small>}
      {isUp && shows.includes('values') && did !== 'answers' && (
        <small>{valueText(context, value)} </small>
      )}
    </li>
  );
}

const hostsOf = (run?: RunEvents): string | undefined =>
  run?.replicas.map(({ host }) => host).join();

export function Events({
  textContext,
  rows: all,
  runs,
  figure,
}: DrawingProps<'events'> & { readonly figure: Figure }) {
  const { shows = [] } = figure;
  const tables = all.map((run, index) => {
    const context = { ...textContext, shows, replicaCount: run.replicas.length };
    const hasNames = hostsOf(run) !== hostsOf(all[index - 1]);
    return { run, context, hasNames, rows: rowsOf(context, run, figure) };
  });
  const { initial, events } = all[0]!;
  // A balance that is read later means something only beside the first.
  const requests = events.filter((event) => event.is === 'request');
  const isRead = shows.includes('end') || requests.some((one) => one.isRead);
  const isPaidFrom = isRead && requests.some(({ amount }) => amount > 0);
  const cellLines = shows.includes('logs') || shows.includes('values') ? 3 : 2;
  // The height in lines, from which the type takes its size.
  const lines = tables
    .flatMap(({ rows, hasNames }) => [
      1.6,
      Number(hasNames),
      ...rows.map(({ replicas }) => (replicas ? 0.5 + cellLines : 1.2)),
    ])
    .reduce((sum, height) => sum + height, Number(isPaidFrom));
  return (
    <div className="events" style={{ '--lines': lines } as CSSProperties}>
      {isPaidFrom && initial !== null && (
        <p className="events-start">
          {textContext.text.figures.events.start({ amount: rupees(initial) })}{' '}
        </p>
      )}
      {tables.map(({ run, context, hasNames, rows }, index) => (
        <Fragment key={index}>
          {runs[index] && <b className="events-run">{runs[index]} </b>}
          {hasNames && (
            <p className="events-names" aria-hidden="true">
              {run.replicas.map(({ host }) => (
                <span key={host}>{shortPlaceName(textContext.words, host)} </span>
              ))}
            </p>
          )}
          {rows.map((row, at) => (
            <div key={at} className="events-row">
              <p>
                {row.replicas ? <span>{row.what} </span> : <em>{row.what} </em>}
                <b data-outcome={row.tone ?? undefined}>
                  <span aria-hidden="true">{row.tone && TONE_MARKS[row.tone]}</span>
                  {row.result}{' '}
                </b>
              </p>
              {row.replicas && (
                <ul>
                  {row.replicas.map(({ host }, column) => (
                    <Cell key={host} context={context} row={row} index={column} />
                  ))}
                </ul>
              )}
            </div>
          ))}
        </Fragment>
      ))}
    </div>
  );
}
