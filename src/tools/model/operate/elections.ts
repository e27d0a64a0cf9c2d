/**
 * Records when replicas ran for election or were promoted by force, so that the incident report
 * names an election or takeover as a cause only if it really happened.
 */
import type { RunObserver, ReplicaView, Slot } from '../../../engine/kernel/ports.ts';
import type { Micros } from '../../../engine/model.ts';

/** A period in which a replica requested votes or pre-votes. */
interface Campaign {
  readonly slot: Slot;
  readonly since: Micros;
  until: Micros;
  /** False for a round of pre-votes during which no replica became a candidate. */
  isElection: boolean;
}

export class ElectionObserver implements RunObserver {
  readonly takeovers: { readonly at: Micros; readonly slot: Slot }[] = [];
  private readonly campaigns: Campaign[] = [];
  private readonly open = new Map<Slot, Campaign>();
  private readonly replicas: () => readonly ReplicaView[];

  constructor(replicas: () => readonly ReplicaView[]) {
    this.replicas = replicas;
  }

  /**
   * Returns true if any of the replicas in `slots` was a candidate in an election at some time
   * between `from` and `to`.
   */
  wasHeld(slots: readonly Slot[], from: Micros, to: Micros): boolean {
    return this.campaigns.some(
      ({ slot, since, until, isElection }) =>
        isElection && since <= to && until >= from && slots.includes(slot),
    );
  }

  noted(now: Micros, slot: Slot, { kind }: { readonly kind: string }): void {
    if (kind === 'took-over') this.takeovers.push({ at: now, slot });
    if (kind !== 'became-candidate' && kind !== 'became-pre-candidate') return;
    const replicas = this.replicas();
    const isElection = kind === 'became-candidate';
    for (const other of isElection ? this.open.values() : [])
      other.isElection ||= replicas[other.slot]!.service === replicas[slot]!.service;
    this.end(now, slot);
    const campaign = { slot, since: now, until: Infinity, isElection };
    this.campaigns.push(campaign);
    this.open.set(slot, campaign);
  }

  stepped(now: Micros, slot: Slot): void {
    if (!this.open.has(slot)) return;
    const { protocol, state } = this.replicas()[slot]!;
    if (!state || protocol.facts(state).role !== 'candidate') this.end(now, slot);
  }

  crashed(now: Micros, slot: Slot): void {
    this.end(now, slot);
  }

  private end(now: Micros, slot: Slot): void {
    const campaign = this.open.get(slot);
    if (campaign) campaign.until = now;
    this.open.delete(slot);
  }
}
