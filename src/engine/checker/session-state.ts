/**
 * What one session has done and seen, for the four session guarantees. Per key and
 * guarantee it keeps the versions that a later read may not be older than: only the newest of those
 * that can be compared, so nearly always one.
 */
import type { VersionId } from '../model.ts';
import type { Guarantee, SessionStatus, SessionViolation } from './verdict.ts';

/** A version that a session may not go back behind: it, or somebody it knows of, read or wrote it. */
export interface Floor {
  readonly version: VersionId;
  /** The write whose maker did so, where the session knows of it through that; null: its own deed. */
  readonly via: VersionId | null;
  /** An earlier floor that cannot be compared with this one. */
  readonly beside: Floor | undefined;
}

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
  /** By key, the latest. They are replaced, never changed: clones share them. */
  private floors: (Floor | undefined)[] = [];

  constructor(guarantee: Guarantee) {
    this.guarantee = guarantee;
  }

  floorOf(key: number): Floor | undefined {
    return this.floors[key];
  }

  /** Adds a floor unless one that is there makes it superfluous. True when it was news. */
  raise(key: number, version: VersionId, via: VersionId | null, ageOf: Ages): boolean {
    const latest = this.floors[key];
    let staying: Floor[] | undefined;
    for (let floor = latest; floor; floor = floor.beside) {
      const age = ageOf(version, floor.version);
      if (age === 'undecided') (staying ??= []).push(floor);
      else if (age !== 'newer') return false;
    }
    this.floors[key] = { version, via, beside: staying?.reduceRight(linked, undefined) };
    return true;
  }

  clone(): Duty {
    const copy = new Duty(this.guarantee);
    copy.checked = this.checked;
    copy.undecided = this.undecided;
    copy.violations = this.violations;
    copy.first = this.first;
    copy.floors = this.floors.slice();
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
   * Of each the version, then twice the number of its key and one more for a write. Clones share the array:
   * it is only ever pushed to, and each trusts no more than its own length.
   */
  private numbers: number[] = [];

  push(key: number, version: VersionId, wrote: boolean): void {
    const end = 2 * this.length++;
    if (this.numbers.length !== end) this.numbers = this.numbers.slice(0, end);
    this.numbers.push(version, 2 * key + (wrote ? 1 : 0));
  }

  keyAt(index: number): number {
    return this.numbers[2 * index + 1]! >> 1;
  }

  versionAt(index: number): VersionId {
    return this.numbers[2 * index]!;
  }

  isWrite(index: number): boolean {
    return (this.numbers[2 * index + 1]! & 1) === 1;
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
