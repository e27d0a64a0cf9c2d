import { useId } from 'react';
import type { ReactNode } from 'react';
import { contains } from '../../render/geometry.ts';
import type { MapLayout } from '../../render/layout.ts';
import type { MapModel } from '../../render/map-model.ts';
import type { Plates } from '../../render/plates.ts';
import type { Washes } from '../../render/wash.ts';
import { MapCables } from './map-cables.tsx';
import { LazyGhost, drawnPlates, useLazyMapPart } from './lazy-parts.tsx';
import { MapLand, MapPatterns } from './map-land.tsx';
import { MapPeople, MapTethers } from './map-people.tsx';
import type { Tether } from './map-people.tsx';
import type { BubblePart } from './map-plates.tsx';
import { LagRing } from './map-lag.tsx';
import { MapLeaders, MapNodes, MapSigns } from './map-signs.tsx';
import type { MapViewport } from './use-viewport.ts';
import type { DraggedPin } from './use-pin-drag.ts';
import type { PainterTargets } from './use-painter.ts';

export interface MapSceneProps {
  readonly sight: MapViewport;
  readonly model: MapModel;
  readonly washes: Washes;
  readonly plates: Plates;
  readonly drawing: boolean;
  /** The links crossed by the cut that the user is drawing: link id -> crossing point along the link (0 to 1000). */
  readonly marks: ReadonlyMap<string, number>;
  /** Ids of the cut links that show a cross because a message was lost there. */
  readonly deaths: ReadonlySet<string>;
  readonly dimmed: ReadonlySet<string>;
  readonly parted: boolean;
  readonly bubble: readonly BubblePart[] | null;
  readonly seaName: string | undefined;
  readonly ghost: boolean;
  readonly still: boolean;
  readonly tetherTo: readonly Tether[];
  readonly targets: PainterTargets;
  readonly onPick: (fibre: string) => void;
  readonly onFocusHost: (host: string | null) => void;
  readonly onEnterHost: (host: string) => void;
  readonly carried: DraggedPin | null;
  readonly onEnterPerson: ((client: string) => void) | undefined;
  readonly tagLayerRef: (layer: SVGGElement | null) => void;
  readonly traffic: ReactNode;
  /** Extra layers: `onCables` above the cables and under the messages, `onSigns` above the value labels. */
  readonly onCables: ReactNode;
  readonly onSigns: ReactNode;
}

function SeaName({ layout, name }: { layout: MapLayout; name: string }) {
  const { seaName: at, width, height, unit } = layout;
  const size = 0.8 * unit;
  // Using the font size as each letter's width is a safe overestimate, even with letter spacing.
  const box = at && { x: at.x, y: at.y - size, width: name.length * size, height: 1.5 * size };
  if (!box || !contains({ x: 0, y: 0, width, height }, box)) return null;
  return (
    <text className="map-sea-name" {...at} fontSize={size}>
      {name}
    </text>
  );
}

/** Draws the map's layers from the bottom up, with messages layered between the cables and the nodes. */
export function MapScene(props: MapSceneProps) {
  const { sight: viewport, model, dimmed, drawing, bubble, plates, tagLayerRef } = props;
  const { layout } = viewport;
  const { messagesRef, trailRef, bubbleRef } = props.targets;
  const ids = useId();
  const drawn = useLazyMapPart(
    drawnPlates,
    drawing || plates.chips.length > 0 || plates.counter !== null,
  );
  const frame = {
    viewBox: `0 0 ${layout.width} ${layout.height}`,
    preserveAspectRatio: 'xMidYMid slice',
  };
  const asked = model.cables.filter(({ state }) => state === 'asked').map(({ fibre }) => fibre);
  return (
    <>
      <svg className="map-layer" {...frame}>
        <MapPatterns layout={layout} ids={ids} />
        <MapLand layout={layout} washes={props.washes} half={drawing} ids={ids} />
        {props.seaName !== undefined && layout.kind === 'wide' && !props.parted && (
          <SeaName layout={layout} name={props.seaName} />
        )}
        <MapCables
          layout={layout}
          cables={model.cables}
          marks={props.marks}
          deaths={props.deaths}
          onPick={props.onPick}
        />
        {props.traffic}
        {props.onCables}
      </svg>
      <canvas ref={messagesRef} className="map-layer" aria-hidden="true" />
      <svg className="map-layer map-upper" {...frame}>
        <MapTethers layout={layout} tethers={props.tetherTo} />
        <MapPeople
          layout={layout}
          people={model.people}
          carried={props.carried}
          onEnter={props.onEnterPerson}
        />
        <MapSigns
          layout={layout}
          signs={model.signs}
          dimmed={dimmed}
          onFocusHost={props.onFocusHost}
          onEnterHost={props.onEnterHost}
        />
        <MapLeaders layout={layout} signs={model.signs} />
        {Object.entries(model.lags ?? {}).map(([host, lag]) => {
          const at = layout.nodes[host];
          return at && <LagRing key={host} at={at} unit={layout.unit} lag={lag} />;
        })}
        <MapNodes layout={layout} dimmed={dimmed} />
        <g ref={tagLayerRef} />
        {props.onSigns}
        {drawn && <drawn.MapChips layout={layout} chips={plates.chips} ids={ids} />}
        {drawn && model.counter && plates.counter && (
          <drawn.MapCounter layout={layout} counter={model.counter} rect={plates.counter} />
        )}
        {props.ghost && asked.length > 0 && !drawing && (
          <LazyGhost sight={viewport} fibres={asked} still={props.still} />
        )}
        <g ref={bubbleRef}>
          {drawn && bubble && <drawn.MapBubble layout={layout} parts={bubble} ids={ids} />}
        </g>
      </svg>
      <canvas ref={trailRef} className="map-layer map-upper" aria-hidden="true" />
    </>
  );
}
