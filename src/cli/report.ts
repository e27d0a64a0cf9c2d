import {
  convergenceStatusOf,
  createSimulation,
  firstElectionOf,
  usesUpstreamDefaults,
  isBoardRun,
  isRegisterKey,
  settingsOverridingUpstreamDefaults,
  latencies,
  latestPartition,
  modeOf,
  withNamedSides,
  overall,
  nearestRankQuantile,
  missedWritesByReadDelay,
  leastAvailableSite,
  evaluateReadings,
  playedInterventions,
} from '../engine/internal.ts';
import type {
  Availability,
  ViolationCauseKind,
  Measures,
  Micros,
  Mode,
  Run,
  Simulation,
  Verdict,
  Readings,
} from '../engine/internal.ts';
import type { ChromeTrace } from '../formats/history/chrome-trace.ts';
import { encodeLink } from '../formats/link/link.ts';
import { abandonPendingRequests } from './board-report.ts';
import { FindingsCollector } from './findings.ts';
import type { Findings } from './findings.ts';
import { microsToMs } from './milliseconds.ts';
import { outcomesJson } from './outcomes.ts';
import type { OutcomesJson } from './outcomes.ts';

/** The result of one simulation, as `simulate --json` prints it. */
export interface RunReport extends Findings {
  readonly scenario: string;
  readonly mode: Mode;
  readonly seed: number;
  readonly engineRevision: number;
  readonly simulatedMs: number;
  readonly wallMs: number;
  readonly events: number;
  readonly traceHash: string;
  readonly operations: Measures['operations'];
  /**
   * The number of requests that still have no reply when the run ends. It is set only for a
   * whiteboard run, which the user steps through by hand. These requests count as unanswered, as
   * they do on the whiteboard page.
   */
  readonly waiting?: number;
  /**
   * The number of requests with each outcome. As on the web page, every request is counted under
   * exactly one outcome, so these counts may differ from the numbers in `availability` and
   * `consistency`.
   */
  readonly outcomes: OutcomesJson;
  readonly availability: {
    readonly overall: number | null;
    readonly worstPlace: number | null;
    readonly worstPlaceName: string | null;
    /** Availability by site id; null for sites without completed requests. */
    readonly byPlace: Readonly<Record<string, number | null>>;
    /** Availability of each side of the latest partition, by side name. Empty if there was none. */
    readonly bySide: Readonly<Record<string, number | null>>;
    /** The latest partition and the request counts on each side. `untilMs` is null until it heals. */
    readonly partition: {
      readonly sinceMs: number;
      readonly untilMs: number | null;
      readonly requests: Readonly<Record<string, Availability>>;
      /** Requests made since the partition healed, by site id. */
      readonly requestsAfter: Readonly<Record<string, Availability>> | null;
    } | null;
  };
  readonly consistency: {
    /** Result of the linearizability check, which covers register keys only. */
    readonly linearizable: Measures['verdict'];
    /**
     * The keys that the linearizability check skips (CRDTs, payments), as `service/key`. Absent if no operation used
     * such a key.
     */
    readonly unchecked?: { readonly operations: number; readonly keys: readonly string[] };
    readonly violated: 0 | 1;
    readonly violations: number;
    readonly violationsByCause: Readonly<Record<ViolationCauseKind, number>>;
    readonly staleReads: number;
    readonly lostWrites: number;
    /** `unknown` if replicas differ but have not yet had the time or connectivity to converge. */
    readonly eventual: Verdict;
    readonly converged: 0 | 1;
    readonly convergedAtMs: number | null;
    /**
     * The time that the replicas took to converge after the last partition healed or the last
     * replica restarted. It is null if nothing healed or restarted, or if the replicas did not
     * converge.
     */
    readonly caughtUpMs: number | null;
  };
  /** Latency of successful operations. */
  readonly latencyMs: { readonly read: Percentiles; readonly write: Percentiles };
  readonly messages: { readonly sent: number; readonly delivered: number; readonly lost: number };
  readonly metrics: Readonly<Record<string, number>>;
  /**
   * The value of each reading (a named number measured from the run), or null if the run had
   * nothing to measure.
   */
  readonly readings: Readonly<Record<string, number | null>>;
  /** The share link's URL fragment; null if the scenario is too large for a link. */
  readonly link: string | null;
  /**
   * Set if the run uses the default settings of the real systems that it models (`--as-shipped`).
   * `asShippedExcept` lists the defaults that the run overrides.
   */
  readonly asShipped?: true;
  readonly asShippedExcept?: readonly string[];
}

interface Percentiles {
  readonly p50: number | null;
  readonly p99: number | null;
  readonly p999: number | null;
}

const CAUSES: readonly ViolationCauseKind[] = [
  'cut',
  'lag',
  'skew',
  'loss',
  'crash',
  'overload',
  'lost-hint',
  'rollback',
  'bug',
];

