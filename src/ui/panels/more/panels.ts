import { withPanelWords } from '../panel-words.tsx';
import type { PanelSources } from '../panel-types.ts';
import { MorePanel } from './more.tsx';
import { OpenPanel } from './open.tsx';

export const panels: PanelSources = {
  more: withPanelWords(MorePanel),
  open: withPanelWords(OpenPanel),
};
