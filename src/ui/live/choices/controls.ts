/**
 * Helpers for controls. A control is a list of options, such as replication modes, strategies or
 * the steps of a slider. The helpers apply the option that the user picked, look up an option's
 * label, and name the runs in a side-by-side comparison.
 */

import { useEffect, useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import {
  layoutName,
  replicaLayoutOf,
  totalReplicaCount,
  isSafeguardBug,
} from '../../../engine/internal.ts';
import type { Mode } from '../../../engine/internal.ts';
import {
  changesDisplayedData,
  changesForOption,
  comparisonChoiceControl,
  optionForMode,
  selectedOption,
  sliderControls,
} from '../../../app/run/choices.ts';
import type { ChoiceState, ChoiceControl, ControlOption } from '../../../app/run/choices.ts';
import { currentMode, hasConsistencyLevels } from '../../../app/run/main-service.ts';
import type { App } from '../../../app/state/app.ts';
import { useApp, useShell } from '../../kit/context.ts';
import type { ShellContext } from '../../kit/context.ts';
import { overrideShortcuts } from '../../kit/keys.ts';
import { toggleSideBySide } from '../compare/side-by-side.ts';
import { memoizedSelector } from '../../kit/recomputed-on.ts';
import { modeWithLevelsText } from '../../wording/caption-text.ts';
import { useComparedApps } from '../compare/compared-apps.ts';
import { enabledBugs } from '../../../app/run/fault-status.ts';
import { displayedServiceSettings } from '../../../engine/summary/groups.ts';
import { lookUpSystemText } from '../../kit/open-system.ts';
import { safeguardsSwitchedOff, modeWithoutSafeguardsText } from '../../wording/safeguards.ts';

type Naming = Pick<ShellContext, 'system' | 'words'>;

/**
 * Returns an option's name and its short explanation (`gloss`). They come from the texts of the
 * loaded system, if it has them. Otherwise, a strategy has the name of its first demo, and an option
 * that selects a replication mode gets that mode's standard texts.
 */
export function optionLabel(
  shell: Naming,
  { sliderId }: ChoiceControl,
  { id, mode }: ControlOption,
) {
  const key = sliderId === null ? `choice.${id}` : `slider.${sliderId}.${id}`;
  const usual = mode && shell.words.rules[mode];
  const demo = shell.system?.base?.record.demos?.find(({ strategy }) => strategy === id);
  const ofDemo = sliderId === null && demo ? lookUpSystemText(shell, `demo.${demo.id}`) : undefined;
  return {
    name: lookUpSystemText(shell, key) ?? ofDemo ?? usual?.technicalName ?? id,
    gloss: lookUpSystemText(shell, `${key}.gloss`) ?? usual?.plainName,
  };
}

/** Applies the option that the user picked in a control, and replays the run with the same interventions. */
export function applyControlOption(
  { store, actions }: App,
  control: ChoiceControl,
  option: ControlOption,
): void {
  const state = store.getState();
  const [changes, mode] = changesForOption(control, option, state);
  const isModeOnly = changes.every(
    ({ path, value }) => value === null && state.run.settings.every((own) => own.path !== path),
  );
  // The data that is on display now may be idle under the new option, so let the option choose.
  if (changesDisplayedData(control)) actions.setFocus(null);
  if (mode && isModeOnly) actions.setMode(mode);
  else actions.changeSettings(changes, mode);
}

export function useSelectedOption(control: ChoiceControl): ControlOption | undefined {
  const id = useApp((state) => selectedOption(control, state)?.id);
  return control.options.find((option) => option.id === id);
}

/** Binds the M key to cycle through `control`'s options, and S to compare options side by side. */
export function useControlShortcuts(control: ChoiceControl): void {
  const { app, screen, system } = useShell();
  useEffect(() => {
    const { options } = control;
    const m = (): void => {
      const now = selectedOption(control, app.store.getState());
      const next = options[(options.findIndex((option) => option === now) + 1) % options.length];
      if (next) applyControlOption(app, control, next);
    };
    return overrideShortcuts(screen, { m, s: () => toggleSideBySide(app, system) });
  }, [app, screen, system, control]);
}

/**
 * Returns the control whose options the side-by-side view compares: the system's own choices, or
 * the replication modes.
 */
export function useComparisonChoiceControl(): ChoiceControl {
  const record = useShell().system?.record;
  const scenario = useApp((state) => state.scenario);
  return useMemo(() => comparisonChoiceControl(record, scenario), [record, scenario]);
}

/**
 * Returns the mode's name as shown on its button. A model of a real system may rename a mode, e.g.
 * from CP to "Raft".
 */
export function useModeName(mode: Mode | undefined): string | undefined {
  const shell = useShell();
  const choices = useComparisonChoiceControl();
  const scenario = useApp((state) => state.scenario);
  if (!mode) return undefined;
  const option = optionForMode(choices, scenario, mode) ?? { id: mode, mode, settings: [] };
  return optionLabel(shell, choices, option).name;
}

/** The display name of one of the compared runs. */
export interface RunName {
  readonly name: string;
  /** Extra text beside the run's name. Undefined if the mode alone names the run. */
  readonly detail: string | undefined;
  /** Text that names the safeguards that are switched off in every compared run. */
  readonly allWithout?: string;
}

/**
 * Returns a short description of where the replicas are on a built-in map. For example, "2+2+1"
 * means five replicas in three places.
 *
 * With Dynamo-style replication, only N replicas store a key. If N is less than the number of
 * replicas on the map, the result is just N.
 */
function layoutOf(state: ChoiceState): string {
  const layout = replicaLayoutOf(state.run);
  if (!layout.ok) return '';
  const { n, perRegion = Infinity } =
    (hasConsistencyLevels(currentMode(state)) && displayedServiceSettings(state.scenario).dynamo) ||
    {};
  const { map, counts } = layout.value;
  return String(
    n !== undefined && n < totalReplicaCount(counts)
      ? n
      : layoutName({ map, counts: counts.map((count) => Math.min(count, perRegion)) }),
  );
}

/**
 * Builds the heading of one run in a side-by-side comparison. The heading names the run's mode or
 * preset. If the runs differ in their replica layout or in a slider, the heading names that setting
 * too.
 */
function chosenName(shell: Naming, run: ChoiceState, all: readonly ChoiceState[]): RunName {
  const record = shell.system?.record;
  const choices = comparisonChoiceControl(record, run.scenario);
  const differs = (control: ChoiceControl): boolean =>
    all.some((other) => selectedOption(control, other) !== selectedOption(control, run));
  const steps = (record ? sliderControls(record, run.scenario) : [])
    .filter(differs)
    .flatMap((slider) => {
      const step = selectedOption(slider, run);
      return step ? [optionLabel(shell, slider, step).name] : [];
    })
    .join(', ');
  const mode = currentMode(run);
  const option = selectedOption(choices, run) ?? { id: mode, mode, settings: [] };
  const { name, gloss = '' } = optionLabel(shell, choices, option);
  const layout = layoutOf(run);
  if (all.some((other) => layoutOf(other) !== layout))
    return { name: `${name} · ${shell.words.mode.replicas({ layout })}`, detail: undefined };
  if (steps === '') return { name, detail: option.mode ? undefined : gloss };
  return differs(choices) ? { name, detail: steps } : { name: steps, detail: name };
}

const hasBug = ({ scenario }: ChoiceState): boolean => !enabledBugs(scenario).every(isSafeguardBug);

/**
 * Returns the name of one of the compared runs. If this run has switched off a safeguard that
 * another run still has, the name mentions the safeguard. Safeguards that are off in all runs are
 * returned separately, in `allWithout`.
 */
function comparedRunName(shell: Naming, run: ChoiceState, all: readonly ChoiceState[]): RunName {
  const { name, detail } = chosenName(shell, run, all);
  const fullName = hasBug(run) && !all.every(hasBug) ? `${name} + bug` : name;
  const off = safeguardsSwitchedOff(run);
  // When a system (a model of a real service) is loaded, `chosenName` may already tell the runs
  // apart. Keep its names in that case, because they describe the difference better than a list of
  // safeguards would.
  const isNamed = (other: ChoiceState) => chosenName(shell, other, all).name !== name;
  if (shell.system && all.some(isNamed)) return { name, detail };
  if (off.length === 0) return { name: fullName, detail };
  const shared = off.filter((id) =>
    all.every((other) => safeguardsSwitchedOff(other).includes(id)),
  );
  const own = off.filter((id) => !shared.includes(id));
  return {
    name: modeWithoutSafeguardsText(shell.words, own, fullName),
    detail,
    allWithout: modeWithoutSafeguardsText(shell.words, shared),
  };
}

/** Returns the parts of a run's state that the run's name depends on. */
const nameDependencies = (state: ChoiceState) => [state.run, state.scenario, currentMode(state)];

/** The names are memoized, because the headline and every receipt need them on each update of a run. */
const uniqueRunNames = memoizedSelector(
  ({ shell, runs }: { readonly shell: Naming; readonly runs: readonly ChoiceState[] }) => [
    shell.words,
    shell.system,
    ...runs.flatMap(nameDependencies),
  ],
  ({ shell, runs }) => {
    const names = runs.map((run) => comparedRunName(shell, run, runs).name);
    return names.map((name, index) =>
      names.indexOf(name) === names.lastIndexOf(name) ? name : `${name}\u00a0#${index + 1}`,
    );
  },
);

/**
 * Returns the display names of the compared runs. Runs that would share a name get their position
 * appended.
 */
export const comparedRunNames = (shell: Naming, runs: readonly ChoiceState[]): readonly string[] =>
  uniqueRunNames({ shell, runs });

/**
 * Returns a name for this run that screen readers can announce. The name is unique among the
 * compared runs, because a listener cannot tell the runs apart by their position on screen.
 */
export function useSpokenRunName(): string {
  const shell = useShell();
  const all = useComparedApps();
  const { name, detail } = useRunName();
  const names = comparedRunNames(
    shell,
    all.map(({ store }) => store.getState()),
  );
  const [mode, withLevels] = useApp(
    useShallow((state) => [
      shell.words.rules[currentMode(state)].technicalName,
      modeWithLevelsText(shell.words, state.scenario, currentMode(state)),
    ]),
  );
  const fullName = (names[all.indexOf(shell.app)] ?? name).replace(mode, withLevels);
  return detail ? `${fullName}, ${detail}` : fullName;
}

export function useRunName(): RunName {
  const shell = useShell();
  const all = useComparedApps();
  // No need to subscribe to the compared runs' stores: they change together with the main store.
  const nameOf = useMemo(
    () =>
      memoizedSelector(
        (run: ChoiceState) =>
          [run, ...all.map(({ store }) => store.getState())].flatMap(nameDependencies),
        (run) =>
          comparedRunName(
            shell,
            run,
            all.map(({ store }) => store.getState()),
          ),
      ),
    [shell, all],
  );
  return useApp(nameOf);
}
