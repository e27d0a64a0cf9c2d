/** The plates of a map that is cut, or about to be, and where they stand: a whole one has none. */
export { bubbleCorner, placePlates } from '../../view/plates.ts';
export { MapBubble, MapChips, MapCounter } from './map-plates.tsx';
