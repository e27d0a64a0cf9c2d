import { tagType } from '../../render/layout.ts';
import type { MapLayout } from '../../render/layout.ts';

export function MapNodes({ layout, dimmed }: { layout: MapLayout; dimmed: ReadonlySet<string> }) {
  return Object.entries(layout.nodes).map(([host, node]) => (
    <g key={host} className={dimmed.has(host) ? 'map-node map-dimmed' : 'map-node'}>
      <circle
        cx={node.x}
        cy={node.y}
        r={(layout.racks.includes(host) ? 0.24 : 0.44) * layout.unit}
        strokeWidth={(layout.racks.includes(host) ? 0.14 : 0.19) * layout.unit}
      />
    </g>
  ));
}

export function MapPlaceNames({ layout }: { layout: MapLayout }) {
  const size = tagType(layout);
  return layout.names.map(({ node, name, rect }) => (
    <text key={node} className="map-place-name" x={rect.x} y={rect.y + 0.95 * size} fontSize={size}>
      {name}
    </text>
  ));
}
