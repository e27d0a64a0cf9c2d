import type { Feature } from '../../kit/feature.ts';
import { toggleSideBySide } from '../../kit/side-by-side.ts';
import { loadComparisonView } from './load-comparison.ts';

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
  provides: { loadComparisonStage: loadComparisonView },
};
