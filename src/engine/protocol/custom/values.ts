/**
 * Converts requests and versions between the engine's form and the plain objects that a user's
 * protocol code sees.
 *
 * The user's code may copy these objects, put them in messages and pass them back. Each object has
 * a `tag` string, which holds the ids that the checkers need to identify the object. The tag ends
 * in a checksum. If the code makes up an object, the checksum is wrong, and the object is rejected
 * at the line that uses it.
 *
 * The code could also keep a valid tag but change an amount in the object, such as the size of a
 * payment. So the tag holds the original amounts too, and the checker compares them with the
 * object's.
 */
import { hashText32 } from '../../causality/hash.ts';
import type { DataKindLookup } from '../../datatypes/record.ts';
import { INITIAL_VERSION_ID, amountOf } from '../../model.ts';
import type { HeldVersion, Key, ReplicaId, Reply, Request, Value, VersionId } from '../../model.ts';
import { ProtocolError, badArgumentError } from './problem.ts';

interface UserRequest {
  readonly id: number;
  readonly client: number;
  readonly replica: ReplicaId;
  readonly key: Key;
  readonly kind: 'read' | 'write' | 'pay' | 'add';
  readonly amount?: number;
  readonly value?: number | null;
  readonly tag: string;
}

const checksum = (text: string): string => hashText32(text).toString(36);
const fieldsOf = (value: unknown) => (value ?? {}) as Readonly<Record<string, unknown>>;
const isAmount = (value: unknown): value is number | null =>
  value === null || typeof value === 'number';

const amountFrom = (field = ''): number | null => (field === '' ? null : Number(field));
const derivedOf = ({ data, derived = data }: Value): number | null => derived;

/**
 * Builds a request's tag, which has the form `KIND_AMOUNT_CHECKSUM` and records the kind and amount
 * that the client asked for.
 */
function requestTag({ id, key, kind, replica, amount, value }: Omit<UserRequest, 'tag'>): string {
  const body = [kind, amount ?? value].join('_');
  return `${body}_${checksum(JSON.stringify([id, key, replica, body]))}`;
}

/**
 * Returns the request as the client sent it, undoing any change that the user's code made to its
 * kind or amount.
 */
function originalOf({ id, client, replica, key, tag }: UserRequest): UserRequest {
  const [kind, field] = tag.split('_') as [UserRequest['kind'], string?];
  const value = amountFrom(field);
  return { id, client, replica, key, tag, kind, value, ...(value !== null && { amount: value }) };
}

/**
 * Converts a client request to the object that the user's `onRequest` handler receives. Returns
 * null for an operation that users' protocols do not support.
 */
export function toUserRequest({ id, client, op }: Request, replica: ReplicaId): UserRequest | null {
  const kind = op.f === 'update' ? op.change.kind : op.f;
  if (kind === 'cas' || kind === 'act') return null;
  const request = {
    id,
    client,
    replica,
    key: op.key,
    kind,
    ...(op.f === 'update' && { amount: amountOf(op.change) }),
    ...(op.f === 'write' && { value: op.data }),
  };
  return { ...request, tag: requestTag(request) };
}

/** Validates a request object that the user's code passed back to the engine. */
export function parseUserRequest(given: unknown): UserRequest {
  const request = (given ?? {}) as UserRequest;
  const { kind, amount, value, tag } = request;
  const isWhole =
    kind === 'read' || (kind === 'write' ? isAmount(value) : typeof amount === 'number');
  const original = isWhole && typeof tag === 'string' && originalOf(request);
  if (!original || tag !== requestTag(original) || (kind === 'read') !== (original.kind === 'read'))
    throw badArgumentError('request', given, 'request');
  return request;
}

export const initialVersion = (key: Key, data: number | null): HeldVersion => ({
  key,
  value: { id: INITIAL_VERSION_ID, data },
  stamp: [0, INITIAL_VERSION_ID],
});

/**
 * Encodes a value for use in a tag, as `ID:DERIVED`, followed by `:APPLIED_ONCE` if the value has
 * that field.
 */
function valueField(value: Value): string {
  const { id, appliedOnce } = value;
  return [
    id.toString(36),
    derivedOf(value),
    ...(appliedOnce === undefined ? [] : [appliedOnce]),
  ].join(':');
}

function parseValue(field: string, data: number | null): Value {
  const [id = '', amount, once] = field.split(':');
  const derived = amountFrom(amount);
  return {
    id: parseInt(id, 36),
    data,
    ...(derived !== data && { derived }),
    ...(once !== undefined && { appliedOnce: amountFrom(once) }),
  };
}

