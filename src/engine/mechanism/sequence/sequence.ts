/** A space-time diagram: a row for each client and replica, and the messages between them. */
import type { Flight } from '../../kernel/ports.ts';
import { createSimulation } from '../../run/create.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { blamedIn, latestPartitionOf, shownRequest, shownValue } from '../source.ts';
import type { MechanismSource } from '../source.ts';
import type { SequenceMechanism } from '../types.ts';
import { Recording } from './recording.ts';
import type { SequenceArrow, SequenceDiagram, SequenceRequest, SequenceSnapshot } from './types.ts';

const isOfElection = ({ messageClass, kind }: Flight): boolean =>
  messageClass === 'vote' || kind === 'append-entries';

export const isOfPhone = ({ serves }: Flight, simulation: Simulation): boolean =>
  serves !== 0 && simulation.operation(serves)?.byHand === true;

function kindOfVote({ kind, payload }: Flight): SequenceArrow['kind'] {
  if (kind === 'append-entries') return 'heartbeat';
  if (!kind.endsWith('-reply')) return 'ask';
  return (payload as { readonly granted?: boolean }).granted ? 'yes' : 'no';
}

function kindOfRequest(simulation: Simulation, flight: Flight): SequenceArrow['kind'] {
  const { kind, serves, carries, from, to } = flight;
  if (kind === 'read-repair') return 'writeBack';
  const record = simulation.operation(serves)!;
  const isRead = record.op.f === 'read';
  if (kind === 'read-reply' || (to < 0 && isRead && record.outcome !== 'failed')) return 'value';
  return !isRead && to >= 0 && (from < 0 || carries.length > 0) ? 'write' : 'other';
}

export function arrowsOf(
  { simulation, flights }: Recording,
  { rows, by }: Pick<SequenceMechanism, 'rows' | 'by'>,
) {
  const { clients, hosts } = simulation.scenario;
  const rowOf = (end: number): number =>
    rows.indexOf(end < 0 ? clients[-end - 1]!.id : hosts[simulation.replicas[end]!.host]!.id);
  return [...flights.values()]
    .map((flight): SequenceArrow => ({
      id: flight.id,
      from: rowOf(flight.from),
      to: rowOf(flight.to),
      sentAt: flight.sentAt,
      endsAt: flight.status === 'waiting' ? simulation.now + 1 : (flight.death?.at ?? flight.dueAt),
      lost:
        flight.death && (['down', 'overload'].includes(flight.death.why) ? 'there' : 'onTheWay'),
      kind: by === 'vote' ? kindOfVote(flight) : kindOfRequest(simulation, flight),
    }))
    .filter(({ from, to }) => from >= 0 && to >= 0 && from !== to);
}

function requestsOf({ simulation, oldVersions }: Recording, from: number): SequenceRequest[] {
  const blamed = blamedIn(simulation);
  return simulation.manualOperations
    .filter(({ invokedAt }) => invokedAt >= from)
    .map((record) => {
      const { service, op, seen, invokedAt } = record;
      return {
        ...shownRequest(simulation, record),
        at: invokedAt,
        written: op.f === 'write' ? shownValue(simulation, service, op.key, op) : null,
        isNew: !!seen && !oldVersions.has(seen.id),
        isViolation: blamed.has(record.id),
      };
    });
}

function diagramOf(
  recording: Recording,
  mechanism: SequenceMechanism,
  without: string | null,
): SequenceDiagram {
  const { simulation, states, isTruncated } = recording;
  const isLinearizable = simulation.measures().violations.length === 0;
  const requests = requestsOf(recording, mechanism.from);
  const partition = latestPartitionOf(simulation);
  const sideOf = (id = '') => partition?.sides.find(({ hosts }) => hosts.includes(id));
  const rows = mechanism.rows.map((id, at) => {
    const [own, above] = [sideOf(id), sideOf(mechanism.rows[at - 1])];
    const isApart = partition?.until === null && own && above && own !== above;
    return {
      id,
      isClient: simulation.scenario.clients.some((client) => client.id === id),
      states: states.get(id) ?? [],
      requests: requests.filter(({ client }) => client === id),
      ballot: mechanism.by === 'vote' ? recording.ballotOf(id) : null,
      cutSince: isApart ? partition.since : null,
    };
  });
  const isAnswered = requests.some(({ result }) => result !== 'waiting');
  return {
    without,
    rows,
    arrows: arrowsOf(recording, mechanism),
    isTruncated,
    isLinearizable: isAnswered ? isLinearizable : null,
  };
}

/** What a replica has been delivered so far. */
function inputsOf({ simulation, flights }: Recording, host: string): string {
  const { scenario, replicas, now } = simulation;
  const received = [...flights.values()].filter(
    ({ to, death, status, dueAt }) =>
      to >= 0 &&
      scenario.hosts[replicas[to]!.host]!.id === host &&
      !death &&
      status !== 'waiting' &&
      dueAt <= now,
  );
  return received
    .map(({ from, kind, carries, dueAt }) => [from, kind, dueAt, ...carries].join(' '))
    .join();
}

export function sequenceOf(
  { simulation, replay, cached, ...subject }: MechanismSource,
  mechanism: SequenceMechanism,
): SequenceSnapshot {
  const { from, span, by = 'request', without } = mechanism;
  const { run } = simulation;
  const start = Math.min(from, simulation.now);
  const end = Math.min(from + span, simulation.now);
  const isDrawn = by === 'vote' ? isOfElection : isOfPhone;
  const record = (name: string, begin: () => Recording): Recording => {
    const id = [name, by, start, subject.service, subject.key, run.interventions.length].join(' ');
    const entry = cached(id, () => ({ recording: begin() }));
    if (entry.recording.simulation.now > end) entry.recording = begin();
    entry.recording.extendTo(end, run.interventions);
    return entry.recording;
  };
  const own = record(
    'sequence',
    () => new Recording(replay.simulationAt(start), subject, replay.advance.bind(replay), isDrawn),
  );
  const snapshot = { view: 'sequence', by, from, span, now: Math.max(from, end) } as const;
  const diagram = diagramOf(own, mechanism, null);
  if (without === undefined) return { ...snapshot, diagrams: [diagram], alike: [] };

  const other = record(`without ${without}`, () => {
    const interventions = run.interventions.filter(
      (one) => one.kind !== 'invoke' || one.client !== without,
    );
    const twin = createSimulation({ ...run, interventions });
    twin.runUntil(start);
    return new Recording(twin, subject, (one, time) => one.runUntil(time), isDrawn);
  });
  const alike = [...own.states.keys()].filter(
    (host) => inputsOf(own, host) !== '' && inputsOf(own, host) === inputsOf(other, host),
  );
  return { ...snapshot, diagrams: [diagramOf(other, mechanism, without), diagram], alike };
}
