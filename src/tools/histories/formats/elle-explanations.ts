/**
 * Parses an anomaly report from Elle, Jepsen's transaction checker. It reads the quoted
 * transactions, `Let: T1 = {...} T2 = {...}`, and ignores the prose around them.
 */
import { HistoryBuilder } from './builder.ts';
import { parseEdnValue } from './edn.ts';
import { ednToRawEvent } from './edn-histories.ts';
import { RECORD_LIMITS } from './limits.ts';
import { HistoryFileError } from './problem.ts';
import { toBrokenRecord, buildRecord } from './record.ts';
import type { HistoryParser, HistoryReadOptions, ParsedHistoryRecord } from './record.ts';

/** Matches the `T1 =` that precedes a transaction's map in Elle's report, and captures the name. */
export const QUOTED_TRANSACTION_PATTERN =
  /(?<![\w"])(T\d{1,6})\s{0,9}=\s{0,9}(?=(?:#[\w.]{1,99})?\{)/g;

interface Quoted {
  readonly name: string;
  readonly line: number;
  /** The text from the start of the transaction's map to the next transaction. */
  readonly text: string;
}

/**
 * Groups the quoted transactions by anomaly. Elle numbers the transactions of each anomaly afresh,
 * so a repeated name such as `T1` starts a new group. Each group is a separate history, because two
 * anomalies may come from different test runs.
 */
function anomaliesIn(text: string): Quoted[][] {
  const matches = [...text.matchAll(QUOTED_TRANSACTION_PATTERN)];
  const anomalies: Quoted[][] = [];
  const names = new Set<string>();
  let line = 1;
  let counted = 0;
  for (const [at, { 0: whole, 1: name = '', index }] of matches.entries()) {
    line += text.slice(counted, index).split('\n').length - 1;
    counted = index;
    if (names.has(name)) names.clear();
    if (names.size === 0) anomalies.push([]);
    names.add(name);
    anomalies
      .at(-1)!
      .push({ name, line, text: text.slice(index + whole.length, matches[at + 1]?.index) });
  }
  return anomalies;
}

function recordOf(anomaly: readonly Quoted[], options: HistoryReadOptions): ParsedHistoryRecord {
  const builder = new HistoryBuilder('part');
  try {
    const events = anomaly.map(({ text, line }) =>
      ednToRawEvent(parseEdnValue(text, line).value, line),
    );
    // If the transactions have no indexes, give each one its own process, so that no order between
    // them is implied. Their order in time is unknown, because Elle lists them in the order of
    // their dependency cycle.
    const isOrdered = events.every(({ otherFields }) => typeof otherFields?.['index'] === 'number');
    for (const [at, { name, line }] of anomaly.entries()) {
      const event = events[at]!;
      builder.add(
        { ...event, type: event.type ?? 'ok', ...(!isOrdered && { process: name }) },
        line,
      );
    }
  } catch (error) {
    return toBrokenRecord(error, options.name);
  }
  return buildRecord(builder, options, 'edn', anomaly[0]!.line);
}

export class ElleExplanationParser implements HistoryParser {
  private readonly options: HistoryReadOptions;
  private text = '';

  constructor(options: HistoryReadOptions) {
    this.options = options;
  }

  push(text: string): ParsedHistoryRecord[] {
    if (this.text.length <= RECORD_LIMITS.event) this.text += text;
    return [];
  }

  end(): ParsedHistoryRecord[] {
    const { options } = this;
    if (this.text.length > RECORD_LIMITS.event)
      return [
        toBrokenRecord(
          new HistoryFileError('too-long', 1, { limit: RECORD_LIMITS.event }),
          options.name,
        ),
      ];
    const unquoted = this.text.replace(/\r\n?/g, '\n').replace(/^(?: {0,3}>)+/gm, '');
    return anomaliesIn(unquoted).map((anomaly, at) =>
      recordOf(anomaly, {
        ...options,
        name: at === 0 ? options.name : `${options.name}:${at + 1}`,
      }),
    );
  }
}
