/**
 * Tracks the conditions of fibres (the connections between sites) other than cuts: loss, extra
 * delay and storms. Conditions are stored with their times, and a message gets the conditions in
 * effect when it enters the fibre. So planning the same route again gives the same result. A storm
 * needs no event to end it, because later lookups simply fall outside its time span.
 *
 * A storm is a temporary fault with these effects on a fibre:
 * - The delay is multiplied by `STORM_DELAY_FACTOR`, and the capacity by `STORM_BANDWIDTH`.
 * - The loss rate rises by `STORM_EXTRA_LOSS_RATE`.
 * - The fibre flaps. Time is divided into slots of length `FLAPPING_FIBRE_SLOT_MICROS`, and in a
 *   random `FLAP_SHARE` of the slots the fibre drops everything. Flaps are too short for routing
 *   tables to notice.
 */
import { createRandomPurpose } from '../kernel/random.ts';
import type { KeyedRandom } from '../kernel/random.ts';
import type { FibreCondition } from '../kernel/spec.ts';
import type { Micros } from '../model.ts';

export const STORM_DELAY_FACTOR = 3;
export const STORM_EXTRA_LOSS_RATE = 0.05;
const STORM_BANDWIDTH = 0.6;
/**
 * The length of the time slots in which a flapping fibre is up or down. Fixed slots give all
 * protocols the same outages.
 */
export const FLAPPING_FIBRE_SLOT_MICROS: Micros = 200_000;
const FLAP_SHARE = 0.1;

const FLAP = createRandomPurpose('flap');

interface FibreSetting {
  readonly since: Micros;
  readonly loss: number;
  readonly extra: Micros;
}
interface Storm {
  readonly from: Micros;
  readonly until: Micros;
}

export class FibreConditions {
  private readonly initialSettings: readonly FibreSetting[];
  /**
   * The history of each fibre's loss and delay settings. The inner lists are immutable, so clones
   * share them.
   */
  private readonly settingsByFibre: (readonly FibreSetting[])[];
  private readonly stormsByFibre: (readonly Storm[])[];
  /** For each fibre, true if it is lossless and was never changed, which allows a fast path. */
  private readonly isUnimpairedByLink: boolean[];

  constructor(fibres: readonly { readonly loss: number }[], original?: FibreConditions) {
    this.initialSettings =
      original?.initialSettings ?? fibres.map(({ loss }) => ({ since: 0, loss, extra: 0 }));
    this.settingsByFibre = original?.settingsByFibre.slice() ?? fibres.map(() => []);
    this.stormsByFibre = original?.stormsByFibre.slice() ?? fibres.map(() => []);
    this.isUnimpairedByLink =
      original?.isUnimpairedByLink.slice() ?? fibres.map(({ loss }) => loss === 0);
  }

  isUnimpaired(fibre: number): boolean {
    return this.isUnimpairedByLink[fibre]!;
  }

  set(now: Micros, fibre: number, what: 'loss' | 'extra', value: number): void {
    this.isUnimpairedByLink[fibre] = false;
    const current = this.settingAt(fibre, now);
    this.settingsByFibre[fibre] = [
      ...this.settingsByFibre[fibre]!,
      { ...current, since: now, [what]: value },
    ];
  }

  addStorm(from: Micros, fibre: number, until: Micros): void {
    this.isUnimpairedByLink[fibre] = false;
    this.stormsByFibre[fibre] = [...this.stormsByFibre[fibre]!, { from, until }];
  }

  at(now: Micros, fibre: number): FibreCondition {
    const { loss, extra } = this.settingAt(fibre, now);
    let stormUntil: Micros | null = null;
    for (const { from, until } of this.stormsByFibre[fibre]!) {
      if (from <= now && now < until) stormUntil = Math.max(stormUntil ?? 0, until);
    }
    return { loss, extra, stormUntil };
  }

  /**
   * Returns the time to cross the fibre for a message that enters at `enter`, including any
   * slowdown from faults. `usual` is the normal propagation time, and `onTheWire` is the normal
   * transmission time.
   */
  crossingTime(fibre: number, enter: Micros, usual: Micros, onTheWire: Micros): Micros {
    if (this.isUnimpaired(fibre)) return usual + onTheWire;
    const { extra } = this.settingAt(fibre, enter);
    if (!this.isStormy(fibre, enter)) return usual + onTheWire + extra;
    return usual * STORM_DELAY_FACTOR + Math.ceil(onTheWire / STORM_BANDWIDTH) + extra;
  }

  lossProbability(fibre: number, enter: Micros): number {
    const { loss } = this.settingAt(fibre, enter);
    return this.isStormy(fibre, enter) ? Math.min(1, loss + STORM_EXTRA_LOSS_RATE) : loss;
  }

  flaps(fibre: number, enter: Micros, draws: KeyedRandom): boolean {
    if (!this.isStormy(fibre, enter)) return false;
    const window = Math.floor(enter / FLAPPING_FIBRE_SLOT_MICROS);
    return draws.uniform(FLAP, fibre, 0, 0, 0, window, 0) < FLAP_SHARE;
  }

  clone(): FibreConditions {
    return new FibreConditions([], this);
  }

  private settingAt(fibre: number, at: Micros): FibreSetting {
    const settings = this.settingsByFibre[fibre]!;
    for (let i = settings.length - 1; i >= 0; i--) {
      if (settings[i]!.since <= at) return settings[i]!;
    }
    return this.initialSettings[fibre]!;
  }

  private isStormy(fibre: number, at: Micros): boolean {
    for (const { from, until } of this.stormsByFibre[fibre]!)
      if (from <= at && at < until) return true;
    return false;
  }
}
