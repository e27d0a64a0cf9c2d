/**
 * Lists the harm in a run (failed requests, wrong answers and lost writes), and attributes each
 * item to the faults that may have caused it.
 *
 * The attribution is a heuristic, and considers only the kinds of fault that can cause the harm in
 * question. It blames the faults that were active at the time. If none was active, it blames those
 * that had just ended or were about to begin.
 */
import { SECOND, playedInterventions, faultSpansOf } from '../../../engine/internal.ts';
import type {
  FoundViolation,
  LostWrite,
  Micros,
  WindowFaultKind,
} from '../../../engine/internal.ts';
import { runAsPlayed } from '../../../app/run/played.ts';
import type { State } from '../../../app/state/state.ts';

export interface FaultSpan {
  readonly kind: WindowFaultKind;
  readonly since: Micros;
  /** When the fault ended, or Infinity if it is still active. */
  readonly until: Micros;
}

/** A number of requests that failed, got a wrong answer or were lost, with the faults to blame. */
export interface Harm {
  readonly kind: 'failed' | 'wrong' | 'lost';
  readonly count: number;
  /** The time at which the affected requests were due to be sent. */
  readonly at: Micros;
  /**
   * The faults that may have caused this harm. Empty if it would have happened in a healthy system
   * too.
   */
  readonly faults: readonly FaultSpan[];
  /** For a lost write, the time at which it was lost. */
  readonly lostAt?: Micros;
}

/**
 * How long the replicas are assumed to need to detect a fault or a repair, and to finish any
 * resulting election.
 */
export const SETTLING_MICROS: Micros = 3 * SECOND;

const DELAYING: readonly WindowFaultKind[] = ['hold', 'pause', 'extra', 'disk', 'storm'];
const SEPARATING: readonly WindowFaultKind[] = [...DELAYING, 'partition', 'block', 'loss'];
const FAILING: readonly WindowFaultKind[] = [...SEPARATING, 'crash'];

/**
 * The engine reports a cause for each anomaly. This table maps each cause to the kinds of fault
 * that can produce it. For a cause that is not listed, the kinds in `FAILING` apply.
 */
const FAULTS_BY_CAUSE: Partial<
  Record<FoundViolation['cause']['kind'] | LostWrite['cause'], readonly WindowFaultKind[]>
> = {
  cut: ['partition', 'block', 'storm'],
  crash: ['crash'],
  skew: ['skew'],
  loss: ['loss', 'storm'],
  lag: DELAYING,
  'concurrent-lww': SEPARATING,
  'mode-switch': [],
};

/**
 * Returns the faults that have begun so far. Each cut network connection is listed as a `cut`. If
 * the cuts split the network, the resulting `partition` is listed too.
 */
export function faultsOf(state: State): FaultSpan[] {
  const { scenario, summary } = state;
  const partitions = summary.periods
    .filter(({ sides }) => sides.length > 1)
    .map(({ since, until }): FaultSpan => ({ kind: 'partition', since, until: until ?? Infinity }));
  const spans = faultSpansOf(scenario, playedInterventions(scenario, runAsPlayed(state)));
  return [...partitions, ...spans.filter(({ since }) => since <= summary.time)];
}

const firstNonEmpty = (...choices: FaultSpan[][]): FaultSpan[] =>
  choices.find(({ length }) => length > 0) ?? [];

/** Lists the harm done to the run's requests, each with the faults that may have caused it. */
export function harmsWithCauses(state: State): Harm[] {
  const { series, violations, lostWrites, operations } = state.summary;
  const faults = faultsOf(state);
  const during = (kinds: readonly WindowFaultKind[], from: Micros, to: Micros) =>
    faults.filter(({ kind, since, until }) => kinds.includes(kind) && since <= to && until > from);
  const invoked = new Map(operations.map(({ id, invokedAt }) => [id, invokedAt]));

  const failures = series.flatMap(({ at, closed, answered, down }): Harm[] => {
    // Returns the faults of the given kinds that were active between `from` and `at`. If there were
    // none, returns those that began shortly after `at`, while the request was still pending.
    const around = (kinds: readonly WindowFaultKind[], from: Micros) =>
      firstNonEmpty(during(kinds, from, at), during(kinds, from, at + SETTLING_MICROS));
    const atWorking = () =>
      firstNonEmpty(around(FAILING, at - SETTLING_MICROS), around(['cut', 'skew'], at));
    const atDown = () => around(['crash', 'pause'], at);
    return (
      [
        [closed - answered, atWorking],
        [down, atDown],
      ] as const
    ).flatMap(([count, blamed]) =>
      count > 0 ? { kind: 'failed', count, at, faults: blamed() } : [],
    );
  });

  const wrong = violations.map(({ blame, time, cause }): Harm => {
    const kinds = FAULTS_BY_CAUSE[cause.kind] ?? FAILING;
    const missedAt = invoked.get(cause.missed ?? blame) ?? time;
    // `ended` holds the faults that had just ended, which are blamed if none was active. After a
    // repair, replicas can still give stale answers until they have caught up.
    const ended = during(FAILING, time - SETTLING_MICROS, time).filter(
      ({ until }) => until <= time,
    );
    const blamed = firstNonEmpty(
      during(kinds, missedAt, time),
      ended,
      during(cause.kind === 'cut' ? ['cut'] : [], missedAt, time),
    );
    return { kind: 'wrong', count: 1, at: invoked.get(blame) ?? time, faults: blamed };
  });

  const lost = lostWrites.map(({ version, cause, at: lostAt }): Harm => {
    const at = invoked.get(version) ?? lostAt;
    // `ended` holds the faults that had already ended, which are blamed if none was active. For
    // example, a replica that has restarted still lacks the writes that were made while it was
    // down.
    const ended = during(FAILING, at - SETTLING_MICROS, lostAt).filter(
      ({ until }) => until <= lostAt,
    );
    const blamed = firstNonEmpty(during(FAULTS_BY_CAUSE[cause] ?? FAILING, at, lostAt), ended);
    return { kind: 'lost', count: 1, at, lostAt, faults: cause === 'mode-switch' ? [] : blamed };
  });

  return [...failures, ...wrong, ...lost];
}
