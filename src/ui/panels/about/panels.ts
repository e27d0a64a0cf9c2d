import { withPanelWords } from '../panel-words.tsx';
import type { PanelSources } from '../panel-types.ts';
import { AboutPanel } from './about.tsx';

export const panels: PanelSources = {
  about: withPanelWords(AboutPanel),
};
