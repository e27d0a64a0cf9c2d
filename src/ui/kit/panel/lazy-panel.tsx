import { createElement } from 'react';
import type { ComponentType } from 'react';
import { isPage } from '../../../app/state/destinations.ts';
import { useShell } from '../context.ts';
import { ErrorBoundary } from '../guard.tsx';
import { usePanelChunk } from '../lazy.ts';
import type { ChunkLoader } from '../lazy.ts';

/**
 * Loads a panel's code and renders the panel. If the panel throws, it is closed automatically,
 * because its Close button would disappear with it.
 */
export function LazyPanel({ load }: { readonly load: ChunkLoader<ComponentType> }) {
  const { store, actions } = useShell().app;
  const view = usePanelChunk(load);
  const close = () => {
    const { panel, page } = store.getState();
    actions.openPanel(isPage(panel) ? null : page);
    return () => actions.openPanel(panel);
  };
  return view && <ErrorBoundary leave={close}>{createElement(view)}</ErrorBoundary>;
}
