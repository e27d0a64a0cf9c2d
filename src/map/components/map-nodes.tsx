import { tagType } from '../render/layout.ts';
import type { MapLayout } from '../render/layout.ts';

/** A city whose racks are collapsed is a disc with a dot for each. */
export function MapNodes({ layout, dimmed }: { layout: MapLayout; dimmed: ReadonlySet<string> }) {
  const { unitPx, offsetNodeIds, collapsedInto = {} } = layout;
  const disc = (layout.kind === 'wide' ? 0.8 : 0.62) * unitPx;
  return Object.entries(layout.nodes).map(([host, { x, y }]) => {
    if (Object.hasOwn(collapsedInto, host)) return null;
    const inside = offsetNodeIds.filter((rack) => collapsedInto[rack] === host);
    const isRack = offsetNodeIds.includes(host);
    return (
      <g key={host} className={dimmed.has(host) ? 'map-node map-dimmed' : 'map-node'}>
        <circle
          cx={x}
          cy={y}
          r={inside.length > 0 ? disc : (isRack ? 0.24 : 0.44) * unitPx}
          strokeWidth={(isRack || inside.length > 0 ? 0.14 : 0.19) * unitPx}
        />
        {inside.map((rack, i) => {
          const turn = (2 * Math.PI * i) / inside.length;
          return (
            <circle
              key={rack}
              className="map-rack"
              cx={x + 0.42 * disc * Math.sin(turn)}
              cy={y - 0.42 * disc * Math.cos(turn)}
              r={0.21 * disc}
            />
          );
        })}
      </g>
    );
  });
}

export function MapPlaceNames({ layout }: { layout: MapLayout }) {
  const size = tagType(layout);
  return layout.placeLabels.map(({ node, name, rect }) => (
    <text key={node} className="map-place-name" x={rect.x} y={rect.y + 0.95 * size} fontSize={size}>
      {name}
    </text>
  ));
}
