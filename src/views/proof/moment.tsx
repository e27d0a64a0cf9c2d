/** Highlights a violation's cause on the map: the cut links, the replicas and the undelivered message. */
import { useEffect, useMemo, useRef } from 'react';
import type { App } from '../../app/state/app.ts';
import { pointOnCable } from '../../map/render/cable-curve.ts';
import {
  centreOf,
  contains,
  grown,
  overlaps,
  pathOf,
  squareAround,
} from '../../map/render/geometry.ts';
import type { Point, Rect } from '../../map/render/geometry.ts';
import { plateType } from '../../map/render/layout.ts';
import type { MapLayout, ViewportSize } from '../../map/render/layout.ts';
import { obstaclesOf } from '../../map/render/spots.ts';
import { textWidth } from '../../map/render/text-width.ts';
import { rupees } from '../../i18n/format.ts';
import type { HighlightLayers } from '../../map/components/map-stage.tsx';
import { amountAsked } from '../../wording/phone-text.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { evidenceContext } from '../../wording/evidence.ts';
import type { EvidenceContext } from '../../wording/evidence.ts';
import { causeLinks, missedIn, momentText } from './cause-text.ts';
import type { ShownMoment } from './use-moment.ts';
import './moment.css';

function useEvidence({ moment }: ShownMoment): EvidenceContext {
  const words = useMessages();
  const scenario = useApp((state) => state.scenario);
  return useMemo(
    () => evidenceContext(words, scenario, moment.operations),
    [words, scenario, moment],
  );
}

export function MomentPlate(shown: ShownMoment) {
  const { text, moment } = shown;
  const evidence = useEvidence(shown);
  const { leaveViolationMoment } = useActions();
  const playheadBeforeRewind = useApp((state) => state.playheadBeforeRewind);
  const back = useRef<HTMLButtonElement>(null);
  useEffect(() => back.current?.focus({ preventScroll: true }), []);
  return (
    <div className="toast moment">
      <span>{momentText(text, evidence, moment.violation)}</span>
      <button
        ref={back}
        type="button"
        className="toast-action"
        onClick={leaveViolationMoment}
        onKeyDown={({ key }) => {
          if (key === 'Escape') leaveViolationMoment();
        }}
      >
        {text.backTo({ time: playheadBeforeRewind ?? moment.at })}
      </button>
    </div>
  );
}

/** Map layers that highlight a violation's links and replicas while the playhead is at `shown.moment`. */
export const litBy = (shown: ShownMoment, frame: App['frame']): HighlightLayers => ({
  cableOverlay: (layout) => <HighlightedCables {...{ shown, layout }} />,
  signOverlay: (layout, occupiedAreas) => (
    <HighlightedReplicas {...{ shown, layout, occupiedAreas, frame }} />
  ),
});

interface Marks {
  readonly shown: ShownMoment;
  readonly layout: MapLayout;
}

const useIsThere = ({ moment }: ShownMoment): boolean =>
  useApp((state) => state.playhead === moment.at);

function HighlightedCables({ shown, layout }: Marks) {
  const evidence = useEvidence(shown);
  const lit = causeLinks(evidence, shown.moment.violation);
  if (!useIsThere(shown)) return null;
  return (
    <g className="moment-cables" aria-hidden="true">
      {layout.cables
        .filter(({ fibre }) => lit.includes(fibre))
        .map(({ fibre, points }) => (
          <path key={fibre} d={pathOf(points)} strokeWidth={1.1 * layout.unitPx} />
        ))}
    </g>
  );
}

