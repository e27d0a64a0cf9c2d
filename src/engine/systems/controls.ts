/** What a system lets the user choose, and the numbers that it shows beside the dashboard. */
import type { Condition } from '../lesson/types.ts';
import type { Setting } from '../scenario/types.ts';

/** A setting with a few named values, which combines with any choice. */
export interface Slider {
  readonly id: string;
  readonly steps: readonly { readonly id: string; readonly settings: readonly Setting[] }[];
}

export interface View {
  readonly service: string;
  readonly key: string;
}

export interface Controls {
  /** The strategies that the choice row offers. */
  readonly choices?: readonly string[];
  readonly sliders?: readonly Slider[];
  readonly views?: readonly View[];
  /** At most four. A row is marked as failed while `must` does not hold. */
  readonly scoreboard?: readonly { readonly reading: string; readonly must?: Condition }[];
  /** Strategies by variants; each cell shows these readings of its run. */
  readonly grid?: {
    readonly rows: readonly string[];
    readonly columns: readonly string[];
    readonly cell: readonly string[];
  };
}
