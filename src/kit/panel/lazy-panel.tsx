import { createElement } from 'react';
import type { ComponentType } from 'react';
import { usePanelChunk } from '../lazy.ts';
import type { Load } from '../lazy.ts';

export function LazyPanel({ load }: { readonly load: Load<ComponentType> }) {
  const panel = usePanelChunk(load);
  return panel && createElement(panel);
}
