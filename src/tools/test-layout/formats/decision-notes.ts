import type { Problem } from '../../../engine/internal.ts';

/** An error or warning about the input of a consistency-level comparison. Its text is in tools/test-layout/text/decide/. */
export interface DecisionNote {
  readonly kind:
    | 'no-table'
    | 'long-row'
    | 'nameless-row'
    | 'corner-or-site'
    | 'bad-cell'
    | 'ambiguous-cell'
    | 'several-times'
    | 'cell-twice'
    | 'name-mismatch'
    | 'similar-names'
    | 'ambiguous-site'
    | 'no-pair'
    | 'unread-time'
    | 'row-length'
    | 'which-column'
    | 'which-table'
    | 'which-direction'
    | 'field-twice'
    | 'too-many-places'
    | 'same-site'
    | 'column-used'
    | 'one-way'
    | 'cell-bound'
    | 'cell-range'
    | 'cell-summary'
    | 'cell-remark'
    | 'colours'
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
    | 'even-split'
    | 'residency'
    | 'replicas-in-india'
    | 'too-few-in-india'
    | 'estimated'
    | 'skipped';
  readonly parameters: Problem['parameters'];
}

/** A parsed value or an error. The error is a `Problem` if a type or range is wrong, and otherwise a `DecisionNote`. */
export type ResultWithNotes<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problem: DecisionNote | Problem };

export const decisionErrorResult = (
  kind: DecisionNote['kind'],
  parameters: Problem['parameters'] = {},
) => ({ ok: false, problem: { kind, parameters } }) as const;
