/**
 * The write phase of a Dynamo coordinator. The coordinator sends the new version to the key's
 * replicas. It replies to the client once it has as many acknowledgements as the write consistency
 * level requires, and keeps waiting for the rest. For each replica that is down or does not
 * acknowledge in time, it stores a hint: a copy of the write to deliver later.
 */
import { withItemAppended } from '../../model.ts';
import type { OperationId, ReplicaId, Reply } from '../../model.ts';
import { trackUndelivered, markDelivered, tracksStaleness } from './staleness-bounds.ts';
import { dynamoAssertions } from './assertions.ts';
import { recordPeerConfirmation } from './confirmed.ts';
import { scheduleHedge } from './hedging.ts';
import { storeHintIfWithinWindow } from './hinted-handoff.ts';
import { isCrdtVersion } from './crdt-versions.ts';
import { findQuorumShortfall } from './levels.ts';
import { keyPlacementOf, regionLookupFor, replicasToContact } from './placement.ts';
import { applyVersion, storeHint } from './store.ts';
import { operationTimerName } from './timer-name.ts';
import type {
  CoordinatedOperation,
  KeyPlacement,
  DynamoStep,
  WriteTarget,
  DynamoVersion,
  PendingWrite,
} from './types.ts';

type Writing = Extract<CoordinatedOperation, { kind: 'writing' }>;

/**
 * Sends a new version to the key's replicas, or refuses the write at once if too few are reachable. For a
 * read-modify-write, `readFrom` lists the replicas that answered its read.
 */
export function startWrite(
  step: DynamoStep,
  version: DynamoVersion,
  readFrom: readonly ReplicaId[],
): void {
  const { state, config, out } = step;
  const { key, value } = version;
  const operation = value.id;
  const placement = keyPlacementOf(step, key);
  const {
    targets,
    ownersWithoutFallback,
    liveReplicas: asked,
  } = placedForWrite(step, placement, operation);
  const hinted = config.bug === 'hints-count-towards-quorum' ? ownersWithoutFallback : [];
  const required = placement.required.write;
  const countable = hinted.length === 0 ? asked : [...asked, ...hinted];
  const short = findQuorumShortfall(required, countable, regionLookupFor(config));
  if (short !== null) {
    out.note({ kind: 'unavailable', operation, key, phase: 'write', ...short });
    out.respond(operation, {
      outcome: 'failed',
      why: 'no-quorum',
      answeredBy: [],
      gathered: short,
    });
    return;
  }
  state.recentWrites.add(version);
  out.note({ kind: 'coordinated', operation, key, phase: 'write', asked });
  trackUndelivered(step, version);
  // Staleness tracking and CRDTs both assume that a replica has every write that it coordinated. If
  // either is in use, store the version locally before sending it.
  if (tracksStaleness(config) || isCrdtVersion(version)) applyVersion(step, version);
  // Send to the other replicas without waiting for the local disk, so that all disks work in parallel.
  for (const { replica, owner } of targets) {
    if (replica !== state.self) out.send(replica, { kind: 'copy', owner, version });
  }
  if (asked.some((replica) => replica !== state.self)) {
    out.setTimer(operationTimerName(operation), config.writeTimeout, config.writeTimeout);
  }
  const own = targets.find(({ replica }) => replica === state.self);
  if (own !== undefined) storeOrHint(step, own.owner, version);
  const acked = own === undefined ? hinted : [state.self].concat(hinted);
  const write = { version, readFrom, targets, required };
  onAcks(step, write, acked, false);
  if (config.hedgeAfter > 0 && !isEnough(step, write, acked)) scheduleHedge(step, operation);
  if (config.hintedHandoff)
    for (const owner of ownersWithoutFallback) storeHintIfWithinWindow(step, owner, version);
}

function placedForWrite(
  { config }: DynamoStep,
  placement: KeyPlacement,
  operation: OperationId,
): Pick<KeyPlacement, 'targets' | 'ownersWithoutFallback' | 'liveReplicas'> {
  if (config.writeFanout === 'all') return placement;
  const enough = replicasToContact(placement, config, 'write', operation);
  const targets = placement.targets.filter(({ replica }) => enough.includes(replica));
  return {
    targets,
    ownersWithoutFallback: [],
    liveReplicas: targets.map(({ replica }) => replica),
  };
}

