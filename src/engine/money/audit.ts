/** Tracks bank balances. It reads each bank's most up-to-date replica, so it works without a leader. */
import type { Observer, ReplicaView, Slot } from '../kernel/ports.ts';
import { branchOf } from '../measure/branches.ts';
import type { Key, Micros } from '../model.ts';
import { accountsAt, lastAppliedOf, moneyBy } from './money.ts';
import type { LedgerReplica, Money } from './money.ts';
import type { Scenario } from '../scenario/types.ts';

export const hasAccounts = ({ services }: Pick<Scenario, 'services'>): boolean =>
  Object.values(services).some((service) => accountsAt(service).length > 0);

export class Audit implements Observer {
  private readonly scenario: Scenario;
  private readonly replicas: () => readonly ReplicaView[];
  private readonly accounts: readonly (readonly Key[])[];
  /**
   * For each service, the state of the replica that has applied the most log entries, even if that replica has since
   * crashed.
   */
  private readonly furthest: (LedgerReplica & {
    readonly branch: number;
    readonly index: number;
  })[] = [];
  /** The lowest balance of each account that has been below zero. */
  private readonly lowest = new Map<Key, number>();

  constructor(scenario: Scenario, replicas: () => readonly ReplicaView[]) {
    this.scenario = scenario;
    this.replicas = replicas;
    this.accounts = Object.values(scenario.services).map(accountsAt);
  }

  clone(): never {
    throw new Error('an audit follows one run, and no branch of it');
  }

  stepped(_now: Micros, slot: Slot): void {
    const replica = this.replicas()[slot]!;
    const { service, protocol, state } = replica;
    if (!state) return;
    const index = lastAppliedOf({ protocol, state });
    const branch = branchOf(replica);
    const known = this.furthest[service];
    if (known && (branch - known.branch || index - known.index) <= 0) return;
    this.furthest[service] = { protocol, state, branch, index };
    for (const account of this.accounts[service]!) {
      const balance = protocol.held(state, account).data ?? 0;
      if (balance < (this.lowest.get(account) ?? 0)) this.lowest.set(account, balance);
    }
  }

  money(): Money | null {
    return moneyBy(this.scenario, (service) => this.furthest[service]);
  }

  /** The sum over all accounts of their worst overdraft, in rupees. */
  get belowZero(): number {
    return [...this.lowest.values()].reduce((sum, balance) => sum - balance, 0);
  }
}
