import type { ServiceInspection } from '../../store/state/state.ts';
import type { TextContext } from '../text/parts.ts';

/** Data passed to every section of the replica inspector. */
export interface InspectorContext {
  readonly tongue: TextContext;
  readonly inspection: ServiceInspection;
  /** Index of the replica being inspected. */
  readonly self: number;
  readonly nameOf: (replica: number) => string;
}
