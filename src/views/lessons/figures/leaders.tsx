/** The sides of a partition next to each other, each with its leader, its replicas and its payment. */
import { Fragment } from 'react';
import type { CSSProperties } from 'react';
import { majorityOf } from '../../../engine/internal.ts';
import { rupees } from '../../../i18n/format.ts';
import { personName, shortPlaceName } from '../../../i18n/names.ts';
import { FLAG } from '../../log-grid/cell.tsx';
import { outcomeText } from '../lesson-text.ts';
import type { DrawingProps } from './props.ts';
import './leaders.css';

type Props = DrawingProps<'leaders'>;
type SideProps = Props & { readonly side: Props['rows'][number] };

function titleOf({ textContext, rows, side }: SideProps): string {
  const { titles, none } = textContext.text.figures.leaders;
  const led = rows.filter(({ leader }) => leader);
  if (!side.leader) return none;
  if (!side.leader.leads) return titles.former;
  if (led.length === 1) return titles.only;
  return side === led.at(-1) ? titles.new : titles.old;
}

/** How many replicas the side has, or how many hold its payment, and whether they are enough. */
function Tally({ textContext, replicaCount: total, side: { payment, replicas } }: SideProps) {
  const text = textContext.text.figures.leaders;
  const count = payment?.holders ?? replicas.length;
  const across = count - replicas.length;
  const isMajority = count >= majorityOf(total);
  return (
    <p className="leaders-tally" data-outcome={isMajority ? 'ok' : 'failed'}>
      <span aria-hidden="true">
        {Array.from({ length: total }, (_, index) => (
          <i key={index} data-filled={index < count} />
        ))}
      </span>
      <span>
        {across > 0
          ? text.holdersOnBothSides({ here: replicas.length, across })
          : (payment ? text.holders : text.together)({ count, total })}
        :{' '}
      </span>
      <b>{isMajority ? text.majority : text.minority} </b>
    </p>
  );
}

function Side(props: SideProps) {
  const { textContext } = props;
  const { leader, replicas, payment } = props.side;
  const { words } = textContext;
  const text = textContext.text.figures.leaders;
  const payer = payment && personName(words, payment.client);
  return (
    <div className="leaders-side">
      <p className="leaders-title">
        <b>{titleOf(props)}</b> {leader && <span>{text.term(leader)} </span>}
      </p>
      {payment && <p>{text.pays({ name: payer!, amount: rupees(payment.amount) })} ↓ </p>}
      <ul>
        {replicas.map(({ host, log }) => (
          <li key={host} data-leads={host === leader?.host && leader.leads}>
            <b>
              {shortPlaceName(words, host)}
              {host === leader?.host && leader.leads && FLAG}{' '}
            </b>
            <span className="leaders-log">
              {log.map(({ amount, state }, index) => (
                <span key={index} className="leaders-entry" data-state={state}>
                  {text.entry({ amount: rupees(amount) })}
                  <span className="sr-only"> ({text.states[state]})</span>{' '}
                </span>
              ))}
            </span>
          </li>
        ))}
      </ul>
      <Tally {...props} />
      {payment && (
        <p className="leaders-entry leaders-fate" data-state={payment.state}>
          <b>{text.states[payment.state]} </b>
          {payer}: {payment.outcome ? outcomeText(textContext, payment.outcome) : text.waits}{' '}
        </p>
      )}
    </div>
  );
}

export function Leaders(props: Props) {
  const text = props.textContext.text.figures.leaders;
  return (
    <div
      className="leaders"
      style={
        {
          '--rows': Math.max(...props.rows.map(({ replicas }) => replicas.length)),
        } as CSSProperties
      }
    >
      {props.rows.map((side, index) => (
        <Fragment key={index}>
          {index > 0 && (
            <p className="leaders-cut" data-repaired={props.isRepaired}>
              <small>{props.isRepaired ? text.repaired : text.partition} </small>
            </p>
          )}
          <Side {...props} side={side} />
        </Fragment>
      ))}
    </div>
  );
}
