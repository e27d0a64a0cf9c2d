import { onOffSlider } from '../../../../engine/systems/controls.ts';
import type { SystemControls } from '../../../../engine/systems/controls.ts';
import { ISOLATE_MUMBAI_SETTINGS, BERTHS_KEY } from './scenario.ts';

export const PAGE_CONTROLS: SystemControls = {
  choices: ['later', 'split', 'plain', 'room'],
  sliders: [onOffSlider('cut', ISOLATE_MUMBAI_SETTINGS)],
  views: [{ service: 'train', key: BERTHS_KEY, amounts: [1] }],
};
