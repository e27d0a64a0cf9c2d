import { lineOfNote, playedInterventions } from '../../engine/internal.ts';
import type { Micros, OperationRecord, Simulation } from '../../engine/internal.ts';
import { reached } from '../../formats/history/run-log.ts';
import type { LoggedMessage, RunLog } from '../../formats/history/run-log.ts';
import { selectMessages, selectionSince } from './select-messages.ts';
import { futureOf, inFuture, inPast, pastOf } from './cone.ts';
import type { Cone, CausalHop, EventPosition } from './cone.ts';
import { logViewAt, narrowed } from './known.ts';
import type { RecordedRun } from './known.ts';
import type {
  DiagramSelection,
  CausalHighlight,
  CausalRange,
  DiagramFilter,
  MarkDetails,
  Diagram,
} from './messages.ts';
import { chooseNotes, matchesNoteName, momentsOf } from './notes.ts';
import { diagramMessageDetails, toDiagramMessage } from './message-details.ts';
import { REACH, stretchesOf } from './time.ts';
import type { Busy } from './time.ts';

/** Builds the space-time diagram of `simulation`, using its `log`. The simulation must have reached `filter.until`. */
export function buildDiagram(log: RunLog, simulation: Simulation, filter: DiagramFilter): Diagram {
  const { until, visibleDuration, selectedItem } = filter;
  const known = narrowed(logViewAt(log, simulation, until), simulation, filter.focus);
  const asked = operationsOf(known, filter);
  const interventions = playedInterventions(simulation.scenario, simulation.played);
  const since = Math.max(0, log.since, until - REACH);
  const choice = selectMessages(known, filter);
  const loggedNotes = chooseNotes(known, filter);
  const moments: Micros[] = [
    ...asked.flatMap(({ invokedAt, finishedAt }) => [invokedAt, finishedAt]),
    ...loggedNotes.map(({ logged }) => logged.time),
    // Skip `invoke` interventions: their times are already included as operation times.
    ...interventions.flatMap(({ kind, at }) => (kind === 'invoke' ? [] : [at])),
  ];
  const stretches = stretchesOf(
    busyTimes(choice.drawnMessages, moments, until),
    until,
    visibleDuration,
    since,
  );
  const from = stretches[0]?.from ?? until;
  const { drawn, leftOut } = selectionSince(known, choice, from);
  const cones = selectedItem && conesOf(known, selectedItem);
  return {
    filter,
    stretches,
    messages: drawn.map((loggedMessage) =>
      toDiagramMessage(loggedMessage, cones ? cones.highlightOf(loggedMessage) : null),
    ),
    notes: momentsOf(loggedNotes, from).map(({ order, ...moment }) => ({
      ...moment,
      highlight: cones ? cones.highlightAt(moment.slot, order) : null,
    })),
    operations: asked.filter(({ outcome, finishedAt }) => outcome === null || finishedAt >= from),
    causalRanges: cones?.causalRanges ?? [],
    details: selectedItem && detailsOf(known, simulation.replicas.length, selectedItem),
    leftOut,
  };
}

function operationsOf(
  { operationsOfClients }: RecordedRun,
  filter: DiagramFilter,
): OperationRecord[] {
  const { clientIndices, onlyOperation, onlyEndpoint } = filter;
  return operationsOfClients(clientIndices).filter(
    ({ id, client }) =>
      (onlyOperation === 0 || onlyOperation === id) &&
      (onlyEndpoint === null || onlyEndpoint >= 0 || onlyEndpoint === -1 - client),
  );
}

function busyTimes(
  drawn: readonly LoggedMessage[],
  moments: readonly Micros[],
  until: Micros,
): Busy[] {
  const ways = drawn.map(({ flight: { sentAt, dueAt }, endedAt }): Busy => {
    // A message counts as activity only until it is due to arrive. Time spent waiting at a paused replica is idle.
    return [sentAt, Math.min(endedAt, Math.max(sentAt, dueAt), until)];
  });
  const known = moments.filter((at) => at >= 0 && at <= until);
  return [...ways, ...known.map((at): Busy => [at, at])];
}

const hopOf = (loggedMessage: LoggedMessage): CausalHop => ({
  from: loggedMessage.flight.from,
  to: loggedMessage.flight.to,
  sent: sentSpot(loggedMessage),
  delivered: reached(loggedMessage) ? takenSpot(loggedMessage) : null,
});
const sentSpot = ({ sendOrder, flight }: LoggedMessage): EventPosition => ({
  eventIndex: sendOrder,
  at: flight.sentAt,
});
const takenSpot = ({ endOrder, endedAt }: LoggedMessage): EventPosition => ({
  eventIndex: endOrder,
  at: endedAt,
});

