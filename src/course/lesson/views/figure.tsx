import { Fragment } from 'react';
import type { FigureBoxRow, FigureData, FigureBox, QuorumFigureRow } from '../../model.ts';
import type { Lesson, LessonStep } from '../../../formats/lesson/types.ts';
import { count, duration, simTimeToHundredths, rupees } from '../../../ui/text/format.ts';
import { personName, shortPlaceName } from '../../../ui/text/names.ts';
import { builtInLesson } from '../talks.ts';
import { useApp } from '../../../ui/kit/context.ts';
import { signValueText } from '../../../ui/kit/value-text.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { slowedCablesText } from '../../../ui/wording/latency.ts';
import { EventsFigure } from './figures/events.tsx';
import { QuorumLevelsFigure } from './figures/levels.tsx';
import type { DrawingProps } from './figures/props.ts';
import { SilentLeaderFigure } from './figures/silence.tsx';
import { PaymentAttemptsFigure } from './figures/tries.tsx';
import type { LessonTextProps } from './kit.ts';
import { outcomeText, lessonTextOf } from './lesson-text.ts';
import './figure.css';

export function StepFigureView({
  textContext,
  lesson,
  step,
  drawing,
}: LessonTextProps & { lesson: Lesson; step: LessonStep; drawing: FigureData }) {
  const isBuiltIn = builtInLesson(lesson.id) === lesson;
  const runs = step.figure?.runs?.map((key) => lessonTextOf(textContext, lesson, key)) ?? [];
  const slowed = useApp(({ scenario }) => slowedCablesText(textContext.words, scenario));
  return (
    <figure className="figure">
      {/*
       * A space-time diagram already labels each of its runs, so its caption is shown only to
       * screen readers.
       */}
      <figcaption className={drawing.as === 'events' && runs.length > 0 ? 'sr-only' : undefined}>
        {linkGlossaryTerms(
          lessonTextOf(textContext, lesson, step.figure?.title),
          isBuiltIn && drawing.as !== 'events',
        )}
        {drawing.as === 'bars' && slowed && ` (${slowed})`}
      </figcaption>
      {drawing.as === 'events' && (
        <EventsFigure textContext={textContext} runs={runs} {...drawing} step={step} />
      )}
      {drawing.as === 'boxes' && <Boxes textContext={textContext} runs={runs} {...drawing} />}
      {drawing.as === 'grid' && <Grid textContext={textContext} runs={runs} {...drawing} />}
      {drawing.as === 'bars' && (
        <Bars textContext={textContext} runs={runs} isBuiltIn={isBuiltIn} {...drawing} />
      )}
      {drawing.as === 'tries' && (
        <PaymentAttemptsFigure textContext={textContext} runs={runs} {...drawing} />
      )}
      {drawing.as === 'silence' && (
        <SilentLeaderFigure textContext={textContext} runs={runs} {...drawing} />
      )}
      {drawing.as === 'levels' && (
        <QuorumLevelsFigure textContext={textContext} runs={runs} {...drawing} />
      )}
    </figure>
  );
}

const LINKS = { next: '›', whole: '⇄', cut: '✕', out: '→', in: '←', plus: '+', equals: '=' };

function Box({
  textContext,
  box: { is, of, value, note, link },
}: LessonTextProps & { box: FigureBox }) {
  const { words } = textContext;
  const { figures: messages } = textContext.text;
  const name = (is === 'payer' || is === 'reader' ? personName : shortPlaceName)(words, of);
  const text = (): string => {
    if (value === null) return is === 'replica' ? words.map.wait : '–';
    if (typeof value === 'string') return outcomeText(textContext, value);
    return is === 'site' ? count(value.data) : signValueText(words, value.shown, value.data);
  };
  return (
    <>
      {link && (
        <span className="figure-link" data-link={link}>
          <b aria-hidden={link !== 'plus' && link !== 'equals'}>{LINKS[link]}</b>
          {(link === 'cut' || link === 'out' || link === 'in') && (
            <small>{messages.links[link]}</small>
          )}
        </span>
      )}
      <span className="figure-box" data-is={is} data-note={note}>
        <small>{messages.boxes[is]({ name })}</small>{' '}
        <b data-outcome={typeof value === 'string' ? value : undefined}>{text()}</b>{' '}
        {note && <em>{messages.notes[note]}</em>}
      </span>
    </>
  );
}

function Boxes({ textContext, rows, runs }: DrawingProps<'boxes'>) {
  const { figures: messages } = textContext.text;
  const labelOf = ({ payment }: FigureBoxRow, index: number) =>
    payment
      ? messages.payment({
          name: personName(textContext.words, payment.client),
          amount: rupees(payment.amount),
          time: simTimeToHundredths(payment.at),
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
            <Box key={column} textContext={textContext} box={box} />
          ))}
        </Fragment>
      ))}
      {first.some(({ is }) => is === 'reader') &&
        first.map(
          (box, column) =>
            isSame(box, column) && (
              <small key={column} className="figure-same" style={{ gridColumn: 2 * column + 1 }}>
                {messages.same}
              </small>
            ),
        )}
    </div>
  );
}

function Grid({ textContext, hosts, rows }: DrawingProps<'grid'>) {
  const { words } = textContext;
  const { figures: messages } = textContext.text;
  const label = ({ client, did, value, hosts: own }: QuorumFigureRow): string => {
    const name = personName(words, client);
    return did === 'reached'
      ? messages.reached({ name, reachableCount: own.length, quorumSize: value })
      : messages[did]({ name, value: rupees(value) });
  };
  const isShared = (host: string): boolean =>
    new Set(rows.filter((row) => row.hosts.includes(host)).map(({ client }) => client)).size > 1;
  return (
    <table className="figure-grid">
      <thead>
        <tr>
          <td>{hosts.some(isShared) ? <mark>{messages.overlap}</mark> : messages.replicas}</td>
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
              {row.outcome && (
                <b data-outcome={row.outcome}>{outcomeText(textContext, row.outcome)}</b>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * The bars are scaled so that the slowest run fills the width. But the full width always represents
 * at least this latency, in µs. Otherwise a single fast run would get a full-length bar, and look
 * slow.
 */
const MIN_BAR_SCALE = 75_000;

/**
 * Draws each run's median write latency as a bar. If a user-written lesson compares runs, the
 * figure also shows anomaly counts and the PACELC formula. Built-in lessons omit both, because they
 * cover these topics later, with interactive figures.
 */
function Bars({
  textContext,
  rows,
  runs,
  isBuiltIn,
}: DrawingProps<'bars'> & { isBuiltIn: boolean }) {
  const showsBothCosts = rows.length > 1 && !isBuiltIn;
  const { figures: messages } = textContext.text;
  const longest = Math.max(MIN_BAR_SCALE, ...rows.map(({ p50 }) => p50));
  return (
    <>
      {rows.map(({ p50, anomalies }, index) => (
        <div key={index} className="figure-bar">
          <span>
            {runs[index]}
            {runs[index] && showsBothCosts && ' · '}
            {showsBothCosts && (
              <b data-outcome={anomalies > 0 ? 'failed' : 'ok'}>
                {textContext.words.outcomes.count.anomalies({ count: anomalies })}
              </b>
            )}
          </span>{' '}
          <i style={{ width: `${(75 * p50) / longest}%` }} /> <b>{duration(p50)}</b>
        </div>
      ))}
      {showsBothCosts && (
        <p className="figure-pacelc">
          {messages.pacelc
            .split('*')
            .map((part, index) => (index % 2 ? <b key={index}>{part}</b> : part))}
        </p>
      )}
    </>
  );
}
