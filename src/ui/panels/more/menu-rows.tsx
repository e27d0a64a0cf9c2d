/** The rows of one menu section, in the order of the store's panel list. */
import type { ReactNode } from 'react';
import { PANELS } from '../../../store/state/panels.ts';
import type { Panel } from '../../../store/state/state.ts';
import { PanelRow, ROWS } from '../panel-row.tsx';
import type { PanelMenuRow } from '../panel-types.ts';

const PANEL_IDS = Object.keys(PANELS) as Panel[];

export function MenuRows(props: {
  readonly place: NonNullable<PanelMenuRow['place']>;
  /** Panels to omit because they are already listed elsewhere. */
  readonly without?: readonly Panel[];
}) {
  return PANEL_IDS.map((panel) => {
    const row = ROWS[panel];
    if (row?.place !== props.place || props.without?.includes(panel)) return null;
    return <PanelRow key={panel} panel={panel} row={row} />;
  });
}

/** A menu row that performs an action on the page instead of opening a panel. */
export function ActionRow(props: {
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
