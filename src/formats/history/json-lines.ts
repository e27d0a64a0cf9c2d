/**
 * Parses JSON lines, optionally wrapped in one array. Each line holds one of:
 * - a history: `{id, model, init, events: [[process, type, f, value, key?], ...]}` or `{id, sessions}`
 * - an event: `{process, type, f, value, key?}`
 * - a Porcupine operation or event
 */
import { parseTree } from 'jsonc-parser';
import { HistoryBuilder } from './builder.ts';
import type { RawEvent } from './raw-event.ts';
import { RECORD_LIMITS } from './limits.ts';
import { LineSplitter } from './lines.ts';
import { isModel, MODELS } from './models.ts';
import { isPorcupine, PorcupineHistory } from './porcupine.ts';
import { RecordError, inputExcerpt, wrongType } from './problem.ts';
import { broken, buildRecord } from './record.ts';
import type { HistoryParser, ReadOptions, ReadRecord } from './record.ts';
import { sessionsOf } from './transactions.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Maximum characters in a multi-line JSON value, which must be buffered whole. */
const MOST_SPREAD = 16_000_000;

/** Matches a blank line, a comment or a Markdown code fence. */
const REMARK = /^\s*(?:$|\/\/|#|```|~~~)/;

export class JsonLines implements HistoryParser {
  private readonly options: ReadOptions;
  private readonly lines = new LineSplitter(RECORD_LIMITS.line);
  private line = 0;
  private isEmpty = true;
  /** Buffered lines of a pretty-printed, multi-line JSON value; null if the input is not one. */
  private multilineBuffer: string[] | null = null;
  /** Collects events that are given one per line. */
  private readonly singleEventBuilder = new HistoryBuilder();
  /** True if the lines are items of one JSON array. */
  private isInsideArray = false;
  private readonly operations = new PorcupineHistory(this.singleEventBuilder);
  /** The first parse error. If the file has one event per line, an event may be missing, so its history is rejected. */
  private firstError: ReadRecord | null = null;

  constructor(options: ReadOptions) {
    this.options = options;
  }

  push(text: string): ReadRecord[] {
    return this.lines.push(text).flatMap((line) => this.parseLine(line));
  }

  end(): ReadRecord[] {
    const last = this.lines.end().flatMap((line) => this.parseLine(line));
    if (this.multilineBuffer) last.push(...this.parseMultiline(this.multilineBuffer.join('\n')));
    if (this.firstError === null) {
      if (this.operations.length > 0) last.push(this.porcupineRecord(this.operations));
      else if (this.singleEventBuilder.length > 0)
        last.push(buildRecord(this.singleEventBuilder, this.options, 'jsonl', 1));
    }
    if (this.isEmpty) last.push(broken(new RecordError('no-history', 1), this.options.name));
    return last;
  }

  private porcupineRecord(history: PorcupineHistory): ReadRecord {
    try {
      const record = buildRecord(history.builder, this.options, 'jsonl', 1, history.finish());
      const other = history.withUnknownStatusesAsOk();
      if (record.kind !== 'history' || !other) return record;
      return { ...record, withUnknownStatusesAsOk: this.porcupineRecord(other) };
    } catch (error) {
      return broken(error, this.options.name);
    }
  }

  private parseLine(text: string | null): ReadRecord[] {
    const line = ++this.line;
    if (text === null) return this.read(text, line);
    if (this.multilineBuffer) this.multilineBuffer.push(text);
    if (this.multilineBuffer || REMARK.test(text)) return [];
    if (this.isEmpty && /^\s*[[{]+\s*$/.test(text)) {
      // This line opens a multi-line JSON document. Start its buffer with blank lines to preserve line numbers.
      this.multilineBuffer = [...Array.from({ length: line - 1 }, () => ''), text];
      this.isEmpty = false;
      return [];
    }
    const item = this.stripArrayPunctuation(text);
    return item === '' ? [] : this.read(item, line);
  }

  /** Strips a trailing comma and the enclosing array's brackets from a line. */
  private stripArrayPunctuation(text: string): string {
    if (this.isEmpty && /^\s*\[/.test(text) && !isJson(text)) this.isInsideArray = true;
    if (!this.isInsideArray) return text.replace(/,\s*$/, '');
    const item = text.replace(this.isEmpty ? /^\s*\[/ : /^/, '').replace(/,\s*$/, '');
    if (isJson(item)) return item;
    const last = item.replace(/\]\s*$/, '');
    return last.trim() === '' || isJson(last) ? last.trim() : item;
  }

  /** Parses a multi-line JSON value: a history, or an array of histories or events. */
  private parseMultiline(text: string): ReadRecord[] {
    const root = text.length > MOST_SPREAD ? undefined : parseTree(text);
    const items = root?.type === 'array' ? root.children! : root ? [root] : [];
    const isSound = items.length > 0 && isJson(text);
    if (!isSound) return [broken(new RecordError('spread', 1), this.options.name)];
    let [line, at] = [1, 0];
    return items.flatMap(({ offset, length }) => {
      line += text.slice(at, offset).split('\n').length - 1;
      at = offset;
      return this.read(text.slice(offset, offset + length), line);
    });
  }

  private read(text: string | null, line: number): ReadRecord[] {
    this.isEmpty = false;
    let id = `${this.options.name}:${line}`;
    try {
      const value = parsed(text, line);
      const operations = Array.isArray(value) ? (value as readonly unknown[]) : [value];
      if (operations.length > 0 && operations.every(isPorcupine)) {
        if (this.firstError === null) for (const one of operations) this.operations.add(one, line);
        return [];
      }
      if (isEvent(value)) {
        if (this.firstError === null) this.singleEventBuilder.add(rawEvent(value, line), line);
        return [];
      }
      const fields = Array.isArray(value) ? { events: value } : fieldsOf(value, line);
      if (typeof fields['id'] === 'string' || typeof fields['id'] === 'number') {
        id = String(fields['id']);
      }
      return [this.record(fields, id, line)];
    } catch (error) {
      const record = broken(error, id);
      this.firstError ??= record;
      return [record];
    }
  }

  private record(fields: Fields, id: string, line: number): ReadRecord {
    const { sessions, events, model, init } = fields;
    if (sessions !== undefined) {
      return { kind: 'transactions', id, line, sessions: sessionsOf(sessions, line) };
    }
    if (!Array.isArray(events)) {
      if (events === undefined)
        throw new RecordError('valid?' in fields ? 'jepsen-result' : 'not-a-history', line);
      throw wrongType(line, 'events', 'list', events);
    }
    if (model !== undefined && !isModel(model)) {
      throw new RecordError('unknown-model', line, {
        model: inputExcerpt(model),
        known: MODELS.join(', '),
      });
    }
    // The whole history is on one line, so errors report an event index instead of a line number.
    const builder = new HistoryBuilder();
    const { model: asked, init: begun = init } = this.options;
    const declaresModel = model !== undefined;
    // A record with no `id` or model may come from Jepsen, where values can be [key, value] pairs. An undefined
    // `independent` tells the builder to detect such pairs itself.
    const independent = 'id' in fields || declaresModel ? false : undefined;
    const metadata = { id, model: asked ?? model, init: begun, independent, declaresModel };
    try {
      events.forEach((event, at) => builder.add(rawEvent(event, at), at));
      const built = builder.build(metadata, 'jsonl', 0);
      const warnings = built.warnings.map((one) =>
        one.line === null ? one : { ...one, line, eventIndex: one.line },
      );
      return { kind: 'history', id, line, ...built, warnings, eventLines: null };
    } catch (error) {
      if (!(error instanceof RecordError)) throw error;
      const { kind, line: event, parameters } = error.problem;
      throw new RecordError(kind, line, parameters, kind === 'no-history' ? null : event);
    }
  }
}

function fieldsOf(value: unknown, line: number): Fields {
  if (typeof value === 'object' && value !== null) return value as Fields;
  throw new RecordError('not-a-history', line);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function isEvent(value: unknown): boolean {
  if (Array.isArray(value)) return typeof value[1] === 'string';
  return (
    typeof value === 'object' &&
    value !== null &&
    ('process' in value || ('type' in value && 'value' in value))
  );
}

function rawEvent(event: unknown, position: number): RawEvent {
  if (Array.isArray(event)) {
    const [process, type, f, value, key, error = null] = event as unknown[];
    return { process, type, f, value, key, ...(error !== null && { otherFields: { error } }) };
  }
  if (typeof event !== 'object' || event === null) {
    throw new RecordError('not-an-event', position, { text: inputExcerpt(event) });
  }
  const { process, type, f, value, key, ...otherFields } = event as Fields;
  return { process, type, f, value, key, otherFields };
}

function parsed(text: string | null, line: number): unknown {
  if (text === null) throw new RecordError('too-long', line, { limit: RECORD_LIMITS.line });
  let value: unknown;
  try {
    value = JSON.parse(exact(text));
  } catch {
    const kind = /^\s*[{[].*[^}\]\s]\s*$/s.test(text) ? 'breaks-off' : 'not-json';
    throw new RecordError(kind, line, { text: inputExcerpt(text.trim()) });
  }
  if (isDeeper(value, RECORD_LIMITS.depth)) {
    throw new RecordError('too-deep', line, { limit: RECORD_LIMITS.depth });
  }
  return value;
}

/** Turns unsafe integers into strings, because JSON.parse would round them. */
function exact(text: string): string {
  if (!/\d{16}/.test(text)) return text;
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+])-?\d{16,}(?![\d.eE])/g, (found) =>
    found.startsWith('"') || Number.isSafeInteger(Number(found)) ? found : `"${found}"`,
  );
}

function isDeeper(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depth === 0 || Object.values(value).some((part) => isDeeper(part, depth - 1));
}
