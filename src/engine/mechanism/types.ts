/** A `Mechanism` chooses a view and binds it to a run, as plain JSON. docs/mechanism-views.md describes each field. */
import type { Micros } from '../model.ts';
import type { Filter } from '../reading/types.ts';

/** The requests that a view draws. Without `service`, those of the service on display. */
export type MechanismFilter = Pick<
  Filter,
  'service' | 'key' | 'site' | 'client' | 'operation' | 'manual' | 'from'
>;

interface Named {
  /** Its text is under `mechanism.ID.*` instead of `mechanism.*`. */
  readonly id?: string;
}

export interface QueueMechanism extends Named, MechanismFilter {
  readonly view: 'queue';
}

export interface LogMechanism extends Named, MechanismFilter {
  readonly view: 'log';
  /** `count`, the default, sums up the whole run. `write` gives each recent write a column, and takes no filter. */
  readonly by?: 'count' | 'write';
  /** The replicas that get a row. */
  readonly hosts?: readonly string[];
}

export interface LaneFilter extends MechanismFilter {
  readonly id: string;
}

export interface LanesMechanism extends Named, MechanismFilter {
  readonly view: 'lanes';
  /** What a lane stands for. Absent: `call` where clients ask a flow, otherwise `request`. */
  readonly by?: 'request' | 'median' | 'time' | 'replica' | 'call';
  /** Each stands for the requests that it matches. */
  readonly lanes?: readonly LaneFilter[];
  /** The least length of the time axis, so that runs can be compared. */
  readonly span?: Micros;
}

export interface ValuesMechanism extends Named {
  readonly view: 'values';
  readonly hosts?: readonly string[];
}

export type Mechanism = QueueMechanism | LogMechanism | LanesMechanism | ValuesMechanism;

/** The most replicas, lanes or sides that fit a phone. */
export const MAX_ROWS = 5;
