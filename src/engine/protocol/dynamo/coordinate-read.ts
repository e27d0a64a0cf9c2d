/**
 * The read phase of a Dynamo coordinator. The coordinator asks the key's replicas for their
 * versions. By default it asks only as many replicas as the read consistency level needs. It takes
 * the newest version among the answers, and repairs the replicas that returned an older version.
 *
 * With blocking read repair, the client's reply waits until a read quorum holds the newest version.
 * Otherwise the reply is sent first, and late answers can still trigger repairs. An update or
 * compare-and-set continues with a write phase (coordinate-write.ts).
 */
import { withItemAppended } from '../../model.ts';
import type { OperationId, ReplicaId, Reply, Request, Value } from '../../model.ts';
import { localStalenessBound } from './staleness-bounds.ts';
import { dynamoAssertions } from './assertions.ts';
import { startWrite } from './coordinate-write.ts';
import { scheduleHedge, cancelHedge } from './hedging.ts';
import { findQuorumShortfall } from './levels.ts';
import { isCrdtVersion } from './crdt-versions.ts';
import { applyUpdateToVersion, applyUpdateToCrdt, newVersion } from './new-version.ts';
import { keyPlacementOf, regionLookupFor, replicasToContact } from './placement.ts';
import { findStaleReplicas, sendReadRepair } from './read-repair.ts';
import { scheduleSpeculativeRetry, onReadAnswered } from './speculation.ts';
import { isOwner, newestVersionOf, readableVersion } from './store.ts';
import { operationTimerName } from './timer-name.ts';
import type { CoordinatedOperation, DynamoMessage, DynamoStep } from './types.ts';

const NO_REPLICAS: readonly ReplicaId[] = [];

/**
 * A cache of lists that contain a single replica id, indexed by that id. The history stores which
 * replicas answered each read, so sharing the lists saves memory.
 */
const SINGLETON_LISTS: (readonly ReplicaId[])[] = [];
const singletonList = (replica: ReplicaId): readonly ReplicaId[] =>
  (SINGLETON_LISTS[replica] ??= [replica]);

type Reading = Extract<CoordinatedOperation, { kind: 'reading' }>;

/**
 * Applies an update of a CRDT to the local version, without reading from other replicas. Returns
 * false, and does nothing, if the key is not a CRDT or this replica does not own it.
 */
function tryLocalUpdate(step: DynamoStep, request: Request): boolean {
  const { state, config } = step;
  const newest = readableVersion(state, config, request.op.key);
  if (!isCrdtVersion(newest) || !isOwner(state, request.op.key, state.self)) return false;
  conclude(step, {
    request,
    startedAtWallClock: step.now,
    startedAt: step.monotonicNow,
    newest,
    stalenessBound: localStalenessBound(step),
    readFrom: singletonList(state.self),
  });
  return true;
}

export function startRead(step: DynamoStep, request: Request): void {
  const { state, config, out } = step;
  const { key } = request.op;
  if (config.localUpdates && request.op.f === 'update' && tryLocalUpdate(step, request)) return;
  const placement = keyPlacementOf(step, key);
  const { liveReplicas } = placement;
  const required = placement.required.read;
  const short = findQuorumShortfall(required, liveReplicas, regionLookupFor(config));
  if (short !== null) {
    out.note({ kind: 'unavailable', operation: request.id, key, phase: 'read', ...short });
    out.respond(request.id, {
      outcome: 'failed',
      why: 'no-quorum',
      answeredBy: [],
      gathered: short,
    });
    return;
  }
  const askedReplicas = replicasToContact(placement, config, 'read', request.id);
  out.note({
    kind: 'coordinated',
    operation: request.id,
    key,
    phase: 'read',
    asked: askedReplicas,
  });
  for (const replica of askedReplicas) {
    if (replica !== state.self) {
      out.send(replica, { kind: 'read-request', operation: request.id, key });
    }
  }
  if (askedReplicas.some((replica) => replica !== state.self)) {
    out.setTimer(operationTimerName(request.id), config.readTimeout, config.readTimeout);
  }
  const self = askedReplicas.includes(state.self)
    ? [
        {
          from: state.self,
          version: readableVersion(state, config, key),
          stalenessBound: localStalenessBound(step),
        },
      ]
    : [];
  onAnswers(step, {
    kind: 'reading',
    request,
    startedAtWallClock: step.now,
    startedAt: step.monotonicNow,
    askedReplicas,
    required,
    answers: self,
    hasReplied: false,
  });
  const isWaiting = state.coordinations.get(request.id)?.kind === 'reading';
  if (isWaiting && askedReplicas.length < liveReplicas.length)
    scheduleSpeculativeRetry(step, request.id);
  if (isWaiting) scheduleHedge(step, request.id);
}

