import type { Problem } from '../engine/index.ts';

/** A problem of a decision or of its table, or a warning. i18n/decide/ words each kind. */
export interface DecisionNote {
  readonly kind:
    | 'no-table'
    | 'long-row'
    | 'nameless-row'
    | 'corner-or-site'
    | 'bad-cell'
    | 'ambiguous-cell'
    | 'cell-twice'
    | 'unknown-site'
    | 'too-many-sites'
    | 'too-few-sites'
    | 'site-twice'
    | 'too-many-replicas'
    | 'no-clients'
    | 'no-levels'
    | 'too-few-replicas'
    | 'matrix-shape'
    | 'no-round-trip'
    | 'too-many-hours'
    | 'bad-link'
    | 'sites-of-file'
    | 'uneven'
    | 'faster-than-light'
    | 'slow-within'
    | 'estimated'
    | 'skipped';
  readonly parameters: Problem['parameters'];
}

/** A `Problem` is one of a field's type or range. */
export type Noted<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problem: DecisionNote | Problem };

export const failed = (kind: DecisionNote['kind'], parameters: Problem['parameters'] = {}) =>
  ({ ok: false, problem: { kind, parameters } }) as const;
