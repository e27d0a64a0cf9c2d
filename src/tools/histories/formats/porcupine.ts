/**
 * Parses the two history forms of Porcupine, the Go linearizability checker: timed operations
 * `{ClientId, Input, Call, Output, Return}` and ordered events `{ClientId, Kind, Value, Id}`. Field
 * names are case-insensitive. At equal times, calls sort before returns, so the operations count as
 * concurrent.
 */
import { HistoryBuilder } from './builder.ts';
import type { HistoryMetadata } from './built-history.ts';
import type { RawEvent } from './raw-event.ts';
import {
  parsePorcupineResponse,
  normalizedFields,
  isRead,
  parsePorcupineRequest,
  STATUS_FIELDS,
  warnOfUnknownFields,
} from './porcupine-fields.ts';
import type { PorcupineResponse, PorcupineFields, PorcupineRequest } from './porcupine-fields.ts';
import { translateToCompareAndSet } from './porcupine-versions.ts';
import type { RequestAndResponse, TranslatedOperation } from './porcupine-versions.ts';
import { HistoryFileError, inputExcerpt, wrongTypeError } from './problem.ts';

/** Returns true if a JSON value looks like an operation or an event in Porcupine's format. */
export function isPorcupineItem(value: unknown): boolean {
  const { call, input, kind, id, events } = normalizedFields(value);
  if (call !== undefined && input !== undefined) return true;
  return kind !== undefined && id !== undefined && events === undefined;
}

const OPERATION = ['clientid', 'input', 'call', 'output', 'return', 'metadata', ...STATUS_FIELDS];
const EVENT = ['clientid', 'kind', 'value', 'id', 'metadata'];
/** Maps an event kind to true for a return and false for a call, like Porcupine's boolean `EventKind`. */
const KINDS = new Map([
  ...['false', '0', 'call', 'callevent'].map((name) => [name, false] as const),
  ...['true', '1', 'return', 'returnevent'].map((name) => [name, true] as const),
]);

/** A timestamp as whole and fractional parts. The bigint keeps nanoseconds since 1970 exact. */
type Time = readonly [whole: bigint, rest: number];

/**
 * Converts a timestamp back to its form in the file. A time that is too large for a number is
 * returned as a string of digits.
 */
const writtenTimeOf = ([whole, rest]: Time): string | number =>
  whole > Number.MAX_SAFE_INTEGER ? String(whole) : Number(whole) + rest;

const compared = ([a, b]: Time, [c, d]: Time): number => (a < c ? -1 : a > c ? 1 : b - d);

interface Operation {
  readonly client: string;
  readonly request: PorcupineRequest;
  readonly callTime: Time;
  readonly callLine: number;
  answer: PorcupineResponse;
  returnTime: Time | null;
  line: number;
}

const UNANSWERED: PorcupineResponse = { status: 'unknown', value: null, version: undefined };

/**
 * Collects Porcupine's operations or events, and translates them into invocations and completions
 * for a `HistoryBuilder`.
 */
export class PorcupineHistoryCollector {
  readonly builder: HistoryBuilder;
  private readonly operations: Operation[] = [];
  /** Calls that have not returned, by `Id`. */
  private readonly pendingCalls = new Map<string, Operation>();
  private eventCount = 0n;

  constructor(builder: HistoryBuilder) {
    this.builder = builder;
  }

  get length(): number {
    return this.operations.length;
  }

  add(item: unknown, line: number): void {
    const fields = normalizedFields(item);
    const isEvent = fields['input'] === undefined;
    const place = { line, warnings: this.builder.warnings };
    warnOfUnknownFields(item, isEvent ? EVENT : OPERATION, '', place);
    if (isEvent) return this.addEvent(fields, line);
    const { input, call, output, return: end } = fields;
    const operation = this.begin(fields, input, parseTime('Call', call, line), line);
    if (end === undefined || end === null) {
      const isAnswered = output !== undefined && output !== null;
      if (
        isAnswered &&
        parsePorcupineResponse(operation.request, output, fields, place).status === 'ok'
      ) {
        place.warnings.add('unread-field', line, { field: 'Output' });
      }
      return;
    }
    operation.answer = parsePorcupineResponse(operation.request, output, fields, place);
    const { status, alternativeStatus } = operation.answer;
    if (status === 'unknown' && !alternativeStatus) return;
    operation.returnTime = parseTime('Return', end, line);
    if (compared(operation.returnTime, operation.callTime) < 0)
      throw new HistoryFileError('returns-first', line);
  }

  private addEvent(fields: PorcupineFields, line: number): void {
    const { kind, value } = fields;
    const id = inputExcerpt(fields['id']);
    const returns = KINDS.get(inputExcerpt(kind).toLowerCase());
    if (returns === undefined) throw wrongTypeError(line, 'Kind', 'kind', kind);
    const now: Time = [this.eventCount++, 0];
    const open = this.pendingCalls.get(id);
    if (returns !== (open !== undefined)) throw new HistoryFileError('unpaired', line, { id });
    if (!open) {
      this.pendingCalls.set(id, this.begin(fields, value, now, line));
      return;
    }
    this.pendingCalls.delete(id);
    open.answer = parsePorcupineResponse(
      open.request,
      value,
      {},
      { line, warnings: this.builder.warnings },
    );
    open.returnTime = now;
    open.line = line;
  }

