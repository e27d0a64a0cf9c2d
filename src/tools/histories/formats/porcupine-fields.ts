/**
 * Parses the `Input` and `Output` fields of an operation in a history from Porcupine, the Go
 * linearizability checker. Porcupine lets each user define these structs. This file supports the
 * structs from Porcupine's key-value example and from the labs of the course MIT 6.5840, and warns
 * about any other fields.
 */
import { HistoryFileError, inputExcerpt, wrongTypeError } from './problem.ts';
import { parseHttpStatus, isErrorText, parseStatusWord } from './status.ts';
import type { OperationStatus } from './status.ts';
import type { HistoryWarningCollector } from './warnings.ts';
import { isMap } from './models.ts';

export type PorcupineFields = Readonly<Record<string, unknown>>;

const plainName = (name: string): string => name.toLowerCase().replaceAll('_', '');

/**
 * Returns the object's fields, with their names lower-cased and underscores removed. Returns {} for
 * a non-object.
 */
export function normalizedFields(value: unknown): PorcupineFields {
  if (!isMap(value)) return {};
  return Object.fromEntries(Object.entries(value).map(([name, of]) => [plainName(name), of]));
}

export interface PorcupineParseContext {
  readonly line: number;
  readonly warnings: HistoryWarningCollector;
}

export function warnOfUnknownFields(
  value: unknown,
  known: readonly string[],
  prefix: string,
  { line, warnings }: PorcupineParseContext,
): void {
  for (const name of isMap(value) ? Object.keys(value) : []) {
    if (known.includes(plainName(name))) continue;
    warnings.add('unread-field', line, { field: inputExcerpt(`${prefix}${name}`) });
  }
}

export interface PorcupineRequest {
  readonly f: string;
  readonly key: unknown;
  readonly value: unknown;
  /** The version that a put expects. Undefined if the input has none. */
  readonly version: number | undefined;
  readonly isNumbered: boolean;
}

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
    cas: 'cas',
  }),
);

export const isRead = ({ f }: PorcupineRequest): boolean => f === 'get' || f === 'read';
/** Returns true for an empty or zero value, which is how Go serializes an unused field. */
const isZero = (value: unknown): boolean => (value ?? '') === '' || value === 0;

export function parsePorcupineRequest(
  input: unknown,
  place: PorcupineParseContext,
): PorcupineRequest {
  const { line } = place;
  const { op, key, value, version } = normalizedFields(input);
  if (op === undefined || op === null)
    throw new HistoryFileError('missing', line, { field: 'Input.Op' });
  const name = inputExcerpt(op).trim().toLowerCase();
  const f = NAMES.get(name);
  if (f === undefined) {
    const known = 'get, put, append, read, write, cas';
    throw new HistoryFileError('not-in-porcupine', line, { f: inputExcerpt(op), known });
  }
  warnOfUnknownFields(input, ['op', 'key', 'value', 'version'], 'Input.', place);
  const isNumbered = /^\d$/.test(name);
  const request = { f, key, value, version: versionOf('Input', version, line), isNumbered };
  // A numeric operation code (`isNumbered`) is assumed to mean what it does in Porcupine's example.
  // The assumption is wrong if it yields a read with an input value or a write without one. Reject
  // the history in that case.
  if (isNumbered && (isRead(request) ? !isZero(value) : value === undefined)) {
    throw new HistoryFileError('operation-number', line, { number: name, f });
  }
  if (isRead(request) && !isZero(value)) {
    place.warnings.add('unread-field', line, { field: 'Input.Value' });
  }
  return request;
}

function versionOf(part: string, version: unknown, line: number): number | undefined {
  if (version === undefined || typeof version === 'number') return version;
  throw wrongTypeError(line, `${part}.Version`, 'number', version);
}

export interface PorcupineResponse {
  readonly status: OperationStatus;
  readonly value: unknown;
  readonly version: number | undefined;
  /**
   * A second interpretation of a status text that was not recognised. Such a text is normally
   * treated as a timeout. It could also be a real reply from the server, so the history is checked
   * with this status too.
   */
  readonly alternativeStatus?: OperationStatus;
  /** Set if the status is `unknown` only because its text is not recognised. */
  readonly isUnread?: true;
}

