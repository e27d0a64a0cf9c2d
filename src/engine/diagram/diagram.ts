/** Builds the space-time diagram of any run. */
import type { OperationRecord } from '../history/history.ts';
import { ANOMALY_OUTCOMES } from '../measure/outcomes/types.ts';
import type { HeldVersion, Micros, OperationId, ReplicaId } from '../model.ts';
import type { DynamoNote } from '../protocol/dynamo/notes.ts';
import { majorityOf } from '../quorum.ts';
import { electionMarks, messageMarks, noteMarks } from './event-marks.ts';
import { faultsOf } from './faults.ts';
import { inOrder, partiesOf } from './lanes.ts';
import type { Party } from './lanes.ts';
import { MAX_MESSAGES, candidaciesOf, endOf, isReply, kindOf } from './messages.ts';
import { ofRequests, requestsOfMessages } from './messages.ts';
import { ReplicaMarks } from './replica-marks.ts';
import type { PartyMark } from './replica-marks.ts';
import type { LoggedMessage } from './run-log.ts';
import { subjectOf } from './subject.ts';
import { traceOf } from './trace.ts';
import type { DiagramSource, Trace } from './trace.ts';
import type { Diagram, DiagramMark, DiagramMessage, DiagramQuery } from './types.ts';
import type { DiagramRequest, Standing } from './types.ts';
import { ancestryOf, shownValue } from './values.ts';

type Arrow = Omit<DiagramMessage, 'from' | 'to'> & { readonly from: Party; readonly to: Party };

/** The copies that a coordinator did not send, since it took their receivers for unreachable. */
function unsentIn({ notes, requests, simulation }: Trace, partyOf: (slot: number) => Party) {
  const { replicas, scenario } = simulation;
  return notes
    .flatMap(({ time, slot, note: any }) => {
      const note = any as DynamoNote;
      if (note.kind !== 'coordinated' || note.phase !== 'write') return [];
      const request = requests.find(({ id }) => id === note.operation);
      const owners = request ? simulation.replicaHosts(request.service, note.key) : [];
      return replicas
        .filter(
          ({ service, host }) =>
            service === replicas[slot]!.service && owners.includes(scenario.hosts[host]!.id),
        )
        .filter((one) => one.slot !== slot && !note.asked.includes(one.id))
        .map((one) => ({
          from: partyOf(slot),
          to: partyOf(one.slot),
          request: note.operation,
          time,
        }));
    })
    .map(({ time, ...arrow }, at): Arrow => ({
      ...arrow,
      id: -1 - at,
      kind: 'write',
      end: 'unsent',
      sentAt: time,
      endsAt: time,
    }));
}

function standingOf({ last, query }: Trace, { id, slots: [slot] }: Party): Standing | undefined {
  const state = last.inside(slot!) as
    | { role?: string; votedFor?: ReplicaId | null; votes: [] }
    | undefined;
  if (state?.votedFor === undefined) return undefined;
  const { hosts } = last.scenario.services[query.service]!;
  const [voters = hosts] = last.deciders(query.service, query.key, [id]);
  const [majority, isLeader] = [majorityOf(voters.length), state.role === 'leader'];
  return {
    votedFor: state.votedFor === null ? null : hosts[state.votedFor]!,
    // A leader stops counting at the majority.
    votes: isLeader ? majority : state.votes.length,
    majority,
    timeoutAt: isLeader ? null : (last.timer(slot!, 'election')?.deadline ?? null),
  };
}

class DiagramBuilder {
  private readonly trace: Trace;
  private readonly partyOf: ReturnType<typeof partiesOf>;
  private readonly writeOf: ReturnType<typeof ancestryOf>;
  private readonly replicas = new Map<Party, ReplicaMarks>();
  private readonly served: ReadonlyMap<number, OperationId>;