interface Simulated {
  readonly simulation: Simulation;
  readonly report: RunReport;
}

/** Simulates a run, and returns the simulation with its report. */
export function simulateRun(
  run: Run,
  until: Micros | null,
  trace: ChromeTrace | null = null,
  readings: Readings = {},
): Simulated {
  const { simulation, report } = simulateAsWritten(run, until, trace, readings);
  if (!isBoardRun(run)) return { simulation, report };
  const ended = simulateAsWritten(abandonPendingRequests(simulation), until, null, readings).report;
  const { consistency } = report;
  return {
    simulation,
    report: {
      ...report,
      waiting: simulation.history.filter(({ outcome }) => outcome === null).length,
      outcomes: ended.outcomes,
      availability: ended.availability,
      metrics: ended.metrics,
      readings: ended.readings,
      // On a whiteboard, messages are delivered only when the user chooses. So if replicas differ,
      // report convergence as unknown instead of violated.
      consistency: { ...consistency, eventual: consistency.converged ? 'ok' : 'unknown' },
    },
  };
}

function simulateAsWritten(
  run: Run,
  until: Micros | null,
  trace: ChromeTrace | null,
  readings: Readings,
): Simulated {
  const startedAt = performance.now();
  const collector = new FindingsCollector();
  const simulation = createSimulation(run, {
    notes: true,
    // Turn off the event log (`chronicle`), which only the UI needs.
    chronicle: false,
    ...(until === null ? {} : { end: until }),
    observers: (...given) => [...collector.observers(...given), ...(trace ? [trace.log] : [])],
  });
  const end = until ?? simulation.scenario.duration;
  if (trace) trace.record(simulation, end);
  else simulation.runUntil(end);
  const wallMs = performance.now() - startedAt;
  return { simulation, report: reportOf(simulation, collector, end, wallMs, readings) };
}

function reportOf(
  simulation: Simulation,
  collector: FindingsCollector,
  end: Micros,
  wallMs: number,
  readings: Readings,
): RunReport {
  const { run, scenario } = simulation;
  const measures = simulation.measures();
  return {
    scenario: scenario.name,
    mode: modeOf(scenario),
    seed: run.seed,
    engineRevision: run.engineRevision,
    simulatedMs: end / 1000,
    wallMs: Math.round(wallMs * 1000) / 1000,
    events: simulation.events,
    traceHash: simulation.traceHash(),
    operations: measures.operations,
    outcomes: outcomesJson(simulation),
    availability: availabilityOf(simulation, measures),
    consistency: consistencyOf(simulation, measures, end),
    latencyMs: latencyOf(simulation),
    messages: simulation.messages,
    ...collector.findings(simulation, measures),
    metrics: { ...metricsOf(simulation, measures), ...collector.metrics(simulation) },
    readings: evaluateReadings(readings, simulation),
    link: linkOf(simulation, measures, end),
    ...(usesUpstreamDefaults(run) && {
      asShipped: true,
      asShippedExcept: settingsOverridingUpstreamDefaults(run).map(({ path }) => path),
    }),
  };
}

function availabilityOf(simulation: Simulation, measures: Measures): RunReport['availability'] {
  const { sites } = simulation.scenario;
  const worst = leastAvailableSite(measures.byPlace);
  const periods = withNamedSides(simulation.scenario, measures.periods);
  const partition = latestPartition(periods);
  const now = periods.at(-1)!;
  const sides = partition?.sides ?? [];
  return {
    overall: overall(measures.byPlace),
    worstPlace: worst?.share ?? null,
    worstPlaceName: worst === null ? null : (sites[worst.place]?.id ?? null),
    byPlace: Object.fromEntries(
      sites.map(({ id }, place) => {
        const { answered, closed } = measures.byPlace[place] ?? { answered: 0, closed: 0 };
        return [id, closed === 0 ? null : answered / closed];
      }),
    ),
    bySide: Object.fromEntries(sides.map((side) => [side.name, overall([side])])),
    partition: partition
      ? {
          sinceMs: partition.since / 1000,
          untilMs: microsToMs(partition.until),
          requests: Object.fromEntries(
            sides.map(({ name, answered, closed }) => [name, { answered, closed }]),
          ),
          requestsAfter:
            now === partition
              ? null
              : Object.fromEntries(sites.map(({ id }, place) => [id, now.byPlace[place]!])),
        }
      : null,
  };
}

