/**
 * The space-time diagram of one run, or of several compared runs. Each client and replica has a
 * lane (its timeline), and messages are arrows between the lanes. The component fills its parent:
 * it measures the available box, lets `fit.ts` choose a layout, and draws each run with `DiagramPlot`.
 */
import { memo, useDeferredValue, useMemo, useRef } from 'react';
import type { CSSProperties, KeyboardEvent, ReactNode } from 'react';
import type { Diagram, DiagramLane } from '../../../engine/internal.ts';
import { shortPlaceName } from '../../text/names.ts';
import { useMeasured } from '../../kit/use-measured.ts';
import { LEADER_FLAG_ICON } from '../log-grid/cell.tsx';
import { fitDiagrams } from './fit.ts';
import type { DiagramFit, DiagramFitOptions } from './fit.ts';
import { laneName, constantRaftRole } from './labels.ts';
import type { DiagramLabelContext } from './labels.ts';
import type { DiagramLayout } from './layout.ts';
import { DiagramLegend } from './legend.tsx';
import { DiagramPlot, plotGeometry } from './plot.tsx';
import type { DiagramSelectionProps } from './plot.tsx';
import { diagramSentences } from './sentences.ts';
import { useAutoScrollingDiagram } from './use-growth.ts';

interface DiagramRun {
  readonly diagram: Diagram;
  readonly name?: string | null | undefined;
  /** Explains why the run is not linearizable. The heading shows this text before the verdict. */
  readonly note?: string | undefined;
}

export interface DiagramProps extends DiagramSelectionProps, DiagramFitOptions {
  readonly context: DiagramLabelContext;
  readonly runs: readonly DiagramRun[];
  /** The ids of the lanes to highlight. */
  readonly marked?: readonly string[] | undefined;
  readonly hasLegend?: boolean;
  /**
   * Renders controls on top of the plot. The controls may also use the space that `endRoom`
   * reserves after the time axis. Use `plotGeometry` to position them.
   */
  readonly overlay?: (layout: DiagramLayout, diagram: Diagram, fontSizePx: number) => ReactNode;
  /** Wraps a lane's name in a control, such as a button. */
  readonly laneControl?: LaneControl | undefined;
}

type LaneControl = (lane: DiagramLane, name: ReactNode) => ReactNode;

/**
 * The space in em to reserve at the end of each lane for `ElectionState`. The amount depends on
 * whether time runs to the right or down.
 */
const ELECTION_STATE_ROOM = { right: 9, down: 4.8 };
/**
 * The size in pixels that is assumed while the box has not been measured, for example when
 * printing.
 */
const DEFAULT_BOX = { width: 700, height: 480 };

const boxOf = ({ offsetWidth: width, offsetHeight: height }: HTMLElement) =>
  width > 0 && height > 0 ? { width, height } : null;

export const LaneNames = memo(function LaneNames(props: {
  readonly context: DiagramLabelContext;
  readonly diagram: Diagram;
  /** True if there is room to show the replica's role on a second line. */
  readonly isRoomy: boolean;
  /** True to label followers with their role too, and not only the leader. */
  readonly namesFollowers?: boolean;
  readonly laneControl?: LaneControl | undefined;
}) {
  const { context, diagram, isRoomy, laneControl } = props;
  const isAlone = diagram.lanes.filter(({ kind }) => kind === 'replica').length < 2;
  return (
    <div className="diagram-names" aria-hidden={!laneControl}>
      {diagram.lanes.map((lane, at) => {
        const role = !isAlone && !lane.standing && constantRaftRole(lane);
        const isNamed =
          role === 'leader' ||
          (props.namesFollowers &&
            diagram.lanes.every((other) => other.kind === 'client' || constantRaftRole(other)));
        const name = (
          <b data-kind={lane.kind}>
            {role === 'leader' && !isRoomy && LEADER_FLAG_ICON}
            {laneName(context, lane)}
          </b>
        );
        return (
          <div key={at}>
            {laneControl ? laneControl(lane, name) : name}
            {role && isNamed && isRoomy && (
              <small data-role={role}>{context.text.roles[role]}</small>
            )}
          </div>
        );
      })}
    </div>
  );
});

/** Renders the diagram as a list of sentences for screen readers. */
export function DiagramSentenceList({
  context,
  diagram,
}: {
  readonly context: DiagramLabelContext;
  readonly diagram: Diagram;
}) {
  // Defer the sentences, so that the picture is painted first.
  const deferred = useDeferredValue(diagram);
  const deferredContext = useDeferredValue(context);
  const items = useMemo(
    () =>
      diagramSentences(deferredContext, deferred).map(({ text }, at) => <li key={at}>{text}</li>),
    [deferredContext, deferred],
  );
  return (
    <div className="sr-only">
      <ol>{items}</ol>
    </div>
  );
}

/** Renders a Raft replica's election state at the end of its lane: its role, term and votes. */
function ElectionState({
  context,
  lane,
}: {
  readonly context: DiagramLabelContext;
  readonly lane: DiagramLane;
}) {
  const { text, words } = context;
  const { role = 'replica', term = 0 } = lane.states.at(-1) ?? {};
  const { votes = 0, majority = 0, votedFor = null } = lane.standing ?? {};
  if (role === 'replica') return <div />;
  return (
    <div>
      <span className="sr-only">{laneName(context, lane)}: </span>
      <span>
        <b data-role={role}>{text.roles[role]}</b>{' '}
        {lane.standing && <small>{text.term(term)} </small>}
      </span>
      <small>
        {votes > 0
          ? text.votes(votes, majority)
          : votedFor && text.votedFor(shortPlaceName(words, votedFor))}
      </small>
    </div>
  );
}