  constructor(trace: Trace) {
    const { simulation, requests, keys } = trace;
    this.trace = trace;
    this.partyOf = partiesOf(trace);
    this.writeOf = ancestryOf(
      simulation,
      requests.filter(({ op }) => op.f !== 'read'),
    );
    this.served = requestsOfMessages(trace);
    for (const { slot, service } of simulation.replicas) {
      const party = this.partyOf(slot);
      if (keys[service] && party.kind !== 'client' && !this.replicas.has(party))
        this.replicas.set(party, new ReplicaMarks(trace, party, this.writeOf));
    }
  }

  build(): Diagram {
    const { trace, partyOf, replicas } = this;
    const { requests, shows, simulation, query, from } = trace;
    const candidacies = [...replicas.keys()][0]?.kind === 'replica' ? candidaciesOf(trace) : [];
    const ofElections = candidacies.flatMap(({ messages, isDrawn }) => (isDrawn ? messages : []));
    const between = [...trace.messages.values()].filter(({ flight }) =>
      [flight.from, flight.to].every((end) =>
        end < 0 ? this.served.has(flight.id) : trace.keys[simulation.replicas[end]!.service],
      ),
    );
    const drawn = this.chosenOf(between, ofElections);
    const arrows = [...drawn.map((one) => this.arrowOf(one)), ...unsentIn(trace, partyOf)];
    const events = [
      ...messageMarks(trace, partyOf, drawn),
      ...noteMarks(trace, partyOf),
      ...electionMarks(trace, partyOf, candidacies),
      ...this.ignoredIn(drawn),
    ];
    const parties = inOrder(trace, partyOf, this.takingPart(arrows));
    const until = query.from === undefined ? this.lastEventOf(arrows, events) : trace.until;
    this.markAnswers(drawn, events, until);
    const { lanes, laneOf } = this.lanesOf(parties);
    const faults = faultsOf(trace, lanes, until);
    const isClient = (party: Party): boolean => party.kind === 'client';
    const positionOf = (party: Party, request = 0): number =>
      (isClient(party) ? laneOf.get(request) : undefined) ?? lanes.indexOf(party);
    const messages = arrows
      .map((one) => ({
        ...one,
        from: positionOf(one.from, one.request),
        to: positionOf(one.to, one.request),
        endsAt: one.end === 'waiting' ? until : one.endsAt,
      }))
      .filter((one) => one.from >= 0 && one.to >= 0 && one.sentAt <= until)
      .sort((a, b) => a.sentAt - b.sentAt);
    const own = [...replicas.values()].flatMap(({ marks }) => marks);
    const values = own.filter((one) => one.is === 'value');
    const marks = [...own, ...events].map(({ party, by: _, ...mark }): DiagramMark => {
      const lane = lanes.indexOf(party);
      if (mark.is !== 'stored') return { ...mark, lane };
      const {
        party: _party,
        by: _by,
        ...value
      } = values.find(({ version }) => version === mark.request) ?? ({} as never);
      return { ...mark, lane, value: 'key' in value ? value : null };
    });
    const ofFaults = faults.flatMap((fault): DiagramMark[] => {
      const { kind, lane, until: end } = fault;
      if (lane === null || kind === 'partition') return [];
      const restart =
        kind === 'crash' && end !== null ? [{ is: 'restarts', lane, at: end } as const] : [];
      return [{ is: 'fault', fault, lane, at: fault.from }, ...restart];
    });
    const distinct = new Map([...ofFaults, ...marks].map((one) => [JSON.stringify(one), one]));
    const isAnswered = requests.some(({ outcome }) => outcome === 'ok');
    return {
      from,
      until,
      lanes: lanes.map((party) => {
        const standing =
          shows.has('heartbeats') && party.kind === 'replica' && standingOf(trace, party);
        const states = replicas.get(party)?.states.filter(({ at }) => at <= until) ?? [];
        return { id: party.id, kind: party.kind, states, ...(standing && { standing }) };
      }),
      requests: requests.flatMap((one) =>
        laneOf.has(one.id) ? this.requestOf(one, laneOf.get(one.id)!) : [],
      ),
      messages,
      marks: [...distinct.values()]
        .filter(({ lane, at }) => lane >= 0 && at <= until)
        .sort((a, b) => a.at - b.at),
      faults,
      folded:
        between.filter(({ flight }) => flight.sentAt <= until).length -
        messages.filter(({ id }) => id >= 0).length,
      isLinearizable: shows.has('verdict') && isAnswered ? trace.judge.violations.size === 0 : null,
    };
  }

