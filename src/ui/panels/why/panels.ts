import { withPanelWords } from '../panel-words.tsx';
import type { PanelSources } from '../panel-types.ts';
import { WhyPanel } from './why.tsx';

export const panels: PanelSources = {
  why: withPanelWords(WhyPanel),
};
