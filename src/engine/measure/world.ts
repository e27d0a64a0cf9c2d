import type { ValueRules } from '../checker/values.ts';
import type { ServiceKeyMap } from '../history/by-key.ts';
import type { History } from '../history/recorder.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import type { AgreementMethod, Content, HeldVersion, Key, Micros, OperationId } from '../model.ts';
import type { ServiceCallTracker } from './call-paths.ts';

/**
 * The parts of a scenario that stay constant during a run, in the indexed form that the meters use.
 */
export interface IndexedScenario {
  readonly sites: number;
  readonly fibres: readonly { readonly a: number; readonly b: number }[];
  /** All replicas of all services. A replica's index in this list is called its slot. */
  readonly slots: readonly {
    readonly service: number;
    readonly replica: number;
    readonly host: number;
    readonly site: number;
    /** The drift of the host's clock, in microseconds gained per second. */
    readonly drift: number;
  }[];
  readonly services: readonly {
    readonly name: string;
    /** How the service's replicas reach agreement (such as by a replicated log) at the start of the run. */
    readonly agreesBy: AgreementMethod;
    readonly slots: readonly Slot[];
    readonly keys: readonly Key[];
    /** The clock drift that leases tolerate, in microseconds per second. */
    readonly driftBound: number;
  }[];
  /** For each client, the slot (index in `slots`) of the replica to which it sends its requests. */
  readonly clientSlots: readonly Slot[];
  /**
   * Returns true for a key whose concurrent writes are merged: a CRDT or a ledger. The
   * linearizability checker skips such keys. The field is null if the scenario has none.
   */
  readonly merges: ((service: string, key: Key) => boolean) | null;
  /** Returns the displayed value of a CRDT. The field is absent if the scenario has no CRDT. */
  readonly shows?: (service: string, key: Key, content: Content) => string;
  readonly valueRules?: ServiceKeyMap<ValueRules>;
  /**
   * The keys that are wallets, whose answers are audited (wallet/audit.ts). A merging wallet has a
   * function that lists the payments in a value.
   */
  readonly wallets?: ServiceKeyMap<{
    readonly paymentsIn?: (content: Content) => readonly OperationId[];
  }>;
  /** True if any client makes blind writes, which overwrite a key without reading it. */
  readonly overwrites: boolean;
  /** The simulated length of the run. */
  readonly duration: Micros;
}

/** The mutable run state that metrics are computed from. Cloned simulations must not share it. */
export interface LiveRunState {
  readonly replicas: readonly ReplicaView[];
  readonly history: History;
  /** The calls between services made for each operation. Absent if the scenario has no multi-step payments. */
  readonly calls?: ServiceCallTracker | undefined;
}

/**
 * Returns a function that finds a running replica's version of a key. That function is valid only
 * until the replica handles its next input.
 */
export function versionLookupFor({
  protocol,
  state,
}: ReplicaView): (key: Key) => HeldVersion | undefined {
  if (protocol.versionOf) return (key) => protocol.versionOf!(state!, key);
  const held = new Map(protocol.versions(state!).map((version) => [version.key, version]));
  return (key) => held.get(key);
}

/**
 * Labels each site with the lowest site index in its connected component. `cut` holds the indices
 * of the fibres (network connections between sites) that are cut.
 */
export function connectedComponentBySite(
  world: IndexedScenario,
  cut: ReadonlySet<number>,
): readonly number[] {
  const label = Array.from({ length: world.sites }, (_, site) => site);
  // Give the two sites at the ends of each uncut fibre the lower of their labels, and repeat until
  // nothing changes. That takes at most one round per site, which is fast enough because topologies
  // have few sites.
  for (let changed = true; changed;) {
    changed = false;
    world.fibres.forEach(({ a, b }, fibre) => {
      const least = Math.min(label[a]!, label[b]!);
      if (cut.has(fibre) || (label[a] === least && label[b] === least)) return;
      label[a] = least;
      label[b] = least;
      changed = true;
    });
  }
  return label;
}
