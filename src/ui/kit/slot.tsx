import { createElement } from 'react';
import type { ComponentType } from 'react';
import type { SlotName } from './feature.ts';
import { ErrorBoundary } from './guard.tsx';
import { useLazy } from './lazy.ts';
import type { ChunkLoader } from './lazy.ts';
import { installedFeatures } from './registry.ts';

/**
 * Renders the components that the installed features provide for a named slot, in the order of the
 * features.
 */
export function Slot({ name }: { readonly name: SlotName }) {
  return installedFeatures().map(({ slots }, key) => {
    const component = slots?.[name];
    return component && <ErrorBoundary key={key}>{createElement(component)}</ErrorBoundary>;
  });
}

/** Creates a component whose code is downloaded when it is first rendered. */
export function lazyComponent(load: ChunkLoader<ComponentType>): ComponentType {
  return function Lazy() {
    const component = useLazy(load);
    return component && createElement(component);
  };
}