  private begin(
    { clientid }: PorcupineFields,
    input: unknown,
    callTime: Time,
    line: number,
  ): Operation {
    const request = parsePorcupineRequest(input, { line, warnings: this.builder.warnings });
    // A missing `ClientId` means 0, which is Go's default value.
    const client = inputExcerpt(clientid ?? 0);
    const operation = {
      client,
      request,
      callTime,
      callLine: line,
      answer: UNANSWERED,
      returnTime: null,
      line,
    };
    this.operations.push(operation);
    return operation;
  }

  /** Feeds the events to the history builder, and returns the metadata inferred from the operations. */
  finish(): Partial<HistoryMetadata> {
    const operations = this.operations.toSorted((a, b) => compared(a.callTime, b.callTime));
    const isVersioned = operations.some(({ request }) => request.version !== undefined);
    const translated = isVersioned
      ? translateToCompareAndSet(operations)
      : operations.map(asWritten);
    if (!isVersioned) this.warnOfAssumptions();
    const processes = new ProcessAssigner();
    const moments: { at: Time; isCompletion: boolean; line: number; event: RawEvent }[] = [];
    operations.forEach(({ client, request, callTime, returnTime, callLine, line }, at) => {
      const { f, invokedValue, type, returnedValue } = translated[at]!;
      // An operation with an unknown outcome (`info`) never ends. If the outcome is known but there is no return time,
      // the operation had no effect, so end it at its call time.
      const end = type === 'info' ? null : (returnTime ?? callTime);
      const about = {
        process: processes.assignProcess(client, callTime, end),
        f,
        key: request.key ?? undefined,
      };
      const call = { ...about, type: 'invoke', value: invokedValue };
      moments.push({ at: callTime, isCompletion: false, line: callLine, event: call });
      if (end === null) return;
      moments.push({
        at: end,
        isCompletion: true,
        line,
        event: { ...about, type, value: returnedValue },
      });
    });
    moments.sort((a, b) => compared(a.at, b.at) || Number(a.isCompletion) - Number(b.isCompletion));
    for (const { at, event, line } of moments) {
      // Omit the time if the file lists Porcupine events rather than operations. Events have an
      // order but no real times.
      const time = this.eventCount > 0n ? null : writtenTimeOf(at);
      this.builder.add({ ...event, otherFields: { time } }, line);
    }
    return { independent: false, ...(isVersioned && { model: 'cas-strict', init: null }) };
  }

  /**
   * An unrecognized status normally counts as a timeout. If the history has such statuses, this
   * returns copies of it that interpret them differently: one as replies, and one as failures.
   */
  otherReadings(): PorcupineHistoryCollector[] {
    const meanings = [
      ({ alternativeStatus }: PorcupineResponse) => alternativeStatus,
      ({ isUnread }: PorcupineResponse) => isUnread && ('fail' as const),
    ];
    return meanings
      .filter((meaningOf) => this.operations.some(({ answer }) => meaningOf(answer)))
      .map((meaningOf) => {
        const other = new PorcupineHistoryCollector(new HistoryBuilder());
        for (const { answer, ...rest } of this.operations) {
          const { value, version } = answer;
          const status = meaningOf(answer) ?? answer.status;
          other.operations.push({ ...rest, answer: { status, value, version } });
        }
        return other;
      });
  }

  private warnOfAssumptions(): void {
    const { warnings } = this.builder;
    for (const { request, answer, callLine, line } of this.operations) {
      if (request.isNumbered) warnings.add('numbered-operations', callLine);
      if (answer.version !== undefined) {
        warnings.add('unread-field', line, { field: 'Output.Version' });
      }
    }
  }
}

/** Translates a Porcupine request and its answer into an operation on a key-value store without version numbers. */
function asWritten({
  request,
  answer: { status, value },
  line,
}: RequestAndResponse): TranslatedOperation {
  const { f } = request;
  const reads = isRead(request);
  if (status === 'mismatch' || (status === 'absent' && !reads)) {
    throw new HistoryFileError('unsuited-status', line);
  }
  const invokedValue = reads ? null : request.value;
  const type = status === 'unknown' ? 'info' : status === 'fail' ? 'fail' : 'ok';
  return { f, invokedValue, type, returnedValue: reads && status === 'ok' ? value : invokedValue };
}

/** Splits a client's overlapping operations into processes that each run one operation at a time. */
class ProcessAssigner {
  /**
   * A process can run only one operation at a time, so a client with overlapping operations is
   * split into several processes. For each client, this map holds the number of its processes, and
   * the time at which each of them finishes its last operation.
   */
  private readonly clients = new Map<
    string,
    { count: number; lastEndByProcess: Map<string, Time> }
  >();

  assignProcess(client: string, from: Time, to: Time | null): string {
    const own = this.clients.get(client) ?? { count: 0, lastEndByProcess: new Map<string, Time>() };
    this.clients.set(client, own);
    const free = [...own.lastEndByProcess].find(([, end]) => compared(end, from) < 0)?.[0];
    const process = free ?? (own.count++ === 0 ? client : `${client}/${own.count}`);
    if (to === null) own.lastEndByProcess.delete(process);
    else own.lastEndByProcess.set(process, to);
    return process;
  }
}

function parseTime(field: string, value: unknown, line: number): Time {
  if (typeof value === 'number' && Number.isFinite(value)) {
    const whole = Math.floor(value);
    return [BigInt(whole), value - whole];
  }
  // The JSON reader keeps very long integers as strings.
  if (typeof value === 'string' && /^-?\d+$/.test(value)) return [BigInt(value), 0];
  throw wrongTypeError(line, field, 'number', value);
}
