import { useMemo } from 'react';
import type { ReactNode } from 'react';
import { historyCheckOf } from '../../app/jobs/history-check.ts';
import { loadJudge } from '../../i18n/consistency/load.ts';
import { loadRecords } from '../../i18n/history-io/load.ts';
import type { JudgeMessages } from '../../i18n/consistency/en.ts';
import { Panel } from '../../kit/panel/panel.tsx';
import { useShell } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import { HistoryCheckContext } from './history-check-context.ts';
import './judge.css';

export function HistoryCheckPanel(props: {
  readonly title: (text: JudgeMessages) => string;
  readonly children: ReactNode;
}) {
  const text = usePanelChunk(loadJudge);
  return (
    <HistoryCheckProvider>
      {text && <Panel title={props.title(text)}>{props.children}</Panel>}
    </HistoryCheckProvider>
  );
}

export function HistoryCheckProvider({ children }: { readonly children: ReactNode }) {
  const { app } = useShell();
  const text = usePanelChunk(loadJudge);
  const historyText = usePanelChunk(loadRecords);
  const context = useMemo(
    () => text && historyText && { historyCheck: historyCheckOf(app), text, historyText },
    [app, text, historyText],
  );
  return context && <HistoryCheckContext value={context}>{children}</HistoryCheckContext>;
}