export function onReadReply(
  step: DynamoStep,
  from: ReplicaId,
  {
    operation,
    version,
    age: stalenessBound = Infinity,
  }: Extract<DynamoMessage, { kind: 'read-reply' }>,
): void {
  const reading = step.state.coordinations.get(operation);
  if (reading?.kind !== 'reading') return;
  if (reading.answers.some((answer) => answer.from === from)) return;
  const answers = withItemAppended(reading.answers, { from, version, stalenessBound });
  const { kind, request, startedAtWallClock, startedAt, askedReplicas, required, hasReplied } =
    reading;
  onAnswers(step, {
    kind,
    request,
    startedAtWallClock,
    startedAt,
    askedReplicas,
    required,
    answers,
    hasReplied,
  });
}

function onAnswers(step: DynamoStep, reading: Reading): void {
  const { state, config } = step;
  const { request, startedAtWallClock, startedAt, askedReplicas, answers, hasReplied, required } =
    reading;
  const complete = answers.length === askedReplicas.length;
  if (hasReplied) {
    keepReading(step, reading, complete);
    repairStale(step, reading, 0);
    return;
  }
  const readFrom =
    answers.length === 1 ? singletonList(answers[0]!.from) : answers.map(({ from }) => from);
  if (findQuorumShortfall(required, readFrom, regionLookupFor(config)) !== null) {
    state.coordinations.set(request.id, reading);
    return;
  }
  dynamoAssertions.active?.gathered(step, 'read', required, readFrom);
  const versions = answers.map(({ version }) => version);
  const newest =
    config.bug === 'first-answer-wins' ? versions[0]! : newestVersionOf(versions, config);
  // Each answer has an upper bound on how stale its data is. The read returns the newest version
  // among the answers, so the smallest of those bounds applies to the result.
  const stalenessBound = answers.reduce(
    (least, answer) => Math.min(least, answer.stalenessBound),
    Infinity,
  );
  const isAwaited = config.readRepair === 'blocking' && config.bug !== 'repair-not-awaited';
  if (isAwaited) {
    const waitingFor = repairStale(step, reading, request.id);
    const upToDate = readFrom.filter((replica) => !waitingFor.includes(replica));
    if (findQuorumShortfall(required, upToDate, regionLookupFor(config)) !== null) {
      const kind = 'repairing';
      state.coordinations.set(request.id, {
        kind,
        request,
        startedAtWallClock,
        startedAt,
        required,
        newest,
        stalenessBound,
        readFrom,
        upToDate,
      });
      scheduleSpeculativeRetry(step, request.id);
      cancelHedge(step, request.id);
      scheduleHedge(step, request.id);
      return;
    }
  }
  const over = complete || request.op.f !== 'read';
  keepReading(step, over ? reading : { ...reading, hasReplied: true }, over);
  conclude(step, { request, startedAtWallClock, startedAt, newest, stalenessBound, readFrom });
  if (!isAwaited) repairStale(step, reading, 0);
}

function keepReading({ state, out }: DynamoStep, reading: Reading, complete: boolean): void {
  const { id } = reading.request;
  if (complete) {
    state.coordinations.delete(id);
    out.cancelTimer(operationTimerName(id));
  } else {
    state.coordinations.set(id, reading);
  }
}

