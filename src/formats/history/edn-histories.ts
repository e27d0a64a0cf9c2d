/**
 * Parses EDN histories: a sequence of Jepsen maps `{:type :invoke, :f :read, ...}`, rows `[0 :invoke :read nil]`,
 * or one list of events per history. A preceding comment may carry metadata, as in our exports: `;; {:id "...",
 * :model :update-register, :init 0, :events 9}`.
 */
import { HistoryBuilder } from './builder.ts';
import type { RawEvent, HistoryMetadata } from './builder.ts';
import { BareWord, EdnText, ednValue, ednKeyName, rejectSymbols } from './edn.ts';
import type { Edn } from './edn.ts';
import { isModel } from './models.ts';
import { RecordError, inputExcerpt } from './problem.ts';
import { broken, buildRecord } from './record.ts';
import type { Notation, ReadOptions, ReadRecord } from './record.ts';

interface Header extends Partial<HistoryMetadata> {
  /** Expected event count, for detecting a file truncated between two events. */
  readonly events?: unknown;
}

interface Current {
  readonly builder: HistoryBuilder;
  readonly line: number;
  /** The history's opening bracket, or null if its events are not in a list. */
  readonly opener: string | null;
  readonly said: Header;
  /** The history's first error. Parsing continues only to find where the history ends. */
  failed: ReadRecord | null;
}

export class EdnHistories implements Notation {
  private readonly options: ReadOptions;
  private readonly text = new EdnText();
  private current: Current | null = null;
  private found = 0;
  /** Set at the end of input, or after a syntax error, from which parsing cannot recover. */
  private over = false;

  constructor(options: ReadOptions) {
    this.options = options;
  }

  push(text: string): ReadRecord[] {
    if (this.over) return [];
    this.text.push(text);
    return this.read();
  }

  end(): ReadRecord[] {
    if (this.over) return [];
    this.text.end();
    return this.read();
  }

  private read(): ReadRecord[] {
    const records: ReadRecord[] = [];
    try {
      while (!this.over && this.step(records));
    } catch (error) {
      this.over = true;
      records.push(broken(error, this.id(this.current?.said)));
    }
    return records;
  }

  /** Consumes the next event or bracket. Returns false if more input is needed. */
  private step(records: ReadRecord[]): boolean {
    const first = this.text.peek();
    if (first === null) return false;
    if (first === '') {
      this.over = true;
      if (this.current?.opener) {
        const { opener, line } = this.current;
        throw new RecordError('unclosed', line, { opener });
      }
      if (this.current || this.found === 0) records.push(this.finish());
      return false;
    }
    if (this.current?.opener && /[)\]}]/.test(first)) {
      this.text.leave(this.current.opener, this.current.line);
      records.push(this.finish());
      return true;
    }
    if (!this.current?.opener) {
      const entered = this.text.enter();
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
    this.add(event.value, line);
    return true;
  }

  private begin(opener: string | null): Current {
    const said = this.text.comments.splice(0).map(headerOf);
    this.current = {
      builder: new HistoryBuilder(),
      line: this.text.lineNumber,
      opener,
      said: Object.assign({}, ...said) as Header,
      failed: null,
    };
    return this.current;
  }

  private add(event: Edn, line: number): void {
    const current = this.current ?? this.begin(null);
    this.text.comments.length = 0;
    if (current.failed) return;
    try {
      current.builder.add(rawEvent(event, line), line);
    } catch (error) {
      // Mark only this history as failed, so that later histories in the file are still read. A history that is not
      // enclosed in brackets is the only one in its file, so in that case rethrow the error.
      if (current.opener === null) throw error;
      current.failed = broken(error, this.id(current.said));
    }
  }

  private finish(): ReadRecord {
    const { builder, said, failed, line } = this.current ?? this.begin(null);
    const options = { ...this.options, name: this.id(said) };
    this.found++;
    this.current = null;
    if (failed) return failed;
    if (typeof said.events === 'number' && said.events !== builder.length) {
      return broken(new RecordError('breaks-off', this.text.lineNumber), options.name);
    }
    return buildRecord(builder, options, 'edn', line, said);
  }

  private id(said: Partial<HistoryMetadata> = {}): string {
    const { name } = this.options;
    return said.id ?? (this.found === 0 ? name : `${name}:${this.found + 1}`);
  }
}

/** Parses history metadata from a comment. Returns {} for any other comment. */
function headerOf(comment: string): Header {
  const map = /^;+\s*(\{.*\})\s*$/.exec(comment)?.[1];
  if (map === undefined) return {};
  try {
    const said = ednValue(map, 1).value as Readonly<Record<string, Edn>>;
    const { id, model, init, independent, events } = said;
    if (typeof id !== 'string' || !isModel(model)) return {};
    return { id, model, init, independent: independent === true, isDeclared: true, events };
  } catch (error) {
    // Comments are free text, so ignore any that do not parse.
    if (error instanceof RecordError) return {};
    throw error;
  }
}

function rawEvent(event: Edn, line: number): RawEvent {
  if (typeof event !== 'object' || event === null || event instanceof BareWord) {
    throw new RecordError('not-an-event', line, { text: inputExcerpt(ednKeyName(event)) });
  }
  if (Array.isArray(event)) {
    // An optional fifth item is the error.
    const [process, type, f, value] = rejectSymbols((event as readonly Edn[]).slice(0, 4), line);
    const others = event.length > 4 ? { error: (event as readonly Edn[])[4] } : {};
    return { process, type, f, value, key: undefined, others };
  }
  const { process, type, f, value, key, ...others } = event as Readonly<Record<string, Edn>>;
  for (const field of [process, type, f, value, key]) rejectSymbols(field, line);
  return { process, type, f, value, key, others };
}
