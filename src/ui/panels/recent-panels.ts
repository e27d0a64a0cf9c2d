/** Tracks the panels most recently opened from the More menu. The list survives a reload. */
import type { App } from '../../store/state/app.ts';
import type { Panel } from '../../store/state/state.ts';
import type { PanelMenuRow } from './panel-types.ts';

/** Number of recent panels to remember; kept small so that the list is quick to scan. */
const MOST = 3;

export const isRemembered = ({ place }: PanelMenuRow): boolean =>
  place === 'look' || place === 'change' || place === 'test';

export function remember({ store, actions }: App, panel: Panel): void {
  const before = store.getState().used.split(' ');
  const used = [panel, ...before.filter((one) => one !== panel)];
  actions.setUsed(used.slice(0, MOST).join(' ').trim());
}
