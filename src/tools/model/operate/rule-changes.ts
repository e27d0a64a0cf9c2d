/**
 * Records the changes that the replicas' policy rules made automatically, such as a promotion to
 * primary.
 */
import type { RunObserver, Slot } from '../../../engine/kernel/ports.ts';
import type { IndexedScenario } from '../../../engine/measure/world.ts';
import type { Micros } from '../../../engine/model.ts';
import type { PolicyNote } from '../../../engine/protocol/policy/notes.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';

export interface RuleChange {
  readonly at: Micros;
  readonly service: string;
  readonly host: string;
  /** The rule that came into force; null if the service's own settings apply again. */
  readonly ruleId: string | null;
  /** True if the rule promoted a replica that was not already the primary. */
  readonly isPromotion: boolean;
}

export class RuleObserver implements RunObserver {
  readonly changes: RuleChange[] = [];
  private readonly leaders = new Set<Slot>();
  private readonly scenario: Scenario;
  private readonly world: IndexedScenario;

  constructor(scenario: Scenario, world: IndexedScenario) {
    this.scenario = scenario;
    this.world = world;
  }

  noted(at: Micros, slot: Slot, note: { readonly kind: string }): void {
    if (note.kind === 'became-leader') this.leaders.add(slot);
    if (note.kind === 'stepped-down') this.leaders.delete(slot);
    if (note.kind !== 'policy-changed') return;
    const { rule } = note as PolicyNote;
    const { service, host } = this.world.slots[slot]!;
    this.changes.push({
      at,
      service: this.world.services[service]!.name,
      host: this.scenario.hosts[host]!.id,
      ruleId: rule?.id ?? null,
      isPromotion: rule?.takeover === true && !this.leaders.has(slot),
    });
  }

  crashed(_: Micros, slot: Slot): void {
    this.leaders.delete(slot);
  }
}
