/**
 * Checks the state of CRDT replicas for strong eventual consistency (Shapiro et al. 2011): replicas
 * that have merged the same updates must show the same value, even during a partition. It also
 * measures how far a stock counter was oversold.
 */
import { hashText32 } from '../causality/hash.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import type { Key, Micros } from '../model.ts';
import type { IndexedScenario } from './world.ts';

export interface CrdtMismatch {
  readonly at: Micros;
  readonly service: string;
  readonly key: Key;
  readonly slots: readonly [Slot, Slot];
}

export interface CrdtMeasures {
  /** The first case in which two replicas had received the same updates but held different values. */
  readonly unlike: CrdtMismatch | null;
  /** The number of times that two replicas with the same updates were checked for equal values. */
  readonly compared: number;
  /**
   * The total amount that was oversold. Each stock counter contributes the furthest that it ever
   * fell below zero.
   */
  readonly belowZero: number;
}

interface Observation {
  readonly displayedValue: number;
  readonly slot: Slot;
}

/**
 * The maximum number of CRDT states to remember. Replicas reach the same state within seconds of
 * each other, so the oldest states can be dropped.
 */
const MAX_OBSERVATIONS = 4096;

export class CrdtConsistencyMeter {
  private readonly world: IndexedScenario;
  private observations = new Map<string, Observation>();
  private lowestValues = new Map<string, number>();
  /** The number of comparisons between replicas, keyed by "service/key". */
  private comparisonCounts = new Map<string, number>();
  private readonly appliedIndexes: number[] = [];
  unlike: CrdtMismatch | null = null;

  constructor(world: IndexedScenario) {
    this.world = world;
  }

  clone(): CrdtConsistencyMeter {
    const copy = new CrdtConsistencyMeter(this.world);
    copy.observations = new Map(this.observations);
    copy.lowestValues = new Map(this.lowestValues);
    copy.comparisonCounts = new Map(this.comparisonCounts);
    copy.unlike = this.unlike;
    return copy;
  }

  measures(has: (service: string, key: Key) => boolean = () => true): CrdtMeasures {
    const { unlike } = this;
    const sum = (numbers: ReadonlyMap<string, number>): number =>
      this.world.services
        .flatMap(({ name, keys }) =>
          keys.filter((key) => has(name, key)).map((key) => numbers.get(`${name}/${key}`) ?? 0),
        )
        .reduce((all, value) => all + value, 0);
    return {
      unlike: unlike && has(unlike.service, unlike.key) ? unlike : null,
      belowZero: 0 - sum(this.lowestValues),
      compared: sum(this.comparisonCounts),
    };
  }

  stepped(now: Micros, slot: Slot, { protocol, state }: ReplicaView): void {
    if (!state) return;
    // Skip Raft inputs that applied no log entry, such as heartbeats.
    const applied = protocol.agreesBy === 'log' ? protocol.facts(state).lastApplied : 0;
    if (applied > 0 && applied === this.appliedIndexes[slot]) return;
    this.appliedIndexes[slot] = applied;
    const { name: service, keys } = this.world.services[this.world.slots[slot]!.service]!;
    for (const key of protocol.changed?.(state) ?? keys) {
      if (!this.world.merges?.(service, key)) continue;
      const value = protocol.held(state, key);
      const name = `${service}/${key}`;
      this.lowestValues.set(name, Math.min(this.lowestValues.get(name) ?? 0, value.data ?? 0));
      // Only a CRDT state has a `mark` (a hash of its changes). A value without one comes from a
      // replicated log, and is checked elsewhere. Only the first mismatch (`this.unlike`) is
      // reported, so also stop comparing once there is one.
      if (value.mark === undefined || this.unlike) continue;
      const displayedValue = hashText32(this.world.shows!(service, key, value));
      // Replicas that have merged the same updates must show the same value, so group the
      // observations by the updates merged. Identify those updates by the version vector (`merged`)
      // instead of by `mark`, because hashes could collide.
      const { merged } = protocol.versions(state).find((version) => version.key === key)!;
      const stateKey = `${name}/${merged!.join()}`;
      const known = this.observations.get(stateKey);
      if (!known) {
        this.remember(stateKey, { displayedValue, slot });
        continue;
      }
      if (known.slot !== slot)
        this.comparisonCounts.set(name, (this.comparisonCounts.get(name) ?? 0) + 1);
      if (known.displayedValue !== displayedValue) {
        this.unlike = { at: now, service, key, slots: [known.slot, slot] };
      }
    }
  }

  private remember(name: string, observation: Observation): void {
    this.observations.set(name, observation);
    if (this.observations.size > MAX_OBSERVATIONS)
      this.observations.delete(this.observations.keys().next().value!);
  }
}
