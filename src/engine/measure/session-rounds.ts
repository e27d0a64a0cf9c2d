/**
 * The session guarantees, checked in rounds. What a session knows is spread over much memory and wanted once in
 * thousands of events, by when it has left the processor's cache; a round fetches it once for many answers.
 * Whoever looks or clones ends the round first, so nobody can tell.
 */
import type { SessionChecker } from '../checker/sessions.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import { completionEvent } from '../history/recorder.ts';
import type { Stamps } from './stamps.ts';

/** Answers and beginnings of changes in a round at most: a few milliseconds of work. */
const ROUND = 4096;

export class SessionRounds {
  private readonly checker: SessionChecker;
  private readonly stamps: Stamps | undefined;
  private readonly broken: (record: OperationRecord) => void;
  /** Not their events: what waits for so long the garbage collector has to carry about. */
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

  push({ type, f, version, seen }: HistoryEvent, record: OperationRecord): void {
    if (type === 'invoke' ? f === 'read' : type !== 'ok') return;
    if (type === 'ok' && version !== undefined) this.stamps?.relyOn(version);
    if (type === 'ok' && seen !== undefined) this.stamps?.relyOn(seen);
    if (this.records.push(record) === ROUND) this.finish();
  }

  /** Checks all that waits. */
  finish(): SessionChecker {
    const { checker, records } = this;
    for (const record of records) {
      if (record.outcome === null) checker.setOut(record);
      else if (checker.push(completionEvent(record), record).length > 0) this.broken(record);
    }
    records.length = 0;
    return checker;
  }
}
