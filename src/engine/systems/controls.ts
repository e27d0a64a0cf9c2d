/** What a system lets the user choose, and the numbers that it shows beside the dashboard. */
import type { Micros } from '../model.ts';
import type { Condition } from '../reading/conditions.ts';
import type { Setting } from '../scenario/types.ts';

/** Among `choices`: the scenario as it is, without a strategy. */
export const DEFAULT_CHOICE = 'default';

/** A setting with a few named values, which combines with any choice. */
export interface Slider {
  readonly id: string;
  /** Its steps are amounts of one thing, the least first, and are shown as a range input. */
  readonly ordered?: true;
  /** A step without settings is the scenario as it is. The path `strategy` chooses a strategy. */
  readonly steps: readonly { readonly id: string; readonly settings: readonly Setting[] }[];
}

export interface ScoreboardRow {
  readonly reading: string;
  /** The row is marked as failed while this does not hold. */
  readonly must?: Condition;
  /** Further readings, listed under this one's cases. */
  readonly related?: readonly string[];
}

/** A view's own take the place of the system's. */
interface ViewControls {
  /** What the choice row offers: strategies, modes and `default`. Absent: the three modes. */
  readonly choices?: readonly string[];
  readonly sliders?: readonly Slider[];
  /** At most four. */
  readonly scoreboard?: readonly ScoreboardRow[];
}

export interface View extends ViewControls {
  readonly service: string;
  readonly key: string;
  /** What the phones offer to pay, add or set. Absent: what is usual for the kind of data. */
  readonly amounts?: readonly number[];
}

export interface Controls extends ViewControls {
  readonly views?: readonly View[];
  /** Strategies by variants; each cell shows these readings of its run. */
  readonly grid?: {
    readonly rows: readonly string[];
    readonly columns: readonly string[];
    readonly cell: readonly string[];
    /** When the cells are measured, and where their runs open. Absent: at the end. */
    readonly at?: Micros;
  };
}

/** A scoreboard row whose reading must stay 0. */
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
