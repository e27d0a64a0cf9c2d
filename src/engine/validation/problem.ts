/**
 * Validation problems in untrusted input. They are returned, never thrown, and hold a kind and parameters; i18n/
 * has the text for each kind.
 */

export type ProblemKind =
  | 'not-json'
  /** Exceeds `limit` in the unit `of`: characters, items, nesting levels or operations. */
  | 'too-large'
  /** Timers and clients would cause more than `limit` messages per simulated second. */
  | 'too-busy'
  /** The value `received` does not match `expected`, which is a type code or a list of allowed values. */
  | 'wrong-type'
  /** A number outside its limits or a string in the wrong format, with `expected` and `received`. */
  | 'out-of-range'
  /** A field that this version does not know, often a typo. */
  | 'unknown-field'
  | 'missing'
  /** `id` occurs twice in one list. */
  | 'duplicate'
  /** The scenario has no `what` (site, host, fibre, service, client, key, scenario) named `id`. May list `choices`. */
  | 'unknown-reference'
  /** No route connects host `id` to the other hosts of its service. */
  | 'unreachable'
  /** A multi-step payment's state machine loops back to the stage `id`. */
  | 'endless'
  /**
   * A multi-step payment calls the action `act` on `key` of `service`, but that key does not exist or does not
   * accept the action.
   */
  | 'not-served'
  /** A consistency level or replica count (`level`) exceeds the number of replicas (`of`). */
  | 'too-many-copies'
  /** Two fields conflict. `with` names the other field, and `how` is a `FieldConflictKind`. */
  | 'contradicts';

export type FieldConflictKind =
  /** A lower bound is above its upper bound, or a value is below the one before it. */
  | 'above'
  | 'below'
  /** The fields are equal but must differ, or differ but must be equal. */
  | 'same'
  | 'differ'
  /** Two lists must have the same length. */
  | 'lengths'
  /** The fields must be given together, or are mutually exclusive. */
  | 'together'
  | 'either'
  /** Every host is configured as a coordinator only, so none stores a replica. */
  | 'nobody-keeps'
  /** SERIAL or LOCAL_SERIAL with another level, a sloppy quorum, a CRDT or a staleness bound. */
  | 'serial-mixed'
  | 'serial-sloppy'
  | 'serial-merging'
  | 'serial-age'
  /** A blockchain mode is combined with a data type other than wallets. */
  | 'wallets-only'
  /** A mode switch would start Paxos on replicas that already differ. */
  | 'serial-switch'
  /** An adaptive policy rule switches the consistency level to or from SERIAL, which is not allowed. */
  | 'serial-policy'
  | 'no-levels'
  | 'not-local'
  | 'no-voters';

export interface Problem {
  readonly kind: ProblemKind;
  /** Dotted path of the offending field; '' is the root. */
  readonly path: string;
  readonly parameters: Readonly<Record<string, string | number>>;
}

/** A validated value, or the first problem found. */
export type Parsed<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problem: Problem };

export function passed<T>(value: T): Parsed<T> {
  return { ok: true, value };
}

export function refused(
  kind: ProblemKind,
  path: string,
  parameters: Problem['parameters'] = {},
): { readonly ok: false; readonly problem: Problem } {
  return { ok: false, problem: { kind, path, parameters } };
}
