/**
 * The space-time diagram of one run, or of several compared runs. Each client and replica has a
 * lane (its timeline), and messages are arrows between the lanes. The component fills its parent:
 * it measures the available box, lets `fit.ts` choose a layout, and draws each run with `Plot`.
 */
import { useDeferredValue, useMemo, useRef } from 'react';
import type { CSSProperties, KeyboardEvent, ReactNode } from 'react';
import type { Diagram, DiagramLane } from '../../engine/internal.ts';
import { shortPlaceName } from '../text/names.ts';
import { useMeasured } from '../kit/use-measured.ts';
import { FLAG } from '../log-grid/cell.tsx';
import { fitted } from './fit.ts';
import type { Fit, FitOptions } from './fit.ts';
import { laneName, lastingRole } from './labels.ts';
import type { DiagramWords } from './labels.ts';
import type { Layout } from './layout.ts';
import { Legend } from './legend.tsx';
import { Plot, geometryOf } from './plot.tsx';
import type { Selection } from './plot.tsx';
import { sentencesOf } from './sentences.ts';
import { useGrowth } from './use-growth.ts';

interface DiagramRun {
  readonly diagram: Diagram;
  readonly name?: string | null | undefined;
  /**
   * The reason for a "not linearizable" verdict, which is shown in the heading before the verdict.
   */
  readonly note?: string | undefined;
}

export interface DiagramProps extends Selection, FitOptions {
  readonly context: DiagramWords;
  readonly runs: readonly DiagramRun[];
  /** The ids of the lanes to highlight. */
  readonly marked?: readonly string[] | undefined;
  readonly hasLegend?: boolean;
  /**
   * Renders controls on top of the plot, and in the space that `endRoom` reserves after it. Use
   * `geometryOf` to position them.
   */
  readonly overlay?: (layout: Layout, diagram: Diagram, fontSizePx: number) => ReactNode;
  /** Wraps a lane's name in a control, such as a button. */
  readonly laneControl?: LaneControl | undefined;
}

type LaneControl = (lane: DiagramLane, name: ReactNode) => ReactNode;

/**
 * The space in em that the election state at the end of each lane needs, for each direction of the
 * time axis.
 */
const ELECTION_STATE_ROOM = { right: 9, down: 4.8 };
/**
 * The size in pixels that is assumed while the box has not been measured, for example when
 * printing.
 */
const DEFAULT_BOX = { width: 700, height: 480 };

const boxOf = ({ offsetWidth: width, offsetHeight: height }: HTMLElement) =>
  width > 0 && height > 0 ? { width, height } : null;

export function LaneNames(props: {
  readonly context: DiagramWords;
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
        const role = !isAlone && !lane.standing && lastingRole(lane);
        const isNamed =
          role === 'leader' ||
          (props.namesFollowers &&
            diagram.lanes.every((other) => other.kind === 'client' || lastingRole(other)));
        const name = (
          <b data-kind={lane.kind}>
            {role === 'leader' && !isRoomy && FLAG}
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
}

/** Renders the diagram as a list of sentences for screen readers. */
export function Sentences({
  context,
  diagram,
}: {
  readonly context: DiagramWords;
  readonly diagram: Diagram;
}) {
  // Defer the sentences, so that the picture is painted first.
  const deferred = useDeferredValue(diagram);
  const items = useMemo(
    () => sentencesOf(context, deferred).map(({ text }, at) => <li key={at}>{text}</li>),
    [context, deferred],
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
  readonly context: DiagramWords;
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
    readonly fit: Fit;
    readonly layout: Layout;
    readonly hasHeading: boolean;
  },
) {
  const { context, run, fit, layout, marked, selected, related, onSelect } = props;
  const { diagram, name, note } = run;
  const { direction, pitch } = layout;
  const { width, height } = geometryOf(layout, diagram);
  const { verdict } = context.words.outcomes;
  const isLinearizable = context.hidesResults ? null : diagram.isLinearizable;
  const [along, across] = direction === 'down' ? [height, width] : [width, height];
  const tracks = [`${fit.names}em ${along}em ${fit.ends}em`, `${across}em`];
  // Set the grid template directly. Changing a CSS custom property instead would restyle every
  // element of the plot.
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
        <Plot
          context={context}
          diagram={diagram}
          layout={layout}
          marked={marked}
          selected={selected}
          related={related}
          onSelect={onSelect}
        >
          {props.overlay?.(layout, diagram, fit.fontSizePx)}
        </Plot>
        {diagram.lanes.some(({ standing }) => standing) && (
          <div className="diagram-standings">
            {diagram.lanes.map((lane, at) => (
              <ElectionState key={at} context={context} lane={lane} />
            ))}
          </div>
        )}
      </div>
      <Sentences context={context} diagram={diagram} />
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
      fitted(context, diagrams, box, {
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
  const cullToViewport = useGrowth(area, box, grows ? fit : null);
  const selectNextPart = (event: KeyboardEvent): void => {
    const by = STEPS[event.key];
    if (!by || !onSelect || event.target !== event.currentTarget) return;
    event.preventDefault();
    const all = sentencesOf(context, diagrams[0]!).flatMap(({ part }) => part ?? []);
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
              layout={cullToViewport(fit.layouts[at]!)}
              hasHeading={hasHeadings}
            />
          ))}
        </section>
      </div>
      {props.hasLegend !== false && (
        <Legend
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
