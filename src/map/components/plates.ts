/** Lazy-loaded code that positions and draws the map's labels for a partition. */
export { bubbleCorner, placeChips, placeCounter } from '../render/plates.ts';
export { MapBallots, MapBubble, MapChips, MapCounter } from './map-plates.tsx';
export { MapHulls } from './map-hulls.tsx';
