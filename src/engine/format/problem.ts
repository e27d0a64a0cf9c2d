/**
 * What is wrong with something a person or a stranger handed us: kind + parameters, never a
 * sentence (words/ has one for each kind), and never an exception.
 */

export type ProblemKind =
  /** The text is not JSON. */
  | 'not-json'
  /** More than `limit` of what `of` says: characters, items, levels of nesting, operations. */
  | 'too-large'
  /** Timers and clients that would cause more than `limit` messages a model second. */
  | 'too-busy'
  /** Something else than `expected`, a code or the few values that there are; `received` is what stands there. */
  | 'wrong-type'
  /** The same of a number outside its limits, or a text that does not have the required form. */
  | 'out-of-range'
  /** A field this version does not know; often a typing mistake. */
  | 'unknown-field'
  /** A required field is absent. */
  | 'missing'
  /** `id` names two things of one list. */
  | 'duplicate'
  /** `id` names no `what` (site, host, fibre, service, client, key, scenario) of this scenario; perhaps with the `choices`. */
  | 'unknown-reference'
  /** No route of fibres joins host `id` to the other hosts of its service. */
  | 'unreachable'
  /** A stage of a flow leads back to the stage `id`. */
  | 'endless'
  /** A flow calls `act` at `key` of `service`, which is not there or does not take it. */
  | 'not-served'
  /** A level or a number of copies above those there are: `level` of `of`. */
  | 'too-many-copies'
  /** Two fields that cannot both hold; `with` names the other, `how` says why: see Contradiction. */
  | 'contradicts';

/** Why a field and another cannot both hold. */
export type Contradiction =
  /** The first is above the second, which is the greater by its name; or below the one before it. */
  | 'above'
  | 'below'
  /** Both name the same thing, where there must be two; or different things of what must be one. */
  | 'same'
  | 'differ'
  /** Lists of which one has an item for each of the other's. */
  | 'lengths'
  /** One does not go without the other; or not with it. */
  | 'together'
  | 'either'
  /** Clients ask every one of these hosts, which then keep no copies. */
  | 'nobody-keeps';

export interface Problem {
  readonly kind: ProblemKind;
  /** Dotted path of the offending field; '' is the whole. */
  readonly path: string;
  readonly parameters: Readonly<Record<string, string | number>>;
}

/** A value that passed, or the first problem found. */
export type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: Problem };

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