/** For each boolean status field, the status meant by true and by false. */
const FLAGS = new Map<string, readonly [yes: OperationStatus, no: OperationStatus]>([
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
/** If status fields disagree, the status listed first here wins. The most cautious status comes first. */
const CAUTION: readonly OperationStatus[] = ['unknown', 'absent', 'mismatch', 'fail'];

interface StatusField {
  readonly text: string;
  /** The parsed status; null if the field's value is not recognized. */
  readonly status: OperationStatus | null;
  /** True if the field's value is a boolean, as in `ok: false`. */
  readonly isBoolean: boolean;
  readonly isError: boolean;
}

function parseStatusField(name: string, value: unknown, reads: boolean): readonly StatusField[] {
  const flag = FLAGS.get(name);
  if (!flag || value === null) return [];
  const text = inputExcerpt(value);
  const isErrorField = name === 'err' || name === 'error';
  const isBoolean = typeof value === 'boolean';
  const understood = (): OperationStatus | null => {
    // Two cases are ambiguous. On a read, `ok: false` can mean "not found" or "no reply". On a
    // write, a `found` field has no clear meaning.
    if (reads ? flag[1] === 'fail' && value === false : flag[1] === 'absent') return null;
    if (isBoolean) return flag[value ? 0 : 1];
    if (isErrorField && value === 0) return 'ok';
    const word = typeof value === 'string' ? parseStatusWord(value) : null;
    return word ?? (name === 'status' ? parseHttpStatus(text, reads) : null);
  };
  const isError = isErrorText(text);
  return [{ text: inputExcerpt(`${name} ${text}`), status: understood(), isBoolean, isError }];
}

/** Derives an operation's outcome from all its status fields. An unrecognized status makes the outcome unknown. */
function outcomeOf(
  stated: readonly StatusField[],
  reads: boolean,
  { line, warnings }: PorcupineParseContext,
): Pick<PorcupineResponse, 'status' | 'alternativeStatus' | 'isUnread'> {
  const status =
    CAUTION.find((candidate) => stated.some((field) => field.status === candidate)) ?? 'ok';
  const unread = stated.filter(
    (field) => field.status === null && (status === 'ok' || !field.isBoolean),
  );
  if (status === 'unknown' || unread.length === 0) return { status };
  for (const { text } of unread) warnings.add('unread-status', line, { status: text });
  const mayBeAnswered = status === 'ok' || (reads && status === 'absent');
  const isAmbiguous = mayBeAnswered && !unread.some(({ isError }) => isError);
  return { status: 'unknown', isUnread: true, ...(isAmbiguous && { alternativeStatus: status }) };
}

/** Parses an operation's result. Some recorders put the status at the top level, in `operationFields`. */
export function parsePorcupineResponse(
  request: PorcupineRequest,
  output: unknown,
  operationFields: PorcupineFields,
  place: PorcupineParseContext,
): PorcupineResponse {
  const { line, warnings } = place;
  const reads = isRead(request);
  const isEcho = (value: unknown): boolean =>
    isZero(value) || JSON.stringify(value) === JSON.stringify(request.value);
  const bare = reads || isEcho(output) ? { value: output ?? null } : { status: output };
  const fields: PorcupineFields = isMap(output) ? normalizedFields(output) : bare;
  warnOfUnknownFields(output, [...STATUS_FIELDS, 'value', 'version'], 'Output.', place);
  const stated = [...Object.entries(fields), ...Object.entries(operationFields)].flatMap(
    ([name, value]) => parseStatusField(name, value, reads),
  );
  // Treat a `get`'s null output as missing, because it is ambiguous: either "not found" or "no reply".
  const isMissing = reads && (output === undefined || (output === null && request.f === 'get'));
  if (isMissing && stated.length === 0) {
    stated.push({ text: 'output null', status: null, isBoolean: false, isError: false });
  }
  const outcome = outcomeOf(stated, reads, place);
  const { status } = outcome;
  const { value } = fields;
  const isOnlyKnown = Object.keys(fields).every((name) => FLAGS.has(name));
  // A read whose output has no `Value` field normally returned an empty value. But if the output
  // has an unrecognised field, the value may be there instead, so report an error.
  if (status === 'ok' && reads && value === undefined && !isOnlyKnown) {
    throw new HistoryFileError('missing', line, { field: 'Output.Value' });
  }
  if (status === 'ok' && !reads && !isEcho(value)) {
    if (request.isNumbered && isZero(request.value)) {
      const number = request.f === 'put' ? '1' : '2';
      throw new HistoryFileError('operation-number', line, { number, f: request.f });
    }
    warnings.add('unread-field', line, { field: 'Output.Value' });
  }
  if (status === 'absent' && reads && !isZero(value)) {
    warnings.add('unread-field', line, { field: 'Output.Value' });
  }
  const version = versionOf('Output', fields['version'], line);
  return { ...outcome, value: value ?? null, version };
}
