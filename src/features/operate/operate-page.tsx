import { useEffect } from 'react';
import { useStore } from 'zustand';
import { loadOperate } from '../../i18n/operate/load.ts';
import type { OperateMessages } from '../../i18n/operate/en.ts';
import { Page } from '../../kit/page.tsx';
import { useRunTitle } from '../../views/choices/use-run-title.ts';
import { Fold } from '../../views/survival/survival.tsx';
import { operateOf, resultsFor } from './state.ts';
import { LinkButton } from '../../kit/buttons.tsx';
import { useApp, useShell } from '../../kit/context.ts';
import { endDetour, startDetour } from '../../kit/detour.tsx';
import { usePanelChunk } from '../../kit/lazy.ts';
import { BatteryView } from './battery-view.tsx';
import { BreakView } from './break-view.tsx';
import { ReturnBanner } from './return-banner.tsx';
import { useWording } from './use-wording.ts';
import { usePanelWords, withPanelWords } from '../../views/panel-words.tsx';
import '../../kit/panel/inside.css';
import '../../views/grid/grid.css';
import './operate.css';
import './operate-page.css';

export const OperatePage = withPanelWords(OperateWithText);

function OperateWithText() {
  const text = usePanelChunk(loadOperate);
  return text && <Operate text={text} />;
}

function Operate({ text }: { readonly text: OperateMessages }) {
  const { app } = useShell();
  const { tested } = usePanelWords();
  const operate = operateOf(app);
  const stored = useStore(operate.store);
  const run = useApp((now) => now.run);
  const runTitle = useRunTitle();
  const view = {
    wording: useWording(text),
    operate,
    state: { ...stored, ...resultsFor(run, stored) },
  };
  useEffect(() => operate.stop, [operate]);
  useEffect(() => endDetour(app), [app]);
  const chooseAnother = (): void => {
    startDetour(app, ReturnBanner);
    app.actions.openPanel('systems');
  };
  return (
    <Page title={text.title}>
      <div className="operate-subject">
        <p>
          {tested.label} <bdi>{runTitle}</bdi>
        </p>
        <LinkButton onClick={() => app.actions.openPanel(null)}>{tested.show}</LinkButton>
        <LinkButton onClick={chooseAnother}>{tested.other}</LinkButton>
      </div>
      {stored.failed && <p role="alert">{text.failed}</p>}
      <div className="operate">
        <BatteryView {...view}>
          <Fold title={text.views.break}>
            <BreakView {...view} />
          </Fold>
        </BatteryView>
      </div>
    </Page>
  );
}
