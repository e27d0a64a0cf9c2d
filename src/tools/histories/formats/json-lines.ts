/**
 * Parses histories from a sequence of JSON values. A value may be on one line or pretty-printed
 * over several. Each value is one of the following, or a list of them:
 * - a history: `{id, model, init, events: [[process, type, f, value, key?], ...]}` or `{id,
 *   sessions}`
 * - an event: `{process, type, f, value, key?}`
 * - an operation or event in the format of the Porcupine checker
 *
 * Each line is first parsed alone. If that fails, lines are buffered until their brackets balance.
 */
import { HistoryBuilder } from './builder.ts';
import type { RawEvent } from './raw-event.ts';
import { RECORD_LIMITS } from './limits.ts';
import { bracketDepthChange, findJsonSpans } from './json-spans.ts';
import { LineSplitter } from './lines.ts';
import { isMap, isDataModel, DATA_MODELS } from './models.ts';
import { isOmissionMark } from './omissions.ts';
import { isPorcupineItem, PorcupineHistoryCollector } from './porcupine.ts';
import { HistoryFileError, inputExcerpt, wrongTypeError } from './problem.ts';
import { toBrokenRecord, buildRecord } from './record.ts';
import type { HistoryParser, HistoryReadOptions, ParsedHistoryRecord } from './record.ts';
import { parseSessions } from './transactions.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The buffered lines of a multi-line JSON value whose end has not been read yet. */
interface OpenValue {
  readonly firstLine: number;
  readonly lines: string[];
  depth: number;
  length: number;
}

