/** Evaluates the monitoring alerts at every `TICK`, using only what replicas and clients could observe. */
import { isServed } from '../measure/availability.ts';
import type { Measures } from '../measure/measures.ts';
import type { Micros } from '../model.ts';
import { ALERTS, TICK } from './targets.ts';
import type { AlertName, Thresholds } from './targets.ts';
import type { Watch } from './watch.ts';

export interface Alert {
  readonly name: AlertName;
  readonly raised: Micros;
  cleared: Micros | null;
  /** The monitored metric's highest value while the alert was firing. */
  peak: number;
  /** False for a false alarm: replicas were suspected to be down, but none had a fault. */
  isTrue: boolean;
}

const tickOf = (time: Micros): number => Math.ceil(time / TICK);

export function alertsOf(watch: Watch, measures: Measures, thresholds: Thresholds): Alert[] {
  const { ticks, simulation, suspicions } = watch;
  /** For each tick, counts the `spans` that are open at that tick. */
  const during = (spans: readonly (readonly [from: number, to: number])[]): Int32Array => {
    const counts = new Int32Array(ticks.length);
    for (const [from, to] of spans) {
      if (from < ticks.length) counts[from]!++;
      if (to < ticks.length) counts[to]!--;
    }
    for (let tick = 1; tick < ticks.length; tick++) counts[tick]! += counts[tick - 1]!;
    return counts;
  };
  const recent = (times: readonly Micros[]): Int32Array =>
    during(times.map((time) => [tickOf(time), tickOf(time + thresholds.window)]));
  const finished = simulation.history.filter(({ outcome }) => outcome !== null);
  const share = (all: typeof finished, isCounted: (one: (typeof all)[number]) => boolean) => {
    const [part, whole] = [all.filter(isCounted), all].map((some) =>
      recent(some.map(({ finishedAt }) => finishedAt)),
    );
    return (tick: number): number => part![tick]! / (whole![tick]! || 1);
  };
  // A failure detector's suspicion counts for at least one tick, so that a short one is not missed.
  const suspected = (some: typeof suspicions.all): Int32Array =>
    during(
      some.map(({ since, until }) => [
        tickOf(since),
        Math.max(tickOf(since) + 1, tickOf(until ?? Infinity)),
      ]),
    );
  const [all, right] = [
    suspected(suspicions.all),
    suspected(suspicions.all.filter(({ faultSince }) => faultSince !== null)),
  ];
  const violations = recent(measures.violations.map(({ time }) => time));
  const signals: Record<AlertName, (tick: number) => number> = {
    suspicion: (tick) => all[tick]!,
    lag: (tick) => ticks[tick]!.lag,
    violation: (tick) => violations[tick]!,
    refusedWrites: share(
      finished.filter(({ op }) => op.f !== 'read'),
      ({ outcome }) => outcome === 'failed',
    ),
    errors: share(finished, (one) => !isServed(one)),
  };
  const alerts: Alert[] = [];
  for (const name of ALERTS) {
    let open: Alert | null = null;
    for (let tick = 1; tick < ticks.length; tick++) {
      const value = signals[name](tick);
      if (value > 0 && value >= thresholds[name]) {
        if (!open)
          alerts.push(
            (open = { name, raised: tick * TICK, cleared: null, peak: 0, isTrue: false }),
          );
        open.peak = Math.max(open.peak, value);
        open.isTrue ||= name !== 'suspicion' || right[tick]! > 0;
      } else if (open) {
        open.cleared = tick * TICK;
        open = null;
      }
    }
  }
  return alerts.sort((a, b) => a.raised - b.raised);
}