interface CausalCones {
  readonly highlightOf: (loggedMessage: LoggedMessage) => CausalHighlight;
  /** Whether an event is in the selection's causal past or future. `line` is its row, `place` its index. */
  readonly highlightAt: (line: number, place: number) => CausalHighlight;
  readonly causalRanges: readonly CausalRange[];
}

/** Returns the causal past and future of the selected diagram item, or null if that item is not in the log. */
function conesOf(known: RecordedRun, chosen: DiagramSelection): CausalCones | null {
  const ends = endsOf(known, chosen);
  if (!ends) return null;
  const hops = known.messages.map(hopOf);
  const past: Cone = ends.first ? pastOf(hops, ends.first.endpoint, ends.first.spot) : new Map();
  const future: Cone = ends.last ? futureOf(hops, ends.last.endpoint, ends.last.spot) : new Map();
  const lines = new Set([...past.keys(), ...future.keys()]);
  return {
    highlightOf: (loggedMessage) => {
      if (ends.selectedMessageIds.has(loggedMessage.flight.id)) return 'own';
      const hop = hopOf(loggedMessage);
      if (inPast(past, hop)) return 'past';
      return inFuture(future, hop) ? 'future' : null;
    },
    highlightAt: (line, place) => {
      if (place <= (past.get(line)?.eventIndex ?? -1)) return 'past';
      return place >= (future.get(line)?.eventIndex ?? Infinity) ? 'future' : null;
    },
    causalRanges: [...lines].map((endpoint) => ({
      endpoint,
      pastUntil: past.get(endpoint)?.at ?? null,
      futureFrom: future.get(endpoint)?.at ?? null,
    })),
  };
}

interface SelectionEnd {
  readonly endpoint: number;
  readonly spot: EventPosition;
}

interface SelectionEnds {
  /** The first and last events of the item selected in the diagram. Each is null if it has not happened yet. */
  readonly first: SelectionEnd | null;
  readonly last: SelectionEnd | null;
  /** Ids of the selected messages: all messages of an operation, or one message and its chain of causes. */
  readonly selectedMessageIds: ReadonlySet<number>;
}

function endsOf(known: RecordedRun, chosen: DiagramSelection): SelectionEnds | null {
  switch (chosen.kind) {
    case 'message': {
      const loggedMessage = known.messageById(chosen.id);
      if (!loggedMessage) return null;
      const selectedMessageIds = new Set([chosen.id]);
      for (let { causedBy } = loggedMessage; causedBy !== null;) {
        selectedMessageIds.add(causedBy);
        causedBy = known.messageById(causedBy)?.causedBy ?? null;
      }
      const { from, to } = loggedMessage.flight;
      return {
        first: { endpoint: from, spot: sentSpot(loggedMessage) },
        last: reached(loggedMessage) ? { endpoint: to, spot: takenSpot(loggedMessage) } : null,
        selectedMessageIds,
      };
    }
    case 'operation': {
      const all = known.messages.filter(({ flight }) => flight.serves === chosen.id);
      const asked = all.find(({ flight }) => flight.from < 0);
      const reply = all.findLast((each) => each.flight.to < 0 && reached(each));
      return {
        first: asked ? { endpoint: asked.flight.from, spot: sentSpot(asked) } : null,
        last: reply ? { endpoint: reply.flight.to, spot: takenSpot(reply) } : null,
        selectedMessageIds: new Set(all.map(({ flight }) => flight.id)),
      };
    }
    case 'note': {
      const logged = known.notes.find((note) => matchesNoteName(chosen.noteName, note));
      if (!logged) return null;
      const end = { endpoint: logged.slot, spot: { eventIndex: logged.order, at: logged.time } };
      return { first: end, last: end, selectedMessageIds: new Set() };
    }
  }
}

function detailsOf(
  known: RecordedRun,
  slots: number,
  chosen: DiagramSelection,
): MarkDetails | null {
  switch (chosen.kind) {
    case 'message': {
      const loggedMessage = known.messageById(chosen.id);
      return loggedMessage ? diagramMessageDetails(known, slots, loggedMessage) : null;
    }
    case 'operation': {
      const operation = known.operation(chosen.id);
      return operation ? { kind: 'operation', operation } : null;
    }
    case 'note': {
      const loggedNotes = known.notes.filter((note) => matchesNoteName(chosen.noteName, note));
      const lines = loggedNotes.map((note) => lineOfNote(note, known.operation));
      return lines.length === 0
        ? null
        : { kind: 'note', note: { ...chosen.noteName, lines, highlight: 'own' } };
    }
  }
}
