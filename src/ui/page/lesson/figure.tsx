/** A step's figure: what the run did, as rows of boxes, a grid of replicas, or bars. */
import { Fragment } from 'react';
import type { BoxRow, Drawing, FigureBox, QuorumRow } from '../../../engine/index.ts';
import { count, duration, exactMoment, rupees } from '../../../words/format.ts';
import { personName, shortPlaceName } from '../../../words/names.ts';
import { builtInLesson } from '../../../store/lesson/talks.ts';
import { useApp, useShell } from '../../base/context.ts';
import { signText } from '../../base/shown-text.ts';
import { linkTerms } from '../../base/terms.tsx';
import type { Spoken } from '../../panels/learn/kit.ts';
import { outcomeText, textOf } from '../../told/lesson-text.ts';
import { useReplicas } from '../../told/use-replicas.ts';
import type { StepProps } from './step.ts';
import './figure.css';

type Drawn<As extends Drawing['as']> = Spoken &
  Extract<Drawing, { as: As }> & { readonly runs: readonly (string | null)[] };

export function Figure({ tongue, lesson, step, drawing }: StepProps & { drawing: Drawing }) {
  const runs = step.figure?.runs?.map((key) => textOf(tongue, lesson, key)) ?? [];
  return (
    <figure className="figure">
      <figcaption>
        {linkTerms(textOf(tongue, lesson, step.figure?.say), builtInLesson(lesson.id) === lesson)}
      </figcaption>
      {drawing.as === 'boxes' && <Boxes {...{ tongue, runs }} {...drawing} />}
      {drawing.as === 'grid' && <Grid {...{ tongue, runs }} {...drawing} />}
      {drawing.as === 'bars' && <Bars {...{ tongue, runs }} {...drawing} />}
    </figure>
  );
}

const LINKS = { next: '›', whole: '⇄', cut: '✕', out: '→', in: '←', plus: '+', equals: '=' };

function Box({ tongue, box: { is, of, value, note, link } }: Spoken & { box: FigureBox }) {
  const { words } = tongue;
  const { figures: says } = tongue.says;
  const name = (is === 'payer' || is === 'reader' ? personName : shortPlaceName)(words, of);
  const text = (): string => {
    if (value === null) return is === 'replica' ? words.map.wait : '–';
    if (typeof value === 'string') return outcomeText(tongue, value);
    return is === 'site' ? count(value.data) : signText(words, value.shown, value.data);
  };
  return (
    <>
      {link && (
        <span className="figure-link" data-link={link}>
          <b aria-hidden={link !== 'plus' && link !== 'equals'}>{LINKS[link]}</b>
          {(link === 'cut' || link === 'out' || link === 'in') && <small>{says.links[link]}</small>}
        </span>
      )}
      <span className="figure-box" data-is={is} data-note={note}>
        <small>{says.boxes[is]({ name })}</small>{' '}
        <b data-outcome={typeof value === 'string' ? value : undefined}>{text()}</b>{' '}
        {note && <em>{says.notes[note]}</em>}
      </span>
    </>
  );
}

function Boxes({ tongue, rows, runs }: Drawn<'boxes'>) {
  const { figures: says } = tongue.says;
  const labelOf = ({ payment }: BoxRow, index: number) =>
    payment
      ? says.payment({
          name: personName(tongue.words, payment.client),
          amount: rupees(payment.amount),
          at: exactMoment(payment.at),
        })
      : runs[index];
  const [first = [], second = []] = rows.map(({ boxes }) => boxes);
  const gridTemplateColumns = first.map(() => 'auto').join(' max-content ');
  const isSame = (box: FigureBox, column: number): boolean =>
    JSON.stringify(box.value) === JSON.stringify(second[column]?.value);
  return (
    <div className="figure-boxes" style={{ gridTemplateColumns }}>
      {rows.map((row, index) => (
        <Fragment key={index}>
          <span className="figure-row">{labelOf(row, index)}</span>
          {row.boxes.map((box, column) => (
            <Box key={column} tongue={tongue} box={box} />
          ))}
        </Fragment>
      ))}
      {first.some(({ is }) => is === 'reader') &&
        first.map(
          (box, column) =>
            isSame(box, column) && (
              <small key={column} className="figure-same" style={{ gridColumn: 2 * column + 1 }}>
                {says.same}
              </small>
            ),
        )}
    </div>
  );
}

function Grid({ tongue, hosts, rows }: Drawn<'grid'>) {
  const { words } = tongue;
  const { figures: says } = tongue.says;
  const label = ({ client, did, value, hosts: own }: QuorumRow): string => {
    const name = personName(words, client);
    return did === 'reached'
      ? says.reached({ name, have: own.length, need: value })
      : says[did]({ name, value: rupees(value) });
  };
  /** Where the quorums of two clients overlap. */
  const isShared = (host: string): boolean =>
    new Set(rows.filter((row) => row.hosts.includes(host)).map(({ client }) => client)).size > 1;
  return (
    <table className="figure-grid">
      <thead>
        <tr>
          <td>{hosts.some(isShared) ? <mark>{says.overlap}</mark> : says.replicas}</td>
          {hosts.map((host) => (
            <th key={host} scope="col">
              {shortPlaceName(words, host)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>
            <th scope="row">{label(row)}</th>
            {hosts.map((host) => (
              <td key={host} data-shared={isShared(host)}>
                {row.hosts.includes(host) ? (
                  <i data-did={row.did}>{{ read: 'R', wrote: 'W', reached: '✓' }[row.did]}</i>
                ) : (
                  row.did === 'reached' && '✕'
                )}
              </td>
            ))}
            <td>
              {row.outcome && <b data-outcome={row.outcome}>{outcomeText(tongue, row.outcome)}</b>}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Bars({ tongue, rows, runs }: Drawn<'bars'>) {
  const { figures: says } = tongue.says;
  const longest = Math.max(1, ...rows.map(({ p50 }) => p50));
  return (
    <>
      {rows.map(({ p50, violations }, index) => (
        <div key={index} className="figure-bar">
          <span>
            {runs[index]} ·{' '}
            <b data-outcome={violations > 0 ? 'failed' : 'ok'}>
              {says.violations({ n: violations })}
            </b>
          </span>{' '}
          <i style={{ width: `${(75 * p50) / longest}%` }} /> <b>{duration(p50)}</b>
        </div>
      ))}
      <p className="figure-pacelc">
        {says.pacelc
          .split('*')
          .map((part, index) => (index % 2 ? <b key={index}>{part}</b> : part))}
      </p>
    </>
  );
}

/** Says why an old value on a phone or a replica is no violation. */
export function StaleNote({ tongue }: Spoken) {
  const running = useReplicas(useShell().app).filter(({ up, value }) => up && value !== null);
  const isBehind = new Set(running.map(({ value }) => value)).size > 1;
  const isUnread = useApp(
    ({ slice }) =>
      slice.violations.length === 0 &&
      slice.meters.staleReads === 0 &&
      (isBehind || slice.phones.some(({ outOfDateBy }) => outOfDateBy !== null)),
  );
  return isUnread && <p className="lesson-stale">{linkTerms(tongue.says.figures.unread)}</p>;
}
