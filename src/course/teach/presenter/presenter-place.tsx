import { createElement } from 'react';
import type { ComponentType } from 'react';
import { useScreen } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import type { ChunkLoader } from '../../../ui/kit/lazy.ts';

const loadPresenterView: ChunkLoader<ComponentType> = async () =>
  (await import('./presenter-view.tsx')).PresenterView;

export function LazyPresenterView() {
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const view = useLazy(isPresenterView ? loadPresenterView : null);
  return isPresenterView && view && createElement(view);
}
