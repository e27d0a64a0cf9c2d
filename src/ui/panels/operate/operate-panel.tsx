import { useEffect, useLayoutEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { MODES } from '../../../engine/index.ts';
import { loadOperate } from '../../../i18n/catalogues.ts';
import { fibreName, personName } from '../../../i18n/names.ts';
import type { OperateMessages } from '../../../i18n/operate/en.ts';
import type { Wording } from '../../../report/operate/wording.ts';
import { OPERATE_VIEWS, operateOf, resultsFor } from '../../../store/jobs/operate.ts';
import { useActions, useApp, useShell } from '../../base/context.ts';
import { systemMessage } from '../../base/controls.ts';
import { usePanelChunk } from '../../base/lazy.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { placesOf } from '../../text/places.ts';
import { BatteryView } from './battery-view.tsx';
import { BreakView } from './break-view.tsx';
import { IncidentView } from './incident-view.tsx';
import { MonitorView } from './monitor-view.tsx';
import '../../base/panel/inside.css';
import '../grid/grid.css';
import './operate.css';

const VIEWS = {
  monitor: MonitorView,
  incident: IncidentView,
  battery: BatteryView,
  break: BreakView,
};

function useWording(says: OperateMessages): Wording {
  const { words, system } = useShell();
  const scenario = useApp((state) => state.scenario);
  return useMemo(() => {
    const { nameOf } = placesOf(words, scenario);
    const names = {
      place: nameOf,
      link: (id: string) => fibreName(words, id),
      person: (id: string) => personName(words, id),
      mode: (id: string) => words.rules[MODES.find((mode) => mode === id)!].term,
      strategy: (id: string) =>
        [`choice.${id}`, ...(system?.record.sliders ?? []).map((one) => `slider.${one.id}.${id}`)]
          .flatMap((key) => systemMessage({ system }, key) ?? [])
          .at(0) ?? id,
    };
    return { says, name: (kind, id) => names[kind](id) };
  }, [says, words, system, scenario]);
}

export function OperatePanel() {
  const says = usePanelChunk(loadOperate);
  return (
    says && (
      <Panel title={says.title}>
        <Views says={says} />
      </Panel>
    )
  );
}

function Views({ says }: { readonly says: OperateMessages }) {
  const operate = operateOf(useShell().app);
  const stored = useStore(operate.store);
  const run = useApp((now) => now.run);
  const state = { ...stored, ...resultsFor(run, stored) };
  const { openPanel } = useActions();
  const isReportAsked = useApp(({ panel }) => panel === 'incident');
  useLayoutEffect(() => {
    if (!isReportAsked) return;
    operate.store.setState({ view: 'incident' });
    openPanel('operate');
  }, [isReportAsked, operate, openPanel]);
  const w = useWording(says);
  useEffect(() => operate.follow(), [operate]);
  const View = VIEWS[state.view];
  return (
    <div className="operate" data-view={state.view}>
      <fieldset className="panel-views">
        <legend className="sr-only">{says.title}</legend>
        {OPERATE_VIEWS.map((view) => (
          <button
            key={view}
            type="button"
            className="toggle"
            aria-pressed={view === state.view}
            onClick={() => operate.store.setState({ view })}
          >
            {says.views[view]}
          </button>
        ))}
      </fieldset>
      {state.failed && <p role="alert">{says.failed}</p>}
      <View w={w} operate={operate} state={state} />
    </div>
  );
}
