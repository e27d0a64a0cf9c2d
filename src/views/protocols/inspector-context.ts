import type { ServiceInspection } from '../../app/state/state.ts';
import type { TextContext } from '../../wording/parts.ts';

export interface InspectorContext {
  readonly tongue: TextContext;
  readonly inspection: ServiceInspection;
  readonly self: number;
  readonly nameOf: (replica: number) => string;
}
