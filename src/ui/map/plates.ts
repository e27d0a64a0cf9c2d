/** Lazy chunk with the labels of a partitioned map and their placement. An uncut map needs neither. */
export { bubbleCorner, placePlates } from '../../render/plates.ts';
export { MapBubble, MapChips, MapCounter } from './map-plates.tsx';
