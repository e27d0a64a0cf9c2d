/**
 * A table that lists the individual cases behind a reading (a number measured from the run), such
 * as each overdraft.
 */
import { useState } from 'react';
import type { ReadingCase, ReadingCaseGroup, NamedReading } from '../../../../engine/internal.ts';
import { displayedDataOf, focusOptions } from '../../../../app/run/focus.ts';
import { count, formatSimTime, rupees } from '../../../../ui/text/format.ts';
import type { ControlMessages } from '../../../../ui/text/controls/en.ts';
import { personName, placeName } from '../../../../ui/text/names.ts';
import { useActions, useApp, useMessages } from '../../../../ui/kit/context.ts';
import { LinkButton } from '../../../../ui/kit/buttons.tsx';

/** The number of rows that the table shows until the user expands it. */
const COLLAPSED_ROWS = 4;

interface CaseFormatting {
  readonly text: ControlMessages['cases'];
  /** Formats the amount in a row. Null if the rows have no amounts. */
  readonly format: ((amount: number) => string) | null;
}

const total = (all: readonly { readonly amount: number }[]): number =>
  all.reduce((sum, { amount }) => sum + amount, 0);

export function MetricCaseTable(props: {
  readonly text: CaseFormatting['text'];
  readonly reading: NamedReading;
  readonly title: string;
  readonly groups: readonly ReadingCaseGroup[];
}) {
  const { text, reading, title, groups } = props;
  const isMoney = useApp(({ scenario }) => displayedDataOf(scenario).valueKind === 'rupees');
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
          <th scope="col">{text.headers.what}</th>
          <th scope="col">{text.headers.amount}</th>
        </tr>
      </thead>
      {groups.map((group) => (
        <Group key={group.kind} text={text} format={format} group={group} />
      ))}
      <tfoot>
        <tr>
          <th scope="row">
            {text.sum}
            {format && ` (${count(all)})`}
          </th>
          <td>{format ? format(total(groups)) : count(all)}</td>
        </tr>
      </tfoot>
    </table>
  );
}

function Group({ text, format, group }: CaseFormatting & { readonly group: ReadingCaseGroup }) {
  const [isOpen, setOpen] = useState(false);
  const { kind, listedCases } = group;
  const shown = isOpen ? listedCases : listedCases.slice(0, COLLAPSED_ROWS);
  const rest = group.count - shown.length;
  return (
    <tbody>
      {kind && (
        <tr className="cases-kind">
          <th scope="rowgroup" colSpan={2}>
            {text.kinds[kind]} ({count(group.count)})
          </th>
        </tr>
      )}
      {shown.map((item) => (
        <tr key={`${item.key} ${item.operations[0]?.operationId}`}>
          <td>
            <CaseLines text={text} format={format} item={item} />
          </td>
          <td>{format ? format(item.amount) : 1}</td>
        </tr>
      ))}
      {listedCases.length > COLLAPSED_ROWS && (
        <tr>
          <td>
            {isOpen && rest > 0 && <span>{text.unlisted({ moreCount: rest })} </span>}
            <LinkButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {isOpen
                ? text.fewer
                : text.more({ moreCount: listedCases.length - COLLAPSED_ROWS, hiddenCount: rest })}
            </LinkButton>
          </td>
          <td>{rest > 0 && (format ? format(group.amount - total(shown)) : count(rest))}</td>
        </tr>
      )}
    </tbody>
  );
}

function CaseLines({ text, format, item }: CaseFormatting & { readonly item: ReadingCase }) {
  const words = useMessages();
  const { seekAndPause, setFocus, play } = useActions();
  const { key, operations, balanceBefore, postedAt } = item;
  // Find the service that stores this key. Skip services that only forward payments (`isFlow`).
  const service = useApp(
    ({ scenario }) =>
      focusOptions(scenario).find(
        ({ settings, isFlow }) => !isFlow && Object.hasOwn(settings.initial, key),
      )?.service,
  );
  return (
    <>
      {operations.map(({ operationId, client, site, at, isRead, outcome, why, amount }) => (
        <span key={operationId}>
          {personName(words, client)}, {placeName(words, site)},{' '}
          <LinkButton
            title={text.seek}
            onClick={() => {
              play(false);
              seekAndPause(at);
            }}
          >
            {formatSimTime(at)}
          </LinkButton>
          : {format && amount !== 0 ? format(amount) : text[isRead ? 'read' : 'write']}
          {outcome !== null &&
            outcome !== 'ok' &&
            `, ${why === 'insufficient' ? words.outcome.declined : text.outcomes[outcome]}`}{' '}
        </span>
      ))}
      {balanceBefore !== undefined && <span>{text.before({ balanceBefore: balanceBefore })} </span>}
      {postedAt !== undefined && <span>{text.postedAt({ batchTime: postedAt })} </span>}
      {service === undefined ? (
        <small>{key}</small>
      ) : (
        <LinkButton
          className="cases-key"
          aria-label={text.show({ key })}
          title={text.show({ key })}
          onClick={() => setFocus({ service, key })}
        >
          {key}
        </LinkButton>
      )}
    </>
  );
}
