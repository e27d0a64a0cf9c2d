import {
  BalanceAudit,
  LeadershipMeter,
  UPSTREAM_DEFAULTS,
  hasAccounts,
  evaluateInvariants,
  usesUpstreamDefaults,
  skippedRequestsIn,
  FAILOVER_READINGS,
  evaluateReadings,
} from '../engine/internal.ts';
import { isAbandoned } from '../tools/model.ts';
import type {
  InvariantResult,
  Measures,
  Simulation,
  SpentCancelledCredit,
  SimulationOptions,
  InterventionWarning,
} from '../engine/internal.ts';

/**
 * The parts of a run's report that go beyond its metrics: invariants, reasons for failures, the
 * money audit and warnings.
 */
export interface Findings {
  readonly invariants: readonly InvariantResult[];
  /** Number of unsuccessful operations, by reason. */
  readonly reasons: Readonly<Record<string, number>>;
  /**
   * The audit of the money in the scenario's accounts, in rupees. It is absent if there are no
   * accounts. `made` is the amount that the system wrongly created, and is negative if money was
   * lost.
   */
  readonly money?: {
    readonly atFirst: number;
    readonly onAccounts: number;
    readonly onTheWay: number;
    readonly paidOut: number;
    readonly made: number;
    readonly spentCredits: readonly SpentCancelledCredit[];
  };
  /**
   * The time, in milliseconds, during which a service had more than one primary. It is present only
   * if the run had a failover.
   */
  readonly splitBrainMs?: number;
  /** Requests that were never sent because their client was still waiting for a reply. */
  readonly skipped?: readonly SkippedRequest[];
  /**
   * The number of requests that a client stopped waiting for because its next request was due.
   * These requests count as timed out.
   */
  readonly abandoned?: number;
  /** Keys that reached their size limit, with the number of writes that failed as a result. */
  readonly fullKeys?: readonly FullKey[];
  /**
   * Warnings about interventions (faults and other scheduled actions) that had no effect, or that
   * made a service lose its quorum.
   */
  readonly interventionWarnings?: readonly (Omit<InterventionWarning, 'at'> & {
    readonly atMs: number;
  })[];
  /** With `--as-shipped`: the ids of the etcd, Cassandra or Dynamo defaults that cannot be simulated. */
  readonly notAsShipped?: readonly string[];
}

interface SkippedRequest {
  readonly client: string;
  readonly atMs: number;
  /** The request's name in the scenario: `check`, `pay`, `add`, `set`, or an action such as `pay-to`. */
  readonly request: string;
  readonly key: string;
}

interface FullKey {
  readonly service: string;
  readonly key: string;
  readonly limit: number;
  readonly failed: number;
}

/**
 * Observes a simulation while it runs, and computes its `Findings` and leadership metrics
 * afterwards.
 */
export class FindingsCollector {
  private audit: BalanceAudit | null = null;
  private leadership: LeadershipMeter | null = null;

  readonly observers: NonNullable<SimulationOptions['observers']> = (
    replicas,
    { scenario, world },
  ) => {
    this.audit = hasAccounts(scenario) ? new BalanceAudit(scenario, replicas) : null;
    this.leadership = new LeadershipMeter(world, replicas);
    return this.audit ? [this.audit, this.leadership] : [this.leadership];
  };

  findings(simulation: Simulation, measures: Measures): Findings {
    const { posted: _, change: __, ...money } = this.audit?.money() ?? {};
    return {
      invariants: evaluateInvariants(simulation, measures, this.audit),
      reasons: reasonsOf(simulation),
      ...('made' in money && { money }),
      ...(measures.splitBrains && {
        splitBrainMs: evaluateReadings(FAILOVER_READINGS, simulation)['splitBrainTime']!,
      }),
      ...warningFindingsOf(simulation),
      ...(usesUpstreamDefaults(simulation.run) && { notAsShipped: notReproduced(simulation) }),
    };
  }

  /**
   * Returns the number of Raft leader changes and the time without a leader. They cover all Raft
   * services together, and also each service separately if there are several.
   */
  metrics({ now }: Simulation): Record<string, number> {
    const all = this.leadership?.until(now) ?? [];
    const named = (prefix: string, some: typeof all): [string, number][] => [
      [`raft.${prefix}leaderChanges`, some.reduce((sum, { changes }) => sum + changes, 0)],
      [
        `raft.${prefix}leaderlessMs`,
        some.reduce((sum, { leaderless }) => sum + leaderless, 0) / 1000,
      ],
      [`raft.${prefix}longestLeaderlessMs`, Math.max(...some.map(({ longest }) => longest)) / 1000],
    ];
    return Object.fromEntries([
      ...(all.length > 0 ? named('', all) : []),
      ...(all.length > 1
        ? all.flatMap((leadership) => named(`${leadership.service}.`, [leadership]))
        : []),
    ]);
  }
}

/**
 * The findings about requests that were skipped, abandoned or refused by a full key, and about
 * interventions that went wrong.
 */
export type RunWarningFindings = Pick<
  Findings,
  'skipped' | 'abandoned' | 'fullKeys' | 'interventionWarnings'
>;

export function warningFindingsOf(simulation: Simulation): RunWarningFindings {
  const skipped = skippedOf(simulation);
  const fullKeys = fullKeysOf(simulation);
  const interventionWarnings = simulation.interventionWarnings.map(({ at, ...warning }) => ({
    ...warning,
    atMs: at / 1000,
  }));
  const abandoned = simulation.history.filter((operation) =>
    isAbandoned(simulation, operation),
  ).length;
  return {
    ...(abandoned > 0 && { abandoned }),
    ...(skipped.length > 0 && { skipped }),
    ...(fullKeys.length > 0 && { fullKeys }),
    ...(interventionWarnings.length > 0 && { interventionWarnings }),
  };
}

function reasonsOf({ history }: Simulation): Findings['reasons'] {
  const reasons: Record<string, number> = {};
  for (const { why } of history) if (why) reasons[why] = (reasons[why] ?? 0) + 1;
  return reasons;
}

const skippedOf = (simulation: Simulation): readonly SkippedRequest[] =>
  skippedRequestsIn(simulation).map(({ client, at, request: asked }) => {
    const change = asked.kind === 'change' ? asked.change : asked;
    const request = change.kind === 'act' ? change.name : change.kind;
    return { client, atMs: at / 1000, request, key: asked.key };
  });

function fullKeysOf({ history }: Simulation): readonly FullKey[] {
  const full = new Map<string, FullKey>();
  for (const { service, op, reply } of history) {
    if (reply?.limit === undefined) continue;
    const name = `${service}/${op.key}`;
    const failed = (full.get(name)?.failed ?? 0) + 1;
    full.set(name, { service, key: op.key, limit: reply.limit, failed });
  }
  return [...full.values()];
}

function notReproduced({ scenario }: Simulation): readonly string[] {
  const used: readonly string[] = Object.values(scenario.services).map(({ mode }) => mode);
  const left = UPSTREAM_DEFAULTS.filter(
    ({ modes, sets }) => sets === null && modes.some((mode) => used.includes(mode)),
  );
  return [...new Set(left.map(({ id }) => id))];
}
