import { memo } from 'react';
import { pathOf } from '../render/geometry.ts';
import type { MapLayout } from '../render/layout.ts';

export const MapLand = memo(function MapLand({ layout }: { layout: MapLayout }) {
  return (
    <>
      <rect className="map-sea" width="100%" height="100%" />
      {layout.lands.map(({ id, kind, polygon }) => (
        <path key={id} className={`map-land map-land-${kind}`} d={pathOf(polygon, true)} />
      ))}
      {layout.lakes.map(({ polygon }, i) => (
        <path key={i} className="map-lake" d={pathOf(polygon, true)} />
      ))}
    </>
  );
});
