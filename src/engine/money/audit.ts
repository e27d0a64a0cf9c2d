/**
 * Tracks the balances of the banks in a run. For each bank it reads the most up-to-date replica, so
 * it also works while a bank has no leader.
 */
import type { RunObserver, ReplicaView, Slot } from '../kernel/ports.ts';
import { branchRankOf } from '../measure/branches.ts';
import type { Key, Micros } from '../model.ts';
import { accountKeysOf, lastAppliedIndexOf, moneyTotalsFromReplicas } from './money.ts';
import type { LedgerReplica, MoneyTotals } from './money.ts';
import type { Scenario } from '../scenario/types.ts';

export const hasAccounts = ({ services }: Pick<Scenario, 'services'>): boolean =>
  Object.values(services).some((service) => accountKeysOf(service).length > 0);

/** Observes a run, and records the worst overdraft of each bank account. */
export class BalanceAudit implements RunObserver {
  private readonly scenario: Scenario;
  private readonly replicas: () => readonly ReplicaView[];
  private readonly accountsByService: readonly (readonly Key[])[];
  /**
   * For each service, the state of the replica that has applied the most log entries, even if that replica has since
   * crashed.
   */
  private readonly mostAdvancedReplicas: (LedgerReplica & {
    readonly branch: number;
    readonly index: number;
  })[] = [];
  private readonly lowestNegativeBalances = new Map<Key, number>();

  constructor(scenario: Scenario, replicas: () => readonly ReplicaView[]) {
    this.scenario = scenario;
    this.replicas = replicas;
    this.accountsByService = Object.values(scenario.services).map(accountKeysOf);
  }

  stepped(_now: Micros, slot: Slot): void {
    const replica = this.replicas()[slot]!;
    const { service, protocol, state } = replica;
    if (!state) return;
    const index = lastAppliedIndexOf({ protocol, state });
    const branch = branchRankOf(replica);
    const known = this.mostAdvancedReplicas[service];
    if (known && (branch - known.branch || index - known.index) <= 0) return;
    this.mostAdvancedReplicas[service] = { protocol, state, branch, index };
    for (const account of this.accountsByService[service]!) {
      const balance = protocol.held(state, account).data ?? 0;
      if (balance < (this.lowestNegativeBalances.get(account) ?? 0))
        this.lowestNegativeBalances.set(account, balance);
    }
  }

  money(): MoneyTotals | null {
    return moneyTotalsFromReplicas(this.scenario, (service) => this.mostAdvancedReplicas[service]);
  }

  /** The sum of the worst overdraft of each account, in rupees. */
  get belowZero(): number {
    return [...this.lowestNegativeBalances.values()].reduce((sum, balance) => sum - balance, 0);
  }
}
