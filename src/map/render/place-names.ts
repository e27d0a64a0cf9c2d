import { tagType } from './layout.ts';
import type { MapLayout } from './layout.ts';
import type { PlaceModel } from './map-model.ts';
import { freeSpot, obstaclesOf, pointRect } from './spots.ts';
import { textWidth } from './text-width.ts';

/** Returns the layout with each place's name next to its node: clear of the links if possible. */
export function withPlaceNames(bare: MapLayout, places: readonly PlaceModel[]): MapLayout {
  const type = tagType(bare);
  return places.reduce((layout, place) => {
    const near = layout.nodes[place.node];
    if (!near) return layout;
    const find = (units: number, mayCrossCables: boolean) =>
      freeSpot(
        { ...layout, minLabelGap: 1 },
        {
          size: { width: textWidth(place.name, type), height: 1.2 * type },
          near,
          subjectRects: [pointRect(near)],
          unrelatedRects: layout.signs.map(({ connectorLine }) => pointRect(connectorLine[0])),
          maxDistance: units * layout.unitPx,
          obstacles: [
            ...obstaclesOf(layout),
            ...layout.overlays,
            ...layout.signs.map(({ leaderBadge }) => leaderBadge),
          ],
          mayCrossCables,
        },
      );
    const rect = find(1.2, false) ?? find(3, true);
    return rect ? { ...layout, placeLabels: [...layout.placeLabels, { ...place, rect }] } : layout;
  }, bare);
}
