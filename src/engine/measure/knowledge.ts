/**
 * Copies of data that merges: whoever has taken in the same changes shows the same, cut or not (strong
 * eventual consistency, Shapiro et al. 2011), and a stock is told below nothing. Judged by what copies hold.
 */
import { hashText } from '../causality/hash.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import type { Key, Micros } from '../model.ts';
import type { World } from './world.ts';

/** Two copies that knew the same and showed two things. */
export interface Unlike {
  readonly at: Micros;
  readonly service: string;
  readonly key: Key;
  readonly slots: readonly [Slot, Slot];
}

/** Of data that merges, where there is any. */
export interface Merged {
  /** The first time that two copies knew the same and differed. */
  readonly unlike: Unlike | null;
  /** How often a copy came to know all that another had known before it. */
  readonly compared: number;
  /** By how much stocks were below nothing at worst. */
  readonly belowZero: number;
}

/** What one copy showed, by a hash, when it had taken in certain changes. */
interface Told {
  readonly shown: number;
  readonly slot: Slot;
}

/** Copies come to know the same within seconds of each other: what is older is forgotten. */
const REMEMBERED = 4096;

export class Knowledge {
  private readonly world: World;
  private told = new Map<string, Told>();
  private least = new Map<string, number>();
  /** How often a copy came to know what another had known before it. */
  private compared = new Map<string, number>();
  /** By slot, how far a log had been applied when it was last looked at. */
  private readonly applied: number[] = [];
  /** The first of all. */
  unlike: Unlike | null = null;

  constructor(world: World) {
    this.world = world;
  }

  clone(): Knowledge {
    const copy = new Knowledge(this.world);
    copy.told = new Map(this.told);
    copy.least = new Map(this.least);
    copy.compared = new Map(this.compared);
    copy.unlike = this.unlike;
    return copy;
  }

  /** What is known of these keys together; without `has`: of all. */
  measures(has: (service: string, key: Key) => boolean = () => true): Merged {
    const { unlike } = this;
    const sum = (numbers: ReadonlyMap<string, number>): number =>
      this.world.services
        .flatMap(({ name, keys }) =>
          keys.filter((key) => has(name, key)).map((key) => numbers.get(`${name}/${key}`) ?? 0),
        )
        .reduce((all, each) => all + each, 0);
    return {
      unlike: unlike && has(unlike.service, unlike.key) ? unlike : null,
      belowZero: 0 - sum(this.least),
      compared: sum(this.compared),
    };
  }

  stepped(now: Micros, slot: Slot, { protocol, state }: ReplicaView): void {
    if (!state) return;
    // Most steps of a log are heartbeats, and change no key.
    const applied = protocol.agreesBy === 'log' ? protocol.facts(state).lastApplied : 0;
    if (applied > 0 && applied === this.applied[slot]) return;
    this.applied[slot] = applied;
    const { name: service, keys } = this.world.services[this.world.slots[slot]!.service]!;
    for (const key of protocol.changed?.(state) ?? keys) {
      if (!this.world.merges?.(service, key)) continue;
      const value = protocol.held(state, key);
      const name = `${service}/${key}`;
      this.least.set(name, Math.min(this.least.get(name) ?? 0, value.data ?? 0));
      // A log is one order for all, and says itself whether copies kept it.
      if (value.mark === undefined || this.unlike) continue;
      const shown = hashText(this.world.shows!(service, key, value));
      // By the changes themselves: of all marks of a run two different ones may well be the same.
      const { merged } = protocol.versions(state).find((version) => version.key === key)!;
      const knowing = `${name}/${merged!.join()}`;
      const known = this.told.get(knowing);
      if (!known) {
        this.remember(knowing, { shown, slot });
        continue;
      }
      if (known.slot !== slot) this.compared.set(name, (this.compared.get(name) ?? 0) + 1);
      if (known.shown !== shown) {
        this.unlike = { at: now, service, key, slots: [known.slot, slot] };
      }
    }
  }

  private remember(name: string, told: Told): void {
    this.told.set(name, told);
    if (this.told.size > REMEMBERED) this.told.delete(this.told.keys().next().value!);
  }
}