function Run(
  props: DiagramProps & {
    readonly run: DiagramRun;
    readonly fit: DiagramFit;
    readonly layout: DiagramLayout;
    readonly hasHeading: boolean;
  },
) {
  const { context, run, fit, layout, marked, selected, related, onSelect } = props;
  const { diagram, name, note } = run;
  const { direction, pitch } = layout;
  const { width, height } = plotGeometry(layout, diagram);
  const { verdict } = context.words.outcomes;
  const isLinearizable = context.hidesResults ? null : diagram.isLinearizable;
  const [along, across] = direction === 'down' ? [height, width] : [width, height];
  const tracks = [`${fit.names}em ${along}em ${fit.ends}em`, `${across}em`];
  // Set `gridTemplate` itself, rather than a CSS custom property. Custom properties are inherited,
  // so changing one would restyle every element of the plot.
  const style = { gridTemplate: (direction === 'down' ? tracks : tracks.toReversed()).join(' / ') };
  return (
    <div className="diagram-run">
      {props.hasHeading && (
        <p>
          <b>{name} </b>
          {isLinearizable !== null && (
            <b data-ok={isLinearizable}>
              {isLinearizable
                ? `✓ ${verdict.linearizable}`
                : `✕ ${note ? `${note}: ` : ''}${verdict.notLinearizable}`}
            </b>
          )}
        </p>
      )}
      <div className="diagram-grid" data-direction={direction} style={style}>
        <LaneNames
          context={context}
          diagram={diagram}
          isRoomy={direction === 'down' || pitch >= 2.9}
          namesFollowers={pitch >= 4}
          laneControl={props.laneControl}
        />
        <DiagramPlot
          context={context}
          diagram={diagram}
          layout={layout}
          marked={marked}
          selected={selected}
          related={related}
          onSelect={onSelect}
        >
          {props.overlay?.(layout, diagram, fit.fontSizePx)}
        </DiagramPlot>
        {diagram.lanes.some(({ standing }) => standing) && (
          <div className="diagram-standings">
            {diagram.lanes.map((lane, at) => (
              <ElectionState key={at} context={context} lane={lane} />
            ))}
          </div>
        )}
      </div>
      <DiagramSentenceList context={context} diagram={diagram} />
    </div>
  );
}

const STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

export function SpaceTimeDiagram(props: DiagramProps) {
  const { context, runs, span, direction, zoom, endRoomPx, mostFontPx, grows, selected, onSelect } =
    props;
  const area = useRef<HTMLDivElement>(null);
  const box = useMeasured(area, boxOf, DEFAULT_BOX);
  const hasHeadings =
    props.hasHeadings ?? runs.some(({ name, diagram }) => name || diagram.isLinearizable !== null);
  const hasStandings = runs.some(({ diagram }) => diagram.lanes.some(({ standing }) => standing));
  const endRoom = props.endRoom ?? (hasStandings ? ELECTION_STATE_ROOM : undefined);
  const diagrams = useMemo(() => runs.map(({ diagram }) => diagram), [runs]);
  const fit = useMemo(
    () =>
      fitDiagrams(context, diagrams, box, {
        span,
        direction,
        zoom,
        endRoom,
        endRoomPx,
        mostFontPx,
        grows,
        hasHeadings,
      }),
    [
      context,
      diagrams,
      box,
      span,
      direction,
      zoom,
      endRoom,
      endRoomPx,
      mostFontPx,
      grows,
      hasHeadings,
    ],
  );
  const layouts = useAutoScrollingDiagram(area, box, grows ? fit : null) ?? fit.layouts;
  const selectNextPart = (event: KeyboardEvent): void => {
    const by = STEPS[event.key];
    if (!by || !onSelect || event.target !== event.currentTarget) return;
    event.preventDefault();
    const all = diagramSentences(context, diagrams[0]!).flatMap(({ part }) => part ?? []);
    const parts = [...new Map(all.map((part) => [`${part.kind} ${part.id}`, part])).values()];
    const at = parts.findIndex(({ kind, id }) => kind === selected?.kind && id === selected.id);
    const next = at < 0 ? parts.at(by > 0 ? 0 : -1) : parts[at + by];
    if (next) onSelect(next);
  };
  return (
    <div className="diagram" style={{ '--size': `${fit.fontSizePx}px` } as CSSProperties}>
      <div ref={area} className="diagram-area">
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions */}
        <section
          aria-label={context.text.title}
          data-side-by-side={fit.isSideBySide || undefined}
          // The section may scroll, so it must be focusable with the keyboard.
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
          tabIndex={0}
          onKeyDown={selectNextPart}
        >
          {runs.map((run, at) => (
            <Run
              key={at}
              {...props}
              run={run}
              fit={fit}
              layout={layouts[at]!}
              hasHeading={hasHeadings}
            />
          ))}
        </section>
      </div>
      {props.hasLegend !== false && (
        <DiagramLegend
          context={context}
          diagrams={diagrams}
          span={span}
          isDown={fit.layouts[0]?.direction === 'down'}
          hasStored={fit.layouts.some(({ labels }) =>
            labels.some(({ chips }) => chips.some(({ kind }) => kind === 'stored')),
          )}
        />
      )}
    </div>
  );
}
