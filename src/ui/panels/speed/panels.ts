import type { PanelSources } from '../panel-types.ts';
import { SpeedPanel } from './speed.tsx';

export const panels: PanelSources = {
  speed: SpeedPanel,
};