function HighlightedReplicas({
  shown,
  layout,
  occupiedAreas,
  frame,
}: Marks & { readonly occupiedAreas: readonly Rect[]; readonly frame: App['frame'] }) {
  const evidence = useEvidence(shown);
  const isThere = useIsThere(shown);
  const { text, moment } = shown;
  const missed = missedIn(evidence, moment.violation);
  if (!missed || !isThere) return null;
  const signs = layout.signs.filter(
    ({ host }) => host === missed.readHost || host === missed.hostWithWrite,
  );
  const message = messageAt(evidence, shown, layout, frame());
  const readerNode = layout.nodes[missed.readHost ?? ''];
  const end = message?.isDropped ? text.message.died : text.message.flying;
  // Label the message that carried the missed write. If none was sent, label the reader's replica instead. A narrow map
  // has no room for a label on the replica.
  const at = message?.at ?? (layout.kind === 'wide' ? readerNode : undefined);
  return (
    <g className="moment-copies" aria-hidden="true">
      {signs.map(({ host, rect }) => (
        <rect key={host} className="moment-ring" {...grown(rect, 5)} rx={7} />
      ))}
      {at && (
        <Plate
          text={`${rupees(amountAsked(missed.missedWrite))} · ${message ? end : text.message.unsent}`}
          at={at}
          occupiedAreas={occupiedAreas}
          layout={layout}
        />
      )}
      {message && <Message {...message} layout={layout} />}
    </g>
  );
}

interface Seen {
  readonly at: Point;
  readonly isDropped: boolean;
}

/**
 * The map position of the message whose loss or delay caused the violation. Null if there is no such message or its
 * frame has not loaded.
 */
function messageAt(
  { scenario }: EvidenceContext,
  { moment }: ShownMoment,
  { cables }: MapLayout,
  frame: ReturnType<App['frame']>,
): Seen | null {
  if (frame?.time !== moment.at) return null;
  const flight = frame.flights.find(({ id }) => id === moment.violation.cause.flight);
  const curve = cables.find(({ fibre }) => fibre === scenario.fibres[flight?.fibre ?? -1]?.id);
  return flight && curve
    ? { at: pointOnCable(curve, flight.positionPerMille), isDropped: flight.isDropped }
    : null;
}

function Message({ at, isDropped, layout }: Seen & { readonly layout: MapLayout }) {
  const r = 0.72 * layout.unitPx;
  return (
    <g className="moment-message" data-died={isDropped || undefined}>
      <rect x={at.x - r} y={at.y - r} width={2 * r} height={2 * r} />
      {isDropped && (
        <path
          d={`M${at.x - r / 2} ${at.y - r / 2}l${r} ${r}M${at.x + r / 2} ${at.y - r / 2}l${-r} ${r}`}
        />
      )}
    </g>
  );
}

function Plate(props: {
  readonly text: string;
  readonly at: Point;
  readonly occupiedAreas: readonly Rect[];
  readonly layout: MapLayout;
}) {
  const { text, at, occupiedAreas, layout } = props;
  const size = plateType(layout, 0.78);
  const box = { width: textWidth(text, size) + 0.9 * size, height: 1.7 * size };
  const rect = placeLabelNear(layout, at, box, [
    ...obstaclesOf(layout),
    ...occupiedAreas,
    squareAround(at, layout.unitPx),
  ]);
  const middle = centreOf(rect);
  return (
    <g className="moment-plate">
      <path d={pathOf([at, middle])} />
      <rect {...rect} rx={3} />
      <text x={middle.x} y={middle.y + 0.36 * size} fontSize={size} textAnchor="middle">
        {text}
      </text>
    </g>
  );
}

/** Returns the rectangle nearest to `at` that overlaps none of `avoid`. It may cover network links. */
function placeLabelNear(
  layout: MapLayout,
  at: Point,
  box: ViewportSize,
  avoid: readonly Rect[],
): Rect {
  const { unitPx, width, height } = layout;
  const bounds = { x: 2, y: 2, width: width - 4, height: height - 4 };
  const places = Array.from({ length: 24 * 16 }, (_, i): Rect => {
    const angle = ((i % 16) * Math.PI) / 8;
    const far = (1.5 + Math.floor(i / 16) / 2) * unitPx;
    return {
      x: at.x + Math.cos(angle) * (far + box.width / 2) - box.width / 2,
      y: at.y + Math.sin(angle) * (far + box.height / 2) - box.height / 2,
      ...box,
    };
  });
  const isFree = (rect: Rect): boolean =>
    contains(bounds, rect) && avoid.every((other) => !overlaps(grown(rect, 3), other));
  return places.find(isFree) ?? places[4]!;
}
