/** Computes the data of the views that are drawn as space-time diagrams. */
import { diagramPartDetailsOf } from '../diagram/details.ts';
import type { DiagramPartDetails } from '../diagram/details.ts';
import { diagramOf, diagramOfTrace, recordDiagramTrace } from '../diagram/diagram.ts';
import { createReplayFromStart } from '../diagram/recording.ts';
import type { Diagram, DiagramPart, DiagramQuery } from '../diagram/types.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { selectRequests } from './source.ts';
import type { MechanismSource } from './source.ts';
import type { LanesMechanism, SequenceMechanism } from './types.ts';

/**
 * The configuration of a space-time diagram that the UI creates at run time. Unlike the
 * configurations of other views, it is never stored in a file.
 */
export interface DiagramViewConfig extends Pick<DiagramQuery, 'about' | 'shows'> {
  readonly view: 'diagram';
  readonly selected?: DiagramPart;
}

export interface DiagramSnapshot {
  readonly view: 'diagram';
  readonly diagrams: readonly Diagram[];
  /** The length of the time axis. It is set only if the axis is drawn to scale. */
  readonly span?: Micros;
  /**
   * The id of a client. If set, a second diagram shows the same run without that client's requests.
   */
  readonly without?: string;
  /**
   * The replicas that received exactly the same messages in both diagrams. Replicas that received
   * no messages are left out.
   */
  readonly alike?: readonly string[];
  readonly details?: DiagramPartDetails | null;
}

export function diagramSnapshotOf(
  source: MechanismSource,
  view: DiagramViewConfig,
): DiagramSnapshot {
  const { service, key } = source;
  const trace = recordDiagramTrace(source, { ...view, service, key });
  const diagram = diagramOfTrace(trace);
  const details = view.selected ? diagramPartDetailsOf(trace, diagram, view.selected) : null;
  return { view: 'diagram', diagrams: [diagram], details };
}

const MAX_FOLLOWED = 5;

/**
 * Returns a space-time diagram to show in place of the `lanes` view. A diagram is used if the view
 * is about the user's own requests, or traces single requests to their replicas. Otherwise the
 * result is null, and the view is drawn as summary rows.
 */
export function diagramForLanesView(
  source: MechanismSource,
  mechanism: LanesMechanism,
): DiagramSnapshot | null {
  const { by = 'request', lanes } = mechanism;
  if (by === 'median' || by === 'time' || (lanes && by !== 'replica')) return null;
  const groups = (lanes ?? [{}]).map((lane) => selectRequests(source, { ...mechanism, ...lane }));
  const manual = groups.flat().filter(({ byHand }) => byHand);
  // For background traffic, choose a request that ended before the latest whole second. The diagram
  // then changes only once a second, which leaves time to read it.
  const second = source.simulation.now - (source.simulation.now % SECOND);
  const others =
    by === 'replica'
      ? groups.flatMap(
          (own) => own.findLast((request) => request.outcome && request.finishedAt <= second) ?? [],
        )
      : [];
  const about = (manual.length > 0 ? manual : others).slice(-MAX_FOLLOWED).map(({ id }) => id);
  const isEmpty = groups.every(({ length }) => length === 0);
  return about.length > 0 || isEmpty ? diagramSnapshotOf(source, { view: 'diagram', about }) : null;
}

/**
 * Returns a string that lists the messages delivered to a replica so far, for comparing two
 * diagrams.
 */
const inputsOf = ({ messages }: Diagram, lane: number): string =>
  messages
    .filter(({ to, end }) => to === lane && end === 'arrived')
    .map(({ from, kind, endsAt }) => [from, kind, endsAt].join(' '))
    .join();

export function sequenceSnapshotOf(
  source: MechanismSource,
  mechanism: SequenceMechanism,
): DiagramSnapshot {
  const { simulation, service, key } = source;
  const { from, span, by, rows, without } = mechanism;
  const shows = by === 'vote' ? ['heartbeats'] : ['verdict'];
  const query = { service, key, from, until: from + span, lanes: rows, shows };
  const own = diagramOf(source, query);
  if (without === undefined) return { view: 'diagram', diagrams: [own], span };

  const interventions = simulation.run.interventions.filter(
    (intervention) => intervention.kind !== 'invoke' || intervention.client !== without,
  );
  const replay = createReplayFromStart({ ...simulation.run, interventions });
  const twin = replay.simulationAt(Math.min(simulation.now, query.until));
  const other = diagramOf({ simulation: twin, replay }, query);
  const alike = own.lanes.flatMap(({ id, kind }, lane) => {
    const inputs = kind === 'replica' && inputsOf(own, lane);
    return inputs && inputs === inputsOf(other, lane) ? id : [];
  });
  return { view: 'diagram', diagrams: [own, other], span, without, alike };
}
