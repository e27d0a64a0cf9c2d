/**
 * Per-session state for the four session guarantees. For each key and guarantee, it holds the oldest version that a
 * later read may return, or several such versions if they are concurrent.
 */
import type { VersionId } from '../model.ts';
import type { Guarantee, SessionStatus, SessionViolation } from './verdict.ts';

/** A lower bound for a session's reads of one key: they must not return anything older than `version`. */
export interface Floor {
  readonly version: VersionId;
  /** If the session depends on `version` only through another session's write, that write. Otherwise null. */
  readonly via: VersionId | null;
  /** Links to another `Floor` for the same key. A key has several if its versions are concurrent. */
  readonly beside: Floor | undefined;
}

/**
 * How one version's age compares with another's. There are two results for "older": `values` if the values that clients
 * saw prove it, and `versions` if only the servers' version order does.
 */
type RelativeAge = 'same' | 'values' | 'versions' | 'newer' | 'undecided';
export type CompareVersions = (a: VersionId, b: VersionId) => RelativeAge;

export const SESSION_GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const satisfies readonly Guarantee[];

export class GuaranteeState {
  checked = 0;
  undecided = 0;
  violations = 0;
  first: SessionViolation | null = null;
  readonly guarantee: Guarantee;
  /** By key, the oldest version that this session may still read. Entries are immutable, so clones can share them. */
  private floors: (Floor | undefined)[] = [];

  constructor(guarantee: Guarantee) {
    this.guarantee = guarantee;
  }

  floorOf(key: number): Floor | undefined {
    return this.floors[key];
  }

  /** Requires the session's later reads of `key` to see at least `version`. Returns false if nothing changed. */
  raise(key: number, version: VersionId, via: VersionId | null, ageOf: CompareVersions): boolean {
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

  clone(): GuaranteeState {
    const copy = new GuaranteeState(this.guarantee);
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

/** A session's reads and writes, in order. Packed as numbers, because objects would slow the GC in long runs. */
class AccessLog {
  length = 0;
  /**
   * A flat array with two numbers per access: the version, then `2 * key + isWrite`. Clones share the array, which is
   * only appended to, and each clone reads up to its own `length`.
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

  clone(): AccessLog {
    return Object.assign(new AccessLog(), this);
  }
}

export class SessionState {
  accesses = new AccessLog();
  /** Version vector: how many of each client's reads and writes are in this session's causal past. */
  known: number[] = [];
  readonly duties: Readonly<Record<Guarantee, GuaranteeState>>;
  /** The per-guarantee states in `duties` as an array, because every read iterates over them. */
  readonly allDuties: readonly GuaranteeState[];

  constructor(duties = perGuarantee((guarantee) => new GuaranteeState(guarantee))) {
    this.duties = duties;
    this.allDuties = SESSION_GUARANTEES.map((guarantee) => duties[guarantee]);
  }

  status(guarantee: Guarantee): SessionStatus[Guarantee] {
    const { checked, undecided, violations, first } = this.duties[guarantee];
    const isSure = checked > 0 && undecided === 0;
    const verdict = violations > 0 ? 'violated' : isSure ? 'ok' : 'unknown';
    return { verdict, checked, undecided, violations, first };
  }

  clone(): SessionState {
    const copy = new SessionState(perGuarantee((guarantee) => this.duties[guarantee].clone()));
    copy.accesses = this.accesses.clone();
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
