/**
 * Validation problems, which are returned rather than thrown. Each has a kind and parameters, from
 * which the UI builds a translated message.
 */

export type ProblemKind =
  | 'not-json'
  /** The input exceeds `limit`. The parameter `of` gives the unit: characters, items, nesting levels or operations. */
  | 'too-large'
  /** Timers and clients would cause more than `limit` messages per simulated second. */
  | 'too-busy'
  /** The value `received` does not match `expected`, which is a type code or a list of allowed values. */
  | 'wrong-type'
  /** A number is outside its limits, or a string has the wrong format. The parameters are `expected` and `received`. */
  | 'out-of-range'
  | 'unknown-field'
  | 'missing'
  /** `id` occurs twice in one list. */
  | 'duplicate'
  /** The scenario has no entity of kind `what` (such as a site or host) named `id`. `choices` may list valid ids. */
  | 'unknown-reference'
  /** No route connects host `id` to the other hosts of its service. */
  | 'unreachable'
  /** A multi-step payment's state machine loops back to the stage `id`. */
  | 'endless'
  /**
   * A payment step asks `service` to perform `act` on `key`, but the key is missing or does not support that action.
   */
  | 'not-served'
  /** A consistency level or replica count (`level`) exceeds the number of replicas (`of`). */
  | 'too-many-copies'
  /**
   * The `replicas` setting has an invalid value, `received`. It must give a replica count for each
   * of `places`, with at most `inPlace` replicas per place and `inAll` in total.
   */
  | 'bad-layout'
  /**
   * The `replicas` setting is given for a scenario that does not support it. `choices` lists the
   * scenarios that do.
   */
  | 'fixed-layout'
  /** Two fields conflict. `with` names the other field, and `how` is a `FieldConflictKind`. */
  | 'contradicts';

export type FieldConflictKind =
  /** The field is too high (`above`) or too low (`below`) for the other field, e.g. a minimum above its maximum. */
  | 'above'
  | 'below'
  /** `same`: two fields are equal but must differ. `differ`: they differ but must be equal. */
  | 'same'
  | 'differ'
  /** Two lists must have the same length. */
  | 'lengths'
  /** `together`: the two fields must be given together. `either`: they are mutually exclusive. */
  | 'together'
  | 'either'
  /** Every host is configured as a coordinator only, so none stores a replica. */
  | 'nobody-keeps'
  /**
   * The four `serial-` kinds mean that a SERIAL consistency level is combined with something incompatible: another
   * level (`mixed`), a sloppy quorum (`sloppy`), a CRDT (`merging`) or a staleness bound (`age`).
   */
  | 'serial-mixed'
  | 'serial-sloppy'
  | 'serial-merging'
  | 'serial-age'
  /** A blockchain mode or a user's protocol is combined with a data type other than wallets. */
  | 'wallets-only'
  /** A mid-run mode switch would enable SERIAL (Paxos) on replicas that may already differ. */
  | 'serial-switch'
  /** An adaptive policy rule switches the consistency level to or from SERIAL, which is not allowed. */
  | 'serial-policy'
  | 'no-levels'
  | 'not-local'
  | 'no-voters';

export interface Problem {
  readonly kind: ProblemKind;
  /** The dotted path of the offending field. An empty string means the root. */
  readonly path: string;
  readonly parameters: Readonly<Record<string, string | number>>;
}

/** A validated value, or the first problem found. */
export type Parsed<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problem: Problem };

export function validationSuccess<T>(value: T): Parsed<T> {
  return { ok: true, value };
}

export function validationFailure(
  kind: ProblemKind,
  path: string,
  parameters: Problem['parameters'] = {},
): { readonly ok: false; readonly problem: Problem } {
  return { ok: false, problem: { kind, path, parameters } };
}
