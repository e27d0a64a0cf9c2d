import { recordBase } from '../../causality/provenance.ts';
import type { Stamp } from '../../causality/stamp.ts';
import {
  EMPTY_VERSION_VECTOR,
  advanceVector,
  joinVectors,
} from '../../causality/version-vector.ts';
import type { ChangeContext, ExceededLimit } from '../../datatypes/record.ts';
import { hasOnlyData, asSmallInteger } from '../../model.ts';
import type { Content, Micros, Operation, Request } from '../../model.ts';
import { dynamoAssertions } from './assertions.ts';
import { peerContentsOf } from './confirmed.ts';
import { withLocalChange, joinCrdtVersions } from './crdt-versions.ts';
import type { CrdtVersion } from './crdt-versions.ts';
import { storedVersion } from './store.ts';
import type { DynamoStep, DynamoVersion } from './types.ts';

/**
 * Creates the new version for a write. `base` is the version that was read beforehand, or null for
 * a blind write. `fixedTime`, if not null, is used as the timestamp.
 */
export function newVersion(
  step: DynamoStep,
  request: Request,
  content: Content,
  base: DynamoVersion | null,
  fixedTime: Micros | null = null,
): DynamoVersion {
  const { state } = step;
  const { key } = request.op;
  const stamp: Stamp =
    fixedTime === null ? nextStamp(step, request, base) : [fixedTime, state.self];
  dynamoAssertions.active?.stamped(step, base, stamp);
  const held = joinVectors(
    state.contexts.get(key) ?? EMPTY_VERSION_VECTOR,
    base?.vector ?? EMPTY_VERSION_VECTOR,
  );
  // This replica's counter in the version vector must always increase, and is normally just the
  // timestamp. With `volatileTimestamps`, a timestamp can be lower than an earlier one, so keep the
  // counter above its previous value.
  const counter = step.config.volatileTimestamps
    ? Math.max(stamp[0], (held[state.self] ?? 0) + 1)
    : stamp[0];
  return {
    key,
    value: hasOnlyData(content)
      ? { id: request.id, data: content.data }
      : { id: request.id, ...content },
    stamp,
    vector: advanceVector(held, state.self, counter),
    seen: base?.value ?? null,
  };
}

type Update = Extract<Operation, { f: 'update' }>;

function changeContext(
  { state, config, now }: DynamoStep,
  { id, client, shown }: Request,
): ChangeContext {
  const at = { id, replica: state.self, replicaCount: config.members.length, client, now };
  return shown ? { ...at, shown } : at;
}

/**
 * Applies an update to `read`, the version that the coordinator read, and returns the new version.
 * Returns an `ExceededLimit` object if the update would exceed a limit, or null if the update is
 * declined.
 */
export function applyUpdateToVersion(
  step: DynamoStep,
  request: Request,
  { key, change }: Update,
  read: DynamoVersion,
  fixedTime: Micros | null,
): DynamoVersion | ExceededLimit | null {
  const { change: changing, limited } = step.config.kindOf(key);
  const content = changing(read.value, change, changeContext(step, request));
  if (!content) return limited?.(read.value, change) ?? null;
  const version = newVersion(step, request, content, read, fixedTime);
  recordBase(version.value, read.value);
  return version;
}

/** Applies an update to a CRDT, after merging `read` with the local version so that no change is lost. */
export function applyUpdateToCrdt(
  step: DynamoStep,
  request: Request,
  { key, change }: Update,
  read: CrdtVersion,
): CrdtVersion | ExceededLimit | null {
  const { state, config } = step;
  const base = joinCrdtVersions(read, storedVersion(state, config, key) as CrdtVersion, config);
  const { change: changing, join: joining, limited, needsOthers } = config.kindOf(key);
  // `request.shown` is the CRDT state that the client has already seen. It may not have reached
  // this replica yet, so merge it in.
  const { shown } = request;
  const known = shown ? joining!(base.value, shown) : base.value;
  const at = {
    ...changeContext(step, request),
    ...(needsOthers && { others: peerContentsOf(step, key) }),
  };
  const content = changing(known, change, at);
  if (!content) return limited?.(known, change) ?? null;
  return withLocalChange(base, request, content, state.self, nextStamp(step, request, base));
}

/**
 * Returns the timestamp for a new write. It is later than every timestamp that this replica has
 * issued. It is normally also later than the key's known versions, so that clock skew cannot make
 * the write lose to them. This second rule is dropped if `rawTimestamps` is set or
 * `timestampSource` is `client`.
 */
function nextStamp(
  { state, config, now }: DynamoStep,
  request: Request,
  base: DynamoVersion | null,
): Stamp {
  const own = Math.max(now, state.lastStamp + 1);
  if (config.timestampSource === 'client' || config.rawTimestamps) {
    state.lastStamp = own;
    return [asSmallInteger(own), config.timestampSource === 'client' ? request.client : state.self];
  }
  const held = storedVersion(state, config, request.op.key).stamp[0];
  state.lastStamp = Math.max(own, held + 1, (base?.stamp[0] ?? 0) + 1);
  if (state.lastStamp > own) state.raisedStamp = state.lastStamp;
  return [asSmallInteger(state.lastStamp), state.self];
}
