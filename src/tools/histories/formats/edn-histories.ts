/**
 * Parses histories in EDN, Jepsen's format. An event is a map such as `{:type :invoke, :f :read,
 * ...}`, or a row such as `[0 :invoke :read nil]`. A file holds either a bare sequence of events,
 * which is one history, or a list of events for each history.
 *
 * A comment before a history may carry its metadata, as in this app's exports: `;; {:id "...",
 * :model :update-register, :init 0, :events 9}`.
 */
import { HistoryBuilder } from './builder.ts';
import type { HistoryMetadata } from './built-history.ts';
import type { RawEvent } from './raw-event.ts';
import {
  EdnSymbol,
  EdnParser,
  ExactFormParser,
  parseEdnValue,
  ednKeyName,
  rejectSymbols,
} from './edn.ts';
import type { Edn } from './edn.ts';
import { isDataModel } from './models.ts';
import { isOmissionMark } from './omissions.ts';
import { HistoryFileError, inputExcerpt } from './problem.ts';
import { isNemesisEvent } from './recorded-order.ts';
import { toBrokenRecord, buildRecord } from './record.ts';
import type { HistoryParser, HistoryReadOptions, ParsedHistoryRecord } from './record.ts';

interface HistoryHeader extends Partial<HistoryMetadata> {
  /** Expected event count, for detecting a file truncated between two events. */
  readonly events?: unknown;
}

interface OpenHistory {
  readonly builder: HistoryBuilder;
  readonly line: number;
  /** The history's opening bracket, or null if its events are not in a list. */
  readonly openingBracket: string | null;
  header: HistoryHeader;
  readonly exactForms: ExactFormParser;
  /** The history's first error. Parsing continues only to find where the history ends. */
  firstError: ParsedHistoryRecord | null;
}

export class EdnHistoryParser implements HistoryParser {
  private readonly options: HistoryReadOptions;
  private readonly text = new EdnParser();
  private current: OpenHistory | null = null;
  private historyCount = 0;
  /** Set at the end of input, or after a syntax error, from which parsing cannot recover. */
  private isFinished = false;

  constructor(options: HistoryReadOptions) {
    this.options = options;
  }

  push(text: string): ParsedHistoryRecord[] {
    if (this.isFinished) return [];
    this.text.push(text);
    return this.read();
  }

  end(): ParsedHistoryRecord[] {
    if (this.isFinished) return [];
    this.text.end();
    return this.read();
  }

  private read(): ParsedHistoryRecord[] {
    const records: ParsedHistoryRecord[] = [];
    try {
      while (!this.isFinished && this.step(records));
    } catch (error) {
      this.isFinished = true;
      records.push(toBrokenRecord(error, this.id(this.current?.header)));
    }
    return records;
  }

