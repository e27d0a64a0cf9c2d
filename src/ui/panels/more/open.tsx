import { useState } from 'react';
import { useActions, useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { usePanelWords } from '../panel-words.tsx';
import { PANEL_LABELS } from '../../../i18n/panels/labels.ts';
import { Button } from '../../base/buttons.tsx';
import { FileButton } from '../../base/inputs.tsx';

export function OpenPanel() {
  const { system: text } = usePanelWords();
  const { language } = useShell();
  const actions = useActions();
  const [pasted, setPasted] = useState('');
  const openLink = () => {
    actions.openPanel(null);
    actions.openLink(pasted.trim().replace(/^[^#]*#/, ''));
  };
  const openFile = (file: File) => {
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
      <Button disabled={pasted.trim() === ''} onClick={openLink}>
        {text.open}
      </Button>
      <FileButton onFile={openFile}>{text.file}</FileButton>
      <p className="second">
        {text.fileMeans} {text.stays}
      </p>
    </Panel>
  );
}
