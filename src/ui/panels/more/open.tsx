import { useState } from 'react';
import { useActions, useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { usePanelWords } from '../panel-words.tsx';
import { PANEL_LABELS } from '../../../i18n/panels/labels.ts';

export function OpenPanel() {
  const { system: text } = usePanelWords();
  const { language } = useShell();
  const actions = useActions();
  const [pasted, setPasted] = useState('');
  const openLink = () => {
    actions.openPanel(null);
    actions.openLink(pasted.trim().replace(/^[^#]*#/, ''));
  };
  const openFile = (file: File | undefined) => {
    if (!file) return;
    actions.openPanel(null);
    void actions.openTextFile(file);
  };
  return (
    <Panel title={PANEL_LABELS.open[language].title}>
      <label className="field">
        {text.link}
        <input
          type="text"
          value={pasted}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setPasted(event.target.value)}
        />
      </label>
      <button type="button" className="button" disabled={pasted.trim() === ''} onClick={openLink}>
        {text.open}
      </button>
      {/* The label acts as the button, because the native button uses the browser's language. */}
      <label className="button quiet file">
        {text.file}
        <input
          type="file"
          className="sr-only"
          accept=".json,.jsonc,application/json"
          onChange={(event) => openFile(event.target.files?.[0])}
        />
      </label>
      <p className="second">
        {text.fileMeans} {text.stays}
      </p>
    </Panel>
  );
}