function consistencyOf(
  simulation: Simulation,
  measures: Measures,
  end: Micros,
): RunReport['consistency'] {
  const { played: run, scenario } = simulation;
  const repaired = playedInterventions(scenario, run)
    .filter(({ kind, at }) => (kind === 'heal' || kind === 'restart') && at <= end)
    .reduce<Micros | null>((last, { at }) => Math.max(last ?? 0, at), null);
  const { convergedAt } = measures;
  const { due } = convergenceStatusOf(simulation, measures, simulation.now);
  const byCause = (kind: ViolationCauseKind): number =>
    measures.violations.filter(({ cause }) => cause.kind === kind).length;
  return {
    linearizable: measures.verdict,
    ...uncheckedOf(simulation),
    violated: measures.verdict === 'violated' ? 1 : 0,
    violations: measures.violations.length,
    violationsByCause: Object.fromEntries(CAUSES.map((kind) => [kind, byCause(kind)])) as Record<
      ViolationCauseKind,
      number
    >,
    staleReads: measures.staleReads,
    lostWrites: measures.lostWrites.length,
    eventual: convergedAt === null ? (due ? 'violated' : 'unknown') : 'ok',
    converged: convergedAt === null ? 0 : 1,
    convergedAtMs: microsToMs(convergedAt),
    caughtUpMs:
      convergedAt === null || repaired === null
        ? null
        : microsToMs(Math.max(0, convergedAt - repaired)),
  };
}

function uncheckedOf({
  history,
  scenario,
  requests,
}: Simulation): Pick<RunReport['consistency'], 'unchecked'> {
  const { wallets } = requests.measurer.world;
  const keys: string[] = [];
  let operations = 0;
  for (const [service, settings] of Object.entries(scenario.services)) {
    if (!settings.keys) continue;
    const used = new Map<string, number>();
    for (const { op, service: own } of history) {
      if (own === service) used.set(op.key, (used.get(op.key) ?? 0) + 1);
    }
    for (const [key, count] of used) {
      if (isRegisterKey(settings, key) || wallets?.get(service, key)) continue;
      keys.push(`${service}/${key}`);
      operations += count;
    }
  }
  return operations === 0 ? {} : { unchecked: { operations, keys } };
}

function latencyOf(simulation: Simulation): RunReport['latencyMs'] {
  const { read, write } = latencies(simulation.history);
  const percentiles = (ascending: readonly Micros[]): Percentiles => ({
    p50: microsToMs(nearestRankQuantile(ascending, 0.5)),
    p99: microsToMs(nearestRankQuantile(ascending, 0.99)),
    p999: microsToMs(nearestRankQuantile(ascending, 0.999)),
  });
  return { read: percentiles(read), write: percentiles(write) };
}

const WITHIN = [1, 2, 3, 5, 10];

/**
 * Returns metrics on how fresh the reads are. The reads are grouped by their delay T, the time in
 * ms from a write's acknowledgement to the start of the read. `fresh.T` is the fraction of those
 * reads that returned the newest write. `fresh.T.within.K` is the fraction that returned one of the
 * K newest writes.
 */
function freshness({ history, scenario }: Simulation): [string, number][] {
  const reads = missedWritesByReadDelay(
    history,
    (client) => scenario.clients[client]?.follows?.after,
  );
  return [...reads].flatMap(([after, missed]) =>
    WITHIN.map((k): [string, number] => {
      const name = `fresh.${after / 1000}${k === 1 ? '' : `.within.${k}`}`;
      return [name, missed.filter((misses) => misses < k).length / missed.length];
    }),
  );
}

/**
 * Computes the named metrics:
 * - `raft.firstLeaderMs`: time from the start, with all timers fresh, to the first leader.
 * - `raft.splitVote`: 1 if the first election elected no leader.
 * - `availability.total`, `.sticky`, `.majority`: absent if the definition covers no operation.
 * - `sessions.violations`: total over all guarantees and clients.
 * - `messages.perAnswer`: messages that serve operations, per answered operation.
 */
function metricsOf(simulation: Simulation, measures: Measures): Record<string, number> {
  const metrics: Record<string, number> = Object.fromEntries(freshness(simulation));
  const leader = firstElectionOf(simulation.notes);
  if (leader !== null) {
    metrics['raft.firstLeaderMs'] = leader.at / 1000;
    metrics['raft.splitVote'] = Number(leader.split);
  }
  for (const [definition, { answered, closed }] of Object.entries(measures.formal)) {
    if (closed > 0) metrics[`availability.${definition}`] = answered / closed;
  }
  const { serving, answered } = measures.traffic;
  if (answered > 0) metrics['messages.perAnswer'] = serving / answered;
  metrics['sessions.violations'] = measures.sessions.violations;
  return metrics;
}

function linkOf(simulation: Simulation, measures: Measures, end: Micros): string | null {
  const link = encodeLink({
    run: simulation.run,
    playhead: end,
    prefixHash: simulation.prefixHash(),
    firstContradiction: measures.violations[0]?.time ?? null,
    language: null,
  });
  return link.ok ? link.value : null;
}
