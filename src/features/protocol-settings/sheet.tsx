import { useId } from 'react';
import { loadTunable } from './quorums/text/load.ts';
import { Tabs } from '../../kit/tabs.tsx';
import { slidersOf } from '../../app/run/choices.ts';
import { useApp, useShell } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import { Panel } from '../../kit/panel/panel.tsx';
import { InjectedBugs } from './bugs.tsx';
import { ModelLimits } from './model-card.tsx';
import { Quorums } from './quorums/quorums.tsx';
import { ServiceTime } from './service-time.tsx';
import { SwitchMode } from './switch-mode.tsx';
import { SystemSettings } from './system-settings.tsx';
import { Timeouts } from './timeouts.tsx';
import { TunableWords } from './words.ts';
import { WithPinnedFigures } from '../../views/meters/pinned-figures.tsx';
import { inOpening } from '../../app/player/guided.ts';
import './sheet.css';

/** The keys are released panel ids. */
const TABS = {
  sliders: SystemSettings,
  tunable: Quorums,
  elections: Timeouts,
  crowd: ServiceTime,
  switch: SwitchMode,
  mistakes: InjectedBugs,
  model: ModelLimits,
};
const TAB_IDS = Object.keys(TABS) as (keyof typeof TABS)[];

export function ProtocolSettings() {
  const text = usePanelChunk(loadTunable);
  const { app, words, system } = useShell();
  const id = useId();
  const panel = useApp((state) => state.panel);
  const scenario = useApp((state) => state.scenario);
  const isOpening = useApp(inOpening);
  if (!text) return null;
  const hasSliders = system !== undefined && slidersOf(system.record, scenario).length > 0;
  // The opening is scripted, so there is nothing to set in it.
  const tabs = TAB_IDS.filter((tab) =>
    isOpening ? tab === 'model' : tab !== 'sliders' || hasSliders,
  );
  const selected = tabs.find((tab) => tab === panel) ?? tabs[0]!;
  const View = TABS[selected];
  return (
    <TunableWords value={text}>
      <Panel title={words.mode.settings}>
        <Tabs
          className="settings-tabs"
          label={words.mode.settings}
          panelId={id}
          names={tabs.map((tab) => text.tabs[tab])}
          selectedIndex={tabs.indexOf(selected)}
          onSelect={(index) => app.actions.openPanel(tabs[index]!)}
        />
        <WithPinnedFigures>
          <div id={id} role="tabpanel" aria-label={text.tabs[selected]}>
            <View />
          </div>
        </WithPinnedFigures>
      </Panel>
    </TunableWords>
  );
}
