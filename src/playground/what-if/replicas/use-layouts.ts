import { useMemo } from 'react';
import { layoutChanges, offeredLayouts } from '../../../app/run/layouts.ts';
import { applySettingChanges } from '../../../app/run/tuning.ts';
import {
  resolveScenario,
  layoutName,
  layoutSettingValue,
  replicaLayoutOf,
  replicasSettingOf,
} from '../../../engine/internal.ts';
import type { Run, Scenario, ReplicaLayout } from '../../../engine/internal.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';

export interface LayoutOption {
  readonly layout: ReplicaLayout;
  readonly name: string;
  readonly isCurrent: boolean;
  /** The run that opens when the user picks this layout. */
  readonly run: Run;
  /**
   * The scenario of `run`, or null if one of the run's other settings is invalid with this layout.
   */
  readonly scenario: Scenario | null;
}

/**
 * Returns the replica layouts (numbers and placements of replicas) that the user can choose for the
 * run on screen.
 */
export function useLayoutOptions(): readonly LayoutOption[] {
  const shown = useApp((state) => state.run);
  return useMemo(() => {
    const current = replicaLayoutOf(shown);
    if (!current.ok) return [];
    return offeredLayouts(current.value).map((layout) => {
      const isCurrent = layoutSettingValue(layout) === layoutSettingValue(current.value);
      const changes = isCurrent ? [] : layoutChanges(shown, layout);
      const { run } = applySettingChanges({ run: shown, savedTunableSettings: [] }, changes);
      const resolved = resolveScenario(run);
      const scenario = resolved.ok ? resolved.value : null;
      return { layout, name: layoutName(layout), isCurrent, run, scenario };
    });
  }, [shown]);
}

/**
 * Returns a function that applies a replica layout to the run.
 *
 * In the side-by-side view, runs that have the main run's layout follow its changes. For such a
 * run, the function changes the main run instead, so that they all change together.
 */
export function useAdoptLayout(): (layout: ReplicaLayout) => void {
  const { app, mainApp = app } = useShell();
  return (layout) => {
    const own = replicasSettingOf(app.store.getState().run);
    const main = replicasSettingOf(mainApp.store.getState().run);
    const { store, actions } = own === main ? mainApp : app;
    actions.changeSettings(layoutChanges(store.getState().run, layout));
  };
}
