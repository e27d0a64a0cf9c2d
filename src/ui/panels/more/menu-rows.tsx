/** The rows of one place in the menu, in the order of the store's list. */
import type { ReactNode } from 'react';
import { PANELS } from '../../../store/state/panels.ts';
import type { Panel } from '../../../store/state/state.ts';
import { PanelRow, ROWS } from '../panel-row.tsx';
import type { Row } from '../record.ts';

const PANEL_IDS = Object.keys(PANELS) as Panel[];

export function MenuRows(props: {
  readonly place: NonNullable<Row['place']>;
  /** Those that stand elsewhere already. */
  readonly without?: readonly Panel[];
}) {
  return PANEL_IDS.map((panel) => {
    const row = ROWS[panel];
    if (row?.place !== props.place || props.without?.includes(panel)) return null;
    return <PanelRow key={panel} panel={panel} row={row} />;
  });
}

/** What opens no panel but does something on the page, which is then to be seen. */
export function DeedRow(props: {
  readonly name: ReactNode;
  readonly means?: string;
  readonly onPress: () => void;
}) {
  return (
    <button type="button" className="panel-row" onClick={props.onPress}>
      <b>{props.name}</b>
      {props.means !== undefined && <small>{props.means}</small>}
    </button>
  );
}