/**
 * Returns the JSON of a version as the user's code sees it. The version's tag has the form
 * `vOWN_BASE_VALUE_KEY_CHECKSUM`:
 * - OWN identifies this version.
 * - BASE identifies the version that it replaced.
 * - VALUE is the value of the replaced version.
 * - KEY is a hash of the key.
 */
export function userVersionJson({ key, value, stamp, seen }: HeldVersion): string {
  const fields = [valueField(value), seen && valueField(seen), seen?.data, checksum(key)];
  const body = `v${fields.join('_')}`;
  const tag = `${body}_${checksum(body)}`;
  return JSON.stringify({ key, value: value.data, time: stamp[0], tag });
}

function parseTag(tag: unknown): readonly string[] | null {
  if (typeof tag !== 'string') return null;
  const end = tag.lastIndexOf('_');
  return checksum(tag.slice(0, end)) === tag.slice(end + 1) ? tag.slice(1, end).split('_') : null;
}

/**
 * Validates a version object that the user's code passed back, and converts it to the engine's
 * form.
 */
export function parseUserVersion(given: unknown): HeldVersion {
  const { key, value, time, tag } = fieldsOf(given);
  const [own = '', base, baseValue, keyHash] = parseTag(tag) ?? [];
  const isOfKey = typeof key === 'string' && keyHash === checksum(key);
  if (!isOfKey || !isAmount(value) || typeof time !== 'number')
    throw badArgumentError('version', given, 'version');
  const parsed = parseValue(own, value);
  const seen = base ? parseValue(base, amountFrom(baseValue)) : null;
  return { key, value: parsed, stamp: [time, parsed.id], seen };
}

/**
 * Returns the ids of all versions that appear anywhere in a message's JSON, except the initial
 * version.
 */
export function versionIdsInJson(json: string): VersionId[] {
  const ids = new Set<VersionId>();
  for (const [, tag] of json.matchAll(/"tag":"(v[^"]*)"/g))
    ids.add(parseInt(parseTag(tag)?.[0] ?? '0', 36));
  ids.delete(INITIAL_VERSION_ID);
  return [...ids];
}

/**
 * Returns true if version `a` is newer than `b`. Versions are ordered by timestamp, then by id, and
 * finally by value. Two versions can have the same id but different values, if a retried request
 * was applied to two different base versions.
 */
export const isNewerVersion = (a: HeldVersion, b: HeldVersion): boolean =>
  (a.stamp[0] - b.stamp[0] || a.stamp[1] - b.stamp[1] || a.value.data! - b.value.data!) > 0;

/**
 * Returns the version that results from applying a request to `base`. For a read or a declined
 * payment, this is `base` itself. Given the same arguments, every replica gets the same result.
 */
export function applyRequest(
  request: UserRequest,
  base: HeldVersion,
  time: number,
  kindOf: DataKindLookup,
): HeldVersion {
  const { id, key } = request;
  if (base.key !== key) throw badArgumentError('version.key', base.key, 'sameKey');
  const after = ({ kind, amount = 0, value = null }: UserRequest, data: number | null) => {
    if (kind === 'read') return null;
    return kind === 'write'
      ? { data: value }
      : kindOf(key).change({ data }, { kind, amount }, { replica: 0 });
  };
  const content = after(request, base.value.data);
  if (!content) return base;
  const before = derivedOf(base.value);
  const { data: derived } = after(originalOf(request), before) ?? { data: before };
  const value = {
    id,
    data: content.data,
    ...(derived !== content.data && { derived }),
    // If `base` was itself made by this request, the request is being applied twice, for example
    // charging a payment twice. Both applications give the same version id, so the linearizability
    // checker cannot detect this from ids. Keep in `appliedOnce` the amount that one application
    // gave, so that the checker can compare amounts instead.
    ...(base.value.id === id && { appliedOnce: base.value.appliedOnce ?? before }),
  };
  const stamp = [Math.max(time, base.stamp[0] + 1), id] as const;
  return { key, value, stamp, seen: base.value };
}

/** Builds the client's reply to a request, given the version that the user's code answered with. */
export function buildReplyForRequest(
  { id, key, kind, replica }: UserRequest,
  version: HeldVersion,
): Reply {
  const { value, seen } = version;
  if (version.key !== key) throw badArgumentError('version.key', version.key, 'sameKey');
  const answeredBy = [replica];
  if (kind === 'read') return { outcome: 'ok', seen: value, answeredBy };
  if (value.id !== id) {
    if (kind !== 'pay') throw new ProtocolError({ cause: 'not-applied', detail: kind });
    return { outcome: 'declined', why: 'insufficient', seen: value, answeredBy };
  }
  return {
    outcome: 'ok',
    ...(kind !== 'write' && seen && { seen }),
    ...(value.data !== null && { data: value.data }),
    answeredBy,
  };
}
