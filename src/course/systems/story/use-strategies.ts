/**
 * Lists the strategies that the table compares during free play with a system. Each comes with a
 * run that replays the user's faults and requests under that strategy.
 */
import { useMemo } from 'react';
import { changesForOption } from '../../../app/run/choices.ts';
import type { ChoiceControl } from '../../../app/run/choices.ts';
import { applySettingChanges } from '../../../app/run/tuning.ts';
import { STRATEGY_SETTING_PATH, freePlayRunOf } from '../../../engine/internal.ts';
import type { Run } from '../../../engine/internal.ts';
import { isEqualIgnoringKeyOrder } from '../../../formats/lesson/exercise-rules.ts';
import {
  applyControlOption,
  optionLabel,
  useSelectedOption,
} from '../../../ui/choices/controls.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { demoLabel } from './demo-table.tsx';
import type { StrategyRow } from './strategy-table.tsx';
import type { StoryMessages } from './text/en.ts';
import { useIsDemoServiceShown, useStory } from './use-story.ts';

export interface Strategy extends Omit<StrategyRow, 'result'> {
  readonly run: Run;
}

function useChoices(choices: ChoiceControl): Strategy[] {
  const shell = useShell();
  const { system, message } = useStory();
  const chosen = useSelectedOption(choices);
  const run = useApp((state) => state.run);
  const savedTunableSettings = useApp((state) => state.savedTunableSettings);
  const scenario = useApp((state) => state.scenario);
  const runs = useMemo(
    () =>
      choices.options.map((option) => {
        const changes = changesForOption(choices, option, { run, scenario });
        return applySettingChanges({ run, savedTunableSettings }, ...changes, scenario.shown).run;
      }),
    [choices, run, savedTunableSettings, scenario],
  );
  return choices.options.map((option, index) => {
    const { name, gloss } = optionLabel(shell, choices, option);
    const demo = system.demos?.find(({ strategy }) => strategy === option.id);
    return {
      id: option.id,
      name: message(`choice.${option.id}`) ?? message(`demo.${demo?.id}`) ?? name,
      gloss,
      run: runs[index]!,
      isCurrent: option === chosen,
      onChoose: () => applyControlOption(shell.app, choices, option),
    };
  });
}

/** Normalizes a run for comparison, by removing its interventions and sorting its settings. */
const setupOf = (run: Run): Run => ({
  ...run,
  interventions: [],
  settings: run.settings.toSorted((a, b) => a.path.localeCompare(b.path)),
});

function useDemos(text: StoryMessages): Strategy[] {
  const { story, source, chapter, latest, message } = useStory();
  const run = useApp((state) => state.run);
  const chapterIds = (chapter?.demos ?? []).map(({ id }) => id).join();
  const demos = useMemo(
    () =>
      (source!.system.demos ?? [])
        .filter(({ id }) => chapterIds.split(',').includes(id))
        .map((demo) => ({ demo, freeRun: freePlayRunOf(source!.system, source!, demo).run })),
    [source, chapterIds],
  );
  const replays = useMemo(() => {
    // Carry the user's own settings, such as a shop's initial stock, over to every demo's replay. A
    // setting counts as the user's own if no demo changes it.
    const paths = new Set(demos.flatMap(({ freeRun }) => freeRun.settings.map(({ path }) => path)));
    const own = run.settings.filter(
      ({ path }) => !paths.has(path) && path !== STRATEGY_SETTING_PATH,
    );
    return demos.map(({ demo, freeRun }) => ({
      demo,
      replay: {
        ...freeRun,
        settings: [...freeRun.settings, ...own],
        interventions: run.interventions,
      },
    }));
  }, [demos, run]);
  // Find the current row by comparing runs, because Undo or a change of settings may have changed
  // the run since a row was chosen.
  const matching = replays.filter(({ replay }) =>
    isEqualIgnoringKeyOrder(setupOf(replay), setupOf(run)),
  );
  const current = matching.find(({ demo }) => demo.id === latest?.id) ?? matching[0];
  return replays.map(({ demo, replay }) => ({
    id: demo.id,
    ...demoLabel(text, message, demo),
    run: replay,
    isCurrent: demo === current?.demo,
    onChoose: () => story.replayUnder(demo, replay),
  }));
}

/**
 * Returns the rows of the table that compares strategies in free play (the user's own experiment
 * with a system). Usually there is one row per strategy that the system offers. Some chapters
 * instead vary another setting, such as a circuit breaker. After such a chapter, there is one row
 * per demo of that chapter.
 */
export function useStrategies(text: StoryMessages, choices: ChoiceControl): readonly Strategy[] {
  const { chapter, latest } = useStory();
  const isDemoView = useIsDemoServiceShown();
  const ofChoices = useChoices(choices);
  const ofDemos = useDemos(text);
  const choicesOfDemos = choices.options.filter(({ id }) =>
    chapter?.demos.some(({ strategy }) => strategy === id),
  );
  const differInChoice = choicesOfDemos.length === ofDemos.length;
  return latest && isDemoView && ofDemos.length > 1 && !differInChoice ? ofDemos : ofChoices;
}
