/** Replays one request to find which replicas it asked, and when each answered. */
import type { OperationRecord } from '../history/history.ts';
import type { Flight } from '../kernel/ports.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { latestPartitionOf, regionOf, replicasOf, hostOf } from './source.ts';
import type { MechanismSource } from './source.ts';

/** One exchange between the coordinator and the replicas. Times count from the request's start. */
interface Round {
  readonly kind: 'prepare' | 'read' | 'write' | 'commit';
  readonly from: Micros;
  readonly to: Micros;
}

interface ReplicaAnswer {
  readonly host: string;
  readonly region: string;
  /** In the last round before the client was answered. `late`: the client was answered without it. */
  readonly state: 'answered' | 'late' | 'waiting' | 'unreachable' | 'notAsked';
}

export interface RoundTrips {
  readonly rounds: readonly Round[];
  readonly replicas: readonly ReplicaAnswer[];
  /** The hosts that Paxos asked for a turn. */
  readonly askedForTurn?: readonly string[];
}

const ROUND_KINDS: Readonly<Record<string, Round['kind']>> = {
  'paxos-prepare': 'prepare',
  'paxos-read': 'read',
  'paxos-commit': 'commit',
  'read-request': 'read',
  'read-repair': 'write',
};

/** Bounds on the replay of one request, and on what is drawn of it. */
const MAX_TRACED: Micros = 5 * SECOND;
const AFTER_ANSWER: Micros = 200_000;
const MAX_ROUNDS = 12;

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

/** A round lasts until the coordinator sends another kind of message, or until `end`. */
function roundsOf(questions: readonly Flight[], record: OperationRecord, end: Micros): Round[] {
  const { op, outcome, invokedAt } = record;
  // A request that changes nothing sends its other messages only to confirm what it read.
  const otherwise = op.f === 'read' || outcome === 'declined' ? 'read' : 'write';
  return questions
    .filter(({ sentAt }) => sentAt < end)
    .map(({ kind, sentAt }) => ({ kind: ROUND_KINDS[kind] ?? otherwise, from: sentAt - invokedAt }))
    .toSorted((a, b) => a.from - b.from)
    .filter(({ kind }, at, all) => kind !== all[at - 1]?.kind)
    .map((round, at, all) => ({ ...round, to: all[at + 1]?.from ?? end - invokedAt }))
    .slice(-MAX_ROUNDS);
}

export function roundTripsOf(source: MechanismSource, record: OperationRecord): RoundTrips {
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
  const questions = outgoing.filter(({ sentAt }) => sentAt < decidedAt);
  const stateOf = (question: Flight): ReplicaAnswer['state'] => {
    const reply = messages.find(
      (one) =>
        one.from === question.to &&
        one.to === coordinator &&
        isReply(one) &&
        one.sentAt >= question.dueAt,
    );
    const diedAt = (question.death ?? reply?.death)?.at ?? Infinity;
    if (diedAt <= now) return 'unreachable';
    if (reply && reply.dueAt <= Math.min(now, decidedAt)) return 'answered';
    return decidedAt <= now || outcome ? 'late' : 'waiting';
  };
  const partition = latestPartitionOf(simulation);
  const wasSplit =
    partition && partition.since <= invokedAt && invokedAt < (partition.until ?? Infinity);
  const side = wasSplit ? partition.sides.find(({ hosts }) => hosts.includes(entry)) : undefined;
  const ownAt = questions.findLast(({ kind }) => kind === lastRound)?.sentAt ?? decidedAt;
  // The coordinator asks itself without a message.
  const hasAskedItself = ownAt <= now && (outcome !== 'failed' || questions.length > 0);
  const answerOf = (host: string): ReplicaAnswer['state'] => {
    const { slot } = replicas.get(host)!;
    const own = questions.filter(({ to }) => to === slot);
    const last = own.findLast(({ kind }) => kind === lastRound) ?? own.at(-1);
    if (last) return stateOf(last);
    if (slot === coordinator && hasAskedItself) return 'answered';
    return side && !side.hosts.includes(host) ? 'unreachable' : 'notAsked';
  };
  const prepared = questions.flatMap(({ kind, from, to }) =>
    ROUND_KINDS[kind] === 'prepare' ? [from, to] : [],
  );
  return {
    askedForTurn: [...replicas].flatMap(([host, { slot }]) =>
      prepared.includes(slot) ? host : [],
    ),
    rounds: roundsOf(questions, record, Math.min(decidedAt, outcome ? record.finishedAt : now)),
    replicas: simulation
      .replicaHosts(service, record.op.key)
      .toSorted((a, b) => replicas.get(a)!.id - replicas.get(b)!.id)
      .map((host) => ({ host, region: regionOf(simulation, host), state: answerOf(host) })),
  };
}
