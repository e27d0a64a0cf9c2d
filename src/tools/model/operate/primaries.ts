/** Records when a service had several primaries, and on which hosts. */
import type { RunObserver, ReplicaView, Slot } from '../../../engine/kernel/ports.ts';
import { splitBrainLeadersOf } from '../../../engine/measure/replication.ts';
import { LEADER_CHANGE_NOTE_KINDS } from '../../../engine/measure/split-brain.ts';
import type { Micros } from '../../../engine/model.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';

export interface SplitBrainPeriod {
  readonly service: string;
  readonly hosts: readonly string[];
  readonly since: Micros;
  readonly until: Micros | null;
}

export class SplitBrainObserver implements RunObserver {
  splitBrains: readonly SplitBrainPeriod[] = [];
  private readonly scenario: Scenario;
  private readonly replicas: () => readonly ReplicaView[];

  constructor(scenario: Scenario, replicas: () => readonly ReplicaView[]) {
    this.scenario = scenario;
    this.replicas = replicas;
  }

  noted(now: Micros, _slot: Slot, { kind }: { readonly kind: string }): void {
    if (LEADER_CHANGE_NOTE_KINDS.has(kind)) this.updateSplitBrains(now);
  }

  readonly crashed = (now: Micros): void => this.updateSplitBrains(now);
  readonly paused = this.crashed;
  readonly resumed = this.crashed;
  readonly switched = this.crashed;

  private updateSplitBrains(now: Micros): void {
    Object.keys(this.scenario.services).forEach((service, index) => {
      const rivals = splitBrainLeadersOf(
        this.replicas().filter((replica) => replica.service === index),
      );
      const hosts = rivals.map(({ host }) => this.scenario.hosts[host]!.id);
      const open = this.splitBrains.find(
        (brain) => brain.service === service && brain.until === null,
      );
      if ((open?.hosts ?? []).join() === hosts.join()) return;
      this.splitBrains = [
        ...this.splitBrains.map((brain) => (brain === open ? { ...brain, until: now } : brain)),
        ...(hosts.length > 0 ? [{ service, hosts, since: now, until: null }] : []),
      ];
    });
  }
}
