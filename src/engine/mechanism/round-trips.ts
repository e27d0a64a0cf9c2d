/** Replays one request to find which replicas it asked, and when each answered. */
import type { OperationRecord } from '../history/history.ts';
import type { Flight } from '../kernel/ports.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { latestPartitionOf, regionOf, replicasOf, hostOf } from './source.ts';
import type { MechanismSource } from './source.ts';

/** Times count from the request's start. */
interface RoundTrip {
  readonly from: Micros;
  readonly to: Micros;
  /** `late`: the client was answered without it. */
  readonly state: 'answered' | 'late' | 'waiting' | 'unreachable';
}

export interface ReplicaLane {
  readonly host: string;
  readonly region: string;
  readonly trips: readonly RoundTrip[];
  /** Of the last round before the client was answered. */
  readonly state: RoundTrip['state'] | 'notAsked';
}

/** Bounds on the replay of one request, and on what is drawn of it. */
const MAX_TRACED: Micros = 5 * SECOND;
const AFTER_ANSWER: Micros = 200_000;
const MAX_TRIPS = 8;

/** The messages between replicas for `record`, and its reply. Each call replays only the time that is new. */
function messagesOf(
  { simulation, replay, cached }: MechanismSource,
  record: OperationRecord,
): Flight[] {
  const { id, invokedAt, finishedAt, outcome } = record;
  const { past, flights, causes } = cached(`messages ${id}`, () => ({
    past: replay.simulationAt(invokedAt),
    flights: new Map<number, Flight>(),
    causes: new Set<number>(),
  }));
  const end = Math.min(
    simulation.now,
    invokedAt + MAX_TRACED,
    outcome ? finishedAt + AFTER_ANSWER : Infinity,
  );
  while (past.now < end) {
    replay.advance(past, Math.min(end, Math.max(past.now + 1, past.nextAt())));
    for (const flight of past.flights(1)) {
      // Raft may send a write in a batch that is named after another request.
      const isBatch = flight.kind === 'append-entries' && flight.carries.includes(id);
      const isBatchReply = flight.kind === 'append-entries-reply' && causes.has(flight.cause);
      if (isBatch) causes.add(flight.cause);
      if (flight.serves === id || isBatch || isBatchReply) flights.set(flight.id, { ...flight });
    }
  }
  return [...flights.values()].filter(({ sentAt, from }) => from >= 0 && sentAt <= end);
}

const isReply = ({ messageClass, kind }: Flight): boolean =>
  messageClass === 'answer' || /-(reply|ack)$/.test(kind);
const isForward = ({ kind }: Flight): boolean => kind === 'forward' || kind === 'pass-on';

export function replicaLanes(source: MechanismSource, record: OperationRecord): ReplicaLane[] {
  const { simulation } = source;
  const { now } = simulation;
  const { invokedAt, service, outcome } = record;
  const messages = messagesOf(source, record);
  const replicas = replicasOf(simulation, service);
  const entry = hostOf(simulation, record);
  const coordinator =
    messages.findLast((one) => isForward(one) && !one.death)?.to ?? replicas.get(entry)!.slot;
  const sent = messages.filter(({ from }) => from === coordinator);
  const decidedAt =
    sent.find((one) => one.to < 0 || (isReply(one) && one.to !== coordinator))?.sentAt ?? Infinity;
  const outgoing = sent.filter((one) => one.to >= 0 && !isReply(one));
  const lastRound = outgoing.findLast(({ sentAt }) => sentAt < decidedAt)?.kind;
  // Copies that leave with the answer are drawn as late. A repeat of the last round only announces the commit.
  const questions = outgoing.filter(
    ({ sentAt, kind }) => sentAt < decidedAt || (sentAt === decidedAt && kind !== lastRound),
  );
  const tripOf = (question: Flight): RoundTrip => {
    const reply = messages.find(
      (one) =>
        one.from === question.to &&
        one.to === coordinator &&
        isReply(one) &&
        one.sentAt >= question.dueAt,
    );
    const diedAt = (question.death ?? reply?.death)?.at ?? Infinity;
    const end = Math.min(diedAt, reply?.dueAt ?? (outcome ? record.finishedAt : Infinity));
    const times = { from: question.sentAt - invokedAt, to: Math.min(end, now) - invokedAt };
    if (diedAt <= now) return { ...times, state: 'unreachable' };
    if (reply && end <= Math.min(now, decidedAt)) return { ...times, state: 'answered' };
    return { ...times, state: decidedAt <= now || outcome ? 'late' : 'waiting' };
  };
  const partition = latestPartitionOf(simulation);
  const wasSplit =
    partition && partition.since <= invokedAt && invokedAt < (partition.until ?? Infinity);
  const side = wasSplit ? partition.sides.find(({ hosts }) => hosts.includes(entry)) : undefined;
  return simulation
    .keepers(service, record.op.key)
    .toSorted((a, b) => replicas.get(a)!.id - replicas.get(b)!.id)
    .map((host) => {
      const { slot } = replicas.get(host)!;
      const own = questions.filter(({ to }) => to === slot).slice(-MAX_TRIPS);
      const trips = own.map(tripOf);
      const last = own.findLastIndex(({ kind }) => kind === lastRound);
      const ownAt = questions.findLast(({ kind }) => kind === lastRound)?.sentAt ?? decidedAt;
      // The coordinator asks itself without a message.
      if (
        slot === coordinator &&
        own.length === 0 &&
        ownAt <= now &&
        (outcome !== 'failed' || questions.length > 0)
      )
        trips.push({ from: ownAt - invokedAt, to: ownAt - invokedAt, state: 'answered' });
      const silent = side && !side.hosts.includes(host) ? 'unreachable' : 'notAsked';
      return {
        host,
        region: regionOf(simulation, host),
        trips,
        state: trips.at(last)?.state ?? silent,
      };
    });
}
