/** W and R are dragged over the replicas from opposite ends. The grid is the track of both. */
import { Fragment } from 'react';
import { DIALS } from '../../../engine/internal.ts';
import { rupees } from '../../../i18n/format.ts';
import { GradeMark } from '../../../views/meters/grade-mark.tsx';
import type { ViewProps } from './dial.ts';
import { Frame } from './frame.tsx';
import { balanceAt, openingBalance, outcomeOf, requestOf, replyText } from './outcomes.ts';
import { Slider } from './slider.tsx';

const { write: WRITES, read: READS } = DIALS.overlap.axes;
const LETTERS = { write: 'W', read: 'R' };

/** The sliders do for a keyboard and a screen reader what a tap on a cell does. */
function Grid({ dial }: ViewProps<'overlap'>) {
  return (
    <div className="dial-grid" aria-hidden="true">
      {Object.entries(LETTERS).map(([axis, letter]) => (
        <b key={axis} data-axis={axis}>
          {letter}
        </b>
      ))}
      <small />
      {READS.map((read) => (
        <small key={read}>{read}</small>
      ))}
      {WRITES.map((write) => (
        <Fragment key={write}>
          <small>{write}</small>
          {READS.map((read) => {
            const results = dial.resultsAt({ write, read });
            const { grade } = outcomeOf(dial.host, requestOf(results[0]!, 'asha'));
            return (
              <span
                key={read}
                role="presentation"
                data-grade={grade}
                data-current={results === dial.results || undefined}
                onClick={() => dial.move({ write, read })}
              >
                <GradeMark grade={grade} />
              </span>
            );
          })}
        </Fragment>
      ))}
    </div>
  );
}

export function Overlap({ dial }: ViewProps<'overlap'>) {
  const { host, position } = dial;
  const text = host.dialText.overlap;
  const result = dial.results[0]!;
  const read = requestOf(result, 'asha');
  const reply = text[read.isViolation ? 'toldStale' : 'told']({ value: replyText(read) });
  const slider = (axis: 'write' | 'read') => (
    <Slider
      {...{ dial, axis }}
      label={LETTERS[axis]}
      valueText={`${position[axis]}: ${reply}`}
      isReversed={axis === 'read'}
    >
      <b>{text[axis](position)}</b>
    </Slider>
  );
  return (
    <Frame
      dial={dial}
      line={text[read.isViolation ? 'misses' : 'meets']({
        ...position,
        count: result.replicas.length,
      })}
      verdicts={[{ ...outcomeOf(host, read), text: reply }]}
    >
      <div className="dial-overlap">
        <div>
          {slider('write')}
          <p className="dial-replicas">
            {result.replicas.map((replica) => {
              const balance = balanceAt(replica, read.start);
              const isNew = balance !== openingBalance(result);
              const isAsked = read.answeredBy.includes(replica.id);
              return (
                <span
                  key={replica.id}
                  data-new={isNew || undefined}
                  data-asked={isAsked || undefined}
                >
                  <b>{rupees(balance)} </b>
                  {isNew && isAsked && <small>{text.both} </small>}
                </span>
              );
            })}
          </p>
          {slider('read')}
        </div>
        <small>{text.unluckiest}</small>
        <Grid dial={dial} />
      </div>
    </Frame>
  );
}
