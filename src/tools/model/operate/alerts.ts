/** Evaluates the monitoring alerts at every `ALERT_TICK_MICROS`, using only what replicas and clients could observe. */
import type { Measures } from '../../../engine/measure/measures.ts';
import { requestStreamKey } from '../../../engine/measure/outages.ts';
import { isSent } from '../../../engine/measure/outcomes/judge.ts';
import type { Micros } from '../../../engine/model.ts';
import type { DueRequest } from './demand.ts';
import { stallsOf } from './stalls.ts';
import { ALERT_NAMES, ALERT_TICK_MICROS } from './targets.ts';
import type { AlertName, AlertThresholds } from './targets.ts';
import type { MonitoredSimulation } from './watch.ts';

export interface Alert {
  readonly name: AlertName;
  readonly raisedAt: Micros;
  clearedAt: Micros | null;
  /** The monitored metric's highest value while the alert was firing. */
  peak: number;
  /** False for a false alarm: replicas were suspected to be down, but none had a fault. */
  isTruePositive: boolean;
}

const tickOf = (time: Micros): number => Math.ceil(time / ALERT_TICK_MICROS);

type Span = readonly [since: Micros, until: Micros | null];

interface Signal {
  readonly valueAt: (tick: number) => number;
  /**
   * Returns true if a raised alert must stay raised at this tick, even though the signal may be
   * below its threshold, because there has been no sign of recovery yet.
   */
  readonly isHeldAt?: (tick: number) => boolean;
}

/**
 * Returns the periods in which a stream of similar requests (see `requestStreamKey`) was failing. A
 * period starts at a failure. It ends when a request in that stream is answered, or when the same
 * client gets an answer from another replica.
 */
function failingSpans(
  requests: readonly DueRequest[],
  failedAt: (request: DueRequest) => Micros | null,
): Span[] {
  const events = requests.flatMap((request) => {
    const at = failedAt(request);
    return [
      ...(at === null ? [] : [{ due: request, at, isAnswer: false }]),
      ...(request.state === 'answered'
        ? [{ due: request, at: request.settledAt, isAnswer: true }]
        : []),
    ];
  });
  const spans: Span[] = [];
  const failing = new Map<string, { since: Micros; sender: string }>();
  const newestAnswered = new Map<string, Micros>();
  for (const { due, at, isAnswer } of events.sort((a, b) => a.at - b.at)) {
    const { request, dueAt } = due;
    const stream = requestStreamKey(request);
    const sender = `${request.client} ${request.op.f === 'read'}`;
    const newest = newestAnswered.get(stream) ?? -1;
    if (isAnswer) {
      newestAnswered.set(stream, Math.max(newest, dueAt));
      for (const [name, failure] of failing) {
        if (name !== stream && failure.sender !== sender) continue;
        spans.push([failure.since, at]);
        failing.delete(name);
      }
    } else if (dueAt >= newest) {
      // Start a failing period only if no newer request has been answered, so that the late timeout
      // of an old request does not undo a recovery.
      failing.set(stream, { since: failing.get(stream)?.since ?? at, sender });
    }
  }
  return [...spans, ...Array.from(failing.values(), ({ since }): Span => [since, null])];
}

/**
 * Returns one alert for each period in which `signal` was at or above `threshold`. To identify
 * false alarms, `correctSuspicionsAt` must count the replicas that are suspected at a tick and
 * really had a fault.
 */
function alertsOfSignal(
  name: AlertName,
  signal: Signal,
  threshold: number,
  tickCount: number,
  correctSuspicionsAt: Signal['valueAt'],
): Alert[] {
  const alerts: Alert[] = [];
  let open: Alert | null = null;
  for (let tick = 1; tick < tickCount; tick++) {
    const value = signal.valueAt(tick);
    if (value > 0 && value >= threshold) {
      if (!open) {
        open = {
          name,
          raisedAt: tick * ALERT_TICK_MICROS,
          clearedAt: null,
          peak: 0,
          isTruePositive: false,
        };
        alerts.push(open);
      }
      open.peak = Math.max(open.peak, value);
      open.isTruePositive ||= name !== 'suspicion' || correctSuspicionsAt(tick) > 0;
    } else if (open && !signal.isHeldAt?.(tick)) {
      open.clearedAt = tick * ALERT_TICK_MICROS;
      open = null;
    }
  }
  return alerts;
}

