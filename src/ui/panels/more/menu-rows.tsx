/** The rows of one menu section, in the order of the store's panel list. */
import type { ReactNode } from 'react';
import { PANELS, descriptorOf } from '../../../store/state/panels.ts';
import type { PanelDescriptor } from '../../../store/state/panels.ts';
import type { Panel } from '../../../store/state/state.ts';
import { PanelRow } from '../panel-row.tsx';

const PANEL_IDS = Object.keys(PANELS) as Panel[];

export function MenuRows(props: {
  readonly place: NonNullable<PanelDescriptor['place']>;
  /** Panels to omit because they are already listed elsewhere. */
  readonly without?: readonly Panel[];
}) {
  return PANEL_IDS.map((panel) => {
    if (descriptorOf(panel).place !== props.place || props.without?.includes(panel)) return null;
    return <PanelRow key={panel} panel={panel} />;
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