/** Matches a blank line, a comment or a Markdown code fence. */
const REMARK = /^\s*(?:$|\/\/|#|```|~~~)/;

export class JsonHistoryParser implements HistoryParser {
  private readonly options: HistoryReadOptions;
  private readonly lines = new LineSplitter(RECORD_LIMITS.line);
  private line = 0;
  private isEmpty = true;
  /** The number of multi-line lists of events that have been read so far. */
  private listCount = 0;
  private open: OpenValue | null = null;
  /**
   * True once a pretty-printed value has failed to parse. The rest of the input is then ignored,
   * because its lines are meaningless alone.
   */
  private isAbandoned = false;
  /** Collects events that are given one per line. */
  private readonly singleEventBuilder = new HistoryBuilder();
  /** True if the lines are the items of one JSON array that could not be parsed as a whole. */
  private isInsideArray = false;
  private readonly operations = new PorcupineHistoryCollector(this.singleEventBuilder);
  /**
   * The first parse error. In a file with one event per line, such an error may mean a lost event,
   * so the whole history is rejected.
   */
  private firstError: ParsedHistoryRecord | null = null;

  constructor(options: HistoryReadOptions) {
    this.options = options;
  }

  push(text: string): ParsedHistoryRecord[] {
    return this.lines.push(text).flatMap((line) => this.parseLine(line));
  }

  end(): ParsedHistoryRecord[] {
    const ended = this.lines.end().flatMap((line) => this.parseLine(line));
    const last = [...ended, ...this.close()];
    if (this.firstError === null) {
      if (this.operations.length > 0) last.push(this.porcupineRecord(this.operations));
      else if (this.singleEventBuilder.length > 0)
        last.push(buildRecord(this.singleEventBuilder, this.options, 'jsonl', 1));
    }
    if (this.isEmpty)
      last.push(toBrokenRecord(new HistoryFileError('no-history', 1), this.options.name));
    return last;
  }

  private porcupineRecord(history: PorcupineHistoryCollector): ParsedHistoryRecord {
    try {
      const record = buildRecord(history.builder, this.options, 'jsonl', 1, history.finish());
      const others = history.otherReadings();
      if (record.kind !== 'history' || others.length === 0) return record;
      return { ...record, otherReadings: others.map((other) => this.porcupineRecord(other)) };
    } catch (error) {
      return toBrokenRecord(error, this.options.name);
    }
  }

  private parseLine(text: string | null): ParsedHistoryRecord[] {
    const line = ++this.line;
    if (this.isAbandoned) return [];
    if (text === null) return [...this.close(), ...this.read(text, line)];
    const content = REMARK.test(text) ? '' : text;
    if (!this.open) {
      if (isOmissionMark(text)) {
        this.singleEventBuilder.omissionLines.push(line);
        return [];
      }
      if (content === '') return [];
      if (this.isInsideArray) return this.readAlone(content, line);
      const value = tryParseJson(content);
      if (value !== undefined) return this.read(content, line, value);
      this.open = { firstLine: line, lines: [], depth: 0, length: 0 };
    }
    const { open } = this;
    open.lines.push(content);
    open.depth += bracketDepthChange(content);
    open.length += content.length + 1;
    return open.depth > 0 && open.length <= RECORD_LIMITS.line ? [] : this.close();
  }

  /**
   * Parses the buffered lines. If they are not valid JSON together, each line is parsed alone, so
   * that one damaged line does not lose the others.
   */
  private close(): ParsedHistoryRecord[] {
    if (!this.open) return [];
    const { lines, firstLine, depth } = this.open;
    this.open = null;
    const text = lines.join('\n');
    const spans = depth === 0 ? findJsonSpans(text, 0, firstLine) : [];
    const parts = spans.map(({ start, end }) => text.slice(start, end));
    const gaps = [...spans, { start: text.length }].map(({ start }, nth) =>
      text.slice(spans[nth - 1]?.end ?? 0, start),
    );
    const values = gaps.every((gap) => /^[\s,]*$/.test(gap)) ? parts.map(tryParseJson) : [];
    if (values.length > 0 && !values.includes(undefined))
      return values.flatMap((value, nth) => this.read(parts[nth]!, spans[nth]!.line, value));
    if (!this.isEmpty || !/^\s*[[{]+\s*$/.test(lines[0]!))
      return lines.flatMap((line, nth) =>
        line === '' ? [] : this.readAlone(line, firstLine + nth),
      );
    this.isEmpty = false;
    this.isAbandoned = true;
    const record = toBrokenRecord(new HistoryFileError('spread', firstLine), this.options.name);
    this.firstError ??= record;
    return [record];
  }

  private readAlone(text: string, line: number): ParsedHistoryRecord[] {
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

  /**
   * Parses one JSON value, and returns the histories that it completes. `known` is the value of
   * `text`, if it has already been parsed.
   */
  private read(text: string | null, line: number, known?: unknown): ParsedHistoryRecord[] {
    this.isEmpty = false;
    let id = `${this.options.name}:${line}`;
    try {
      const value = parsed(text, line, known);
      const items = Array.isArray(value) ? (value as readonly unknown[]) : [value];
      const holdsHistories =
        items === value && !isEvent(value) && !items.some(isEvent) && items.some(isHistory);
      const isSpread = items === value && text!.includes('\n');
      const spans = isSpread || holdsHistories ? findJsonSpans(text!, 1, line) : [];
      // A span gives an item's position in the text. Use the spans only if every item has one.
      // Numbers and strings have none, and a list with such an item is rejected below.
      const hasSpans = spans.length > 0 && spans.length === items.length;
      const lineOf = (nth: number): number => (hasSpans ? spans[nth]!.line : line);
      if (items.length > 0 && items.every(isPorcupineItem)) {
        if (this.firstError === null)
          items.forEach((item, nth) => this.operations.add(item, lineOf(nth)));
        return [];
      }
      if (hasSpans && holdsHistories)
        return spans.flatMap((span, nth) =>
          this.read(text!.slice(span.start, span.end), span.line, items[nth]),
        );
      if (hasSpans) {
        const builder = new HistoryBuilder();
        items.forEach((item, nth) => builder.add(rawEvent(item, lineOf(nth)), lineOf(nth)));
        const name = this.listCount++ === 0 ? this.options.name : id;
        return [buildRecord(builder, { ...this.options, name }, 'jsonl', line)];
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
      const record = toBrokenRecord(error, id);
      this.firstError ??= record;
      return [record];
    }
  }

  private record(fields: Fields, id: string, line: number): ParsedHistoryRecord {
    const { sessions, events, model, init } = fields;
    if (sessions !== undefined) {
      return { kind: 'transactions', id, line, sessions: parseSessions(sessions, line) };
    }
    if (!Array.isArray(events)) {
      if (events === undefined)
        throw new HistoryFileError('valid?' in fields ? 'jepsen-result' : 'not-a-history', line);
      throw wrongTypeError(line, 'events', 'list', events);
    }
    if (model !== undefined && !isDataModel(model)) {
      throw new HistoryFileError('unknown-model', line, {
        model: inputExcerpt(model),
        known: DATA_MODELS.join(', '),
      });
    }
    // The whole history is on one line, so errors report an event index instead of a line number.
    const builder = new HistoryBuilder();
    const { model: asked, init: begun = init } = this.options;
    const declaresModel = model !== undefined;
    // A record with neither an `id` nor a model may come from Jepsen, where each value can be a
    // [key, value] pair ("independent keys"). Leave `independent` undefined for such a record, so
    // that the builder detects the pairs itself.
    const independent = 'id' in fields || declaresModel ? false : undefined;
    const metadata = { id, model: asked ?? model, init: begun, independent, declaresModel };
    try {
      events.forEach((event, at) => builder.add(rawEvent(event, at), at));
      const built = builder.build(metadata, 'jsonl', 0);
      const warnings = built.warnings.map((warning) =>
        warning.line === null ? warning : { ...warning, line, eventIndex: warning.line },
      );
      return { kind: 'history', id, line, ...built, warnings, eventLines: null };
    } catch (error) {
      if (!(error instanceof HistoryFileError)) throw error;
      const { kind, line: event, parameters } = error.problem;
      throw new HistoryFileError(kind, line, parameters, kind === 'no-history' ? null : event);
    }
  }
}

function fieldsOf(value: unknown, line: number): Fields {
  if (typeof value === 'object' && value !== null) return value as Fields;
  throw new HistoryFileError('not-a-history', line);
}

/** Parses JSON, and returns undefined if `text` is not valid. */
function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(quoteUnsafeIntegers(text));
  } catch {
    return undefined;
  }
}

const isJson = (text: string): boolean => tryParseJson(text) !== undefined;

const isHistory = (value: unknown): boolean =>
  Array.isArray(value) || (isMap(value) && ('events' in value || 'sessions' in value));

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
    throw new HistoryFileError('not-an-event', position, { text: inputExcerpt(event) });
  }
  const { process, type, f, value, key, ...otherFields } = event as Fields;
  return { process, type, f, value, key, otherFields };
}

function parsed(text: string | null, line: number, known: unknown): unknown {
  if (text === null) throw new HistoryFileError('too-long', line, { limit: RECORD_LIMITS.line });
  const value = known ?? tryParseJson(text);
  if (value === undefined) {
    const kind = /^\s*[{[].*[^}\]\s]\s*$/s.test(text) ? 'breaks-off' : 'not-json';
    throw new HistoryFileError(kind, line, { text: inputExcerpt(text.trim()) });
  }
  if (isDeeper(value, RECORD_LIMITS.depth)) {
    throw new HistoryFileError('too-deep', line, { limit: RECORD_LIMITS.depth });
  }
  return value;
}

/** Turns unsafe integers into strings, because JSON.parse would round them. */
function quoteUnsafeIntegers(text: string): string {
  if (!/\d{16}/.test(text)) return text;
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+])-?\d{16,}(?![\d.eE])/g, (found) =>
    found.startsWith('"') || Number.isSafeInteger(Number(found)) ? found : `"${found}"`,
  );
}

function isDeeper(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depth === 0 || Object.values(value).some((part) => isDeeper(part, depth - 1));
}
