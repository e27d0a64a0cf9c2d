/** What the measures know of a scenario, names resolved to indices, and who can reach whom. */
import type { History } from '../history/recorder.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import type { AgreesBy, Content, HeldVersion, Key, Micros } from '../model.ts';

/** The part that never changes during a run. */
export interface World {
  /** Number of sites, and the sites each fibre joins. */
  readonly sites: number;
  readonly fibres: readonly { readonly a: number; readonly b: number }[];
  /** By slot. */
  readonly slots: readonly {
    readonly service: number;
    readonly replica: number;
    readonly host: number;
    readonly site: number;
    /** Micros that its clock gains in a second. */
    readonly drift: number;
  }[];
  readonly services: readonly {
    readonly name: string;
    /** How its copies agree at first. */
    readonly agreesBy: AgreesBy;
    readonly slots: readonly Slot[];
    readonly keys: readonly Key[];
    /** Leases allow for clocks that gain or lose so many micros in a second. */
    readonly driftBound: number;
  }[];
  /** The slot a client's requests go to. */
  readonly clientSlots: readonly Slot[];
  /**
   * Keys whose versions merge, or that keep each change by itself: what holds of registers is no question
   * there, and the kind judges. Null: there are none.
   */
  readonly merges: ((service: string, key: Key) => boolean) | null;
  /** What a copy would show of a key whose versions merge; absent: there is none. */
  readonly shows?: (service: string, key: Key, content: Content) => string;
  /** Whether anybody ever writes without having looked. */
  readonly overwrites: boolean;
  /** End of the run: without a heal, convergence is judged from 10 s before it. */
  readonly duration: Micros;
}

/** The parts that live elsewhere and change: handed over again after every clone. */
export interface Watched {
  readonly replicas: readonly ReplicaView[];
  readonly history: History;
}

/** What a replica that is up holds of each key, as long as it takes no step. */
export function versionsOn({
  protocol,
  state,
}: ReplicaView): (key: Key) => HeldVersion | undefined {
  if (protocol.versionOf) return (key) => protocol.versionOf!(state!, key);
  const held = new Map(protocol.versions(state!).map((version) => [version.key, version]));
  return (key) => held.get(key);
}

/** Which component each site is in, given the fibres that are cut. */
export function components(world: World, cut: ReadonlySet<number>): readonly number[] {
  const label = Array.from({ length: world.sites }, (_, site) => site);
  // As many rounds as sites suffice; stages have a handful of sites.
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
