import type { ReactNode } from 'react';
import { PANELS, descriptorOf } from '../../../store/state/panels.ts';
import type { PanelDescriptor } from '../../../store/state/panels.ts';
import type { PanelId } from '../../../store/state/state.ts';
import { RowButton } from '../../base/buttons.tsx';
import { PanelRow } from '../panel-row.tsx';

const PANEL_IDS = Object.keys(PANELS) as PanelId[];

export function MenuRows(props: {
  readonly place: NonNullable<PanelDescriptor['place']>;
  readonly without?: readonly PanelId[];
}) {
  return PANEL_IDS.map((panel) => {
    if (descriptorOf(panel).place !== props.place || props.without?.includes(panel)) return null;
    return <PanelRow key={panel} panel={panel} />;
  });
}

export function ActionRow(props: {
  readonly name: ReactNode;
  readonly means?: string;
  readonly onPress: () => void;
}) {
  return (
    <RowButton onClick={props.onPress}>
      <b>{props.name}</b>
      {props.means !== undefined && <small>{props.means}</small>}
    </RowButton>
  );
}
