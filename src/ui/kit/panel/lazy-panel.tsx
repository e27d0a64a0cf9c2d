import { createElement } from 'react';
import type { ComponentType } from 'react';
import { isPage } from '../../../app/state/destinations.ts';
import { useShell } from '../context.ts';
import { ErrorBoundary } from '../guard.tsx';
import { usePanelChunk } from '../lazy.ts';
import type { ChunkLoader } from '../lazy.ts';

/**
 * Loads a panel's code and renders the panel. A panel that throws is closed automatically. The user
 * could not close it, because its Close button disappears with the rest of its content.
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
