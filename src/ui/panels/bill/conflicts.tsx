/** The conflicts of one way to pay, by kind: who, where, when, how much. The last row is their sum. */
import { useState } from 'react';
import type { Conflict } from '../../../engine/index.ts';
import { count, rupees } from '../../../words/format.ts';
import type { BillMessages } from '../../../words/load-bill.ts';
import { useBill, useBillWords, useWay } from '../../base/bill.ts';
import { useApp, useWords } from '../../base/context.ts';
import { Ways } from './ways.tsx';
import { linesOf, rupeesIn } from '../../told/bill-text.ts';
import './conflicts.css';

/** Rows of one kind before somebody asks for all. */
const FEW = 4;

export function ConflictsSection() {
  const says = useBillWords();
  return (
    <>
      <h3>{says?.list.title}</h3>
      <Conflicts />
    </>
  );
}

export function Conflicts() {
  const says = useBillWords();
  const bill = useBill();
  const way = useWay();
  if (!says || !bill) return null;
  const { list } = says;
  const { conflicts } = bill;
  const kinds = [...new Set(conflicts.map(({ kind }) => kind))];
  return (
    <div className="conflicts">
      <Ways />
      {conflicts.length === 0 ? (
        <p className="panel-lead">{list.none}</p>
      ) : (
        <table>
          <caption className="sr-only">{`${list.title}: ${says.ways[way]}`}</caption>
          <thead>
            <tr>
              <th scope="col">{list.heads.what}</th>
              <th scope="col">{list.heads.rupees}</th>
            </tr>
          </thead>
          {kinds.map((kind) => (
            <Kind key={kind} says={says} all={conflicts.filter((one) => one.kind === kind)} />
          ))}
          <tfoot>
            <tr>
              <th scope="row">{list.sum}</th>
              <td>{rupees(rupeesIn(conflicts))}</td>
            </tr>
          </tfoot>
        </table>
      )}
      <p className="second">{list.check(bill)}</p>
    </div>
  );
}

/** Those of the phones on the page come first. What is not shown has a row, so that the column adds up. */
function Kind({ says, all }: { readonly says: BillMessages; readonly all: readonly Conflict[] }) {
  const words = useWords();
  const phones = useApp(({ slice }) => slice.phones);
  const [isWhole, setWhole] = useState(false);
  const isOurs = ({ payments }: Conflict): boolean =>
    payments.some(({ client }) => phones.some((phone) => phone.client === client));
  const inOrder = [...all.filter(isOurs), ...all.filter((one) => !isOurs(one))];
  const rest = inOrder.slice(FEW);
  return (
    <tbody>
      <tr className="conflicts-kind">
        <th scope="rowgroup" colSpan={2}>
          {says.list.kinds[all[0]!.kind]} ({count(all.length)})
        </th>
      </tr>
      {(isWhole ? inOrder : inOrder.slice(0, FEW)).map((conflict) => (
        <tr key={`${conflict.key} ${conflict.payments[0]!.client} ${conflict.payments[0]!.at}`}>
          <td>
            {linesOf(words, says, conflict).map((line) => (
              <span key={line}>{line} </span>
            ))}
          </td>
          <td>{rupees(conflict.rupees)}</td>
        </tr>
      ))}
      {rest.length > 0 && (
        <tr>
          <td>
            <button
              type="button"
              className="link"
              aria-expanded={isWhole}
              onClick={() => setWhole(!isWhole)}
            >
              {isWhole ? says.list.fewer : says.list.more({ n: rest.length })}
            </button>
          </td>
          <td>{!isWhole && rupees(rupeesIn(rest))}</td>
        </tr>
      )}
    </tbody>
  );
}
