/**
 * The `Input` and `Output` of an operation recorded for Porcupine. Each user defines their own, so only
 * those of its key-value example and of MIT 6.5840's labs are known, with the usual names for a status.
 * Any other field or status is warned of.
 */
import { RecordError, shown } from './problem.ts';
import { httpStatusOf, isErrorText, statusOf } from './status.ts';
import type { Status } from './status.ts';
import type { Warnings } from './warnings.ts';

export type Fields = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const plainName = (name: string): string => name.toLowerCase().replaceAll('_', '');

/** Its names in small letters. */
export function fieldsOf(value: unknown): Fields {
  if (!isObject(value)) return {};
  return Object.fromEntries(Object.entries(value).map(([name, of]) => [plainName(name), of]));
}

/** Where a part of an operation stands, for messages. */
export interface Place {
  readonly line: number;
  readonly warnings: Warnings;
}

export function warnOfOthers(
  value: unknown,
  known: readonly string[],
  prefix: string,
  { line, warnings }: Place,
): void {
  for (const name of isObject(value) ? Object.keys(value) : []) {
    if (known.includes(plainName(name))) continue;
    warnings.add('unread-field', line, { field: shown(`${prefix}${name}`) });
  }
}

export interface Request {
  readonly f: string;
  readonly key: unknown;
  readonly value: unknown;
  /** The version that a put expects; undefined: the input has none. */
  readonly version: number | undefined;
  readonly isNumbered: boolean;
}

/** By name, or by number as in Porcupine's own example of a store. */
const NAMES = new Map(
  Object.entries({
    '0': 'get',
    '1': 'put',
    '2': 'append',
    get: 'get',
    read: 'read',
    put: 'put',
    write: 'write',
    set: 'put',
    append: 'append',
  }),
);

export const isRead = ({ f }: Request): boolean => f === 'get' || f === 'read';
/** Go writes an unused field as its zero value. */
const isZero = (value: unknown): boolean => (value ?? '') === '' || value === 0;

export function requestOf(input: unknown, place: Place): Request {
  const { line } = place;
  const { op, key, value, version } = fieldsOf(input);
  if (op === undefined || op === null)
    throw new RecordError('missing', line, { field: 'Input.Op' });
  const name = shown(op).trim().toLowerCase();
  const f = NAMES.get(name);
  if (f === undefined) {
    const known = 'get, put, append, read, write';
    throw new RecordError('unknown-operation', line, { f: shown(op), model: 'kv-append', known });
  }
  warnOfOthers(input, ['op', 'key', 'value', 'version'], 'Input.', place);
  const isNumbered = /^\d$/.test(name);
  const request = { f, key, value, version: versionOf('Input', version, line), isNumbered };
  // Then the numbers stand for other operations than in Porcupine's example.
  if (isNumbered && (isRead(request) ? !isZero(value) : value === undefined)) {
    throw new RecordError('operation-number', line, { number: name, f });
  }
  if (isRead(request) && !isZero(value)) {
    place.warnings.add('unread-field', line, { field: 'Input.Value' });
  }
  return request;
}

function versionOf(part: string, version: unknown, line: number): number | undefined {
  if (version === undefined || typeof version === 'number') return version;
  const parameters = { field: `${part}.Version`, expected: 'number', found: shown(version) };
  throw new RecordError('wrong-type', line, parameters);
}

export interface Answer {
  readonly status: Status;
  readonly value: unknown;
  readonly version: number | undefined;
  /** Of an unknown status that may also be an answer: what it would then be. */
  readonly ifAnswered?: Status;
}

/** By field: what true and false say there. */
const FLAGS = new Map<string, readonly [yes: Status, no: Status]>([
  ['ok', ['ok', 'fail']],
  ['success', ['ok', 'fail']],
  ['status', ['ok', 'fail']],
  ['exists', ['ok', 'absent']],
  ['found', ['ok', 'absent']],
  ['err', ['unknown', 'ok']],
  ['error', ['unknown', 'ok']],
  ['timeout', ['unknown', 'ok']],
  ['unknown', ['unknown', 'ok']],
]);
export const STATUS_FIELDS: readonly string[] = [...FLAGS.keys()];
/** Of several fields the one that claims least counts. */
const CAUTION: readonly Status[] = ['unknown', 'absent', 'mismatch', 'fail'];

