/** A table that lists the individual occurrences behind a metric, such as each overdraft. */
import { useState } from 'react';
import type { Case, CaseGroup, NamedReading } from '../../../../engine/internal.ts';
import { focusOf, focusOptions } from '../../../../app/run/focus.ts';
import { count, moment, rupees } from '../../../../i18n/format.ts';
import type { ControlMessages } from '../../../../i18n/controls/en.ts';
import { personName, placeName } from '../../../../i18n/names.ts';
import { useActions, useApp, useMessages } from '../../../../kit/context.ts';
import { LinkButton } from '../../../../kit/buttons.tsx';

/** The number of rows that the table shows until the user expands it. */
const FEW = 4;

interface Printing {
  readonly says: ControlMessages['cases'];
  /** Formats the amount in a row. Null if the rows have no amounts. */
  readonly format: ((amount: number) => string) | null;
}

const total = (all: readonly { readonly amount: number }[]): number =>
  all.reduce((sum, { amount }) => sum + amount, 0);

export function CaseTable(props: {
  readonly says: Printing['says'];
  readonly reading: NamedReading;
  readonly title: string;
  readonly groups: readonly CaseGroup[];
}) {
  const { says, reading, title, groups } = props;
  const isMoney = useApp(({ scenario }) => focusOf(scenario).kept === 'rupees');
  const isAmount =
    reading.unit === 'rupees' || ('measure' in reading && reading.measure === 'stored');
  const hasAmounts = isAmount || (isMoney && groups.some(({ amount }) => amount !== 0));
  const format = hasAmounts ? (isMoney ? rupees : count) : null;
  const all = groups.reduce((sum, group) => sum + group.count, 0);
  return (
    <table>
      <caption className="sr-only">{title}</caption>
      <thead>
        <tr>
          <th scope="col">{says.heads.what}</th>
          <th scope="col">{says.heads.amount}</th>
        </tr>
      </thead>
      {groups.map((group) => (
        <Group key={group.kind} says={says} format={format} group={group} />
      ))}
      <tfoot>
        <tr>
          <th scope="row">
            {says.sum}
            {format && ` (${count(all)})`}
          </th>
          <td>{format ? format(total(groups)) : count(all)}</td>
        </tr>
      </tfoot>
    </table>
  );
}

function Group({ says, format, group }: Printing & { readonly group: CaseGroup }) {
  const [isOpen, setOpen] = useState(false);
  const { kind, listed } = group;
  const shown = isOpen ? listed : listed.slice(0, FEW);
  const rest = group.count - shown.length;
  return (
    <tbody>
      {kind && (
        <tr className="cases-kind">
          <th scope="rowgroup" colSpan={2}>
            {says.kinds[kind]} ({count(group.count)})
          </th>
        </tr>
      )}
      {shown.map((one) => (
        <tr key={`${one.key} ${one.operations[0]?.id}`}>
          <td>
            <Lines says={says} format={format} one={one} />
          </td>
          <td>{format ? format(one.amount) : 1}</td>
        </tr>
      ))}
      {listed.length > FEW && (
        <tr>
          <td>
            {isOpen && rest > 0 && <span>{says.unlisted({ n: rest })} </span>}
            <LinkButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {isOpen ? says.fewer : says.more({ n: listed.length - FEW, of: rest })}
            </LinkButton>
          </td>
          <td>{rest > 0 && (format ? format(group.amount - total(shown)) : count(rest))}</td>
        </tr>
      )}
    </tbody>
  );
}

function Lines({ says, format, one }: Printing & { readonly one: Case }) {
  const words = useMessages();
  const { look, lookAt, play } = useActions();
  const { key, operations, before, postedAt } = one;
  // The service that stores this key, skipping those that only forward payments (`isFlow`).
  const service = useApp(
    ({ scenario }) =>
      focusOptions(scenario).find(
        ({ settings, isFlow }) => !isFlow && Object.hasOwn(settings.initial, key),
      )?.service,
  );
  return (
    <>
      {operations.map(({ id, client, site, at, isRead, outcome, amount }) => (
        <span key={id}>
          {personName(words, client)}, {placeName(words, site)},{' '}
          <LinkButton
            title={says.seek}
            onClick={() => {
              play(false);
              look(at);
            }}
          >
            {moment(at)}
          </LinkButton>
          : {format && amount !== 0 ? format(amount) : says[isRead ? 'read' : 'write']}
          {outcome !== null && outcome !== 'ok' && `, ${says.outcomes[outcome]}`}{' '}
        </span>
      ))}
      {before !== undefined && <span>{says.before({ amount: before })} </span>}
      {postedAt !== undefined && <span>{says.postedAt({ at: postedAt })} </span>}
      {service === undefined ? (
        <small>{key}</small>
      ) : (
        <LinkButton
          className="cases-key"
          aria-label={says.show({ key })}
          title={says.show({ key })}
          onClick={() => lookAt({ service, key })}
        >
          {key}
        </LinkButton>
      )}
    </>
  );
}