export function alertsOf(
  watch: MonitoredSimulation,
  measures: Measures,
  due: readonly DueRequest[],
  thresholds: AlertThresholds,
): Alert[] {
  const { ticks, suspicions, primaries, baseline } = watch;
  /**
   * Returns a function that counts the `spans` that are open at a tick. Each span lasts at least
   * `least` ticks, so that a short span is not missed.
   */
  const during = (spans: readonly Span[], least = 0): Signal['valueAt'] => {
    const counts = new Int32Array(ticks.length);
    for (const [since, until] of spans) {
      const from = tickOf(since);
      const to = Math.max(from + least, tickOf(until ?? Infinity));
      if (from < ticks.length) counts[from]!++;
      if (to < ticks.length) counts[to]!--;
    }
    for (let tick = 1; tick < ticks.length; tick++) counts[tick]! += counts[tick - 1]!;
    return (tick) => counts[tick]!;
  };
  const recent = (times: readonly Micros[]) =>
    during(times.map((time) => [time, time + thresholds.window]));
  const ongoing = (periods: readonly { since: Micros; until: Micros | null }[]) =>
    during(
      periods.map(({ since, until }) => [since, until]),
      1,
    );
  const share = (
    all: readonly DueRequest[],
    failedAt: (request: DueRequest) => Micros | null,
  ): Signal => {
    const failed = recent(all.flatMap((request) => failedAt(request) ?? []));
    const known = recent(
      all.flatMap(
        (request) => failedAt(request) ?? (request.state === 'waiting' ? [] : request.settledAt),
      ),
    );
    const failing = during(failingSpans(all, failedAt));
    return {
      valueAt: (tick) => failed(tick) / (known(tick) || 1),
      isHeldAt: (tick) => failing(tick) > 0,
    };
  };
  const right = ongoing(suspicions.all.filter(({ faultSince }) => faultSince !== null));
  const answers = recent(
    due.flatMap(({ state, settledAt }) => (state === 'answered' ? settledAt : [])),
  );
  const stalledFor = new Float64Array(ticks.length);
  for (const { since, detectableAt, nextAnswerAt } of stallsOf(due, baseline, thresholds.outage)) {
    const from = tickOf(detectableAt);
    const to = Math.min(ticks.length, Math.max(from + 1, tickOf(nextAnswerAt ?? Infinity)));
    for (let tick = from; tick < to; tick++)
      stalledFor[tick] = Math.max(stalledFor[tick]!, tick * ALERT_TICK_MICROS - since);
  }
  const signals: Record<AlertName, Signal> = {
    suspicion: { valueAt: ongoing(suspicions.all) },
    lag: { valueAt: (tick) => ticks[tick]!.replicationLag },
    violation: {
      valueAt: recent(measures.violations.map(({ time }) => time)),
      isHeldAt: (tick) => answers(tick) === 0,
    },
    refusedWrites: share(
      due.filter(({ request }) => isSent(request) && request.op.f !== 'read'),
      ({ request, settledAt }) =>
        isSent(request) && request.outcome === 'failed' ? settledAt : null,
    ),
    errors: share(due, ({ failedOrOverdueAt }) => failedOrOverdueAt),
    outage: { valueAt: (tick) => stalledFor[tick]! },
    splitBrain: { valueAt: ongoing(primaries.splitBrains) },
  };
  const alerts = ALERT_NAMES.flatMap((name) =>
    alertsOfSignal(name, signals[name], thresholds[name], ticks.length, right),
  );
  return alerts.sort((a, b) => a.raisedAt - b.raisedAt);
}
