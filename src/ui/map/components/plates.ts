/** Lazy-loaded code that positions and draws the map's labels for a partition. */
export { cutTooltipCorner, counterLabelRequest, sideLabelRequest } from '../render/plates.ts';
export { CutTooltip, PartitionSideLabels, MapCounters } from './map-plates.tsx';
export { PartitionSideAreas } from './map-hulls.tsx';
