/** Reads what lanes need and the checker does not: when and where each event happened, and the nemesis's faults. */
import type { EventStamp, FaultSpan, HistoryTiming } from '../../../engine/internal.ts';
import { inputExcerpt } from './problem.ts';
import type { RawEvent } from './raw-event.ts';

export interface FileStamp extends EventStamp {
  /** The time as the file has it. `time` has turned a date into nanoseconds, and has rounded a long number. */
  readonly writtenTime: string | number | null;
}

export interface FileTiming extends HistoryTiming {
  readonly stamps: readonly (FileStamp | null)[];
}

/** As ISO 8601 and the usual loggers write it. Go puts the zone's name after its offset. */
const CLOCK_TIME =
  /^(?:(\d{4}[-/]\d\d[-/]\d\d)[T ])?(\d\d:\d\d:\d\d)(?:[.,](\d+))? ?(?:Z|UTC|GMT|([+-]\d\d):?(\d\d)?(?: [A-Z]+)?)?$/;

/** The parsers keep an integer beyond 2^53, such as nanoseconds since 1970, as text. A date becomes nanoseconds too. */
export function timeInText(text: string): number {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  const [, date = '1970-01-01', clock, fraction = '0', hours = '+00', minutes = '00'] =
    CLOCK_TIME.exec(text) ?? [];
  if (!clock) return Number.NaN;
  const ms = Date.parse(`${date.replaceAll('/', '-')}T${clock}${hours}:${minutes}`);
  return ms * 1e6 + Number(`0.${fraction}`) * 1e9;
}

/** True for a time without a date, which starts again at midnight. */
export function isTimeOfDay({ otherFields }: RawEvent): boolean {
  const time = otherFields?.['time'];
  return typeof time === 'string' && /^\d\d:/.test(time);
}

export function timeOf({ otherFields }: RawEvent): number | null {
  const given = otherFields?.['time'];
  const time = typeof given === 'string' ? timeInText(given) : given;
  return typeof time === 'number' && Number.isFinite(time) ? time : null;
}

const nameOf = (value: unknown): string | null =>
  value === undefined || value === null ? null : inputExcerpt(value);

export function stampOf(raw: RawEvent): FileStamp {
  const { time: written, side, node, error, exception } = raw.otherFields ?? {};
  const hasError = (error ?? exception ?? null) !== null;
  const time = timeOf(raw);
  const writtenTime = time !== null && typeof written === 'string' ? written : time;
  return { time, writtenTime, side: nameOf(side), node: nameOf(node), hasError };
}

/** Jepsen's faults that are not named `start-X` and `stop-X`, with the operations that end them. */
const ENDED_BY: ReadonlyMap<string, readonly string[]> = new Map([
  ['kill', ['start', 'restart']],
  ['pause', ['resume']],
  ['partition', ['stop-partition']],
]);

export class Nemesis {
  private readonly faults: { from: number; to: number }[] = [];
  private readonly open = new Map<string, { from: number; to: number }>();
  /** The operation whose second event is still to come. Jepsen writes one before it acts, and one after. */
  private acting: string | null = null;
  private justBegun: { from: number; to: number } | null = null;
  private hasKilled = false;

  get spans(): readonly FaultSpan[] {
    return this.faults.toSorted((a, b) => a.from - b.from);
  }

  add(raw: RawEvent): void {
    const { f } = raw;
    const time = timeOf(raw);
    if (typeof f !== 'string' || time === null) return;
    const isSecond = this.acting === f;
    this.acting = isSecond ? null : f;
    if (isSecond) {
      // A fault that is started again while it is in place keeps its beginning.
      if (this.justBegun) this.justBegun.from = time;
      return;
    }
    this.justBegun = null;
    for (const [name, fault] of this.open) {
      if (!ends(f, name)) continue;
      fault.to = time;
      this.open.delete(name);
    }
    this.hasKilled ||= f === 'kill';
    // After a `kill`, `start` restarts the servers.
    const begins = f === 'start' ? !this.hasKilled : f.startsWith('start-') || ENDED_BY.has(f);
    if (!begins || this.open.has(f)) return;
    this.justBegun = { from: time, to: Infinity };
    this.open.set(f, this.justBegun);
    this.faults.push(this.justBegun);
  }
}

const ends = (f: string, fault: string): boolean =>
  f === 'stop' ||
  (f === 'heal' && fault.includes('partition')) ||
  (ENDED_BY.get(fault) ?? [fault.replace('start', 'stop')]).includes(f);