interface Stated {
  readonly text: string;
  /** Null: it is not understood. */
  readonly status: Status | null;
  /** It is true or false; beside a reason that is understood, it adds nothing. */
  readonly isFlag: boolean;
  readonly isError: boolean;
}

function statedBy(name: string, value: unknown, reads: boolean): readonly Stated[] {
  const flag = FLAGS.get(name);
  if (!flag || value === null) return [];
  const text = shown(value);
  const isErrorField = name === 'err' || name === 'error';
  const isFlag = typeof value === 'boolean';
  const understood = (): Status | null => {
    // Of a write, `found` says what was there before; of a read, `ok` may mean found or answered.
    if (reads ? flag[1] === 'fail' && value === false : flag[1] === 'absent') return null;
    if (isFlag) return flag[value ? 0 : 1];
    if (isErrorField && value === 0) return 'ok';
    const word = typeof value === 'string' ? statusOf(value) : null;
    return word ?? (name === 'status' ? httpStatusOf(text, reads) : null);
  };
  const isError = isErrorField || isErrorText(text);
  return [{ text: shown(`${name} ${text}`), status: understood(), isFlag, isError }];
}

/** What all status fields say together. One that is not understood leaves the outcome unknown. */
function outcomeOf(
  stated: readonly Stated[],
  reads: boolean,
  { line, warnings }: Place,
): Pick<Answer, 'status' | 'ifAnswered'> {
  const status = CAUTION.find((each) => stated.some((one) => one.status === each)) ?? 'ok';
  const unread = stated.filter((one) => one.status === null && (status === 'ok' || !one.isFlag));
  if (status === 'unknown' || unread.length === 0) return { status };
  for (const { text } of unread) warnings.add('unread-status', line, { status: text });
  const mayBeAnswered = status === 'ok' || (reads && status === 'absent');
  const isAmbiguous = mayBeAnswered && !unread.some(({ isError }) => isError);
  return { status: 'unknown', ...(isAmbiguous && { ifAnswered: status }) };
}

/** `beside`: the operation's own fields, among which some keep its status. */
export function answerOf(request: Request, output: unknown, beside: Fields, place: Place): Answer {
  const { line, warnings } = place;
  const reads = isRead(request);
  const isEcho = (value: unknown): boolean =>
    isZero(value) || JSON.stringify(value) === JSON.stringify(request.value);
  const bare = reads || isEcho(output) ? { value: output ?? null } : { status: output };
  const fields: Fields = isObject(output) ? fieldsOf(output) : bare;
  warnOfOthers(output, [...STATUS_FIELDS, 'value', 'version'], 'Output.', place);
  const stated = [...Object.entries(fields), ...Object.entries(beside)].flatMap(([name, value]) =>
    statedBy(name, value, reads),
  );
  // Null is a register's value, but no text: a get may have found nothing, or never had an answer.
  const isMissing = reads && (output === undefined || (output === null && request.f === 'get'));
  if (isMissing && stated.length === 0) {
    stated.push({ text: 'output null', status: null, isFlag: false, isError: false });
  }
  const outcome = outcomeOf(stated, reads, place);
  const { status } = outcome;
  const { value } = fields;
  const isOnlyKnown = Object.keys(fields).every((name) => FLAGS.has(name));
  // An empty text is often left out.
  if (status === 'ok' && reads && value === undefined && !isOnlyKnown) {
    throw new RecordError('missing', line, { field: 'Output.Value' });
  }
  if (status === 'ok' && !reads && !isEcho(value)) {
    if (request.isNumbered && isZero(request.value)) {
      const number = request.f === 'put' ? '1' : '2';
      throw new RecordError('operation-number', line, { number, f: request.f });
    }
    warnings.add('unread-field', line, { field: 'Output.Value' });
  }
  if (status === 'absent' && reads && !isZero(value)) {
    warnings.add('unread-field', line, { field: 'Output.Value' });
  }
  const version = versionOf('Output', fields['version'], line);
  return { ...outcome, value: value ?? null, version };
}
