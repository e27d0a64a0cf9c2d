import type { Feature } from '../../ui/kit/feature.ts';
import { LazyEndCard } from './end-place.tsx';
import { OpeningBar } from './opening-bar.tsx';
import { openingScript } from './script.ts';
import { watchOpeningPosition } from './watch-place.ts';

export const feature: Feature = {
  slots: { openingBar: OpeningBar, mapDialog: LazyEndCard },
  provides: { openingScript },
  onStart: ({ app }) => watchOpeningPosition(app),
};
