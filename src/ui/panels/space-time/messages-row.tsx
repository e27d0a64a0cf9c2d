import type { FoundViolation } from '../../../engine/index.ts';
import { focusDiagramOn } from '../../../store/jobs/diagram-store.ts';
import { useShell } from '../../base/context.ts';
import { PanelRow } from '../panel-row.tsx';

export function MessagesRow({ about }: { readonly about?: FoundViolation }) {
  const { app } = useShell();
  const open = (): void => {
    focusDiagramOn(app, about ?? null);
    app.actions.openPanel('space-time');
  };
  return <PanelRow panel="space-time" open={open} />;
}
