import type { Micros } from '../model.ts';
import type { ReadingCondition } from '../reading/conditions.ts';
import type { Setting } from '../scenario/types.ts';

/** The option in a system's `choices` that selects the unmodified scenario. */
export const DEFAULT_CHOICE = 'default';

/** A UI control that picks one of a few named sets of settings. */
export interface Slider {
  readonly id: string;
  /**
   * True if the steps are increasing amounts of one quantity. The control is then a range input.
   */
  readonly ordered?: true;
  /** The slider's positions, each with the settings that it applies. */
  readonly steps: readonly { readonly id: string; readonly settings: readonly Setting[] }[];
}

/**
 * One reading (a named number measured from a run) in a results table, with the conditions that it
 * should meet.
 */
export interface ScoreboardColumn {
  readonly reading: string;
  /**
   * An invariant on the reading. While it is false, the value is highlighted, and no verdict is
   * shown as a success.
   */
  readonly must?: ReadingCondition;
  /**
   * A desirable condition on the reading, such as no refusals. While it is false, the value is
   * highlighted as a cost of the chosen strategy.
   */
  readonly goal?: ReadingCondition;
  /** The names of further readings to show in this row's details. */
  readonly related?: readonly string[];
}

/** A system's UI controls. Each `SystemView` (a service and key to display) can override them. */
interface ViewControls {
  /**
   * The modes or strategies that the user can pick, where `default` means no strategy. If absent,
   * the choices are CP, AP and Tunable.
   */
  readonly choices?: readonly string[];
  readonly sliders?: readonly Slider[];
  /** The columns of the results table, if no chapter defines them. There are at most four. */
  readonly scoreboard?: readonly ScoreboardColumn[];
}

/** A service and key that the user can choose to display, with the controls that go with it. */
export interface SystemView extends ViewControls {
  readonly service: string;
  readonly key: string;
  /** The amounts that clients' phone screens offer to pay, add or set. Defaults depend on the data type. */
  readonly amounts?: readonly number[];
}

export interface SystemControls extends ViewControls {
  readonly views?: readonly SystemView[];
  /**
   * A grid of runs, with one strategy per row and one variant per column. Outside a demo, the user
   * can choose among these variants. `cell` lists the readings to show if there is no scoreboard.
   */
  readonly grid?: {
    readonly rows: readonly string[];
    readonly columns: readonly string[];
    readonly cell: readonly string[];
    /**
     * The time at which a run opens when the user chooses a variant. The default is the end of the
     * run.
     */
    readonly at?: Micros;
  };
}

/** Creates a scoreboard entry for a reading that must stay 0. */
export const mustBeZeroColumn = (reading: string, ...related: string[]): ScoreboardColumn => ({
  reading,
  must: [reading, 'is', 0],
  ...(related.length > 0 && { related }),
});

/**
 * Creates a scoreboard entry for a reading that should ideally be 0, but violates no invariant if
 * it is not.
 */
export const ideallyZeroColumn = (reading: string): ScoreboardColumn => ({
  reading,
  goal: [reading, 'is', 0],
});

/**
 * Creates a slider with two steps: `off`, which changes nothing, and `on`, which applies
 * `settings`.
 */
export const onOffSlider = (id: string, settings: readonly Setting[]): Slider => ({
  id,
  steps: [
    { id: 'off', settings: [] },
    { id: 'on', settings },
  ],
});