/** Runs read repair on the key's stale replicas. Returns the replicas that were sent a repair message. */
function repairStale(
  step: DynamoStep,
  { answers, request }: Reading,
  waitingOperation: number,
): readonly ReplicaId[] {
  const { state, config } = step;
  if (config.readRepair === 'off' || answers.length === 1) return NO_REPLICAS;
  const { newest, stale } = findStaleReplicas(answers, config);
  const owners = stale.filter((replica) => isOwner(state, request.op.key, replica));
  return sendReadRepair(step, newest, owners, waitingOperation);
}

/**
 * Handles an acknowledgement of a blocking read repair. The read continues once the newest version
 * is on as many replicas as the read level requires.
 */
export function onReadRepairAck(step: DynamoStep, from: ReplicaId, operation: OperationId): void {
  const { state, config, out } = step;
  const repairing = state.coordinations.get(operation);
  if (repairing?.kind !== 'repairing' || repairing.upToDate.includes(from)) return;
  const upToDate = withItemAppended(repairing.upToDate, from);
  if (findQuorumShortfall(repairing.required, upToDate, regionLookupFor(config)) !== null) {
    state.coordinations.set(operation, { ...repairing, upToDate });
    return;
  }
  dynamoAssertions.active?.gathered(step, 'read', repairing.required, upToDate);
  state.coordinations.delete(operation);
  out.cancelTimer(operationTimerName(operation));
  conclude(step, repairing);
}

type Concluding = Pick<
  Extract<CoordinatedOperation, { kind: 'repairing' }>,
  'request' | 'startedAtWallClock' | 'startedAt' | 'newest' | 'stalenessBound' | 'readFrom'
>;

/** Continues an operation after its read phase, or fails it if the data exceeds the staleness limit. */
function conclude(
  step: DynamoStep,
  {
    request,
    startedAtWallClock,
    startedAt,
    newest,
    stalenessBound: boundAtStart,
    readFrom,
  }: Concluding,
): void {
  const { id, op } = request;
  onReadAnswered(step, id, startedAt);
  cancelHedge(step, id);
  const age = boundAtStart + step.monotonicNow - startedAt;
  if (age > step.config.maxAge) {
    return step.out.respond(id, { outcome: 'failed', why: 'too-old', answeredBy: readFrom });
  }
  // The injected bug `stamp-of-send-time` stamps the update with the time at which the request
  // arrived, before the read phase. The update may then be stamped earlier than the version that it
  // read.
  const late = step.config.bug === 'stamp-of-send-time' ? startedAtWallClock : null;
  const seen = newest.value;
  switch (op.f) {
    case 'read': {
      step.out.note({ kind: 'acknowledged', operation: id, key: op.key, by: readFrom });
      const reply = { outcome: 'ok', seen, answeredBy: readFrom } as const;
      return step.out.respond(
        id,
        step.config.reportsStaleness && age < Infinity ? { ...reply, age } : reply,
      );
    }
    case 'update': {
      const made = isCrdtVersion(newest)
        ? applyUpdateToCrdt(step, request, op, newest)
        : applyUpdateToVersion(step, request, op, newest, late);
      if (made === null) return decline(step, request, seen, readFrom);
      if ('why' in made)
        return step.out.respond(id, { outcome: 'failed', ...made, answeredBy: readFrom });
      return startWrite(step, made, readFrom);
    }
    case 'cas':
      // This compare-and-set is not atomic: another write may land between the comparison and this write.
      if (seen.id !== op.expected) {
        const reply = { outcome: 'failed', why: 'mismatch', seen, answeredBy: readFrom } as const;
        return step.out.respond(id, reply);
      }
      return startWrite(step, newVersion(step, request, { data: op.data }, newest, late), readFrom);
    case 'write':
      return startWrite(step, newVersion(step, request, { data: op.data }, null), []);
    default:
      op satisfies never;
  }
}

/** Declines a request and remembers the reply, so that a retry gets the same reply. */
function decline(
  { state, out }: DynamoStep,
  { id, client }: Request,
  seen: Value,
  readFrom: readonly ReplicaId[],
): void {
  const reply: Reply = { outcome: 'declined', why: 'insufficient', seen, answeredBy: readFrom };
  state.lastDeclined.set(client, { id, reply });
  out.respond(id, reply);
}
