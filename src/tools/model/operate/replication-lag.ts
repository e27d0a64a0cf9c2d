/**
 * Measures replication lag: how long a replica has lacked data that another replica has.
 *
 * At regular intervals, the sampler records the newest data in the service. Each such record is a
 * "target" that every replica must catch up with. A replica's lag is the age of the oldest target
 * that it has not reached yet.
 */
import { EMPTY_VERSION_VECTOR, dominates } from '../../../engine/causality/version-vector.ts';
import type { RunObserver, ReplicaView, Slot } from '../../../engine/kernel/ports.ts';
import { branchRankOf, replicasOnSurvivingBranch } from '../../../engine/measure/branches.ts';
import { versionLookupFor } from '../../../engine/measure/world.ts';
import type { HeldVersion, Micros } from '../../../engine/model.ts';

interface CatchUpTarget {
  readonly since: Micros;
  readonly isReached: (replica: ReplicaView) => boolean;
}

function covers(held: HeldVersion | undefined, wanted: HeldVersion): boolean {
  if (wanted.merged) return dominates(held?.merged ?? EMPTY_VERSION_VECTOR, wanted.merged);
  if (!held) return false;
  return (held.stamp[0] - wanted.stamp[0] || held.stamp[1] - wanted.stamp[1]) >= 0;
}

const appliedBy = ({ protocol, state }: ReplicaView): number => protocol.facts(state!).lastApplied;

/** Returns a function that tests whether a replica has all the data that the running replicas hold now. */
function targetOf(running: readonly ReplicaView[]): CatchUpTarget['isReached'] {
  if (running[0]!.protocol.agreesBy !== 'versions') {
    const surviving = replicasOnSurvivingBranch(running);
    const branch = branchRankOf(surviving[0]!);
    const furthest = Math.max(...surviving.map(appliedBy));
    return (replica) => (branchRankOf(replica) - branch || appliedBy(replica) - furthest) >= 0;
  }
  const newest = new Map<string, HeldVersion[]>();
  for (const version of running.flatMap(({ protocol, state }) => protocol.versions(state!))) {
    const known = newest.get(version.key) ?? [];
    if (known.some((other) => covers(other, version))) continue;
    newest.set(version.key, [...known.filter((other) => !covers(version, other)), version]);
  }
  const wanted = [...newest.values()].flat();
  return (replica) => {
    const held = versionLookupFor(replica);
    return wanted.every(
      (version) =>
        !replica.protocol.responsible(replica.state!, version.key) ||
        covers(held(version.key), version),
    );
  };
}

export class LagSampler implements RunObserver {
  /**
   * For each service and replica, the targets that the replica has not reached yet, oldest first. A
   * target is a sample of the service's newest data.
   */
  private readonly targets: Map<Slot, CatchUpTarget[]>[] = [];
  private hintedSince = new Map<Slot, Micros>();

  /** Resets lag tracking when a service switches protocol: old and new versions are not comparable. */
  switched(_now: Micros, service: number, protocol: object | null): void {
    if (protocol) this.targets[service]?.clear();
  }

  /** Returns the greatest lag among the running replicas of these services. */
  sampleMaxLag(now: Micros, services: readonly (readonly ReplicaView[])[]): Micros {
    const hintedSince = new Map<number, Micros>();
    let oldest = now;
    for (const replicas of services) {
      const running = replicas.filter(({ state, outdated }) => state && !outdated);
      if (running.length < 2) continue;
      const isReached = targetOf(running);
      // A replica counts as lagging while other replicas hold hints (undelivered writes) for it.
      const hinted = new Set(
        running.flatMap(({ protocol, state }) =>
          protocol.hintsFor(state!).map((hint) => hint.owner),
        ),
      );
      const targets = (this.targets[running[0]!.service] ??= new Map<Slot, CatchUpTarget[]>());
      for (const replica of running) {
        const { slot, id } = replica;
        const all = [...(targets.get(slot) ?? []), { since: now, isReached }];
        const first = all.findIndex((target) => !target.isReached(replica));
        const list = first < 0 ? [] : all.slice(first);
        targets.set(slot, list);
        if (hinted.has(id)) hintedSince.set(slot, this.hintedSince.get(slot) ?? now);
        oldest = Math.min(oldest, list[0]?.since ?? now, hintedSince.get(slot) ?? now);
      }
    }
    this.hintedSince = hintedSince;
    return now - oldest;
  }
}
