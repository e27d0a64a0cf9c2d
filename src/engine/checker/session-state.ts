/**
 * What one session has done and seen, for the four session guarantees. Per key and
 * guarantee it keeps the versions that a later read may not be older than: only the newest of those
 * that can be compared, so nearly always one.
 */
import type { VersionId } from '../model.ts';
import { UNRANKED, inOneLine } from './lineage.ts';
import type { Rank } from './lineage.ts';
import type { Guarantee, SessionStatus, SessionViolation } from './verdict.ts';

/** A version that a session may not go back behind: it, or somebody it knows of, read or wrote it. */
export interface Floor {
  readonly version: VersionId;
  /** The write whose maker did so, where the session knows of it through that; null: its own deed. */
  readonly via: VersionId | null;
  /** An earlier floor that cannot be compared with this one. */
  readonly beside: Floor | undefined;
}

/** In place of `via`, among numbers. */
export const OWN = -1;

/** How one version stands to another: as old, older (and how we know), newer, or nobody can tell. */
export type Age = 'same' | 'values' | 'versions' | 'newer' | 'undecided';
/** How the first stands to the second. */
export type Ages = (a: VersionId, b: VersionId) => Age;

export const GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const satisfies readonly Guarantee[];

/** One guarantee towards one session: what binds it, and how its reads have stood so far. */
export class Duty {
  checked = 0;
  undecided = 0;
  violations = 0;
  first: SessionViolation | null = null;
  readonly guarantee: Guarantee;
  /**
   * By key, of the latest floor its version, rank and `via`. As objects they would be made for each deed that a
   * reader takes over, a million times a minute.
   */
  private latest: number[] = [];
  /** By key, the floors beside it. They are replaced, never changed: clones share them. */
  private beside: (Floor | undefined)[] = [];

  constructor(guarantee: Guarantee) {
    this.guarantee = guarantee;
  }

  floorOf(key: number): Floor | undefined {
    const version = this.latest[3 * key];
    if (version === undefined) return undefined;
    const via = this.latest[3 * key + 2]!;
    return { version, via: via === OWN ? null : via, beside: this.beside[key] };
  }

  /** Whether ranks alone tell that the key has a floor, and that this version is not behind it. */
  isKeptBy(key: number, rank: Rank): boolean {
    const floor = this.rankAt(key);
    return inOneLine(rank, floor) && rank >= floor;
  }

  /** Adds a floor unless one that is there makes it superfluous. True when it was news. */
  raise(key: number, version: VersionId, rank: Rank, via: VersionId, ageOf: Ages): boolean {
    const floor = this.rankAt(key);
    if (!inOneLine(rank, floor)) return this.weigh(key, version, rank, via, ageOf);
    if (rank > floor) this.set(key, version, rank, via);
    return rank > floor;
  }

  /** The same where ranks do not tell. */
  private weigh(key: number, version: VersionId, rank: Rank, via: VersionId, ageOf: Ages): boolean {
    let staying: Floor[] | undefined;
    for (let floor = this.floorOf(key); floor; floor = floor.beside) {
      const age = ageOf(version, floor.version);
      if (age === 'undecided') (staying ??= []).push(floor);
      else if (age !== 'newer') return false;
    }
    if (staying ?? this.beside[key]) this.beside[key] = staying?.reduceRight(linked, undefined);
    // With others beside it, its rank does not tell all.
    this.set(key, version, staying ? UNRANKED : rank, via);
    return true;
  }

  private rankAt(key: number): Rank {
    return 3 * key < this.latest.length ? (this.latest[3 * key + 1] ?? UNRANKED) : UNRANKED;
  }

  private set(key: number, version: VersionId, rank: Rank, via: VersionId): void {
    const { latest } = this;
    latest[3 * key] = version;
    latest[3 * key + 1] = rank;
    latest[3 * key + 2] = via;
  }

  clone(): Duty {
    const copy = new Duty(this.guarantee);
    copy.checked = this.checked;
    copy.undecided = this.undecided;
    copy.violations = this.violations;
    copy.first = this.first;
    copy.latest = this.latest.slice();
    copy.beside = this.beside.slice();
    return copy;
  }
}

const linked = (beside: Floor | undefined, floor: Floor): Floor =>
  floor.beside === beside ? floor : { version: floor.version, via: floor.via, beside };

/**
 * Which versions a session has read and written, in order. Kept as numbers: as objects they would be a good
 * part of all that a long run holds on to, and that is what the garbage collector has to carry about.
 */
class Deeds {
  length = 0;
  /**
   * Of each the version, its rank, then twice the number of its key and one more for a write. Clones share the array:
   * it is only ever pushed to, and each trusts no more than its own length.
   */
  private numbers: number[] = [];

  push(key: number, version: VersionId, rank: Rank, wrote: boolean): void {
    const end = 3 * this.length++;
    if (this.numbers.length !== end) this.numbers = this.numbers.slice(0, end);
    this.numbers.push(version, rank, 2 * key + (wrote ? 1 : 0));
  }

  keyAt(index: number): number {
    return this.numbers[3 * index + 2]! >> 1;
  }

  versionAt(index: number): VersionId {
    return this.numbers[3 * index]!;
  }

  rankAt(index: number): Rank {
    return this.numbers[3 * index + 1]!;
  }

  isWrite(index: number): boolean {
    return (this.numbers[3 * index + 2]! & 1) === 1;
  }

  clone(): Deeds {
    return Object.assign(new Deeds(), this);
  }
}

export class SessionState {
  deeds = new Deeds();
  /** By client: how many of its deeds this session rests on since it saw a write of that client. */
  known: number[] = [];
  readonly duties: Readonly<Record<Guarantee, Duty>>;
  /** The same in a row: each read is held against all of them. */
  readonly allDuties: readonly Duty[];

  constructor(duties = perGuarantee((guarantee) => new Duty(guarantee))) {
    this.duties = duties;
    this.allDuties = GUARANTEES.map((guarantee) => duties[guarantee]);
  }

  status(guarantee: Guarantee): SessionStatus[Guarantee] {
    const { checked, undecided, violations, first } = this.duties[guarantee];
    const isSure = checked > 0 && undecided === 0;
    const verdict = violations > 0 ? 'violated' : isSure ? 'ok' : 'unknown';
    return { verdict, checked, undecided, violations, first };
  }

  clone(): SessionState {
    const copy = new SessionState(perGuarantee((guarantee) => this.duties[guarantee].clone()));
    copy.deeds = this.deeds.clone();
    copy.known = this.known.slice();
    return copy;
  }
}

export function perGuarantee<T>(make: (guarantee: Guarantee) => T): Record<Guarantee, T> {
  return {
    'read-your-writes': make('read-your-writes'),
    'monotonic-reads': make('monotonic-reads'),
    'monotonic-writes': make('monotonic-writes'),
    'writes-follow-reads': make('writes-follow-reads'),
  };
}
