import type { Feature } from '../../kit/feature.ts';
import { toggleSideBySide } from '../../views/compare/side-by-side.ts';
import { loadComparisonView } from './load-comparison.ts';
import { RunLabel } from './run-label.tsx';

export const feature: Feature = {
  shortcuts: [
    {
      key: 's',
      onPress: toggleSideBySide,
      description: {
        en: 'side by side, and back',
        'hi-Latn': 'saath-saath, aur wapas',
        hi: 'साथ-साथ, और वापस',
      },
    },
  ],
  slots: { panelTitle: RunLabel },
  provides: { loadComparisonStage: loadComparisonView },
};
