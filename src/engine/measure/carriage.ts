/**
 * Which messages carried a version, to whom, and what became of each: the evidence from which the cause of a
 * violation is named. Clones share what is known of a version until one of them learns more of it.
 */
import { ByOperation } from '../history/by-operation.ts';
import type { Death, Flight, Slot } from '../kernel/ports.ts';
import type { Micros, VersionId } from '../model.ts';

/** `arrived`: stepped at its destination; `beaten` = the replica kept another version. */
export type Fate = 'flying' | 'arrived' | 'beaten' | Death;

/** Until a pair of hosts was released, or a host resumed. */
export interface Wait {
  readonly why: 'held' | 'paused';
  readonly since: Micros;
}

export interface Carrier {
  readonly flight: number;
  readonly from: Slot;
  readonly to: Slot;
  readonly sentAt: Micros;
  /** When it would arrive, or would have. */
  readonly dueAt: Micros;
  fate: Fate;
  at: Micros;
  /** The fibre it died on, or -1. */
  fibre: number;
  /** The version that beat it on arrival. */
  beatenBy: VersionId | null;
  /** It had to wait where it arrived: why, and since when. */
  waits: Wait | null;
}

interface Carried {
  /** Who may write it; whoever else takes a copy first. */
  readonly pen: object;
  readonly carriers: Carrier[];
}

/** Repeats of one message to one replica that are remembered: the first ones and the latest. */
const REPEATS = 3;

export class Carriage {
  private carriers = new ByOperation<Carried>();
  private pen = {};
  /** When the weather last took a message, by "from/to". */
  private losses = new Map<string, Micros>();

  of(version: VersionId): readonly Carrier[] {
    return this.carriers.get(version)?.carriers ?? [];
  }

  /** Whether the latest loss between two replicas, either way, lies in a stretch of time. */
  lostBetween(a: Slot, b: Slot, from: Micros, to: Micros): boolean {
    return [`${a}/${b}`, `${b}/${a}`].some((pair) => {
      const at = this.losses.get(pair);
      return at !== undefined && at >= from && at <= to;
    });
  }

  sent(flight: Flight): void {
    if (flight.from < 0 || flight.to < 0) return;
    for (const version of flight.carries) {
      const { carriers } = this.writable(version);
      dropRepeat(carriers, flight.to);
      carriers.push(carrierOf(flight));
    }
  }

  /** A carrier was stepped at its destination, which now holds `held` of the version's key. */
  arrived(flight: Flight, version: VersionId, at: Micros, held: VersionId): void {
    const carrier = this.carrier(version, flight);
    if (!carrier) return;
    carrier.fate = held === version ? 'arrived' : 'beaten';
    carrier.at = at;
    carrier.beatenBy = held === version ? null : held;
  }

  /** A message arrived and waits; one that waits twice has waited since the first time. */
  waiting(flight: Flight, why: Wait['why'], now: Micros): void {
    for (const version of flight.carries) {
      const carrier = this.carrier(version, flight);
      if (carrier) carrier.waits = { why, since: carrier.waits?.since ?? now };
    }
  }

  died(flight: Flight): void {
    const { death } = flight;
    if (!death) throw new Error(`flight ${flight.id} died of nothing`);
    const { why: fate, at, fibre } = death;
    if (fate === 'loss') this.losses.set(`${flight.from}/${flight.to}`, at);
    for (const version of flight.carries) {
      const carrier = this.carrier(version, flight);
      if (carrier) Object.assign(carrier, { fate, at, fibre });
    }
  }

  clone(): Carriage {
    const copy = new Carriage();
    copy.carriers = this.carriers.clone();
    this.pen = {};
    copy.losses = new Map(this.losses);
    return copy;
  }

  /** What is known of this message, to be written. */
  private carrier(version: VersionId, { id }: Flight): Carrier | undefined {
    return this.writable(version).carriers.findLast(({ flight }) => flight === id);
  }

  private writable(version: VersionId): Carried {
    const { pen } = this;
    const known = this.carriers.get(version);
    if (known?.pen === pen) return known;
    const own = { pen, carriers: known?.carriers.map((carrier) => ({ ...carrier })) ?? [] };
    this.carriers.set(version, own);
    return own;
  }
}

function carrierOf({ id, from, to, sentAt, dueAt }: Flight): Carrier {
  return {
    flight: id,
    from,
    to,
    sentAt,
    dueAt,
    fate: 'flying',
    at: sentAt,
    fibre: -1,
    beatenBy: null,
    waits: null,
  };
}

/** Makes room for one more to this replica: the latest goes, the first ones stay. */
function dropRepeat(carriers: Carrier[], to: Slot): void {
  let repeats = 0;
  const place = carriers.findIndex((carrier) => carrier.to === to && ++repeats === REPEATS);
  if (place >= 0) carriers.splice(place, 1);
}
