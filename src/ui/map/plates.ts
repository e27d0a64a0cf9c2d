/** Lazy chunk that draws and places the labels needed only when the map shows a partition. */
export { bubbleCorner, placePlates } from '../../render/plates.ts';
export { MapBubble, MapChips, MapCounter } from './map-plates.tsx';
