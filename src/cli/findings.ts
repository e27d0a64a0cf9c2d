/** What a run did that its headline numbers do not show: money, leaders, failures by reason, requests left out. */
import {
  Audit,
  Leadership,
  ORIGINALS,
  hasAccounts,
  invariantsOf,
  isAsShipped,
  skippedIn,
} from '../engine/index.ts';
import type {
  InvariantResult,
  Measures,
  Simulation,
  SpentCredit,
  Watching,
} from '../engine/index.ts';

export interface Findings {
  readonly invariants: readonly InvariantResult[];
  /** Operations that were not ok, by their reason. */
  readonly reasons: Readonly<Record<string, number>>;
  /** Rupees, where there are accounts. `made` is below 0 if some are gone. */
  readonly money?: {
    readonly atFirst: number;
    readonly onAccounts: number;
    readonly onTheWay: number;
    readonly paidOut: number;
    readonly made: number;
    readonly spentCredits: readonly SpentCredit[];
  };
  /** Requests that were never sent, since their client was still waiting for another. */
  readonly skipped?: readonly SkippedRequest[];
  /** Keys that reached their size limit, with the changes that failed for it. */
  readonly fullKeys?: readonly FullKey[];
  /** As shipped: the originals' behaviours that no setting reproduces, by their names in `originals.ts`. */
  readonly notAsShipped?: readonly string[];
}

export interface SkippedRequest {
  readonly client: string;
  readonly atMs: number;
  /** As a scenario names it: `check`, `pay`, `add`, `set`, or an act such as `pay-to`. */
  readonly request: string;
  readonly key: string;
}

export interface FullKey {
  readonly service: string;
  readonly key: string;
  readonly limit: number;
  readonly failed: number;
}

/** Observes one run. */
export class Inspection {
  private audit: Audit | null = null;
  private leadership: Leadership | null = null;

  readonly observers: NonNullable<Watching['observers']> = (replicas, { scenario, world }) => {
    this.audit = hasAccounts(scenario) ? new Audit(scenario, replicas) : null;
    this.leadership = new Leadership(world, replicas);
    return this.audit ? [this.audit, this.leadership] : [this.leadership];
  };

  findings(simulation: Simulation, measures: Measures): Findings {
    const { posted: _, change: __, ...money } = this.audit?.money() ?? {};
    return {
      invariants: invariantsOf(simulation, measures, this.audit),
      reasons: reasonsOf(simulation),
      ...('made' in money && { money }),
      ...undoneIn(simulation),
      ...(isAsShipped(simulation.run) && { notAsShipped: notReproduced(simulation) }),
    };
  }

  /** Of all services with a log together, and where there are several also of each. */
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
      ...(all.length > 1 ? all.flatMap((one) => named(`${one.service}.`, [one])) : []),
    ]);
  }
}

export type Undone = Pick<Findings, 'skipped' | 'fullKeys'>;

export function undoneIn(simulation: Simulation): Undone {
  const [skipped, fullKeys] = [skippedOf(simulation), fullKeysOf(simulation)];
  return { ...(skipped.length > 0 && { skipped }), ...(fullKeys.length > 0 && { fullKeys }) };
}

function reasonsOf({ history }: Simulation): Findings['reasons'] {
  const reasons: Record<string, number> = {};
  for (const { why } of history) if (why) reasons[why] = (reasons[why] ?? 0) + 1;
  return reasons;
}

const skippedOf = (simulation: Simulation): readonly SkippedRequest[] =>
  skippedIn(simulation).map(({ client, at, act }) => {
    const change = act.kind === 'change' ? act.change : act;
    const request = change.kind === 'act' ? change.name : change.kind;
    return { client, atMs: at / 1000, request, key: act.key };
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
  const left = ORIGINALS.filter(
    ({ modes, sets }) => sets === null && modes.some((mode) => used.includes(mode)),
  );
  return [...new Set(left.map(({ id }) => id))];
}
