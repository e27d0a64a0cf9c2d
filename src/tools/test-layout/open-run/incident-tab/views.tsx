import { useEffect } from 'react';
import { useStore } from 'zustand';
import { loadOperateText } from '../../text/operate/load.ts';
import type { OperateMessages } from '../../text/operate/en.ts';
import { getOperateController } from '../state.ts';
import { useShell } from '../../../../ui/kit/context.ts';
import { usePanelChunk } from '../../../../ui/kit/lazy.ts';
import { IncidentView } from '../incident-view.tsx';
import { AlertMonitorView } from '../monitor-view.tsx';
import { useOperateWording } from '../use-wording.ts';
import '../operate.css';

const VIEWS = { monitor: AlertMonitorView, incident: IncidentView };

export function AlertsView() {
  const text = usePanelChunk(loadOperateText);
  return text && <Measured text={text} view="monitor" />;
}

export function ReportView() {
  const text = usePanelChunk(loadOperateText);
  return text && <Measured text={text} view="incident" />;
}

/**
 * Renders the alerts or the incident report. While it is mounted, a worker keeps measuring the run
 * on screen.
 */
function Measured({
  text,
  view,
}: {
  readonly text: OperateMessages;
  readonly view: keyof typeof VIEWS;
}) {
  const operate = getOperateController(useShell().app);
  const stored = useStore(operate.store);
  const wording = useOperateWording(text);
  useEffect(() => operate.follow(), [operate]);
  const View = VIEWS[view];
  return (
    <div className="operate" data-view={view}>
      {stored.failed && <p role="alert">{text.failed}</p>}
      <View wording={wording} operate={operate} state={stored} />
    </div>
  );
}