  /** Consumes the next event or bracket. Returns false if more input is needed. */
  private step(records: ParsedHistoryRecord[]): boolean {
    const first = this.text.peek();
    if (first === null) return false;
    if (first === '') {
      this.isFinished = true;
      if (this.current?.openingBracket) {
        const { openingBracket, line } = this.current;
        throw new HistoryFileError('unclosed', line, { opener: openingBracket });
      }
      if (this.current) this.readComments(this.current, this.text.lineNumber);
      if (this.current || this.historyCount === 0) records.push(this.finish());
      return false;
    }
    if (this.current?.openingBracket && /[)\]}]/.test(first)) {
      this.readComments(this.current, this.text.lineNumber);
      this.text.leaveList(this.current.openingBracket, this.current.line);
      records.push(this.finish());
      return true;
    }
    if (!this.current?.openingBracket) {
      const entered = this.text.enterList();
      if (entered === null) return false;
      if (entered) {
        if (this.current) records.push(this.finish());
        this.begin(first);
        return true;
      }
    }
    const line = this.text.lineNumber;
    const event = this.text.next();
    if (event === null) return false;
    this.add(event.value, event.source, line);
    return true;
  }

  private begin(openingBracket: string | null): OpenHistory {
    const comments = this.text.comments.splice(0);
    const header = comments.map(headerOf);
    this.current = {
      builder: new HistoryBuilder(
        openingBracket === null && header.every((fields) => !fields.id) ? 'either' : 'whole',
      ),
      line: this.text.lineNumber,
      openingBracket,
      header: Object.assign({}, ...header) as HistoryHeader,
      exactForms: new ExactFormParser(),
      firstError: null,
    };
    if (openingBracket === null && comments.some(isOmissionMark))
      this.current.builder.omissionLines.push(this.current.line - 1);
    return this.current;
  }

  /**
   * Processes the comments before `line`. A comment may mark omitted lines, or it may hold the
   * history's metadata. If a file has only one history, the metadata is accepted on any line,
   * because the file's lines may have been sorted or reversed.
   */
  private readComments(current: OpenHistory, line: number): void {
    if (this.text.comments.length === 0) return;
    const comments = this.text.comments.splice(0);
    if (comments.some(isOmissionMark)) current.builder.omissionLines.push(line - 1);
    const header = comments.map(headerOf).find(({ id }) => id);
    if (!header || current.header.id || current.openingBracket) return;
    current.header = header;
    current.builder.extent = 'whole';
  }

  private add(event: Edn, source: string, line: number): void {
    const current = this.current ?? this.begin(null);
    this.readComments(current, line);
    if (isOmissionMark(source)) return void current.builder.omissionLines.push(line);
    if (current.firstError) return;
    try {
      const raw = ednToRawEvent(event, line);
      const exact = isNemesisEvent(raw)
        ? undefined
        : current.exactForms.of(raw.f, raw.value, source);
      current.builder.add(
        exact ? { ...raw, exactValue: ednToRawEvent(exact, line).value } : raw,
        line,
      );
    } catch (error) {
      // Mark only this history as failed, so that later histories in the file are still read. A history that is not
      // enclosed in brackets is the only one in its file, so in that case rethrow the error.
      if (current.openingBracket === null) throw error;
      current.firstError = toBrokenRecord(error, this.id(current.header));
    }
  }

  private finish(): ParsedHistoryRecord {
    const { builder, header, firstError, line } = this.current ?? this.begin(null);
    const options = { ...this.options, name: this.id(header) };
    this.historyCount++;
    this.current = null;
    if (firstError) return firstError;
    if (typeof header.events === 'number' && header.events !== builder.length) {
      return toBrokenRecord(new HistoryFileError('breaks-off', this.text.lineNumber), options.name);
    }
    return buildRecord(builder, options, 'edn', line, header);
  }

  private id(header: Partial<HistoryMetadata> = {}): string {
    const { name } = this.options;
    return header.id ?? (this.historyCount === 0 ? name : `${name}:${this.historyCount + 1}`);
  }
}

/** Parses history metadata from a comment. Returns {} for any other comment. */
function headerOf(comment: string): HistoryHeader {
  const map = /^;+\s*(\{.*\})\s*$/.exec(comment)?.[1];
  if (map === undefined) return {};
  try {
    const header = parseEdnValue(map, 1).value as Readonly<Record<string, Edn>>;
    const { id, model, init, independent, events } = header;
    if (typeof id !== 'string' || !isDataModel(model)) return {};
    return { id, model, init, independent: independent === true, declaresModel: true, events };
  } catch (error) {
    // Comments are free text, so ignore any that do not parse.
    if (error instanceof HistoryFileError) return {};
    throw error;
  }
}

/** Converts a parsed EDN map or row to a raw event. Throws if the value is not an event. */
export function ednToRawEvent(event: Edn, line: number): RawEvent {
  if (typeof event !== 'object' || event === null || event instanceof EdnSymbol) {
    throw new HistoryFileError('not-an-event', line, { text: inputExcerpt(ednKeyName(event)) });
  }
  if (Array.isArray(event)) {
    // An optional fifth item is the error.
    const [process, type, f, value] = rejectSymbols((event as readonly Edn[]).slice(0, 4), line);
    const otherFields = event.length > 4 ? { error: (event as readonly Edn[])[4] } : {};
    return { process, type, f, value, key: undefined, otherFields };
  }
  const { process, type, f, value, key, ...others } = event as Readonly<Record<string, Edn>>;
  if (process === undefined && 'valid?' in others)
    throw new HistoryFileError('jepsen-result', line);
  for (const field of [process, type, f, value, key]) rejectSymbols(field, line);
  return { process, type, f, value, key, otherFields: others };
}
