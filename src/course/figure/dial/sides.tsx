/**
 * Draws both sides of a network partition, each with its balance and its customer's requests. A bar
 * below them compares the confirmed payments with the opening balance.
 */
import type { ReactNode } from 'react';
import type { DialResult } from '../../model.ts';
import { rupees } from '../../../ui/text/format.ts';
import { sideNameForTitle, personName } from '../../../ui/text/names.ts';
import { cssPercent } from './dial.ts';
import type { Dial } from './dial.ts';
import { OutcomeBadge } from './frame.tsx';
import { balanceAt, initialBalanceOf, requestOutcomeLabel } from './outcomes.ts';

const SIDES = [
  { side: 'north', client: 'ravi', hosts: ['andheri', 'bkc', 'vashi'] },
  { side: 'south', client: 'asha', hosts: ['nariman-point', 'worli'] },
] as const;

/**
 * The amount, in rupees, that fills the whole bar. It is the most that the two customers can pay in
 * total.
 */
const SCALE = 800;

const confirmedPayments = ({ requests }: DialResult) =>
  requests.filter((request) => request.amount > 0 && request.isConfirmed);

export const totalConfirmedPayments = (result: DialResult): number =>
  confirmedPayments(result).reduce((sum, { amount }) => sum + amount, 0);

function Account({ dial: { host, results } }: { readonly dial: Dial }) {
  const result = results[0]!;
  const opening = initialBalanceOf(result);
  const left = opening - totalConfirmedPayments(result);
  const isShown = result.replicas.some((replica) => balanceAt(replica) === left);
  const balance = host.dialText[left < 0 ? 'overspent' : 'shouldBe']({
    amount: rupees(Math.abs(left)),
  });
  return (
    <div className="dial-account">
      <small>{host.dialText.confirmedOf({ amount: rupees(opening) })}</small>
      <div>
        <i style={{ width: cssPercent(opening / SCALE) }} />
        {confirmedPayments(result).map(({ client, amount, result: status }) => (
          <span
            key={client}
            data-client={client}
            data-lost={status === 'lost' || undefined}
            style={{ width: cssPercent(amount / SCALE) }}
          >
            <small>{personName(host.words, client)}</small> <b>{rupees(amount)}</b>{' '}
          </span>
        ))}
      </div>
      <OutcomeBadge grade={left < 0 ? 'bad' : isShown ? 'none' : 'partial'} text={balance} />
    </div>
  );
}

export function PartitionSides(props: {
  readonly dial: Dial;
  /** Wraps a customer's requests in the control that changes them. */
  readonly renderControl?: (client: 'ravi' | 'asha', requests: ReactNode) => ReactNode;
}) {
  const { dial, renderControl = (_, requests) => requests } = props;
  const { host } = dial;
  const { words, text, dialText } = host;
  const result = dial.results[0]!;
  return (
    <div className="dial-sides">
      <small className="dial-cable" data-cut={result.isPartitioned || undefined}>
        {result.isPartitioned ? dialText.partition : dialText.repaired}
      </small>
      {SIDES.map(({ side, client, hosts }) => {
        const replicas = hosts.map((id) => result.replicas.find((replica) => replica.id === id)!);
        const isFollowing =
          result.replicas.some(({ isLeader }) => isLeader) &&
          !replicas.some(({ isLeader }) => isLeader);
        const name = personName(words, client);
        const requests = result.requests.filter((request) => request.client === client);
        return (
          <div key={side} className="dial-side">
            <p className="dial-board" data-client={client}>
              <b>
                {sideNameForTitle(words, side)}{' '}
                {replicas.some(({ isLeader }) => isLeader) && <small>{words.map.leader} </small>}
              </b>
              <strong>{rupees(balanceAt(replicas[0]!))} </strong>
              <small>
                {dialText[isFollowing ? 'followers' : 'replicas']({ count: replicas.length })}
              </small>
            </p>
            {renderControl(
              client,
              <div className="dial-requests">
                {requests.map((request, index) => (
                  <p key={index}>
                    <span>
                      {request.amount > 0
                        ? text.pay({ payer: name, amount: rupees(request.amount) })
                        : text.read({ reader: name })}{' '}
                    </span>
                    <OutcomeBadge {...requestOutcomeLabel(host, request)} />
                  </p>
                ))}
              </div>,
            )}
          </div>
        );
      })}
      <Account dial={dial} />
    </div>
  );
}
