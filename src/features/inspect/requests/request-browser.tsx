/** The chart, the list and the details of one filter's requests. They share a position and a selection. */
import { useId, useRef } from 'react';
import type { KeyboardEvent } from 'react';
import type { RequestFilter, RequestList } from '../../../engine/internal.ts';
import type { ProofMessages } from '../../../i18n/proof/en.ts';
import { useShell } from '../../../ui/base/context.ts';
import { inspectStoreOf } from '../state.ts';
import type { ViewProps } from '../tab.ts';
import { RequestChart } from './request-chart.tsx';
import { RequestCells, RequestDetails, canExplain } from './request-row.tsx';
import { useSideColours } from './side-colours.ts';
import { useSelection } from './use-selection.ts';
import { useVirtualRows } from './use-virtual-rows.ts';
import type { ScrollPosition } from './use-virtual-rows.ts';

interface Props extends ViewProps {
  readonly proofText: ProofMessages;
  readonly filter: RequestFilter;
  readonly list: RequestList;
  readonly initialRow: number;
  readonly position: ScrollPosition;
  readonly onMove: (position: ScrollPosition) => void;
}

export function RequestBrowser({
  text,
  proofText,
  filter,
  list,
  initialRow,
  position,
  onMove,
}: Props) {
  const { app, words } = useShell();
  const id = useId();
  const table = useRef<HTMLTableElement>(null);
  const colours = useSideColours();
  const layout = useVirtualRows(table, list.total, position);
  const { row: selected, request, select } = useSelection(list, initialRow);
  const choose = (wanted: number): void => {
    const row = Math.max(0, Math.min(wanted, list.total - 1));
    select(row);
    onMove(layout.showing(row));
  };
  const follow = (): void => {
    select(-1);
    onMove({ row: null });
    table.current?.focus();
  };
  const explain = (): void => {
    if (!request || !canExplain(request)) return;
    inspectStoreOf(app).setState({ explained: { run: app.store.getState().run, request } });
    app.actions.openPanel('why');
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const from = selected >= 0 ? selected : Math.floor(position.row ?? list.total);
    const { perPage } = layout;
    const by = {
      ArrowUp: -1,
      ArrowDown: 1,
      PageUp: -perPage,
      PageDown: perPage,
      Home: -Infinity,
      End: Infinity,
    }[event.key];
    if (by !== undefined) choose(from + by);
    else if (event.key === 'Enter') explain();
    else return;
    event.preventDefault();
  };
  return (
    <>
      {list.requests.length > 0 && (
        <RequestChart
          text={text}
          list={list}
          filter={filter}
          selected={selected}
          onSelect={choose}
        />
      )}
      <table
        ref={table}
        className="request-table"
        role="grid"
        tabIndex={0}
        aria-label={text.requests.name}
        aria-rowcount={list.total + 1}
        aria-activedescendant={
          request && layout.rows.includes(selected) ? `${id}${selected}` : undefined
        }
        onKeyDown={onKeyDown}
        onScroll={(event) => onMove(layout.scrolled(event))}
      >
        <thead>
          <tr aria-rowindex={1}>
            {Object.values(text.requests.columns).map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody style={{ height: layout.height }}>
          {layout.rows.map((row) => {
            const one = list.requests[row - list.from];
            return (
              one && (
                <tr
                  key={row}
                  id={`${id}${row}`}
                  aria-rowindex={row + 2}
                  aria-selected={row === selected}
                  style={{ top: layout.offsetOf(row) }}
                  onClick={() => choose(row)}
                >
                  <RequestCells
                    proofText={proofText}
                    request={one}
                    colour={colours[one.side ?? -1]}
                  />
                </tr>
              )
            );
          })}
        </tbody>
      </table>
      <section
        className="request-details"
        aria-label={text.requests.selected}
        data-empty={!request || undefined}
      >
        {request ? (
          <RequestDetails text={text} proofText={proofText} request={request} />
        ) : (
          <p>{text.requests.hint}</p>
        )}
        {request && canExplain(request) && (
          <button type="button" onClick={explain}>
            {words.verdict.seeWhy}
          </button>
        )}
        {position.row !== null && list.total > layout.perPage && (
          <button type="button" onClick={follow}>
            {text.requests.latest}
          </button>
        )}
      </section>
    </>
  );
}
