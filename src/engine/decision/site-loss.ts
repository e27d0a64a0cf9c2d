/** Measures a run in which a data centre is cut off, and then destroyed. */
import type { OperationRecord } from '../history/history.ts';
import { isServed } from '../measure/availability.ts';
import { DESTROYED_AT, FAILURE_SPAN } from './decision.ts';
import type { MessageTally } from './tally.ts';

export interface Recovery {
  /** RPO: the age, at the destruction, of the oldest confirmed write that was destroyed. 0 if none was. */
  readonly rpoMs: number;
  /** RTO: the time from the cut until the other data centres confirm writes again. Infinity if one never does. */
  readonly rtoMs: number;
}

/** `writes` are one data centre's, since the cut. */
function recoveryMsOf(writes: readonly OperationRecord[]): number {
  const first = writes.find(isServed);
  if (!first) return Infinity;
  return first === writes[0] ? 0 : (first.finishedAt - FAILURE_SPAN.from) / 1000;
}

export function siteLossOf(
  history: readonly OperationRecord[],
  { siteOf, replicatedOffSite }: MessageTally,
  lostSite: number,
): { destroyed: Set<OperationRecord>; recovery: Recovery } {
  const writes = history.filter(({ op }) => op.f !== 'read');
  const destroyed = writes.filter(
    ({ id, replica, outcome }) =>
      siteOf[replica] === lostSite && outcome === 'ok' && !replicatedOffSite.has(id),
  );
  const elsewhere = writes.filter(
    ({ replica, invokedAt }) => siteOf[replica] !== lostSite && invokedAt >= FAILURE_SPAN.from,
  );
  const times = [...new Set(elsewhere.map(({ place }) => place))].map((site) =>
    recoveryMsOf(elsewhere.filter(({ place }) => place === site)),
  );
  const rpoMs = Math.max(0, ...destroyed.map(({ finishedAt }) => DESTROYED_AT - finishedAt)) / 1000;
  const rtoMs = times.length === 0 ? Infinity : Math.max(...times);
  return { destroyed: new Set(destroyed), recovery: { rpoMs, rtoMs } };
}
