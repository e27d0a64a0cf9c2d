import type { ActionField, ActionSpec } from '../datatypes/record.ts';
import { unknownReferenceFailure } from '../validation/checks.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import { validationFailure } from '../validation/problem.ts';
import type { Change, Content, ChangeFields, Key, OverwriteRequest } from '../model.ts';
import { isModeCompatibleWithPolicy } from './references/policies.ts';
import type { Intervention, Scenario, ServiceSettings, Workload } from './types.ts';
import { dataKindLookupFor } from './built-in-kinds.ts';

/**
 * Returns the actions that are specific to the key's data type. The list is empty if the key takes
 * only `pay` and `add`.
 */
export const actionSpecsOfKey = (
  service: Pick<ServiceSettings, 'keys'>,
  key: Key,
): readonly ActionSpec[] => dataKindLookupFor(service)(key).acts ?? [];

/** Returns true if the key is a CRDT. */
export const isCrdtKey = (service: Pick<ServiceSettings, 'keys'>, key: Key): boolean =>
  dataKindLookupFor(service)(key).join !== undefined;

/**
 * Returns true if the key refuses blind writes. Most CRDTs do, since overwriting a CRDT would drop
 * concurrent changes.
 */
const refusesWrites = (service: ServiceSettings, key: Key): boolean =>
  isCrdtKey(service, key) && !dataKindLookupFor(service)(key).mergesWrites;

/**
 * Returns true if the key is checked for linearizability as a register. All keys are, except CRDTs
 * and keys whose data type deduplicates operations itself.
 */
export const isRegisterKey = (service: Pick<ServiceSettings, 'keys'>, key: Key): boolean =>
  !isCrdtKey(service, key) && dataKindLookupFor(service)(key).storedResult === undefined;

/**
 * Converts a key's stored `content` to the result of a read: a list of items for a structured value
 * such as a set, and otherwise a number.
 */
export function readResultOf(
  service: Pick<ServiceSettings, 'keys'>,
  key: Key,
  content: Content,
): number | null | readonly string[] {
  const { show } = dataKindLookupFor(service)(key);
  return content.data === null || !show ? content.data : show(content).items;
}

/**
 * Returns the service's payees: the keys that accept a multi-step payment. A key is a payee if its
 * data type makes `calls` to other services.
 */
export function payeesOf(service: ServiceSettings): readonly Key[] {
  const kindOf = dataKindLookupFor(service);
  return Object.keys(service.initial).filter((key) => kindOf(key).calls !== undefined);
}

/**
 * Returns true if any key's data type stores the result of each operation, which requires a
 * replicated log such as Raft's.
 */
export const needsReplicatedLog = (service: ServiceSettings): boolean =>
  Object.keys(service.initial).some(
    (key) => dataKindLookupFor(service)(key).storedResult !== undefined,
  );

/**
 * Returns true if all keys hold plain numbers, which is so when the service declares no data types
 * in `keys`.
 */
export const holdsOnlyNumbers = ({ keys = {} }: Pick<ServiceSettings, 'keys'>): boolean =>
  Object.keys(keys).length === 0;

/** Validates a change against the key's data type. `path` locates the change for error messages. */
export function checkChange(
  service: ServiceSettings,
  key: Key,
  change: Change | OverwriteRequest,
  path: string,
): ValidationFailure | null {
  const acts = actionSpecsOfKey(service, key);
  const { only } = dataKindLookupFor(service)(key);
  if (only?.some((kind) => kind === change.kind)) return null;
  const names = acts.length > 0 ? acts.map(({ name }) => name) : (only ?? ['pay', 'add']);
  const isAct = change.kind === 'act';
  const form = isAct ? acts.find(({ name }) => name === change.name) : undefined;
  if (form) {
    const { fields } = change as { fields: ChangeFields };
    return checkFields(form, fields, payeesOf(service), `${path}.fields`);
  }
  const replaces = only !== undefined || (change.kind === 'set' && refusesWrites(service, key));
  // True for a data type that only other services may change, not clients.
  const isClosed =
    acts.length === 0 && !only && dataKindLookupFor(service)(key).storedResult !== undefined;
  if (!isAct && acts.length === 0 && !replaces && !isClosed) return null;
  const received = isAct ? change.name : change.kind;
  const parameters = { expected: isClosed ? 'check' : names.join(' | '), received };
  return validationFailure('out-of-range', `${path}.${isAct ? 'name' : 'kind'}`, parameters);
}

