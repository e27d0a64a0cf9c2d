/** The views that are space-time diagrams. */
import { detailsOf } from '../diagram/details.ts';
import type { PartDetails } from '../diagram/details.ts';
import { diagramOf, diagramOfTrace, recordTrace } from '../diagram/diagram.ts';
import { replayOf } from '../diagram/recording.ts';
import type { Diagram, DiagramPart, DiagramQuery } from '../diagram/types.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { select } from './source.ts';
import type { MechanismSource } from './source.ts';
import type { LanesMechanism, SequenceMechanism } from './types.ts';

/** What the page itself asks for. No file holds it. */
export interface DiagramView extends Pick<DiagramQuery, 'about' | 'shows'> {
  readonly view: 'diagram';
  readonly selected?: DiagramPart;
}

export interface DiagramSnapshot {
  readonly view: 'diagram';
  readonly diagrams: readonly Diagram[];
  /** Set if the axis is true. */
  readonly span?: Micros;
  /** Set if the second diagram is the same run without this client's requests. */
  readonly without?: string;
  /** The replicas that were sent a request, and have received the same messages in both diagrams. */
  readonly alike?: readonly string[];
  readonly details?: PartDetails | null;
}

export function diagramViewOf(source: MechanismSource, view: DiagramView): DiagramSnapshot {
  const { service, key } = source;
  const trace = recordTrace(source, { ...view, service, key });
  const diagram = diagramOfTrace(trace);
  const details = view.selected ? detailsOf(trace, diagram, view.selected) : null;
  return { view: 'diagram', diagrams: [diagram], details };
}

const MAX_FOLLOWED = 5;

/** `lanes` is a diagram where it follows the phones' requests, or any one request to its replicas. Otherwise null. */
export function followedIn(
  source: MechanismSource,
  mechanism: LanesMechanism,
): DiagramSnapshot | null {
  const { by = 'request', lanes } = mechanism;
  if (by === 'median' || by === 'time' || (lanes && by !== 'replica')) return null;
  const groups = (lanes ?? [{}]).map((lane) => select(source, { ...mechanism, ...lane }));
  const manual = groups.flat().filter(({ byHand }) => byHand);
  // A request of the traffic stays for a second, so that it can be read.
  const second = source.simulation.now - (source.simulation.now % SECOND);
  const others =
    by === 'replica'
      ? groups.flatMap(
          (own) => own.findLast((one) => one.outcome && one.finishedAt <= second) ?? [],
        )
      : [];
  const about = (manual.length > 0 ? manual : others).slice(-MAX_FOLLOWED).map(({ id }) => id);
  const isEmpty = groups.every(({ length }) => length === 0);
  return about.length > 0 || isEmpty ? diagramViewOf(source, { view: 'diagram', about }) : null;
}

/** What a replica has been delivered so far. */
const inputsOf = ({ messages }: Diagram, lane: number): string =>
  messages
    .filter(({ to, end }) => to === lane && end === 'arrived')
    .map(({ from, kind, endsAt }) => [from, kind, endsAt].join(' '))
    .join();

export function sequenceOf(source: MechanismSource, mechanism: SequenceMechanism): DiagramSnapshot {
  const { simulation, service, key } = source;
  const { from, span, by, rows, without } = mechanism;
  const shows = by === 'vote' ? ['heartbeats'] : ['verdict'];
  const query = { service, key, from, until: from + span, lanes: rows, shows };
  const own = diagramOf(source, query);
  if (without === undefined) return { view: 'diagram', diagrams: [own], span };

  const interventions = simulation.run.interventions.filter(
    (intervention) => intervention.kind !== 'invoke' || intervention.client !== without,
  );
  const replay = replayOf({ ...simulation.run, interventions });
  const twin = replay.simulationAt(Math.min(simulation.now, query.until));
  const other = diagramOf({ simulation: twin, replay }, query);
  const alike = own.lanes.flatMap(({ id, kind }, lane) => {
    const inputs = kind === 'replica' && inputsOf(own, lane);
    return inputs && inputs === inputsOf(other, lane) ? id : [];
  });
  return { view: 'diagram', diagrams: [own, other], span, without, alike };
}
