/** The button that opens a panel, used in the More menu and in other panels. */
import type { Panel } from '../../store/state/state.ts';
import { useApp, useShell } from '../base/context.ts';
import type { PanelMenuRow, PanelMenuRows } from './panel-types.ts';
import { isRemembered, remember } from './recent-panels.ts';

const folders = import.meta.glob<{ readonly rows: PanelMenuRows }>('./*/rows.ts', { eager: true });
export const ROWS: PanelMenuRows = Object.assign(
  {},
  ...Object.values(folders).map(({ rows }) => rows),
);

export function PanelRow(props: {
  readonly panel: Panel;
  readonly row: PanelMenuRow;
  /** Overrides the row's default action. */
  readonly open?: () => void;
}) {
  const { panel, row } = props;
  const { app, language } = useShell();
  const opening = useApp((state) => state.beat !== null);
  if (row.free === true && opening) return null;
  const { title, means } = row.label[language];
  const open = () => {
    if (isRemembered(row)) remember(app, panel);
    if (props.open) props.open();
    else if (row.open) row.open(app);
    else app.actions.openPanel(panel);
  };
  return (
    <button type="button" className="panel-row" data-panel={panel} onClick={open}>
      <b>{title}</b>
      {means !== undefined && <small>{means}</small>}
    </button>
  );
}
