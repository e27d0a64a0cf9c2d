import type { ServiceInspection } from '../../app/state/state.ts';
import type { EventLogTextContext } from '../../ui/wording/parts.ts';

export interface InspectorContext {
  readonly textContext: EventLogTextContext;
  readonly inspection: ServiceInspection;
  readonly selectedReplica: number;
  readonly nameOf: (replica: number) => string;
}
