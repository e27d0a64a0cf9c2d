import { useId } from 'react';
import { Tabs } from '../../ui/kit/tabs.tsx';
import { sliderControls } from '../../app/run/choices.ts';
import { useApp, useShell } from '../../ui/kit/context.ts';
import { InjectedBugs } from './bugs.tsx';
import { ModelAndLimitsTab } from './model-card.tsx';
import { QuorumSettings } from './quorums/quorums.tsx';
import { ServiceTimeSettings } from './service-time.tsx';
import { MidRunModeSwitch } from './switch-mode.tsx';
import { SystemSettings } from './system-settings.tsx';
import { TimeoutSettings } from './timeouts.tsx';
import { useTunableWords } from './words.ts';
import { inOpening } from '../../app/player/guided.ts';

/**
 * The view of each tab, keyed by panel id. The ids must not change, because they are stored in the
 * browser's history entries.
 */
const TABS = {
  sliders: SystemSettings,
  tunable: QuorumSettings,
  elections: TimeoutSettings,
  crowd: ServiceTimeSettings,
  switch: MidRunModeSwitch,
  mistakes: InjectedBugs,
  model: ModelAndLimitsTab,
};
const TAB_IDS = Object.keys(TABS) as (keyof typeof TABS)[];

export function MoreSettings() {
  const text = useTunableWords();
  const { app, system } = useShell();
  const id = useId();
  const panel = useApp((state) => state.panel);
  const scenario = useApp((state) => state.scenario);
  const isOpening = useApp(inOpening);
  const hasSliders = system !== undefined && sliderControls(system.record, scenario).length > 0;
  // The opening (the guided first-visit introduction) is scripted and has no settings to change, so
  // it gets only the `model` tab.
  const tabs = TAB_IDS.filter((tab) =>
    isOpening ? tab === 'model' : tab !== 'sliders' || hasSliders,
  );
  const selected = tabs.find((tab) => tab === panel) ?? tabs[0]!;
  const View = TABS[selected];
  return (
    <>
      <Tabs
        className="settings-tabs settings-more"
        label={text.whatIf.tabs.more}
        panelId={id}
        names={tabs.map((tab) => text.tabs[tab])}
        selectedIndex={tabs.indexOf(selected)}
        onSelect={(index) => app.actions.openPanel(tabs[index]!)}
      />
      <div id={id} role="tabpanel" aria-label={text.tabs[selected]}>
        <View />
      </div>
    </>
  );
}
