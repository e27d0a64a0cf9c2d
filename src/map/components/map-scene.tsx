import type { ReactNode } from 'react';
import type { HullSide } from '../render/hulls.ts';
import type { MapModel } from '../render/map-model.ts';
import type { Plates } from '../render/plates.ts';
import { MapCables } from './map-cables.tsx';
import { LazyGhost, drawnPlates, useLazyMapPart } from './lazy-parts.tsx';
import { MapLand } from './map-land.tsx';
import { MapPeople } from './map-people.tsx';
import type { BubblePart } from './map-plates.tsx';
import { LagRing } from './map-lag.tsx';
import { MapNodes, MapPlaceNames } from './map-nodes.tsx';
import { MapLeaders, MapSigns } from './map-signs.tsx';
import type { MapViewport } from './use-viewport.ts';
import type { DraggedPin } from './use-pin-drag.ts';
import type { PainterTargets } from './use-painter.ts';

export interface MapSceneProps {
  readonly sight: MapViewport;
  readonly model: MapModel;
  readonly sides: readonly HullSide[];
  readonly plates: Plates;
  readonly drawing: boolean;
  /** The links crossed by the cut that the user is drawing: link id -> crossing point along the link (0 to 1000). */
  readonly marks: ReadonlyMap<string, number>;
  readonly dimmed: ReadonlySet<string>;
  readonly bubble: readonly BubblePart[] | null;
  readonly ghost: boolean;
  readonly still: boolean;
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

/** Draws the map's layers from the bottom up, with messages layered between the cables and the nodes. */
export function MapScene(props: MapSceneProps) {
  const { sight: viewport, model, dimmed, drawing, bubble, plates, tagLayerRef } = props;
  const { layout } = viewport;
  const { messagesRef, trailRef, bubbleRef } = props.targets;
  const drawn = useLazyMapPart(
    drawnPlates,
    drawing || props.sides.length > 1 || plates.chips.length > 0 || plates.counter !== null,
  );
  const frame = {
    viewBox: `0 0 ${layout.width} ${layout.height}`,
    preserveAspectRatio: 'xMidYMid slice',
  };
  const asked = model.cables.filter(({ state }) => state === 'asked').map(({ fibre }) => fibre);
  return (
    <>
      <svg className="map-layer" {...frame}>
        <MapLand layout={layout} />
        {drawn && <drawn.MapHulls layout={layout} sides={props.sides} />}
        <MapCables
          layout={layout}
          cables={model.cables}
          marks={props.marks}
          onPick={props.onPick}
        />
        {props.traffic}
        {props.onCables}
      </svg>
      <canvas ref={messagesRef} className="map-layer" aria-hidden="true" />
      <svg className="map-layer map-upper" {...frame}>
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
        <MapLeaders taken={plates.chips} layout={layout} signs={model.signs} />
        {Object.entries(model.lags ?? {}).map(([host, lag]) => {
          const at = layout.nodes[host];
          return at && <LagRing key={host} at={at} unit={layout.unit} lag={lag} />;
        })}
        <MapNodes layout={layout} dimmed={dimmed} />
        <MapPlaceNames layout={layout} />
        <g ref={tagLayerRef} />
        {props.onSigns}
        {drawn && <drawn.MapChips layout={layout} chips={model.chips} placed={plates.chips} />}
        {drawn && model.counter && plates.counter && (
          <drawn.MapCounter layout={layout} counter={model.counter} rect={plates.counter} />
        )}
        {props.ghost && asked.length > 0 && !drawing && (
          <LazyGhost sight={viewport} fibres={asked} still={props.still} />
        )}
        <g ref={bubbleRef}>
          {drawn && bubble && <drawn.MapBubble layout={layout} parts={bubble} />}
        </g>
      </svg>
      <canvas ref={trailRef} className="map-layer map-upper" aria-hidden="true" />
    </>
  );
}