function storeOrHint(step: DynamoStep, owner: ReplicaId, version: DynamoVersion): void {
  if (owner === step.state.self) applyVersion(step, version);
  else storeHint(step, owner, version);
}

/**
 * Handles a copy of a write that the coordinator `from` sent to this replica. `owner` is the
 * replica that the copy is meant for, which differs from this replica if it is acting as a
 * fallback.
 */
export function onReplicaWrite(
  step: DynamoStep,
  from: ReplicaId,
  owner: ReplicaId,
  version: DynamoVersion,
): void {
  const ack = { kind: 'copy-ack', operation: version.value.id } as const;
  if (step.config.bug === 'ack-before-apply') step.out.send(from, ack);
  storeOrHint(step, owner, version);
  if (step.config.bug !== 'ack-before-apply') step.out.send(from, ack);
}

export function onReplicaWriteAck(step: DynamoStep, from: ReplicaId, operation: OperationId): void {
  const writing = step.state.coordinations.get(operation);
  if (writing?.kind !== 'writing' || writing.acked.includes(from)) return;
  markDelivered(step, from, writing.write.version);
  recordPeerConfirmation(step, from, writing.write.version);
  onAcks(step, writing.write, withItemAppended(writing.acked, from), writing.hasReplied);
}

function onAcks(
  step: DynamoStep,
  write: PendingWrite,
  acked: readonly ReplicaId[],
  wasAnswered: boolean,
): void {
  const { state, out } = step;
  const { version, targets } = write;
  const { key, value } = version;
  const hasReplied = wasAnswered || isEnough(step, write, acked);
  if (hasReplied && !wasAnswered) {
    dynamoAssertions.active?.gathered(step, 'write', write.required, acked);
    out.note({ kind: 'acknowledged', operation: value.id, key, by: acked });
    out.respond(value.id, acknowledgement(write, acked));
  }
  if (acked.length >= targets.length && targets.every(({ replica }) => acked.includes(replica))) {
    state.coordinations.delete(value.id);
    out.cancelTimer(operationTimerName(value.id));
    return;
  }
  state.coordinations.set(value.id, { kind: 'writing', write, acked, hasReplied });
}

function isEnough(
  { state, config }: DynamoStep,
  { required }: PendingWrite,
  acked: readonly ReplicaId[],
): boolean {
  const twice = config.bug === 'coordinator-counts-twice' && acked.includes(state.self);
  const counted = twice ? [...acked, state.self] : acked;
  return findQuorumShortfall(required, counted, regionLookupFor(config)) === null;
}

function acknowledgement({ version, readFrom }: PendingWrite, acked: readonly ReplicaId[]): Reply {
  const { value, seen } = version;
  const { data } = value;
  const answeredBy = readFrom.length > 0 ? readFrom : acked;
  if (data === null) return { outcome: 'ok', answeredBy };
  const isNumber = value.is === undefined && value.mark === undefined;
  if (seen && isNumber) return { outcome: 'ok', data, answeredBy, seen };
  const { id: _, data: __, ...more } = value;
  return { outcome: 'ok', data, ...more, answeredBy, ...(seen && { seen }) };
}

/**
 * Handles a write's timeout. Stores hints for the replicas that did not acknowledge, and replies
 * `unknown` if the client has no reply yet.
 */
export function onWriteTimeout(step: DynamoStep, writing: Writing): void {
  const { state, config, out } = step;
  const { write, acked, hasReplied } = writing;
  const { version, targets } = write;
  const { key, value } = version;
  state.coordinations.delete(value.id);
  if (!hasReplied) {
    out.note({ kind: 'timed-out', operation: value.id, key, phase: 'write', answered: acked });
    const outcome = config.bug === 'time-out-called-refusal' ? 'failed' : 'unknown';
    out.respond(value.id, { outcome, why: 'timed-out', answeredBy: acked });
  }
  if (!config.hintedHandoff) return;
  for (const { owner } of targets.filter(isSilent(acked))) {
    if (owner !== state.self) storeHintIfWithinWindow(step, owner, version);
  }
}

const isSilent =
  (acked: readonly ReplicaId[]) =>
  ({ replica }: WriteTarget): boolean =>
    !acked.includes(replica);
