/** The whiteboard's space-time diagram, with the controls that are overlaid on it. */
import { memo, useMemo, useRef } from 'react';
import type { CSSProperties } from 'react';
import { useMeasured, widthAndFontSize } from '../ui/kit/use-measured.ts';
import { SpaceTimeDiagram } from '../ui/pictures/diagram/diagram.tsx';
import type { DiagramProps } from '../ui/pictures/diagram/diagram.tsx';
import type { DiagramLabelContext } from '../ui/pictures/diagram/labels.ts';
import type { DiagramLayout } from '../ui/pictures/diagram/layout.ts';
import { useBoard, useBoardState } from './context.ts';
import { boardDiagramContext } from './diagram-context.ts';
import { WaitingMessageEnvelopes, envelopesHeightRem } from './envelopes.tsx';
import { simplifyDiagramForSlide } from './fold.ts';
import { LANE_END_WIDTH_REM, LaneEndControls } from './lane-ends.tsx';
import { LaneMenu } from './menu.tsx';
import { ValueEditors } from './rename.tsx';
import { SketchOverlay } from './sketch.tsx';
import { ChoiceTargetButtons } from './targets.tsx';

/**
 * Returns the maximum font size, in rem, for a diagram with this many arrows. The font shrinks as
 * arrows are added, to leave room for them.
 */
const maxFontRem = (arrows: number): number =>
  Math.min(1.375, Math.max(0.875, 1.7 - 0.025 * arrows));

/** The controls are memoized, because pointing at a message renders the diagram again. */
const Overlay = memo(function Overlay({
  layout,
  emsPerRem,
}: {
  readonly layout: DiagramLayout;
  readonly emsPerRem: number;
}) {
  const { view, isCompact, isDown } = useBoard();
  const choice = useBoardState((state) => state.choice);
  const { lanes } = view.diagram;
  const placeOf = (lane: number) =>
    ({
      '--across': `${(100 * lane) / lanes.length}%`,
      '--pitch': `${100 / lanes.length}%`,
    }) as CSSProperties;
  return (
    <>
      <SketchOverlay isDown={isDown} />
      {!view.puzzle && !choice && <ValueEditors layout={layout} />}
      {isDown && <WaitingMessageEnvelopes layout={layout} />}
      {!isCompact && <LaneEndControls layout={layout} emsPerRem={emsPerRem} />}
      {!isCompact && choice && (
        <ChoiceTargetButtons key={JSON.stringify(choice)} choice={choice} placeOf={placeOf} />
      )}
    </>
  );
});

const laneControl: DiagramProps['laneControl'] = (lane, name) => (
  <LaneMenu lane={lane}>{name}</LaneMenu>
);

const overlayAt =
  (remPx: number): NonNullable<DiagramProps['overlay']> =>
  (layout, _, emPx) => <Overlay layout={layout} emsPerRem={remPx / emPx} />;

export function BoardDiagram({ words }: { readonly words: DiagramLabelContext }) {
  const { view, isCompact, isDown, isSlide } = useBoard();
  const hidesResults = useBoardState((state) => state.hidesResults);
  const pointed = useBoardState((state) => state.pointedMessage);
  const context = useMemo(
    () => ({ ...boardDiagramContext(words, view), hidesResults }),
    [words, view, hidesResults],
  );
  const runs = useMemo(
    () => [{ diagram: isSlide ? simplifyDiagramForSlide(view) : view.diagram }],
    [view, isSlide],
  );
  const { messages } = view.diagram;
  const box = useRef<HTMLDivElement>(null);
  const { fontSizePx: remPx } = useMeasured(box, widthAndFontSize, {
    width: 0,
    fontSizePx: 16,
  });
  return (
    <div ref={box} className="board-drawing">
      <SpaceTimeDiagram
        context={context}
        runs={runs}
        direction={isDown ? 'down' : 'right'}
        hasLegend={!isCompact}
        grows={!isSlide}
        hasHeadings={false}
        related={pointed === null ? undefined : { [pointed]: 'selected' }}
        {...(!isSlide && {
          mostFontPx: maxFontRem(messages.length) * remPx,
          endRoomPx:
            (isDown ? envelopesHeightRem(view) : isCompact ? 0 : LANE_END_WIDTH_REM) * remPx,
          laneControl,
          overlay: overlayAt(remPx),
        })}
      />
    </div>
  );
}
