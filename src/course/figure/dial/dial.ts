/**
 * Types for the views of dials. A dial is a figure in which the reader changes the parameters of a
 * run, and a position is one value for each parameter. A view receives the position and its
 * precomputed results in one object, so it cannot mix the results of two positions.
 */
import type { AnyDialPosition, DialId, DialPosition } from '../../content/dials/dials.ts';
import type { DialResult } from '../../model.ts';
import type { MetricGrade } from '../../../ui/wording/figures.ts';
import type { DialServices } from './host.ts';

/**
 * The state of a dial (an interactive figure): its parameter values (`position`) and their
 * simulated results.
 */
export interface Dial {
  readonly id: DialId;
  readonly host: DialServices;
  readonly position: AnyDialPosition;
  readonly results: readonly DialResult[];
  /** Returns the results at the position that `change` would lead to, without moving the dial. */
  readonly resultsAt: (change: AnyDialPosition) => readonly DialResult[];
  readonly hasTried: (change: AnyDialPosition) => boolean;
  readonly move: (change: AnyDialPosition) => void;
}

export interface DialViewProps<Id extends DialId> {
  readonly dial: Dial & { readonly position: DialPosition<Id> };
}

/**
 * A short verdict to display, such as "Linearizable", with the grade that sets its colour and icon.
 */
export interface DialOutcome {
  readonly grade: MetricGrade;
  readonly text: string;
}

export const cssPercent = (share: number): string => `${Number((100 * share).toFixed(2))}%`;
