import type { Micros } from '../model.ts';
import type { Condition } from '../reading/conditions.ts';
import type { Setting } from '../scenario/types.ts';

/** The option in a case study's `choices` that selects the unmodified scenario, with no strategy. */
export const DEFAULT_CHOICE = 'default';

/** A setting with a few named values, which can be combined with any mode or strategy. */
export interface Slider {
  readonly id: string;
  /** Set if the steps are increasing amounts of one quantity, to be shown as a range input. */
  readonly ordered?: true;
  /**
   * The slider's positions. One without settings leaves the scenario unchanged. A setting with the path `strategy`
   * selects a strategy.
   */
  readonly steps: readonly { readonly id: string; readonly settings: readonly Setting[] }[];
}

export interface ScoreboardRow {
  readonly reading: string;
  /** The row is marked as failed while this condition is false. */
  readonly must?: Condition;
  /** Further metrics, shown under the list of operations behind this row's metric. */
  readonly related?: readonly string[];
}

/** Controls that can be set for the whole case study, and overridden for one view (a displayed service and key). */
interface ViewControls {
  /** The options that the user can switch between: strategies, modes and `default`. Absent means the three modes. */
  readonly choices?: readonly string[];
  readonly sliders?: readonly Slider[];
  /** At most four rows. */
  readonly scoreboard?: readonly ScoreboardRow[];
}

export interface View extends ViewControls {
  readonly service: string;
  readonly key: string;
  /** The amounts that clients' phone screens offer to pay, add or set. Defaults depend on the data type. */
  readonly amounts?: readonly number[];
}

export interface Controls extends ViewControls {
  readonly views?: readonly View[];
  /**
   * A table with strategies as rows and scenario variants as columns. Each cell shows the metrics named in `cell`,
   * for that combination's run.
   */
  readonly grid?: {
    readonly rows: readonly string[];
    readonly columns: readonly string[];
    readonly cell: readonly string[];
    /**
     * Simulated time at which each cell is measured, and at which its run opens when clicked. Absent means the end
     * of the run.
     */
    readonly at?: Micros;
  };
}

/** A scoreboard row whose metric must stay 0. */
export const mustBeZero = (reading: string, ...related: string[]): ScoreboardRow => ({
  reading,
  must: [reading, 'is', 0],
  ...(related.length > 0 && { related }),
});

/** A slider that is `off`, or `on` with these settings. */
export const toggle = (id: string, settings: readonly Setting[]): Slider => ({
  id,
  steps: [
    { id: 'off', settings: [] },
    { id: 'on', settings },
  ],
});
