/** A run over time: a bar for each request, from sent to answered, and each replica's balance. */
import type { ReactNode } from 'react';
import type { DialRequest, DialResult } from '../../../engine/internal.ts';
import { rupees } from '../../../i18n/format.ts';
import { personName, shortPlaceName } from '../../../i18n/names.ts';
import { percent } from './dial.ts';
import { Marked } from './frame.tsx';
import type { DialHost } from './host.ts';
import { openingBalance, outcomeOf, requestOf } from './outcomes.ts';

interface Props {
  readonly host: DialHost;
  readonly result: DialResult;
  readonly rows: readonly string[];
}

/** `reader` is the replica whose part the reader plays. */
export function RowNames({ host, result, rows, reader }: Props & { readonly reader?: string }) {
  const { words, dialText } = host;
  return (
    <div className="dial-names" aria-hidden="true">
      {rows.map((id) => {
        const replica = result.replicas.find((one) => one.id === id);
        return (
          <div key={id}>
            <b data-replica={replica && ''}>
              {id === reader
                ? dialText.proof.you
                : replica && result.replicas.length === 1
                  ? dialText.oneCopy.machine
                  : (replica ? shortPlaceName : personName)(words, id)}
              {replica?.isLeader && result.replicas.length > 1 && (
                <small> {words.map.leader}</small>
              )}
            </b>
          </div>
        );
      })}
    </div>
  );
}

/** The messages that an answer waited for, and those that carry a write or apply it. All others would only cross them. */
function tellingMessages({ messages, replicas }: DialResult) {
  const awaited: (typeof messages)[number][] = [];
  for (const message of messages.toSorted((a, b) => b.end - a.end)) {
    const { client, to, end } = message;
    const leadsOn = awaited.some(
      (next) => next.client === client && next.from === to && next.start === end,
    );
    const applies = replicas.some(
      ({ id, values }) => id === to && values.some(({ at }) => at === end),
    );
    if (to === client || leadsOn || applies) awaited.push(message);
  }
  // A coordinator's payment first reads the balance, which is beside the point.
  const [write] = messages.filter(({ isWrite }) => isWrite);
  return messages
    .filter(({ client, start }) => client !== write?.client || start >= write.start)
    .filter((message) => message.isWrite || awaited.includes(message));
}

/** Past this share of the axis, an answer has no room on the right of its request. */
const LATE = 0.72;

export function Timeline(
  props: Props & {
    readonly span: number;
    /** The request that the dial moves. */
    readonly dragged?: DialRequest;
    readonly children?: ReactNode;
  },
) {
  const { host, result, rows, span, dragged } = props;
  const { dialText: text, words } = host;
  const x = (time: number) => percent(time / span);
  const y = (id: string) => (rows.indexOf(id) + 0.5) / rows.length;
  const isNew = (balance: number | null) =>
    (balance !== null && balance !== openingBalance(result)) || undefined;
  return (
    <div className="dial-timeline">
      {props.children}
      <svg aria-hidden="true">
        {tellingMessages(result).map(({ client, from, to, start, end, isLost, isWrite }, index) => {
          const x2 = x(isLost ? start + span / 10 : end);
          const y2 = percent(isLost ? (y(from) + y(to)) / 2 : y(to));
          return (
            <g
              key={index}
              data-client={client}
              data-write={isWrite || undefined}
              data-payment={requestOf(result, client).amount > 0 || undefined}
            >
              <line x1={x(start)} y1={percent(y(from))} {...{ x2, y2 }} />
              {!isLost && <circle cx={x2} cy={y2} r="2.5" />}
              {isWrite && requestOf(result, client).amount === 0 && (
                <text x={x2} y={percent((y(from) + 3 * y(to)) / 4)} dx="1em" dy="0.3em">
                  {text.writeBack}
                </text>
              )}
              {/* With one copy, the instant at which a request takes effect can be seen. */}
              {result.replicas.length === 1 && from === client && (
                <line className="dial-instant" x1={x2} y1={percent(y(from))} {...{ x2, y2 }} />
              )}
              {isLost && (
                <svg x={x2} y={y2}>
                  <path d="M-5-5l10 10m0-10l-10 10" />
                </svg>
              )}
            </g>
          );
        })}
      </svg>
      {rows.map((id) => {
        const replica = result.replicas.find((one) => one.id === id);
        const request = result.requests.find((one) => one.client === id);
        return (
          <div key={id} className="dial-row">
            <span className="sr-only">{(replica ? shortPlaceName : personName)(words, id)}: </span>
            {replica?.values.map(({ at, balance }, index) => (
              <span
                key={index}
                className="dial-held"
                data-new={isNew(balance)}
                style={{ left: x(at) }}
              >
                <b>{rupees(balance)} </b>
              </span>
            ))}
            {request && (
              <span
                className="dial-request"
                data-client={id}
                data-payment={request.amount > 0 || undefined}
                data-dragged={request === dragged || undefined}
                data-late={request.end > LATE * span || undefined}
                style={{ left: x(request.start), width: x(request.end - request.start) }}
              >
                <small>
                  {request.amount > 0
                    ? text.pays({ amount: rupees(request.amount) })
                    : text.reads}{' '}
                </small>
                <Marked {...outcomeOf(host, request)} />
              </span>
            )}
          </div>
        );
      })}
    </div>
  );
}
