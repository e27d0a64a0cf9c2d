import { lineOfNote } from '../../engine/index.ts';
import type { Micros, OperationRecord, Simulation } from '../../engine/index.ts';
import { reached } from '../../formats/history/run-log.ts';
import type { Passage, RunLog } from '../../formats/history/run-log.ts';
import { selectMessages, selectionSince } from './select-messages.ts';
import { futureOf, inFuture, inPast, pastOf } from './cone.ts';
import type { Cone, CausalHop, Spot } from './cone.ts';
import { logViewAt, narrowed } from './known.ts';
import type { Known } from './known.ts';
import type {
  DiagramSelection,
  Lit,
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
  const { until, span, chosen } = filter;
  const known = narrowed(logViewAt(log, simulation, until), simulation, filter.shown);
  const asked = operationsOf(known, filter);
  const interventions = [...simulation.scenario.timeline, ...simulation.run.interventions];
  const since = Math.max(0, log.since, until - REACH);
  const choice = selectMessages(known, filter);
  const said = chooseNotes(known, filter);
  const moments: Micros[] = [
    ...asked.flatMap(({ invokedAt, finishedAt }) => [invokedAt, finishedAt]),
    ...said.map(({ logged }) => logged.time),
    // Skip `invoke` interventions: their times are already included as operation times.
    ...interventions.flatMap(({ kind, at }) => (kind === 'invoke' ? [] : [at])),
  ];
  const stretches = stretchesOf(busyTimes(choice.drawn, moments, until), until, span, since);
  const from = stretches[0]?.from ?? until;
  const { drawn, leftOut } = selectionSince(known, choice, from);
  const cones = chosen && conesOf(known, chosen);
  return {
    sight: filter,
    stretches,
    messages: drawn.map((passage) =>
      toDiagramMessage(passage, cones ? cones.litOf(passage) : null),
    ),
    notes: momentsOf(said, from).map(({ order, ...moment }) => ({
      ...moment,
      lit: cones ? cones.at(moment.slot, order) : null,
    })),
    operations: asked.filter(({ outcome, finishedAt }) => outcome === null || finishedAt >= from),
    reaches: cones?.reaches ?? [],
    details: chosen && detailsOf(known, simulation.replicas.length, chosen),
    leftOut,
  };
}

function operationsOf({ askedBy }: Known, filter: DiagramFilter): OperationRecord[] {
  const { people, operation, line } = filter;
  return askedBy(people).filter(
    ({ id, client }) =>
      (operation === 0 || operation === id) && (line === null || line >= 0 || line === -1 - client),
  );
}

function busyTimes(drawn: readonly Passage[], moments: readonly Micros[], until: Micros): Busy[] {
  const ways = drawn.map(({ flight: { sentAt, dueAt }, endedAt }): Busy => {
    // A message counts as activity only until it is due to arrive. Time spent waiting at a paused replica is idle.
    return [sentAt, Math.min(endedAt, Math.max(sentAt, dueAt), until)];
  });
  const known = moments.filter((at) => at >= 0 && at <= until);
  return [...ways, ...known.map((at): Busy => [at, at])];
}

const hopOf = (passage: Passage): CausalHop => ({
  from: passage.flight.from,
  to: passage.flight.to,
  sent: sentSpot(passage),
  taken: reached(passage) ? takenSpot(passage) : null,
});
const sentSpot = ({ sendOrder, flight }: Passage): Spot => ({
  place: sendOrder,
  at: flight.sentAt,
});
const takenSpot = ({ endOrder, endedAt }: Passage): Spot => ({ place: endOrder, at: endedAt });

interface Cones {
  readonly litOf: (passage: Passage) => Lit;
  /** Whether an event is in the selection's causal past or future. `line` is its row, `place` its index. */
  readonly at: (line: number, place: number) => Lit;
  readonly reaches: readonly CausalRange[];
}

/** Returns the causal past and future of the selected diagram item, or null if that item is not in the log. */
function conesOf(known: Known, chosen: DiagramSelection): Cones | null {
  const ends = endsOf(known, chosen);
  if (!ends) return null;
  const hops = known.passages.map(hopOf);
  const past: Cone = ends.first ? pastOf(hops, ends.first.line, ends.first.spot) : new Map();
  const future: Cone = ends.last ? futureOf(hops, ends.last.line, ends.last.spot) : new Map();
  const lines = new Set([...past.keys(), ...future.keys()]);
  return {
    litOf: (passage) => {
      if (ends.own.has(passage.flight.id)) return 'own';
      const hop = hopOf(passage);
      if (inPast(past, hop)) return 'past';
      return inFuture(future, hop) ? 'future' : null;
    },
    at: (line, place) => {
      if (place <= (past.get(line)?.place ?? -1)) return 'past';
      return place >= (future.get(line)?.place ?? Infinity) ? 'future' : null;
    },
    reaches: [...lines].map((line) => ({
      line,
      past: past.get(line)?.at ?? null,
      future: future.get(line)?.at ?? null,
    })),
  };
}

interface End {
  readonly line: number;
  readonly spot: Spot;
}

interface Ends {
  /** The first and last events of the item selected in the diagram. Each is null if it has not happened yet. */
  readonly first: End | null;
  readonly last: End | null;
  /** Ids of the selected messages: all messages of an operation, or one message and its chain of causes. */
  readonly own: ReadonlySet<number>;
}

function endsOf(known: Known, chosen: DiagramSelection): Ends | null {
  switch (chosen.kind) {
    case 'message': {
      const passage = known.passage(chosen.id);
      if (!passage) return null;
      const own = new Set([chosen.id]);
      for (let { causedBy } = passage; causedBy !== null;) {
        own.add(causedBy);
        causedBy = known.passage(causedBy)?.causedBy ?? null;
      }
      const { from, to } = passage.flight;
      return {
        first: { line: from, spot: sentSpot(passage) },
        last: reached(passage) ? { line: to, spot: takenSpot(passage) } : null,
        own,
      };
    }
    case 'operation': {
      const all = known.passages.filter(({ flight }) => flight.serves === chosen.id);
      const asked = all.find(({ flight }) => flight.from < 0);
      const reply = all.findLast((each) => each.flight.to < 0 && reached(each));
      return {
        first: asked ? { line: asked.flight.from, spot: sentSpot(asked) } : null,
        last: reply ? { line: reply.flight.to, spot: takenSpot(reply) } : null,
        own: new Set(all.map(({ flight }) => flight.id)),
      };
    }
    case 'note': {
      const logged = known.notes.find((note) => matchesNoteName(chosen.of, note));
      if (!logged) return null;
      const end = { line: logged.slot, spot: { place: logged.order, at: logged.time } };
      return { first: end, last: end, own: new Set() };
    }
  }
}

function detailsOf(known: Known, slots: number, chosen: DiagramSelection): MarkDetails | null {
  switch (chosen.kind) {
    case 'message': {
      const passage = known.passage(chosen.id);
      return passage ? diagramMessageDetails(known, slots, passage) : null;
    }
    case 'operation': {
      const operation = known.operation(chosen.id);
      return operation ? { kind: 'operation', operation } : null;
    }
    case 'note': {
      const said = known.notes.filter((note) => matchesNoteName(chosen.of, note));
      const lines = said.map((note) => lineOfNote(note, known.operation));
      return lines.length === 0
        ? null
        : { kind: 'note', note: { ...chosen.of, lines, lit: 'own' } };
    }
  }
}
