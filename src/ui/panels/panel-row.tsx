import { panelLabel } from '../../i18n/panels/labels.ts';
import { descriptorOf } from '../../store/state/panels.ts';
import type { PanelId } from '../../store/state/state.ts';
import { useApp, useShell } from '../base/context.ts';
import { RowButton } from '../base/buttons.tsx';

export function PanelRow(props: { readonly panel: PanelId; readonly open?: () => void }) {
  const { panel } = props;
  const { app, language } = useShell();
  const opening = useApp((state) => state.openingStep !== null);
  if (descriptorOf(panel).freePlayOnly && opening) return null;
  const { title, means } = panelLabel(panel, language);
  const open = () => {
    if (props.open) props.open();
    else app.actions.openPanel(panel);
  };
  return (
    <RowButton data-panel={panel} onClick={open}>
      <b>{title}</b>
      {means !== undefined && <small>{means}</small>}
    </RowButton>
  );
}
