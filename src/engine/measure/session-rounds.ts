/**
 * The session guarantees, checked in rounds. What a session knows is spread over much memory and wanted once in
 * thousands of events, by when it has left the processor's cache; a round fetches it once for many answers.
 * Whoever looks or clones ends the round first, so nobody can tell.
 */
import type { SessionChecker } from '../checker/sessions.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import type { Stamps } from './stamps.ts';

/** Events of a round at most: a few milliseconds of work. */
const ROUND = 4096;

export class SessionRounds {
  private readonly checker: SessionChecker;
  private readonly stamps: Stamps | undefined;
  private readonly broken: (record: OperationRecord) => void;
  private readonly events: HistoryEvent[] = [];
  private readonly records: OperationRecord[] = [];

  /** `stamps`: by which the checker orders versions. `broken`: told of each operation that broke a guarantee. */
  constructor(
    checker: SessionChecker,
    stamps: Stamps | undefined,
    broken: (record: OperationRecord) => void,
  ) {
    this.checker = checker;
    this.stamps = stamps;
    this.broken = broken;
    // An answer is judged by what was known when it came.
    if (stamps) stamps.beforeChange = () => this.finish();
  }

  push(event: HistoryEvent, record: OperationRecord): void {
    const { type, version, seen } = event;
    if (type === 'ok' && version !== undefined) this.stamps?.relyOn(version);
    if (type === 'ok' && seen !== undefined) this.stamps?.relyOn(seen);
    this.events.push(event);
    if (this.records.push(record) === ROUND) this.finish();
  }

  /** Checks all that waits. */
  finish(): SessionChecker {
    const { checker, events, records } = this;
    records.forEach((record, i) => {
      if (checker.push(events[i]!, record).length > 0) this.broken(record);
    });
    events.length = records.length = 0;
    return checker;
  }
}
