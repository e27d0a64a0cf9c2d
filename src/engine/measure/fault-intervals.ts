import type { Micros } from '../model.ts';

export interface FaultInterval {
  readonly kind: 'block' | 'hold' | 'pause';
  /** For `block` or `hold`, the sending and receiving host indices. For `pause`, `from` is the host and `to` is -1. */
  readonly from: number;
  readonly to: number;
  readonly since: Micros;
  /** When the fault ended, or Infinity while it lasts. */
  readonly until: Micros;
}

export class FaultIntervals {
  private intervals: readonly FaultInterval[];

  constructor(list: readonly FaultInterval[] = []) {
    this.intervals = list;
  }

  /**
   * Records the start of a fault, unless that fault is already open. Duplicates occur because every
   * replica on a paused host reports the same pause.
   */
  recordStart(kind: FaultInterval['kind'], from: number, to: number, since: Micros): void {
    if (this.intervals.some((interval) => isOpen(interval, kind, from, to))) return;
    this.intervals = [...this.intervals, { kind, from, to, since, until: Infinity }];
  }

  ended(what: FaultInterval['kind'], from: number, to: number, until: Micros): void {
    this.intervals = this.intervals.map((interval) =>
      isOpen(interval, what, from, to) ? { ...interval, until } : interval,
    );
  }

  /** Finds a fault between two hosts, in either direction, that overlaps [`since`, `until`]. */
  findBetweenHosts(
    what: FaultInterval['kind'],
    a: number,
    b: number,
    since: Micros,
    until: Micros,
  ): FaultInterval | undefined {
    return this.intervals.find(
      (interval) =>
        interval.kind === what &&
        ((interval.from === a && interval.to === b) ||
          (interval.from === b && interval.to === a)) &&
        interval.since <= until &&
        interval.until >= since,
    );
  }

  clone(): FaultIntervals {
    return new FaultIntervals(this.intervals);
  }
}

function isOpen(
  interval: FaultInterval,
  what: FaultInterval['kind'],
  from: number,
  to: number,
): boolean {
  return (
    interval.kind === what &&
    interval.from === from &&
    interval.to === to &&
    interval.until === Infinity
  );
}
