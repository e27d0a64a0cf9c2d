import { withPanelWords } from '../panel-words.tsx';
import type { PanelSources } from '../panel-types.ts';
import { SharePanel } from './share.tsx';

export const panels: PanelSources = {
  share: withPanelWords(SharePanel),
};