/**
 * An intervention may ask for something that its target key or service does not support. Returns
 * the name of that key or service, or null if there is none.
 */
export function findUnsupportedTarget(
  { clients, services }: Pick<Scenario, 'clients' | 'services'>,
  asked: Intervention,
): string | null {
  if (asked.kind === 'switch') {
    const switched = services[asked.service]!;
    return needsReplicatedLog(switched) || !isModeCompatibleWithPolicy(switched, asked.mode)
      ? asked.service
      : null;
  }
  if (asked.kind !== 'invoke' && asked.kind !== 'answer') return null;
  const name = clients.find(({ id }) => id === asked.client)?.service ?? '';
  const service = services[name];
  if (!service) return null;
  if (asked.kind === 'answer')
    return asked.replyValue === undefined || holdsOnlyNumbers(service) ? null : name;
  const { request } = asked;
  return request.kind === 'change' && checkChange(service, request.key, request.change, '')
    ? request.key
    : null;
}

function checkFields(
  { fields: known }: ActionSpec,
  fields: ChangeFields,
  keys: readonly Key[],
  path: string,
): ValidationFailure | null {
  const unknownField = Object.keys(fields).find(
    (name) => !known.some((field) => field.name === name),
  );
  if (unknownField !== undefined)
    return validationFailure('unknown-field', `${path}.${unknownField}`);
  for (const field of known) {
    const at = `${path}.${field.name}`;
    if (!Object.hasOwn(fields, field.name)) return validationFailure('missing', at);
    const received = fields[field.name]!;
    if (field.is === 'key' && typeof received === 'string') {
      if (keys.includes(received)) continue;
      return unknownReferenceFailure('key', received, at);
    }
    const expected = unmetExpectation(field, received);
    if (expected === null) continue;
    return validationFailure(typeof received === 'number' ? 'out-of-range' : 'wrong-type', at, {
      expected,
      received: typeof received === 'number' ? received : JSON.stringify(received),
    });
  }
  return null;
}

/** Returns null if `value` is valid. Otherwise returns what was expected, such as `string` or `>=1`. */
function unmetExpectation({ is }: ActionField, value: string | number): string | null {
  if (is === 'text' || is === 'key')
    return typeof value === 'string' && value !== '' ? null : 'string';
  if (typeof value === 'string') return 'whole';
  const least = is === 'count' ? 1 : 0;
  return value >= least ? null : `>=${least}`;
}

/** Checks that a workload makes only writes that its keys' data types support. */
export function checkWorkload(
  service: ServiceSettings,
  workload: Workload,
  path: string,
): ValidationFailure | null {
  const { keys, readShare, blind = false, payees, change = 'pay', payMax, writesTime } = workload;
  if (writesTime && !blind)
    return validationFailure('out-of-range', `${path}.blind`, {
      expected: 'true',
      received: 'false',
    });
  if (writesTime && payMax !== 0)
    return validationFailure('out-of-range', `${path}.payMax`, { expected: '0', received: payMax });
  if (readShare === 1) return null;
  const takes = ({ name }: ActionSpec): boolean => payees !== undefined && name === 'pay-to';
  const bars = (forms: readonly ActionSpec[]): boolean => forms.length > 0 && !forms.some(takes);
  if (keys.some((key) => bars(actionSpecsOfKey(service, key))))
    return validationFailure('out-of-range', `${path}.readShare`, {
      expected: '1',
      received: readShare,
    });
  const only = keys.flatMap((key) => dataKindLookupFor(service)(key).only?.join(' | ') ?? []);
  const expected = only.find((kinds) => !kinds.includes(change));
  if (expected)
    return validationFailure('out-of-range', `${path}.change`, { expected, received: change });
  const forbidsBlind = payees !== undefined || only.length > 0;
  const refuses = workload.removeShare ? isCrdtKey : refusesWrites;
  return blind && (forbidsBlind || keys.some((key) => refuses(service, key)))
    ? validationFailure('out-of-range', `${path}.blind`, { expected: 'false', received: 'true' })
    : null;
}
