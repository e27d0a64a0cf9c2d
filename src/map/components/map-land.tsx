import { memo } from 'react';
import { pathOf } from '../render/geometry.ts';
import type { MapLayout } from '../render/layout.ts';

export const MapLand = memo(function MapLand({ layout }: { layout: MapLayout }) {
  return (
    <>
      <rect className="map-sea" width="100%" height="100%" />
      {layout.lands.map(({ id, kind, ring }) => (
        <path key={id} className={`map-land map-land-${kind}`} d={pathOf(ring, true)} />
      ))}
      {layout.lakes.map(({ ring }, i) => (
        <path key={i} className="map-lake" d={pathOf(ring, true)} />
      ))}
    </>
  );
});