  private chosenOf(all: readonly LoggedMessage[], ofElections: readonly LoggedMessage[]) {
    const { trace, partyOf } = this;
    const { shows, query } = trace;
    const wanted = new Set<number | null | undefined>([
      ...ofRequests(trace, this.served),
      ...ofElections.map(({ flight }) => flight.id),
      ...(query.keeps ?? []),
      ...[...this.replicas.values()].flatMap(({ marks }) => marks.map(({ by }) => by)),
    ]);
    const isWanted = ({ flight }: LoggedMessage): boolean =>
      shows.has('all') ||
      wanted.has(flight.id) ||
      (shows.has('heartbeats') && flight.kind === 'append-entries');
    return all
      .filter((one) => isWanted(one) && partyOf(one.flight.from) !== partyOf(one.flight.to))
      .slice(0, MAX_MESSAGES);
  }

  private arrowOf(message: LoggedMessage): Arrow {
    const { flight, endedAt } = message;
    const request = this.served.get(flight.id) ?? 0;
    return {
      id: flight.id,
      from: this.partyOf(flight.from),
      to: this.partyOf(flight.to),
      kind: kindOf(this.trace, flight, request),
      request,
      sentAt: flight.sentAt,
      end: endOf(message),
      endsAt: endedAt === Infinity ? flight.dueAt : endedAt,
    };
  }

  /** A copy that arrives and loses to the version that is there, by last write wins. */
  private ignoredIn(drawn: readonly LoggedMessage[]): PartyMark[] {
    return drawn.flatMap(({ flight, endedAt: at }) => {
      const { version } = flight.payload as { readonly version?: HeldVersion };
      if (flight.status !== 'delivered' || flight.kind !== 'copy' || !version || version.merged)
        return [];
      const party = this.partyOf(flight.to);
      const { owner } = flight.payload as { readonly owner: ReplicaId };
      const held = this.replicas.get(party)?.changeAt(at)?.held ?? [];
      const isIgnored =
        this.served.has(flight.id) &&
        owner === this.trace.simulation.replicas[flight.to]!.id &&
        !held.some(
          ({ id }) =>
            id === version.value.id || this.writeOf(id) === this.writeOf(version.value.id),
        );
      return isIgnored ? { is: 'ignores', party, at } : [];
    });
  }

  private takingPart(arrows: readonly Arrow[]): Party[] {
    const { simulation, requests, query } = this.trace;
    const ends = [
      ...requests.map(({ client }) => this.partyOf(-1 - client)),
      ...arrows.flatMap(({ from, to }) => [from, to]),
    ];
    const service = requests[0]?.service ?? query.service;
    const owners = simulation.replicaHosts(service, requests[0]?.op.key ?? query.key);
    // A scene is about all of its few replicas. So is a request that nobody was asked for, since it was refused at once.
    const isAboutAll =
      query.from !== undefined || requests.every(({ outcome }) => outcome !== 'ok');
    const rest = [...this.replicas.keys()].filter(({ id }) => isAboutAll && owners.includes(id));
    return [...new Set([...ends, ...rest])];
  }

  private lastEventOf(arrows: readonly Arrow[], events: readonly PartyMark[]): Micros {
    const { requests, judge, from, until } = this.trace;
    const own = [...this.replicas.values()].flatMap(({ marks }) => marks);
    const times = [
      ...requests.map((one) => judge.endOf(one)),
      ...arrows.map(({ endsAt, end }) => (end === 'waiting' ? until : endsAt)),
      ...[...own, ...events].map(({ at }) => at),
    ];
    return Math.min(until, Math.max(from, ...times));
  }

