/** The sides of the latest partition: who led each, and how far the payment made there has got. */
import { hostOf, latestPartitionOf, replicasOf } from '../../mechanism/source.ts';
import type { OperationId, Outcome } from '../../model.ts';
import { paidBy } from '../../reading/debits.ts';
import { leadersOf } from '../../simulation/leader.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ObservedRun } from '../short-forms.ts';
import { paymentsIn, restarted } from './replay.ts';

interface LoggedPayment {
  readonly client: string;
  readonly amount: number;
  /** How many replicas have it in their logs now. */
  readonly holders: number;
  readonly state: 'held' | 'committed' | 'discarded';
  readonly outcome: Outcome | null;
}

interface LeaderSide {
  /** Who led it while the partition lasted. */
  readonly leader: { readonly host: string; readonly term: number; readonly leads: boolean } | null;
  /** The leader first. `log` has the payments that a replica holds, and those that it has discarded. */
  readonly replicas: readonly { readonly host: string; readonly log: readonly LoggedPayment[] }[];
  readonly payment: LoggedPayment | null;
}

export interface Leaders {
  readonly replicaCount: number;
  readonly isRepaired: boolean;
  /** The earliest leader's side first. Empty without a partition. */
  readonly rows: readonly LeaderSide[];
}

export function leadersBySide(seen: ObservedRun): Leaders {
  const { simulation: now, service } = seen;
  const replicas = replicasOf(now, service);
  const partition = latestPartitionOf(now);
  const repairedAt = partition?.until ?? null;
  const apart = repairedAt === null ? now : restarted(seen);
  if (repairedAt !== null) apart.runUntil(repairedAt - 1);
  const slotOf = (host: string): number => replicas.get(host)!.slot;
  /** Null unless the host's log holds the payment. */
  const entryOf = ({ writes }: Simulation, host: string, id: OperationId) => {
    if (!writes.covers(replicas.get(host)!.service)) return null;
    const { log, committed } = writes.ofReplica(slotOf(host));
    const index = log.first + log.entries.findIndex(({ request }) => request?.id === id);
    return index >= log.first && index < log.length ? { isCommitted: index <= committed } : null;
  };

  const payments = paymentsIn(seen)
    .filter(({ invokedAt }) => invokedAt >= (partition?.since ?? 0))
    .map((record) => {
      const { id, client, outcome } = record;
      const holders = [...replicas.keys()].filter((host) => entryOf(now, host, id));
      const isCommitted = holders.some((host) => entryOf(now, host, id)!.isCommitted);
      const everHeld = [...replicas.keys()].filter(
        (host) => holders.includes(host) || entryOf(apart, host, id),
      );
      const payment: LoggedPayment = {
        client: now.scenario.clients[client]!.id,
        amount: paidBy(record),
        holders: holders.length,
        state: isCommitted ? 'committed' : holders.length > 0 ? 'held' : 'discarded',
        outcome,
      };
      return { payment, everHeld, at: hostOf(now, record) };
    })
    .filter(({ everHeld }) => everHeld.length > 0);

  const rows = (partition?.sides ?? []).map((side): LeaderSide => {
    const hosts = side.hosts.filter((host) => replicas.has(host));
    const host = leadersOf(apart, service).find((one) => hosts.includes(one));
    return {
      leader: host
        ? { host, term: apart.facts(slotOf(host))!.term, leads: leadersOf(now).includes(host) }
        : null,
      replicas: hosts
        .toSorted((a, b) => Number(b === host) - Number(a === host))
        .map((one) => ({
          host: one,
          log: payments.flatMap(({ payment, everHeld }) => (everHeld.includes(one) ? payment : [])),
        })),
      payment: payments.findLast(({ at }) => hosts.includes(at))?.payment ?? null,
    };
  });
  const termOf = ({ leader }: LeaderSide): number => leader?.term ?? Number.MAX_SAFE_INTEGER;
  return {
    replicaCount: replicas.size,
    isRepaired: repairedAt !== null,
    rows: rows.filter((row) => row.replicas.length > 0).toSorted((a, b) => termOf(a) - termOf(b)),
  };
}
