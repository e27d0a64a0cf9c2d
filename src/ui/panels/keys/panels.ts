import { withPanelWords } from '../panel-words.tsx';
import type { PanelSources } from '../panel-types.ts';
import { KeysPanel } from './keys.tsx';

export const panels: PanelSources = {
  keys: withPanelWords(KeysPanel),
};
