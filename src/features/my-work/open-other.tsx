import { useState } from 'react';
import { loadPanels } from '../../i18n/panels/load.ts';
import type { WorkMessages } from './text/en.ts';
import { Button } from '../../kit/buttons.tsx';
import { useShell } from '../../kit/context.ts';
import { FileButton } from '../../kit/inputs.tsx';
import { usePanelChunk } from '../../kit/lazy.ts';
import { isBackup, restoreBackup } from './backup.ts';
import { openFile, openPastedLink } from './open.ts';
import type { WorkItemOpener } from '../../kit/feature.ts';
import { ANNOUNCED } from '../../kit/announced.ts';

const MOST_NAMED = 10;

export function OpenOther({
  text,
  forms,
}: {
  readonly text: WorkMessages;
  readonly forms: readonly WorkItemOpener[];
}) {
  const labels = usePanelChunk(loadPanels)?.system;
  const { app } = useShell();
  const [pasted, setPasted] = useState('');
  const [message, setMessage] = useState<string | null>(null);
  const [restored, setRestored] = useState<string | null>(null);
  if (!labels) return null;
  const restore = async (file: File) => {
    const result = await restoreBackup(app, file);
    setRestored(result && text.restored(result));
    if (!result) setMessage(text.unreadable(file));
    else if (result.damaged.length > 0)
      setMessage(
        text.damaged({
          places: result.damaged.slice(0, MOST_NAMED).join(', '),
          itemCount: result.damaged.length,
        }),
      );
  };
  const read = async (file: File) => {
    setMessage(null);
    if (await isBackup(file)) return restore(file);
    const problem = await openFile(app, forms, file);
    setMessage(problem && text[problem](file));
  };
  return (
    <form
      className="work-other"
      onSubmit={(event) => {
        event.preventDefault();
        openPastedLink(app, forms, pasted.trim());
      }}
    >
      <h3>{text.openOther}</h3>
      <label className="field">
        {labels.link}
        <input
          type="text"
          value={pasted}
          spellCheck={false}
          autoComplete="off"
          onChange={({ target }) => setPasted(target.value)}
        />
      </label>
      <Button type="submit" disabled={pasted.trim() === ''}>
        {labels.open}
      </Button>
      <FileButton accept=".json,.jsonc,.js,application/json" onFile={read}>
        {labels.file}
      </FileButton>
      <output {...ANNOUNCED}>{restored}</output>
      {message && <p role="alert">{message}</p>}
      <p className="second">
        {labels.fileMeans} {labels.stays}
      </p>
    </form>
  );
}