  /** A replica shows its value where it answers with it, and its log where it stands or votes. */
  private markAnswers(
    drawn: readonly LoggedMessage[],
    events: readonly PartyMark[],
    until: Micros,
  ): void {
    const { requests, shows, from } = this.trace;
    for (const { flight, endedAt } of drawn) {
      const request = requests.find(({ id }) => id === this.served.get(flight.id));
      const [sender, receiver] = [flight.from, flight.to].map((end) =>
        this.replicas.get(this.partyOf(end)),
      );
      const { op, outcome, reply } = request ?? {};
      if (flight.messageClass === 'vote' && shows.has('logs')) sender?.markLog(flight.sentAt);
      if (!op || this.partyOf(Math.max(flight.from, flight.to)).kind === 'service') continue;
      const replica = this.trace.simulation.replicas[flight.from];
      const isSource = flight.to < 0 && outcome === 'ok' && reply?.answeredBy.includes(replica!.id);
      // A coordinator answers with the newest of several values, which need not be its own.
      if (
        flight.kind.endsWith('read-reply') ||
        (isSource && op.f === 'read' && reply!.answeredBy.length === 1)
      )
        sender?.repeat(flight.sentAt, op.f === 'read', flight.from, op.key);
      else if (flight.from < 0 && flight.status === 'delivered' && !isReply(flight))
        receiver?.repeat(endedAt, false, flight.to, op.key);
    }
    for (const [party, replica] of this.replicas) {
      if (shows.has('end') || shows.has('values')) replica.repeat(until, true);
      if (!shows.has('logs') || party.kind !== 'replica') continue;
      if (!events.some(({ is }) => is === 'stands')) replica.markLog(from);
      replica.markLog(until);
    }
  }

  /** A client that asks again before it has an answer gets a further lane. */
  private lanesOf(parties: readonly Party[]) {
    const { requests, judge } = this.trace;
    const lanes: Party[] = [];
    const laneOf = new Map<OperationId, number>();
    for (const party of parties) {
      const busyUntil: Micros[] = [];
      for (const request of requests.filter(({ client }) => this.partyOf(-1 - client) === party)) {
        const free = busyUntil.findIndex((end) => end <= request.invokedAt);
        const row = free < 0 ? busyUntil.length : free;
        busyUntil[row] = request.outcome ? judge.endOf(request) : Infinity;
        laneOf.set(request.id, lanes.length + row);
      }
      lanes.push(...Array.from({ length: Math.max(1, busyUntil.length) }, () => party));
    }
    return { lanes, laneOf };
  }

  private requestOf(record: OperationRecord, lane: number): DiagramRequest {
    const { simulation, judge, requests, messages, shows } = this.trace;
    const { id, service, op, seen, outcome, invokedAt } = record;
    const anomaly =
      (outcome && ANOMALY_OUTCOMES.find((one) => one === judge.outcome(record))) ?? null;
    const proof = judge.violations.get(id)?.operations ?? [];
    const [after] = requests
      .filter((one) => proof.includes(one.id) && one.op.f === 'read' && one.outcome === 'ok')
      .filter(({ finishedAt }) => op.f === 'read' && finishedAt <= invokedAt)
      .sort((a, b) => b.finishedAt - a.finishedAt);
    const copy = shows.has('stamps')
      ? [...messages.values()]
          .map(({ flight }) => (flight.payload as { readonly version?: HeldVersion }).version)
          .find((version) => version?.value?.id === id)
      : undefined;
    return {
      record,
      lane,
      anomaly,
      seen: seen ? shownValue(simulation, service, op.key, seen) : null,
      write: this.writeOf(op.f === 'read' ? (seen?.id ?? 0) : id) ?? 0,
      stamp: copy?.stamp[0] ?? null,
      after: after?.id ?? null,
    };
  }
}

export const recordTrace = (source: DiagramSource, query: DiagramQuery): Trace =>
  traceOf(source, query, subjectOf(source.simulation, query));

export const diagramOfTrace = (trace: Trace): Diagram => new DiagramBuilder(trace).build();

export const diagramOf = (source: DiagramSource, query: DiagramQuery): Diagram =>
  diagramOfTrace(recordTrace(source, query));
