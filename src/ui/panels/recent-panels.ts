import type { App } from '../../store/state/app.ts';
import type { PanelId } from '../../store/state/state.ts';
import { descriptorOf } from '../../store/state/panels.ts';

/** Number of recent panels to remember; kept small so that the list is quick to scan. */
const MOST = 3;

export const isRemembered = (panel: PanelId): boolean =>
  ['look', 'change', 'test'].includes(descriptorOf(panel).place ?? '');

export function remember({ store, actions }: App, panel: PanelId): void {
  const before = store.getState().used.split(' ');
  const used = [panel, ...before.filter((one) => one !== panel)];
  actions.setUsed(used.slice(0, MOST).join(' ').trim());
}
